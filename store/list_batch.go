package store

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/store/engine"
)

// listAndCount reads a page for each of lists and a count for each of counts. It sends one request,
// at the given consistency level. If one query fails, all fail.
func (s *Store) listAndCount(ctx context.Context, level Consistency, lists, counts []ListQuery) ([]listedPage, []Count, error) {
	pages, totals := make([]listedPage, len(lists)), make([]Count, len(counts))
	var stmts []engine.Statement
	var decoders []func(engine.Result) error // one for each statement
	for i := range lists {
		l, err := s.newListBuilder(&lists[i], defaultPageSize)
		if err != nil {
			return nil, nil, err
		}
		if l.matchesNothing {
			continue
		}
		stmts = append(stmts, l.pageStatement())
		decoders = append(decoders, func(result engine.Result) (err error) {
			pages[i], err = l.decodePage(result)
			return err
		})
	}
	for i := range counts {
		l, err := s.newListBuilder(&counts[i], noLimit)
		if err != nil {
			return nil, nil, err
		}
		if l.matchesNothing {
			continue
		}
		stmts = append(stmts, l.countStatement())
		decoders = append(decoders, func(result engine.Result) error {
			totals[i] = l.decodeCount(result)
			return nil
		})
	}
	if len(stmts) == 0 {
		return pages, totals, nil
	}

	results, err := s.query(ctx, level, stmts)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", stmts[0].Name, err)
	}
	for i, decode := range decoders {
		if err := decode(results[i]); err != nil {
			return nil, nil, err
		}
	}
	return pages, totals, nil
}

// isSmall reports whether a query is valid, and reads few rows however large the table is. Such a
// query can share a request without delaying or failing the others.
func (s *Store) isSmall(q ListQuery, isCount bool) bool {
	defaultLimit, maxLimit := defaultPageSize, defaultPageSize
	if isCount {
		defaultLimit, maxLimit = noLimit, maxCounted
	}
	l, err := s.newListBuilder(&q, defaultLimit)
	return err == nil && l.limit <= maxLimit && l.isBoundedByLimit()
}

// isBoundedByLimit reports whether an index delivers the matching rows in order, without rows that
// a filter has to discard.
func (l *listBuilder) isBoundedByLimit() bool {
	q := l.query
	switch {
	case len(l.labels) > 0:
		// An error can match two labels, whose rows must be sorted together.
		return len(l.labels) == 1 && l.listKeys == nil && q.Error == ""
	case l.listKeys == nil:
		return true // The query reads a range of the primary key.
	case q.DefinitionID == "":
		return false // The query reads up to a page for each definition.
	case l.isOrderedByTime():
		return q.IDPrefix == "" && q.NotMovedSince.IsZero() && q.MovedSince.IsZero()
	}
	return true
}
