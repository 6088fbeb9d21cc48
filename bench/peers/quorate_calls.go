package main

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/database"
)

type fleetObjects struct {
	fleets
	counters *fleet.Definition[counter]
	method   *fleet.Method[int, int]
}

func (s quorate) openObjects(ctx context.Context, db *database.Database) (objects, error) {
	f, err := s.open(ctx, db)
	if err != nil {
		return nil, err
	}
	counters := fleet.Define[counter](f.worker, "counter")
	method := fleet.OnCall(counters, "add", func(_ context.Context, s *fleet.Step[counter], n int) (int, error) {
		s.State = s.State.add(n)
		return s.State.N, nil
	}, s.forFleet())
	if s.remote {
		method = fleet.NewMethod[int, int](f.sender, "counter", "add")
	}
	return fleetObjects{f, counters, method}, f.start(ctx)
}

func (o fleetObjects) add(ctx context.Context, id string, n int) (int, error) {
	return o.method.Call(ctx, id, n).Await(ctx)
}

func (o fleetObjects) stored(ctx context.Context, id string) (int, error) {
	c, _, err := o.counters.Load(ctx, id)
	return c.N, err
}
