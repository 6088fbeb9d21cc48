package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"

	"github.com/jackc/pgx/v5/pgxpool"
)

// River's workers store the state together with a row that says the event was handled. That makes
// the effect happen once, as JobCompleteTx would, but leaves completions to River's faster batches.
const (
	riverTables = `CREATE TABLE IF NOT EXISTS entities(id text PRIMARY KEY, version bigint NOT NULL, state text NOT NULL);
		CREATE TABLE IF NOT EXISTS handled(entity text NOT NULL, seq bigint NOT NULL, PRIMARY KEY(entity,seq))`
	readEntity  = `SELECT version, state, EXISTS(SELECT 1 FROM handled WHERE entity=$1 AND seq=$2) FROM entities WHERE id=$1`
	writeEntity = `INSERT INTO entities VALUES($1,1,$3)
		ON CONFLICT(id) DO UPDATE SET version=entities.version+1, state=excluded.state WHERE entities.version=$2`
)

// update is the effect of an event on an entity at a version.
type update struct {
	version   int64
	state     string
	duplicate bool // the event was handled before
}

// prepareUpdate calls the handler with the result of readEntity.
func prepareUpdate(scan func(...any) error, h *handler, e event) (u update, err error) {
	var s state
	var text []byte
	if err = scan(&u.version, &text, &u.duplicate); err == nil {
		err = json.Unmarshal(text, &s)
	}
	if u.duplicate || err != nil && !errors.Is(err, sql.ErrNoRows) {
		return u, err
	}
	text, err = json.Marshal(h.handle(e, s))
	u.state = string(text)
	return u, err
}

// applyOnPostgres takes two round trips, and starts over if the entity's other event came between.
func applyOnPostgres(ctx context.Context, pool *pgxpool.Pool, h *handler, e event) error {
	for {
		u, err := prepareUpdate(pool.QueryRow(ctx, readEntity, e.Entity, e.Seq).Scan, h, e)
		if err != nil || u.duplicate {
			return err
		}
		tag, err := pool.Exec(ctx, `WITH won AS (`+writeEntity+` RETURNING id) INSERT INTO handled SELECT id,$4 FROM won`, e.Entity, u.version, u.state, e.Seq)
		if err != nil || tag.RowsAffected() == 1 {
			return err
		}
	}
}

func applyOnSQLite(ctx context.Context, db *sql.DB, h *handler, e event) error {
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	u, err := prepareUpdate(tx.QueryRowContext(ctx, readEntity, e.Entity, e.Seq).Scan, h, e)
	if err != nil || u.duplicate {
		return err
	}
	if _, err := tx.ExecContext(ctx, writeEntity, e.Entity, u.version, u.state); err != nil {
		return err
	}
	if _, err := tx.ExecContext(ctx, "INSERT INTO handled VALUES($1,$2)", e.Entity, e.Seq); err != nil {
		return err
	}
	return tx.Commit()
}
