package guest

import (
	"context"
	"database/sql"
	"errors"

	"entgo.io/ent/dialect"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// The generators of ent and sqlc would take minutes to build. This file stands in for the part of their output
// that a transaction passes through.

// entClient stands for both Client and Tx of ent, generated with the feature sql/execquery. Each hands ExecContext on
// to a driver or transaction of ent's runtime, which is the real one here.
type entClient struct{ driver dialect.ExecQuerier }

func (c *entClient) ExecContext(ctx context.Context, query string, args ...any) (sql.Result, error) {
	ex, ok := c.driver.(interface {
		ExecContext(context.Context, string, ...any) (sql.Result, error)
	})
	if !ok {
		return nil, errors.New("Driver.ExecContext is not supported")
	}
	return ex.ExecContext(ctx, query, args...)
}

// sqlcDBTX is the part of sqlc's DBTX for pgx that a query of the kind :exec uses. Sqlc has no runtime.
type sqlcDBTX interface {
	Exec(context.Context, string, ...any) (pgconn.CommandTag, error)
}

// sqlcQueries stands for sqlc's Queries.
type sqlcQueries struct{ db sqlcDBTX }

func (q *sqlcQueries) WithTx(tx pgx.Tx) *sqlcQueries { return &sqlcQueries{db: tx} }

func (q *sqlcQueries) CreateUser(ctx context.Context, name string) error {
	_, err := q.db.Exec(ctx, "INSERT INTO users(name) VALUES($1)", name)
	return err
}
