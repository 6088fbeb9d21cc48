package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// backend is the database that all modes of a run share.
type backend struct {
	server string // what answers, for people
	// open returns a connection of a mode's own. pool is the number of connections to the
	// server that it may use, 0 for the engine's default.
	open  func(ctx context.Context, pool int) (engine.Engine, error)
	close func() error // ends what openBackend started
	urls  []string     // of rqlite's nodes
}

func openBackend(ctx context.Context, cfg *config) (*backend, error) {
	switch cfg.engine {
	case "null":
		return &backend{
			server: "null (answers at once; what remains is the library's own cost)",
			open:   func(context.Context, int) (engine.Engine, error) { return newNullEngine() },
			close:  func() error { return nil },
		}, nil
	case "sqlite":
		return openSQLite(cfg)
	case "postgres":
		return openPostgres(ctx, cfg)
	}
	return openRqlite(ctx, cfg)
}

// inMemory is the -db that gives each mode a database in memory.
const inMemory = ":memory:"

// openSQLite uses the database at -db, or else a temporary one.
func openSQLite(cfg *config) (*backend, error) {
	b := &backend{
		server: fmt.Sprintf("SQLite in this process, in %s, durability %s", cmp.Or(cfg.db, os.TempDir()), cfg.durability),
		close:  func() error { return nil },
	}
	path := cfg.db
	if path == "" {
		dir, err := os.MkdirTemp("", "quorate-bench-")
		if err != nil {
			return nil, err
		}
		path, b.close = filepath.Join(dir, "bench.db"), func() error { return os.RemoveAll(dir) }
	}
	durability := sqlite.Full
	if cfg.durability == "normal" {
		durability = sqlite.Normal
	}
	b.open = func(context.Context, int) (engine.Engine, error) {
		return sqlite.Open(path, sqlite.WithDurability(durability))
	}
	return b, nil
}

// openRqlite connects to the cluster at -url, or else starts one: of real nodes if there is an
// rqlited binary, otherwise in this process.
func openRqlite(ctx context.Context, cfg *config) (*backend, error) {
	b := &backend{server: "rqlite at -url", urls: strings.Split(cfg.url, ","), close: func() error { return nil }}
	if binary, real := rqlited.Find(); cfg.url == "" && real {
		nodes, err := rqlited.Start(ctx, rqlited.Options{Binary: binary, Nodes: 3})
		if err != nil {
			return nil, err
		}
		b.server, b.urls, b.close = "rqlite, 3 nodes started on this machine", nodes.URLs(), nodes.Close
	} else if cfg.url == "" {
		nodes, err := rqlitetest.New(rqlitetest.Nodes(3), rqlitetest.LogLimit(1))
		if err != nil {
			return nil, err
		}
		b.server = "3 simulated nodes of rqlite in this process (set " + rqlited.EnvBinary + " to the path of rqlited for real ones)"
		b.urls, b.close = nodes.URLs(), func() error { nodes.Close(); return nil }
	}
	b.open = func(ctx context.Context, pool int) (engine.Engine, error) {
		return client.Open(ctx, b.urls, client.WithMaxConns(pool))
	}
	return b, nil
}

// connection is a store of a mode's own, whose requests are counted.
type connection struct {
	eng   engine.Engine
	store *actor.Store
	sent  *atomic.Uint64
}

func (env *environment) connect(ctx context.Context, pool int) (*connection, error) {
	eng, err := env.backend.open(ctx, pool)
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", env.cfg.engine, err)
	}
	c := &connection{sent: new(atomic.Uint64)}
	c.eng = count(eng, c.sent)
	st, err := store.New(ctx, c.eng, store.WithLogger(slog.New(slog.DiscardHandler)))
	if err == nil {
		c.store, err = actor.New(st, actor.WithInFlight(env.cfg.inFlight, env.cfg.inFlight), actor.WithMaxBatch(env.cfg.maxBatch))
	}
	if err != nil {
		return nil, errors.Join(err, eng.Close())
	}
	return c, nil
}

func (c *connection) requests() uint64 { return c.sent.Load() }

func (c *connection) close(ctx context.Context) error {
	return errors.Join(c.store.Close(ctx), c.eng.Close())
}
