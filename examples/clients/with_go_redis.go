package main

import (
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

func connectGoRedis() redis.UniversalClient {
	options := &redis.UniversalOptions{
		Addrs:               []string{os.Getenv("VALKEY_HOST") + ":" + os.Getenv("VALKEY_PORT")},
		CredentialsProvider: func() (string, string) { return login("username"), login("password") },
		Dialer:              dial,
		DialerRetries:       1,
		ReadTimeout:         2 * time.Second,
	}
	if os.Getenv("VALKEY_MODE") != "Cluster" {
		return redis.NewClient(options.Simple())
	}
	cluster := options.Cluster()
	cluster.ClusterStateReloadInterval = 5 * time.Second
	return redis.NewClusterClient(cluster)
}
