// Package database sets up the database of a benchmark, and removes it afterwards.
package database

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/internal/testing/delay"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

// Options say which database to use.
type Options struct {
	Engine   string        // "sqlite", "postgres" or "rqlite"
	URL      string        // of PostgreSQL, or of rqlite's nodes with commas
	Path     string        // of the SQLite file; empty for a temporary one
	Unsynced bool          // SQLite's durability is normal, not full
	Tuned    bool          // rqlite's nodes get client.WithNodeTuning
	RTT      time.Duration // added to each round trip to a server
	NodeRTT  time.Duration // between the nodes of rqlite that are started
}

// Database is one that is ready. As JSON it tells another process how to connect.
type Database struct {
	Options
	About  string       // for people, without credentials
	Where  []string     // a path, or URLs
	Schema string       // on PostgreSQL
	Server meter.Server // its processes, if they were found on this machine

	remove func() error
}

// Create sets up a database. It is empty, unless the options name a file or a cluster.
func Create(ctx context.Context, o Options) (*Database, error) {
	switch o.Engine {
	case "sqlite":
		return createSQLite(o)
	case "postgres":
		return createPostgres(ctx, o)
	case "rqlite":
		d, err := createRqlite(ctx, o)
		if err == nil && o.Tuned {
			d.About += ", tuned by client.WithNodeTuning"
		}
		return d, err
	}
	return nil, fmt.Errorf("there is no engine %q", o.Engine)
}

// MaxPostgresConns bounds a pool: a server allows 100 connections by default, and each is a process.
const MaxPostgresConns = 80

// Open returns an engine that may use pool connections to a server, or its default for 0.
func (d *Database) Open(ctx context.Context, pool int) (engine.Engine, error) {
	dial := delay.Dialer(d.RTT)
	switch d.Engine {
	case "postgres":
		return postgres.Server(d.Where[0], postgres.WithMaxConns(min(pool, MaxPostgresConns)), postgres.WithDialContext(dial))(ctx)
	case "rqlite":
		opts := []client.Option{client.WithMaxConns(pool), client.WithDialContext(dial)}
		if d.Tuned {
			opts = append(opts, client.WithNodeTuning())
		}
		return client.Cluster(d.Where, opts...)(ctx)
	}
	durability := sqlite.Full
	if d.Unsynced {
		durability = sqlite.Normal
	}
	return sqlite.File(d.Where[0], sqlite.WithDurability(durability))(ctx)
}

// Near returns the same database without the added time, for work that is not measured.
func (d *Database) Near() *Database {
	near := *d
	near.RTT, near.remove = 0, nil
	return &near
}

// CPUScope says whether CPU times that add those of Server include the database.
func (d *Database) CPUScope() string {
	if d.Engine == "sqlite" || d.Server != (meter.Server{}) {
		return "includes the database"
	}
	return "includes no server: its processes were not found on this machine"
}

// Size returns the bytes of a SQLite file with its log, or of PostgreSQL's tables with their indexes.
// It is 0 for rqlite.
func (d *Database) Size(ctx context.Context, eng engine.Engine) (size int, err error) {
	if d.Engine == "postgres" {
		return Number(ctx, eng, "SELECT sum(pg_total_relation_size(oid)) FROM pg_class WHERE relkind='r' AND relnamespace=current_schema()::regnamespace")
	}
	for _, suffix := range []string{"", "-wal"} {
		if info, err := os.Stat(d.Where[0] + suffix); err == nil && d.Engine == "sqlite" {
			size += int(info.Size())
		}
	}
	return size, nil
}

// Close removes what [Create] has made.
func (d *Database) Close() error {
	if d.remove == nil {
		return nil
	}
	return d.remove()
}

// Number runs a query for one integer. NULL counts as 0.
func Number(ctx context.Context, eng engine.Engine, sql string) (int, error) {
	results, err := eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT CAST(COALESCE((" + sql + "),0) AS bigint) AS n"}})
	if err != nil {
		return 0, fmt.Errorf("%s: %w", sql, err)
	}
	n, _ := results[0].Row(0)[0].Int()
	return int(n), nil
}
