package engine

import (
	"context"
	"database/sql"
)

// Execer is a transaction that the application has begun with a driver of its own, such as a
// [*sql.Tx]. Package postgres has an adapter for pgx.
type Execer interface {
	ExecContext(ctx context.Context, query string, args ...any) (sql.Result, error)
}
