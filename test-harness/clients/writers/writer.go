// Writes with go-redis; README.md in this folder has the arguments.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

const writes = 100_000

func main() {
	options := &redis.ClusterOptions{
		Addrs:    []string{os.Args[3] + ":" + os.Args[4]},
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
	for number := range writes {
		time.Sleep(10 * time.Millisecond)
		key := strings.ReplaceAll(os.Args[5], "#", strconv.Itoa(number))
		err := client.Set(context.Background(), key, "x", 0).Err()
		if err == nil {
			fmt.Println("ok", key)
			continue
		}
		fmt.Println("error", err)
		if tuned {
			client.ReloadState(context.Background())
		}
	}
}
