// Package cleanup removes what is no longer needed: executions, and rows that have expired. It also
// tells how that stands.
//
// All of it works in small transactions of its own, and rests between them. Each kind of work keeps
// its place in an index: on PostgreSQL, deleted rows stay in the way until they are vacuumed, which
// an old snapshot can put off for hours.
package cleanup

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// DB is a database with the tables of a store.
type DB struct {
	Engine engine.Engine
	// Query and Exec end within a time limit, and return a result for each statement.
	Query, Exec func(context.Context, []engine.Statement) ([]engine.Result, error)
	// SweptUpTo, if not nil, holds the time in milliseconds before which the tokens of deletions are gone.
	SweptUpTo *atomic.Int64
}

// Over returns the DB of an engine. observe is called after each request.
func Over(eng engine.Engine, limit time.Duration, observe func(writes bool, took time.Duration, err error)) DB {
	request := func(writes bool) func(context.Context, []engine.Statement) ([]engine.Result, error) {
		return func(ctx context.Context, stmts []engine.Statement) (results []engine.Result, err error) {
			ctx, cancel := context.WithTimeoutCause(ctx, limit, failure.ErrTimeout)
			defer cancel()
			began := time.Now()
			if writes {
				results, err = eng.Exec(enginectx.ByIndex.Mark(ctx), stmts)
			} else {
				results, err = eng.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, stmts)
			}
			if err == nil && len(results) != len(stmts) {
				err = engine.ErrProtocol
			}
			observe(writes, time.Since(began), err)
			return results, err
		}
	}
	return DB{Engine: eng, Query: request(false), Exec: request(true)}
}

func (db DB) now() time.Time { return clock.Now(db.Engine) }

func (db DB) isPostgres() bool { return db.Engine.Traits().Dialect == engine.PostgreSQL }

// AllRows runs queries in one request, if there are any, and returns the rows of all.
func (db DB) AllRows(ctx context.Context, stmts ...engine.Statement) ([]query.Row, error) {
	if len(stmts) == 0 {
		return nil, nil
	}
	results, err := db.Query(ctx, stmts)
	if err != nil {
		return nil, err
	}
	return query.RowsOf(results...), nil
}

// Rows runs one query.
func (db DB) Rows(ctx context.Context, name, sql string, args ...engine.Value) ([]query.Row, error) {
	return db.AllRows(ctx, engine.Statement{Name: name, SQL: sql, Args: args})
}
