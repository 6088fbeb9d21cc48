package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// ErrorCount is the number of executions that have similar errors.
type ErrorCount struct {
	// Error is the errors' common pattern, as returned by [ErrorGroup]. Use it as [ListQuery.Error]
	// to list the executions.
	Error string
	Count
}

// maxErrorGroups is how many groups [Store.Errors] examines for a query with a limit.
const maxErrorGroups = 1000

// errorCountsSQL counts the executions of each error group. It skips from one group to the next with a
// single index lookup. It counts up to limit+1, which shows whether a group has more.
func errorCountsSQL(d engine.Dialect, limit int) string {
	labels := `quorate_labels l` + query.NoSortOn(d) + ` WHERE l.name='` + labelError + `' AND l.value`
	nextAfter := func(value string) string {
		return `(SELECT l.value FROM ` + labels + `>` + value + ` ORDER BY l.value LIMIT 1)`
	}
	return `WITH RECURSIVE g(error) AS (SELECT ` + nextAfter(`''`) + ` UNION ALL SELECT ` + nextAfter(`g.error`) + ` FROM g WHERE g.error IS NOT NULL)` +
		` SELECT g.error AS error,(SELECT count(*) FROM (SELECT 1 FROM ` + labels + ` BETWEEN g.error AND g.error ORDER BY l.value LIMIT ` + strconv.Itoa(limit+1) + `) c) AS n` +
		` FROM g WHERE g.error IS NOT NULL LIMIT ?`
}

// Errors reports the most common errors among the executions that q selects. It groups similar
// messages with [ErrorGroup], and returns the number of executions in each group, largest first. If
// q.Limit is set, it stops counting a group there, and examines only the first 1,000 groups, in order
// of their text. It fails in the same ways as [Store.List].
func (s *Store) Errors(ctx context.Context, q ListQuery) ([]ErrorCount, error) {
	q.Cursor = ""
	count := s.countErrorsByGroup
	if filterHash(&q) != filterHash(&ListQuery{}) { // With filters, reading a few rows is cheaper than a count per group.
		few := q
		few.Limit = maxCounted
		n, err := s.Count(ctx, few)
		if err != nil {
			return nil, err
		}
		if !n.More {
			count = s.countErrorsByRow
		}
	}
	l, err := s.newListBuilder(&q, noLimit)
	if err != nil {
		return nil, err
	}
	if err := s.readClock(ctx, l); err != nil {
		return nil, err
	}
	found, err := count(ctx, l)
	if err != nil {
		return nil, err
	}
	groups := make([]ErrorCount, 0, len(found))
	for text, n := range found {
		if n.N > 0 {
			groups = append(groups, ErrorCount{text, n})
		}
	}
	slices.SortFunc(groups, func(a, b ErrorCount) int {
		return cmp.Or(cmp.Compare(b.N, a.N), strings.Compare(a.Error, b.Error))
	})
	return groups, nil
}

// countErrorsByRow groups the errors of at most maxCounted executions. Like the filter, it reads their
// error labels, because the text in a summary may be truncated.
func (s *Store) countErrorsByRow(ctx context.Context, l *listBuilder) (map[string]Count, error) {
	if l.matchesNothing {
		return nil, nil
	}
	limit := engine.Int(maxCounted)
	var stmts []engine.Statement
	for _, part := range l.parts() {
		part.addWith()
		part.add(`SELECT (SELECT g.value FROM quorate_labels g WHERE g.execution_id=` + l.inByteOrder("e.id") + ` AND g.name||''='` + labelError + `') AS error`)
		part.addFrom(limit)
		part.add(" LIMIT ?", limit)
		stmts = append(stmts, engine.Statement{Name: "errors", SQL: part.sql.String(), Args: part.args})
	}
	results, err := s.query(ctx, l.query.Consistency, stmts)
	if err != nil {
		return nil, fmt.Errorf("errors: %w", err)
	}
	groups := make(map[string]Count)
	for _, row := range query.RowsOf(results...) {
		if group := row.Text(0); group != "" {
			groups[group] = l.countOf(groups[group].N + 1)
		}
	}
	return groups, nil
}

// countErrorsByGroup reads the error groups with their sizes. If the query has filters, it then counts each
// group again with those filters.
func (s *Store) countErrorsByGroup(ctx context.Context, l *listBuilder) (map[string]Count, error) {
	q, maxGroups := *l.query, maxErrorGroups
	if q.Limit == 0 {
		maxGroups = noLimit
	}
	rows, err := s.scanRows(ctx, nil, "errors", maxGroups, errorCountsSQL(l.dialect, l.limit), nil, "error", "n")
	if err != nil {
		return nil, err
	}
	isUnfiltered := filterHash(&q) == filterHash(&ListQuery{})
	groups := make(map[string]Count, len(rows))
	for _, row := range rows {
		text, n := row.Text(0), row.Int(1)
		if isUnfiltered {
			groups[text] = l.countOf(int(n))
			continue
		}
		isFilteredOut := q.Error != "" && ErrorGroup(q.Error) != text && q.Error != text
		if isFilteredOut {
			continue
		}
		groupQuery := q
		groupQuery.Error = text
		if groups[text], err = s.Count(ctx, groupQuery); err != nil {
			return nil, err
		}
	}
	return groups, nil
}
