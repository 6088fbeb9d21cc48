package database

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"net"
	"net/url"
	"os"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
)

// PostgresVariable names the server where the options do not, as for the tests.
const PostgresVariable = "QUORATE_POSTGRES_URL"

// createPostgres makes a schema, which Close drops.
func createPostgres(ctx context.Context, o Options) (*Database, error) {
	server, err := url.Parse(cmp.Or(o.URL, os.Getenv(PostgresVariable)))
	if err != nil || server.Host == "" {
		return nil, errors.New("-engine postgres needs -url postgres://user:password@host:5432/database, or " + PostgresVariable +
			`: eval "$(.ci/postgres start)" starts a server and sets it`)
	}
	admin, err := postgres.Open(ctx, server.String(), postgres.WithMaxConns(1))
	if err != nil {
		return nil, err
	}
	d := &Database{Options: o, About: "PostgreSQL at " + server.Host, Schema: "quorate_bench_" + strings.ToLower(rand.Text()[:12])}
	if host := server.Hostname(); host == "localhost" || net.ParseIP(host).IsLoopback() {
		if d.Server, err = postgresProcesses(ctx, admin); err != nil {
			return nil, errors.Join(err, admin.Close())
		}
	}
	if err := admin.Define(ctx, []string{"CREATE SCHEMA " + d.Schema}); err != nil {
		return nil, errors.Join(err, admin.Close())
	}
	query := server.Query()
	query.Set("search_path", d.Schema)
	server.RawQuery = query.Encode()
	d.Where = []string{server.String()}
	d.remove = func() error {
		err := admin.Define(context.WithoutCancel(ctx), []string{"DROP SCHEMA " + d.Schema + " CASCADE"})
		return errors.Join(err, admin.Close())
	}
	return d, nil
}

// postgresProcesses finds a local server as the parent of a session. One in a container has other
// process ids, and is not found.
func postgresProcesses(ctx context.Context, eng engine.Engine) (meter.Server, error) {
	id, err := Number(ctx, eng, "SELECT pg_backend_pid()")
	if session, ok := meter.FindProcess(id); ok && session.Name == "postgres" {
		return meter.Server{Root: session.Parent, Name: session.Name}, nil
	}
	return meter.Server{}, err
}

// Analyze gives PostgreSQL's planner the statistics that a database in use has. On other engines
// it does nothing.
func (d *Database) Analyze(ctx context.Context) (err error) {
	if d.Engine != "postgres" {
		return nil
	}
	eng, err := d.Open(ctx, 1)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, eng.Close()) }()
	results, err := eng.Query(ctx, engine.Linearizable, []engine.Statement{{
		SQL: "SELECT string_agg(quote_ident(tablename),',') FROM pg_tables WHERE schemaname=current_schema()",
	}})
	if err != nil {
		return err
	}
	tables, found := results[0].Row(0)[0].Text()
	if !found {
		return errors.New("there is no table to analyze")
	}
	return eng.Define(ctx, []string{"ANALYZE " + tables})
}

// Age leaves a table of PostgreSQL as it would be some hours after it was filled: vacuumed, and on the disk.
// The server would otherwise do both during the measurement.
func (d *Database) Age(ctx context.Context, table string) error {
	conn, err := pgx.Connect(ctx, d.Where[0])
	if err != nil {
		return err
	}
	if _, err = conn.Exec(ctx, "VACUUM (ANALYZE) "+table); err == nil {
		_, err = conn.Exec(ctx, "CHECKPOINT")
	}
	return errors.Join(err, conn.Close(ctx))
}
