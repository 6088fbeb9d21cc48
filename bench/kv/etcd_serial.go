package main

import (
	"context"

	etcd "go.etcd.io/etcd/client/v3"
)

func openSerializableEtcd(_ context.Context, srv *server, c *config) (*session, error) {
	e, err := connectEtcd(srv, c)
	s := e.session()
	s.load = func(ctx context.Context, key string) (record, error) { return e.get(ctx, key, etcd.WithSerializable()) }
	s.list = func(ctx context.Context, prefix string) ([]record, error) {
		return e.page(ctx, prefix, etcd.WithSerializable())
	}
	return s, err
}
