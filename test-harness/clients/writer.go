// Writes with go-redis; README.md in this folder has the arguments.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

func main() {
	options := &redis.ClusterOptions{
		Addrs:    []string{os.Args[3] + ":6379"},
		Username: os.Getenv("VALKEY_USER"),
		Password: os.Getenv("VALKEY_PASSWORD"),
	}
	if file := os.Getenv("VALKEY_CA"); file != "" {
		pem, err := os.ReadFile(file)
		if err != nil {
			log.Fatal(err)
		}
		options.TLSConfig = &tls.Config{RootCAs: x509.NewCertPool()}
		options.TLSConfig.RootCAs.AppendCertsFromPEM(pem)
	}
	tuned := os.Args[2] == "tuned"
	if tuned {
		options.DialTimeout = 250 * time.Millisecond
		options.DialerRetries = 1
		options.ReadTimeout = 250 * time.Millisecond
	}
	client := redis.NewClusterClient(options)
	for end := time.Now().Add(2 * time.Minute); time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
		err := client.Set(context.Background(), "app:{b}", "x", 0).Err()
		if err == nil {
			fmt.Println("ok")
			continue
		}
		fmt.Println("error", err)
		if tuned {
			client.ReloadState(context.Background())
		}
	}
}
