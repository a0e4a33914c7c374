package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	"os"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

func login(key string) string {
	value, _ := os.ReadFile(os.Getenv("VALKEY_LOGIN") + "/" + key)
	return string(value)
}

// limitSilence ends a connection whose packets get no answer for 5 s. Linux sends no keep-alive while it repeats a packet.
func limitSilence(_, _ string, socket syscall.RawConn) error {
	return socket.Control(func(fd uintptr) { _ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, 5000) })
}

// dial reads the CA for each connection, so it follows a new one.
func dial(ctx context.Context, network, address string) (net.Conn, error) {
	keepAlive := net.KeepAliveConfig{Enable: true, Idle: 2 * time.Second, Interval: time.Second, Count: 3}
	dialer := &net.Dialer{Timeout: time.Second, KeepAliveConfig: keepAlive, Control: limitSilence}
	if os.Getenv("VALKEY_TLS") != "true" {
		return dialer.DialContext(ctx, network, address)
	}
	ca, err := os.ReadFile(os.Getenv("VALKEY_CA"))
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(ca)
	return (&tls.Dialer{NetDialer: dialer, Config: &tls.Config{RootCAs: roots}}).DialContext(ctx, network, address)
}
