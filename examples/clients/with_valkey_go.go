package main

import (
	"context"
	"crypto/tls"
	"net"
	"os"
	"time"

	"github.com/valkey-io/valkey-go"
)

func connectValkeyGo() (valkey.Client, error) {
	var encrypted *tls.Config // dial has the real one. Without this, the client looks for the servers' plain ports.
	if os.Getenv("VALKEY_TLS") == "true" {
		encrypted = &tls.Config{}
	}
	return valkey.NewClient(valkey.ClientOption{
		InitAddress: []string{os.Getenv("VALKEY_HOST") + ":" + os.Getenv("VALKEY_PORT")},
		AuthCredentialsFn: func(valkey.AuthCredentialsContext) (valkey.AuthCredentials, error) {
			return valkey.AuthCredentials{Username: login("username"), Password: login("password")}, nil
		},
		DialCtxFn: func(ctx context.Context, address string, _ *net.Dialer, _ *tls.Config) (net.Conn, error) {
			return dial(ctx, "tcp", address)
		},
		TLSConfig:         encrypted,
		ConnWriteTimeout:  2 * time.Second,
		ForceSingleClient: os.Getenv("VALKEY_MODE") != "Cluster",
		DisableCache:      true, // The cache needs the role client-cache.
	})
}
