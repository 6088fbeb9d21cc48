package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// backend is the database that all modes of a run share.
type backend struct{ *database.Database }

// inMemory is the -db that gives each mode a database in memory.
const inMemory = ":memory:"

func openBackend(ctx context.Context, cfg *config, nodeRTT time.Duration) (*backend, error) {
	if cfg.engine == "null" {
		return &backend{&database.Database{Options: cfg.database(nodeRTT), About: "null (answers at once; what remains is the library's own cost)"}}, nil
	}
	db, err := database.Create(ctx, cfg.database(nodeRTT))
	return &backend{db}, err
}

// open is [database.Database.Open], for the null engine too.
func (b *backend) open(ctx context.Context, pool int) (engine.Engine, error) {
	if b.Engine == "null" {
		return newNullEngine()
	}
	return b.Open(ctx, pool)
}

// connection is a store of a mode's own, whose requests are counted.
type connection struct {
	eng    engine.Engine
	store  *actor.Store // nil in the mode bare
	counts meter.Counts
}

func (env *environment) connect(ctx context.Context, pool int) (*connection, error) {
	eng, err := env.backend.open(ctx, pool)
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", env.cfg.engine, err)
	}
	c := new(connection)
	c.eng = c.counts.Wrap(eng)
	st, err := store.New(ctx, c.eng, store.WithLogger(slog.New(slog.DiscardHandler)))
	if err == nil {
		c.store, err = env.newActor(st)
	}
	if err != nil {
		return nil, errors.Join(err, eng.Close())
	}
	return c, nil
}

func (env *environment) newActor(st *store.Store, opts ...actor.Option) (*actor.Store, error) {
	opts = append(opts, actor.WithInFlight(env.cfg.inFlight, env.cfg.inFlight), actor.WithMaxBatch(env.cfg.maxBatch))
	return actor.New(st, opts...)
}

func (c *connection) isWriting() bool {
	if c.store == nil {
		return false
	}
	writes := c.store.Stats().Writes
	return writes.Queued+writes.InFlight > 0
}

func (c *connection) requests() uint64 { return c.counts.Requests.Load() }

func (c *connection) close(ctx context.Context) error {
	if c.store == nil {
		return c.eng.Close()
	}
	return errors.Join(c.store.Close(ctx), c.eng.Close())
}
