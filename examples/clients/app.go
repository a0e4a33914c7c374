package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log"
	"os"

	"github.com/redis/go-redis/v9"
)

func main() {
	options := &redis.UniversalOptions{
		Addrs:         []string{os.Getenv("VALKEY_HOST") + ":" + os.Getenv("VALKEY_PORT")},
		IsClusterMode: os.Getenv("VALKEY_MODE") == "Cluster",
		Username:      os.Getenv("VALKEY_USER"),
		Password:      os.Getenv("VALKEY_PASSWORD"),
	}
	if os.Getenv("VALKEY_TLS") == "true" {
		ca, err := os.ReadFile(os.Getenv("VALKEY_CA"))
		if err != nil {
			log.Fatal(err)
		}
		options.TLSConfig = &tls.Config{RootCAs: x509.NewCertPool()}
		options.TLSConfig.RootCAs.AppendCertsFromPEM(ca)
	}
	client := redis.NewUniversalClient(options)
	defer client.Close()

	ctx := context.Background()
	if err := client.Set(ctx, "app:go", "hello from Go", 0).Err(); err != nil {
		log.Fatal(err)
	}
	greeting, err := client.Get(ctx, "app:go").Result()
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(greeting)
}
