package tables

import (
	"context"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// onCall names the reads for the operators' lists.
const onCall = "on call"

// byKey returns the store for reads that find their rows by a key. Concurrent ones share requests, so a read that may go
// through a backlog must not use it.
func byKey(s *store.Store) query.Store { return hidden.Of(s).Tables().ByKey() }

// query reads through the store, so that it fails like [store.Store.List].
func (t Inbox) query(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	return hidden.Of(t.Store).Tables().DB().Query(ctx, stmts)
}

// intOf also reads PostgreSQL's sums of integers, which are not integers.
func intOf(v engine.Value) int {
	n, _ := v.Float()
	return int(n)
}

// each turns rows into values. It returns nil if there are none.
func each[T any](rows []query.Row, read func(query.Row) T) (values []T) {
	for _, row := range rows {
		values = append(values, read(row))
	}
	return values
}

func firstText(row query.Row) string { return row.Text(0) }

// rowsIfCreated reads for operators from a table that the first worker creates. Until then there are no rows.
func rowsIfCreated(ctx context.Context, s *store.Store, table, sql string, args ...engine.Value) ([]query.Row, error) {
	rows, err := query.Rows(ctx, s, onCall, sql, args...)
	if !failure.Refused(err) {
		return rows, err
	}
	exists := `SELECT 1 AS found FROM sqlite_master WHERE name=?`
	if s.Engine().Traits().Dialect == engine.PostgreSQL {
		exists = `SELECT 1 AS found WHERE to_regclass(?) IS NOT NULL`
	}
	if found, err := query.Rows(ctx, s, onCall, exists, engine.Text(table)); err == nil && len(found) == 0 {
		return nil, nil
	}
	return query.Rows(ctx, s, onCall, sql, args...) // it may have been created meanwhile
}

// write runs statements in one transaction, within the store's time limit.
func write(ctx context.Context, s *store.Store, stmts []engine.Statement) ([]engine.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, s.TimeLimit())
	defer cancel()
	return s.Engine().Exec(enginectx.ByIndex.Mark(ctx), stmts)
}
