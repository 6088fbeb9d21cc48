package main

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
)

// limitModes are the fleet under limits. Both that are reached allow 500 events a second.
var limitModes = []*mode{
	limitMode("limit-wide", "the fleet under a concurrency and a rate limit that it does not reach", fleet.Limit{Running: 10_000, Rate: 10_000_000}, 0),
	limitMode("limit-rate", "the fleet under a rate limit of 500 a second", fleet.Limit{Rate: 500}, 0),
	limitMode("limit-running", "the fleet under a limit of 25 handlers that take 50 ms: 500 a second at best", fleet.Limit{Running: 25}, 50*time.Millisecond),
}

func limitMode(name, about string, limit fleet.Limit, takes time.Duration) *mode {
	does := func(cfg *config, o *op) bool { return cfg.engine != "null" && (o == opEvent || o == opEventBacklog) }
	return &mode{name, about, does, openEvents(func(_ context.Context, s *actor.Store, definition string, handle func(*eventState, event)) (driver, error) {
		f, err := fleet.New(s)
		if err != nil {
			return nil, err
		}
		d := &limitedDriver{fleetDriver: fleetDriver{f, definition}}
		fleet.On(fleet.Define[eventState](f, definition, fleet.WithLimit(limit)), "work", func(_ context.Context, s *fleet.Step[eventState], e event) error {
			d.calls.Add(1)
			time.Sleep(takes)
			handle(&s.State, e)
			return nil
		})
		return d, nil
	})}
}

// limitedDriver checks that waiting for a limit costs no handler call.
type limitedDriver struct {
	fleetDriver
	sent, calls atomic.Int64
}

func (d *limitedDriver) send(ctx context.Context, due time.Time, e event) error {
	d.sent.Add(1)
	return d.fleetDriver.send(ctx, due, e)
}

func (d *limitedDriver) idle(ctx context.Context) (bool, error) {
	if calls, sent := d.calls.Load(), d.sent.Load(); calls > sent {
		return false, fmt.Errorf("%d handler calls for %d events", calls, sent)
	}
	return d.fleetDriver.idle(ctx)
}
