package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log"
	"os"
	"strconv"
	"time"

	"github.com/redis/go-redis/v9"
)

func main() {
	options := &redis.UniversalOptions{
		Addrs:         []string{os.Getenv("VALKEY_HOST") + ":" + os.Getenv("VALKEY_PORT")},
		Username:      os.Getenv("VALKEY_USER"),
		Password:      os.Getenv("VALKEY_PASSWORD"),
		DialTimeout:   time.Second,
		DialerRetries: 1,
		ReadTimeout:   2 * time.Second,
	}
	if os.Getenv("VALKEY_TLS") == "true" {
		ca, err := os.ReadFile(os.Getenv("VALKEY_CA"))
		if err != nil {
			log.Fatal(err)
		}
		options.TLSConfig = &tls.Config{RootCAs: x509.NewCertPool()}
		options.TLSConfig.RootCAs.AppendCertsFromPEM(ca)
	}
	var client redis.UniversalClient
	if os.Getenv("VALKEY_MODE") == "Cluster" {
		cluster := options.Cluster()
		cluster.ClusterStateReloadInterval = time.Second
		client = redis.NewClusterClient(cluster)
	} else {
		client = redis.NewClient(options.Simple())
	}
	defer client.Close()

	ctx := context.Background()
	rounds, _ := strconv.Atoi(os.Getenv("ROUNDS"))
	for range max(rounds, 1) {
		if err := client.Set(ctx, "app:{hello}:go", "hello from Go", 0).Err(); err != nil {
			log.Print(err)
		} else if greeting, err := client.Get(ctx, "app:{hello}:go").Result(); err != nil {
			log.Print(err)
		} else {
			fmt.Println(greeting)
		}
		time.Sleep(100 * time.Millisecond)
	}
}
