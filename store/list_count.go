package store

import (
	"context"
	"strconv"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// maxCounted is where counting stops, unless a query says otherwise.
const maxCounted = 1000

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

// Count counts the executions that q selects. To stay cheap on large tables, it stops at q.Limit,
// 1,000 by default. Filters and errors are the same as for [Store.List].
func (s *Store) Count(ctx context.Context, q ListQuery) (Count, error) {
	_, counts, err := s.listAndCount(ctx, q.Consistency, nil, []ListQuery{q})
	if err != nil {
		return Count{}, err
	}
	return counts[0], nil
}

// decodeCount reads the result of a count's statement, which counts to one above the limit.
func (l *listBuilder) decodeCount(result engine.Result) Count {
	n := intOf(query.FirstOf(result).At(0))
	return Count{N: min(n, l.limit), More: n > l.limit}
}
