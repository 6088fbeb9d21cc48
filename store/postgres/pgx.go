package postgres

import (
	"context"
	"database/sql"
	"database/sql/driver"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/store/engine"
)

// Pgx adapts a pgx.Tx, to send events in it. It returns nil for nil.
func Pgx(tx interface {
	Exec(ctx context.Context, sql string, args ...any) (pgconn.CommandTag, error)
	Commit(ctx context.Context) error // never called; it keeps a pool from passing for a transaction
}) engine.Execer {
	if tx == nil {
		return nil
	}
	return pgxExec(tx.Exec)
}

type pgxExec func(ctx context.Context, sql string, args ...any) (pgconn.CommandTag, error)

// IsPgxTransaction spares the store the statement by which it tells a pool from a transaction.
func (pgxExec) IsPgxTransaction() {}

func (exec pgxExec) ExecContext(ctx context.Context, query string, args ...any) (sql.Result, error) {
	tag, err := exec(ctx, query, args...)
	return driver.RowsAffected(tag.RowsAffected()), err
}
