// Package oncall reads what the CLI and the web UI list beside executions and events, and keeps the
// audit log of their changes.
package oncall

import (
	"context"
	"fmt"
	"strings"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Row is a line of a list. Its JSON is what the CLI prints.
type Row interface {
	// Cells has a text for each heading.
	Cells() []string
}

// Query selects rows. Each list takes one of the two filters.
type Query struct {
	Definition, Execution string
	Limit                 int
}

// List is a table for operators.
type List[R Row] struct {
	Title, About, Empty string
	Headings            []string

	read func(context.Context, *store.Store, Query) ([]R, error) // may return more than Limit
}

// Read returns the first rows, and whether there are more.
func (l List[R]) Read(ctx context.Context, s *store.Store, q Query) (rows []R, more bool, err error) {
	limit := q.Limit
	q.Limit++
	if rows, err = l.read(ctx, s, q); err != nil {
		return nil, false, fmt.Errorf("read %s: %w", strings.ToLower(l.Title), err)
	}
	return rows[:min(len(rows), limit)], len(rows) > limit, nil
}

// Labels returns the labels that the application has given an execution.
func Labels(ctx context.Context, s *store.Store, id string) (map[string]string, error) {
	rows, err := query.Rows(ctx, s, statement, `SELECT name,value FROM quorate_labels WHERE execution_id=?`, engine.Text(id))
	labels := make(map[string]string)
	for _, row := range rows {
		if name, value := row.Text(0), row.Text(1); value != "" && !strings.HasPrefix(name, ".") {
			labels[name] = value
		}
	}
	return labels, err
}

// statement is the name of all that it sends.
const statement = "on call"

// queryOptional is query.Rows for a table that the first worker creates. Until then there are no rows.
func queryOptional(ctx context.Context, s *store.Store, table, sql string, args ...engine.Value) ([]query.Row, error) {
	rows, err := query.Rows(ctx, s, statement, sql, args...)
	if !failure.Refused(err) {
		return rows, err
	}
	exists := `SELECT 1 AS found FROM sqlite_master WHERE name=?`
	if s.Engine().Traits().Dialect == engine.PostgreSQL {
		exists = `SELECT 1 AS found WHERE to_regclass(?) IS NOT NULL`
	}
	if found, err := query.Rows(ctx, s, statement, exists, engine.Text(table)); err == nil && len(found) == 0 {
		return nil, nil
	}
	return query.Rows(ctx, s, statement, sql, args...) // it may have been created meanwhile
}
