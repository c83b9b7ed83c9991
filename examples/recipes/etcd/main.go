// A client program for etcd's packages concurrency and recipes. See docs/reference/clients.md.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	recipe "go.etcd.io/etcd/client/v3/experimental/recipes"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
)

type request struct {
	ID         int64
	F, Key     string
	Value      *int64
	WaitMillis int64
}

// A refusal is the error of an operation that took no effect.
type refusal string

func (r refusal) Error() string { return string(r) }

// Each hold has a session of its own. Closing that removes whatever a failed call has left.
type client struct {
	etcd     *clientv3.Client
	session  *concurrency.Session
	granted  chan error
	cancel   context.CancelFunc
	election *concurrency.Election
	caches   map[string]*cache
}

func main() {
	fmt.Println(`{"operations":["acquire","acquire-read","acquire-write","alive","release","campaign",` +
		`"lead","resign","announce","withdraw","discover","configure","view"]}`)
	etcd, err := clientv3.New(clientv3.Config{
		Endpoints:         strings.Split(os.Getenv("ASSAY_ADDRESSES"), ","),
		DialKeepAliveTime: 10 * time.Second,
		Logger:            zap.NewNop(),
		// By default, gRPC waits up to two minutes between its attempts to reconnect.
		DialOptions: []grpc.DialOption{grpc.WithConnectParams(grpc.ConnectParams{
			Backoff:           backoff.Config{BaseDelay: time.Second / 5, Multiplier: 1.6, MaxDelay: time.Second},
			MinConnectTimeout: 2 * time.Second,
		})},
	})
	if err != nil {
		panic(err)
	}
	c := client{etcd: etcd, caches: map[string]*cache{}}
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var line struct {
			request
			Value json.RawMessage
		}
		if in.Decode(&line) != nil {
			return
		}
		json.Unmarshal(line.Value, &line.request.Value)
		value, err := c.perform(line.request)
		completion := map[string]any{"id": line.ID, "type": "ok", "value": value}
		if errors.As(err, new(refusal)) {
			completion["type"], completion["error"] = "fail", err.Error()
		} else if err != nil {
			completion["type"], completion["error"] = "info", err.Error()
		}
		out.Encode(completion)
	}
}

func (c *client) perform(r request) (any, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	wait := time.Duration(r.WaitMillis) * time.Millisecond
	if wait == 0 {
		wait = 2 * time.Second
	}
	switch r.F {
	case "acquire", "acquire-read", "acquire-write", "campaign", "announce":
		if err := c.begin(ctx, r); err != nil || r.F == "campaign" {
			return nil, err
		}
		err := c.await(wait)
		if err == refusal("held") {
			if err := c.end(); err != nil || r.F == "announce" {
				return nil, errors.New("no answer")
			}
		}
		return nil, err
	case "lead":
		if err := c.await(wait); err != nil {
			return nil, err
		}
		return c.election.Rev(), nil
	case "alive":
		return nil, c.alive()
	case "release", "resign", "withdraw":
		return nil, c.end()
	case "discover", "view":
		return c.look(r)
	case "configure":
		op := clientv3.OpDelete(r.Key + "/")
		if r.Value != nil {
			op = clientv3.OpPut(r.Key+"/", fmt.Sprint(*r.Value))
		}
		_, err := c.etcd.Do(ctx, op)
		return nil, err
	}
	return nil, refusal("unsupported")
}

// begin opens a session, and starts the library's call, which blocks until it succeeds.
func (c *client) begin(ctx context.Context, r request) error {
	lease, err := c.etcd.Grant(ctx, 3)
	if err != nil {
		return refusal("no lease: " + err.Error())
	}
	session, err := concurrency.NewSession(c.etcd, concurrency.WithLease(lease.ID), concurrency.WithTTL(3))
	if err != nil {
		return refusal("no session: " + err.Error())
	}
	waiting, cancel := context.WithCancel(context.Background())
	granted, election := make(chan error, 1), concurrency.NewElection(session, r.Key)
	c.session, c.granted, c.cancel, c.election = session, granted, cancel, election
	go func() {
		switch r.F {
		case "acquire":
			granted <- concurrency.NewMutex(session, r.Key).Lock(waiting)
		case "acquire-read":
			granted <- recipe.NewRWMutex(session, r.Key).RLock()
		case "acquire-write":
			granted <- recipe.NewRWMutex(session, r.Key).Lock()
		case "campaign":
			granted <- election.Campaign(waiting, "")
		case "announce":
			id := fmt.Sprint(*r.Value)
			_, err := c.etcd.Put(waiting, r.Key+"/"+id, id, clientv3.WithLease(lease.ID))
			granted <- err
		}
	}()
	return nil
}

func (c *client) await(wait time.Duration) error {
	select {
	case err := <-c.granted:
		if err != nil {
			c.session.Orphan()
		}
		return err
	case <-c.session.Done():
		return errExpired
	case <-time.After(wait):
		return refusal("held")
	}
}

const errExpired = refusal("expired")

func (c *client) alive() error {
	select {
	case <-c.session.Done():
		return errExpired
	default:
		return nil
	}
}

// end stops the renewals, so the lease expires even if its revocation fails.
func (c *client) end() error {
	if c.session == nil {
		return nil
	}
	session := c.session
	c.session = nil
	c.cancel()
	return session.Close()
}
