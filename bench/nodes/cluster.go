package main

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// cluster is the nodes of one row, with the fleets that use them.
type cluster struct {
	*database.Database
	counts  meter.Counts
	fleets  []*fleet.Fleet
	running sync.WaitGroup
}

// open returns a fleet that shares nothing with the others but the nodes.
func (c *cluster) open(ctx context.Context) (*fleet.Fleet, error) {
	f, err := fleet.Open(ctx, func(ctx context.Context) (engine.Engine, error) {
		eng, err := c.Open(ctx, 0)
		if err != nil {
			return nil, err
		}
		return c.counts.Wrap(eng), nil
	})
	if err == nil {
		c.fleets = append(c.fleets, f)
	}
	return f, err
}

// start only logs a failure. The row then runs into its timeout.
func (c *cluster) start(ctx context.Context, f *fleet.Fleet) {
	c.running.Go(func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) && ctx.Err() == nil {
			slog.Error("the fleet has stopped", "error", err)
		}
	})
}

// usage is what some work has taken.
type usage struct{ cpu, time time.Duration }

func (c *cluster) usageOf(work func() error) (usage, error) {
	cpu, began := c.Server.CPU(), time.Now()
	err := work()
	return usage{c.Server.CPU() - cpu, time.Since(began)}, err
}

func (c *cluster) close(ctx context.Context) (err error) {
	for _, f := range c.fleets {
		err = errors.Join(err, f.Close(ctx))
	}
	c.running.Wait()
	return errors.Join(err, c.Close())
}
