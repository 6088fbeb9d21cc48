package main

import (
	"context"
	"database/sql"
	"errors"
	"slices"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/internal/testing/delay"
)

func hasSQLiteDriver() bool { return slices.Contains(sql.Drivers(), "sqlite") }

// sqlitePool syncs every commit, as Quorate does.
func sqlitePool(db *database.Database, conns int) (*sql.DB, error) {
	pool, err := sql.Open("sqlite", db.Where[0]+"?_txlock=immediate&_pragma=busy_timeout(5000)"+
		"&_pragma=journal_mode(WAL)&_pragma=synchronous(FULL)&_pragma=foreign_keys(ON)&_pragma=cache_size(-65536)")
	if err != nil {
		return nil, err
	}
	pool.SetMaxOpenConns(conns)
	pool.SetMaxIdleConns(conns)
	return pool, nil
}

// postgresPool opens all connections at once, so that no measurement pays for logging in.
func postgresPool(ctx context.Context, db *database.Database, conns int) (*pgxpool.Pool, error) {
	cfg, err := pgxpool.ParseConfig(db.Where[0])
	if err != nil {
		return nil, errors.New("pgx cannot use the server's URL") // err may quote the password
	}
	cfg.MaxConns = int32(conns)
	if db.RTT > 0 {
		cfg.ConnConfig.DialFunc = delay.Dialer(db.RTT)
	}
	pool, err := pgxpool.NewWithConfig(ctx, cfg)
	if err != nil {
		return nil, err
	}
	if err := fill(ctx, pool, conns); err != nil {
		pool.Close()
		return nil, err
	}
	return pool, nil
}

func fill(ctx context.Context, pool *pgxpool.Pool, conns int) error {
	for range conns {
		conn, err := pool.Acquire(ctx)
		if err != nil {
			return err
		}
		defer conn.Release()
	}
	return nil
}
