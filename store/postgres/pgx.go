package postgres

import (
	"context"
	"database/sql"
	"database/sql/driver"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/store/engine"
)

// Pgx wraps your pgx.Tx as an [engine.Execer], so that methods such as store.Store.SendTx and a
// job's EnqueueTx can write in that transaction. It returns nil if tx is nil.
func Pgx(tx interface {
	Exec(ctx context.Context, sql string, args ...any) (pgconn.CommandTag, error)
	Commit(ctx context.Context) error // never called; it keeps a pool from passing for a transaction
}) engine.Execer {
	if tx == nil {
		return nil
	}
	if querier, ok := tx.(pgxQuerier); ok {
		return pgxTx{tx.Exec, querier}
	}
	return pgxExec(tx.Exec)
}

type pgxExec func(ctx context.Context, sql string, args ...any) (pgconn.CommandTag, error)

// IsPgxTransaction marks a known transaction, so the store skips the statement by which it distinguishes a pool from a
// transaction.
func (pgxExec) IsPgxTransaction() {}

func (exec pgxExec) ExecContext(ctx context.Context, query string, args ...any) (sql.Result, error) {
	tag, err := exec(ctx, query, args...)
	return driver.RowsAffected(tag.RowsAffected()), err
}

type pgxQuerier interface {
	Query(ctx context.Context, sql string, args ...any) (pgx.Rows, error)
}

// pgxTx is a transaction that can also run queries, which enqueuing with a key requires.
type pgxTx struct {
	pgxExec
	querier pgxQuerier
}

// QueryTexts returns the only column of a statement's rows.
func (tx pgxTx) QueryTexts(ctx context.Context, query string, args ...any) ([]string, error) {
	rows, err := tx.querier.Query(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, pgx.RowTo[string])
}
