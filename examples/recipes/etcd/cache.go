package main

import (
	"context"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/mirror"
)

// A cache follows the keys of one prefix with the package mirror.
type cache struct {
	sync.Mutex
	values map[string]string // nil until it is loaded
}

func (c *client) look(r request) (any, error) {
	known := c.caches[r.Key]
	if known == nil {
		known = new(cache)
		c.caches[r.Key] = known
		go func() {
			// A watch ends if the revision from which it would resume has been compacted.
			for ; ; time.Sleep(200 * time.Millisecond) {
				known.follow(c.etcd, r.Key+"/")
			}
		}()
	}
	known.Lock()
	defer known.Unlock()
	if known.values == nil {
		return nil, refusal("the cache is not loaded")
	}
	values := []string{}
	for _, value := range known.values {
		values = append(values, value)
	}
	if r.F == "discover" {
		return values, nil
	}
	if len(values) == 0 {
		return nil, nil
	}
	return values[0], nil
}

func (c *cache) follow(etcd *clientv3.Client, prefix string) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	syncer, loaded := mirror.NewSyncer(etcd, prefix, 0), map[string]string{}
	pages, failure := syncer.SyncBase(ctx)
	for page := range pages {
		for _, each := range page.Kvs {
			loaded[string(each.Key)] = string(each.Value)
		}
	}
	if <-failure != nil {
		return
	}
	c.Lock()
	c.values = loaded
	c.Unlock()
	for update := range syncer.SyncUpdates(ctx) {
		c.Lock()
		for _, event := range update.Events {
			if event.Type == clientv3.EventTypeDelete {
				delete(loaded, string(event.Kv.Key))
			} else {
				loaded[string(event.Kv.Key)] = string(event.Kv.Value)
			}
		}
		c.Unlock()
	}
}
