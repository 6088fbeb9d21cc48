package main

import (
	"context"
	"crypto/rand"
	"errors"
	"net/url"
	"strings"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/internal/testing/delay"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
)

// database is a schema, with a provider and a plain pool at the same distance from it.
type database struct {
	schema   string
	pool     *pgxpool.Pool
	eng      engine.Engine
	provider *coordination.Provider
}

func open(ctx context.Context, cfg config) (_ *database, err error) {
	db := &database{schema: "bench_" + strings.ToLower(rand.Text())}
	address, err := url.Parse(cfg.url)
	if err != nil {
		return nil, errors.New("QUORATE_POSTGRES_URL is not a URL") // err would show the password
	}
	query := address.Query()
	query.Set("search_path", db.schema)
	address.RawQuery = query.Encode()
	poolConfig, err := pgxpool.ParseConfig(address.String())
	if err != nil {
		return nil, err
	}
	poolConfig.MaxConns = int32(cfg.conns)
	dial := delay.Dialer(cfg.rtt)
	if dial != nil {
		poolConfig.ConnConfig.DialFunc = dial
	}
	if db.pool, err = pgxpool.NewWithConfig(ctx, poolConfig); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, db.close(context.WithoutCancel(ctx)))
		}
	}()
	if _, err := db.pool.Exec(ctx, "CREATE SCHEMA "+db.schema+";"+plainTables); err != nil {
		return nil, err
	}
	if db.eng, err = postgres.Server(address.String(), postgres.WithDialContext(dial))(ctx); err != nil {
		return nil, err
	}
	db.provider, err = coordination.New(ctx, db.eng)
	return db, err
}

// requests returns how many the provider has sent.
func (db *database) requests() uint64 {
	stats := db.provider.Stats()
	return stats.ReadRequests + stats.WriteRequests
}

func (db *database) close(ctx context.Context) (err error) {
	defer db.pool.Close()
	if db.provider != nil {
		err = db.provider.Close(ctx)
	}
	if db.eng != nil {
		err = errors.Join(err, db.eng.Close())
	}
	_, dropped := db.pool.Exec(ctx, "DROP SCHEMA IF EXISTS "+db.schema+" CASCADE")
	return errors.Join(err, dropped)
}
