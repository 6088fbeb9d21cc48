package main

import (
	"context"
	"errors"
	"time"

	"github.com/dbos-inc/dbos-transact-golang/dbos"
	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/bench/internal/database"
)

type dbosSettings struct{ conns int }

// dbosApp is DBOS on a pool of ours.
type dbosApp struct {
	cfg    dbos.Config
	worker dbos.Context
}

const dbosShutdown = 10 * time.Second

func (s dbosSettings) open(ctx context.Context, db *database.Database) (a *dbosApp, err error) {
	a = &dbosApp{cfg: dbos.Config{AppName: "bench", ApplicationVersion: "1", DatabaseSchema: db.Schema, Logger: peerLog}}
	if db.Engine == "sqlite" {
		a.cfg.SQLiteSystemDB, err = sqlitePool(db, s.conns)
	} else {
		a.cfg.SystemDBPool, err = postgresPool(ctx, db, s.conns)
	}
	if err != nil {
		return nil, err
	}
	if a.worker, err = dbos.NewContext(ctx, a.cfg); err != nil {
		return nil, errors.Join(err, a.closePool())
	}
	return a, nil
}

// transact runs do in a transaction of either engine, as DBOS's options take it.
func (a *dbosApp) transact(ctx context.Context, do func(tx any) error) error {
	if pool := a.cfg.SystemDBPool; pool != nil {
		return pgx.BeginFunc(ctx, pool, func(tx pgx.Tx) error { return do(tx) })
	}
	tx, err := a.cfg.SQLiteSystemDB.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	if err := do(tx); err != nil {
		return err
	}
	return tx.Commit()
}

func (a *dbosApp) close(context.Context) error {
	return errors.Join(dbos.Shutdown(a.worker, dbosShutdown), a.closePool())
}

func (a *dbosApp) closePool() error {
	if pool := a.cfg.SystemDBPool; pool != nil {
		pool.Close()
		return nil
	}
	return a.cfg.SQLiteSystemDB.Close()
}
