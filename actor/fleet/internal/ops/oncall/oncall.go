// Package oncall reads what the CLI and the web UI list beside executions and events, and keeps the
// audit log of their changes.
package oncall

import (
	"context"
	"fmt"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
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
	return tables.Labels{Store: s}.Of(ctx, id)
}
