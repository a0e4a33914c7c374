// The probe of go-redis and valkey-go.
package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/valkey-io/valkey-go"
)

const (
	channel = "app:news"
	pause   = 300 * time.Millisecond
)

var (
	ctx  = context.Background()
	list = os.Getenv("PROBE_LIST")
	uri  = os.Getenv("PROBE_URI")
)

type client struct {
	set    func(key string) error
	pop    func() (found bool, err error)
	listen func(heard func()) error
}

func newGoRedis() (redis.UniversalClient, error) {
	if uri == "" {
		return connectGoRedis(), nil
	}
	if os.Getenv("VALKEY_MODE") == "Cluster" {
		options, err := redis.ParseClusterURL(uri)
		if err != nil {
			return nil, err
		}
		return redis.NewClusterClient(options), nil
	}
	options, err := redis.ParseURL(uri)
	if err != nil {
		return nil, err
	}
	return redis.NewClient(options), nil
}

func newValkeyGo() (valkey.Client, error) {
	if uri == "" {
		return connectValkeyGo()
	}
	return valkey.NewClient(valkey.MustParseURL(uri))
}

func withGoRedis() (client, error) {
	c, err := newGoRedis()
	return client{
		set: func(key string) error { return c.Set(ctx, key, "x", 0).Err() },
		pop: func() (bool, error) {
			err := c.BLPop(ctx, time.Second, list).Err()
			if err == redis.Nil {
				return false, nil
			}
			return true, err
		},
		listen: func(heard func()) error {
			for range c.Subscribe(ctx, channel).Channel() {
				heard()
			}
			return nil
		},
	}, err
}

func withValkeyGo() (client, error) {
	c, err := newValkeyGo()
	return client{
		set: func(key string) error { return c.Do(ctx, c.B().Set().Key(key).Value("x").Build()).Error() },
		pop: func() (bool, error) {
			limited, cancel := context.WithTimeout(ctx, 2*time.Second)
			defer cancel()
			err := c.Do(limited, c.B().Blpop().Key(list).Timeout(1).Build()).Error()
			if valkey.IsValkeyNil(err) {
				return false, nil
			}
			return true, err
		},
		listen: func(heard func()) error {
			return c.Receive(ctx, c.B().Subscribe().Channel(channel).Build(), func(valkey.PubSubMessage) { heard() })
		},
	}, err
}

func succeed(way string, deed func() error) {
	for err := deed(); err != nil; err = deed() {
		fmt.Println("error", way, err)
		time.Sleep(pause)
	}
}

func use(way string, goOn func() bool, deed func(c client, ok func()) error) {
	connect := map[string]func() (client, error){"go-redis": withGoRedis, "valkey-go": withValkeyGo}[os.Args[1]]
	var c client
	succeed(way, func() (err error) { c, err = connect(); return err })
	for goOn() {
		succeed(way, func() error { return deed(c, func() { fmt.Println("ok", way) }) })
	}
}

func write(c client, ok func()) error {
	for number := range 8 {
		if err := c.set(fmt.Sprintf("app:{%d}", number)); err != nil {
			return err
		}
	}
	ok()
	time.Sleep(time.Second)
	return nil
}

func main() {
	always := func() bool { return true }
	go use("busy", always, write)
	if uri == "" {
		go use("subscribed", always, func(c client, ok func()) error { return c.listen(ok) })
		go use("blocked", always, func(c client, ok func()) error {
			found, err := c.pop()
			if found && err == nil {
				ok()
			}
			return err
		})
	}
	use("idle", bufio.NewScanner(os.Stdin).Scan, write)
}
