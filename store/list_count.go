package store

import (
	"context"
	"math"
	"strconv"
)

const (
	// maxCounted is where the counts for monitoring stop, and the limit of a count that is cheap.
	maxCounted = 1000
	// noLimit is the limit of a count whose query has none.
	noLimit = math.MaxInt
)

// Count is the result of a count that may have stopped at a limit.
type Count struct {
	// N is the number counted.
	N int
	// More reports that counting stopped early, so that N is only a lower bound.
	More bool
}

// String returns the number, as in "7", or as in "more than 1000" if counting stopped at a limit.
func (c Count) String() string {
	if c.More {
		return "more than " + strconv.Itoa(c.N)
	}
	return strconv.Itoa(c.N)
}

// Count counts the executions that q selects. Its cost grows with their number, so it stops at
// q.Limit if that is set. Filters and errors are the same as for [Store.List].
func (s *Store) Count(ctx context.Context, q ListQuery) (Count, error) {
	_, counts, err := s.listAndCount(s.lookupIfSmall(ctx, q, true), q.Consistency, nil, []ListQuery{q})
	if err != nil {
		return Count{}, err
	}
	return counts[0], nil
}

// countOf cuts a number off at the limit. Statements count to one above it.
func (l *listBuilder) countOf(n int) Count {
	return Count{N: min(n, l.limit), More: n > l.limit}
}
