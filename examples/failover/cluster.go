package main

import (
	"context"
	"errors"

	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
)

// cluster is three nodes that belong to this program.
type cluster struct {
	about      string
	urls       []string
	killLeader func(context.Context) error
	close      func()
}

func startCluster(ctx context.Context) (*cluster, error) {
	nodes, err := rqlited.Start(ctx, rqlited.Options{})
	if errors.Is(err, rqlited.ErrNotFound) {
		return simulateCluster()
	}
	if err != nil {
		return nil, err
	}
	return &cluster{
		about: "three nodes of rqlite on this machine",
		urls:  nodes.URLs(),
		killLeader: func(ctx context.Context) error {
			leader, err := nodes.Leader(ctx)
			if err != nil {
				return err
			}
			return nodes.Kill(leader)
		},
		close: func() { nodes.Close() },
	}, nil
}

func simulateCluster() (*cluster, error) {
	nodes, err := rqlitetest.New(rqlitetest.LogLimit(1))
	if err != nil {
		return nil, err
	}
	return &cluster{
		about: "three simulated nodes, since there is no rqlited on PATH or in RQLITED",
		urls:  nodes.URLs(),
		killLeader: func(context.Context) error {
			nodes.Leader().Stop()
			return nil
		},
		close: nodes.Close,
	}, nil
}
