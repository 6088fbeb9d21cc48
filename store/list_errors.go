package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"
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

// maxErrorGroups is how many groups [Store.Errors] examines.
const maxErrorGroups = 1000

// errorCountsSQL counts the executions of each error group. It skips from one group to the next with a
// single index lookup. It counts up to maxCounted+1, which shows whether a group has more.
func errorCountsSQL(d engine.Dialect) string {
	labels := `quorate_labels l` + query.NoSortOn(d) + ` WHERE l.name='` + labelError + `' AND l.value`
	nextAfter := func(value string) string {
		return `(SELECT l.value FROM ` + labels + `>` + value + ` ORDER BY l.value LIMIT 1)`
	}
	return `WITH RECURSIVE g(error) AS (SELECT ` + nextAfter(`''`) + ` UNION ALL SELECT ` + nextAfter(`g.error`) + ` FROM g WHERE g.error IS NOT NULL)` +
		` SELECT g.error AS error,(SELECT count(*) FROM (SELECT 1 FROM ` + labels + ` BETWEEN g.error AND g.error ORDER BY l.value LIMIT 1001) c) AS n` +
		` FROM g WHERE g.error IS NOT NULL LIMIT ?`
}

// Errors reports the most common errors among the executions that q selects. It groups similar
// messages with [ErrorGroup], and returns the number of executions in each group, largest first. It
// examines only the first 1,000 groups, in order of their text, and stops counting a group at 1,000
// executions. It fails in the same ways as [Store.List].
func (s *Store) Errors(ctx context.Context, q ListQuery) ([]ErrorCount, error) {
	q.Limit, q.Cursor = maxCounted, ""
	count := s.countErrorsByGroup
	if filterHash(&q) != filterHash(&ListQuery{}) { // With filters, reading a few rows is cheaper than a count per group.
		n, err := s.Count(ctx, q)
		if err != nil {
			return nil, err
		}
		if !n.More {
			count = s.countErrorsByRow
		}
	}
	found, err := count(ctx, q)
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
func (s *Store) countErrorsByRow(ctx context.Context, q ListQuery) (map[string]Count, error) {
	l, err := s.newListBuilder(&q, maxCounted)
	if err != nil || l.matchesNothing {
		return nil, err
	}
	limit := engine.Int(int64(l.limit))
	l.addWith()
	l.add(`SELECT (SELECT g.value FROM quorate_labels g WHERE g.execution_id=` + l.inByteOrder("e.id") + ` AND g.name||''='` + labelError + `') AS error`)
	l.addFrom(limit)
	l.add(" LIMIT ?", limit)
	results, err := s.query(ctx, q.Consistency, []engine.Statement{{Name: "errors", SQL: l.sql.String(), Args: l.args}})
	if err != nil {
		return nil, fmt.Errorf("errors: %w", err)
	}
	groups := make(map[string]Count)
	for _, row := range query.RowsOf(results...) {
		if group := row.Text(0); group != "" {
			groups[group] = Count{N: groups[group].N + 1}
		}
	}
	return groups, nil
}

// countErrorsByGroup reads the error groups with their sizes. If q has filters, it then counts each
// group again with those filters.
func (s *Store) countErrorsByGroup(ctx context.Context, q ListQuery) (map[string]Count, error) {
	rows, err := s.scanRows(ctx, nil, "errors", maxErrorGroups, errorCountsSQL(s.traits.Dialect), nil, "error", "n")
	if err != nil {
		return nil, err
	}
	isUnfiltered := filterHash(&q) == filterHash(&ListQuery{})
	groups := make(map[string]Count, len(rows))
	for _, row := range rows {
		text, n := row.Text(0), row.Int(1)
		if isUnfiltered {
			groups[text] = Count{N: min(int(n), maxCounted), More: n > maxCounted}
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
