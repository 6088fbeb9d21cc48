package coordination

import (
	"context"
	"slices"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store/engine"
)

// payload is what an operation sends.
type payload struct {
	stmts []engine.Statement
	// identity is nil or a comparable value. The operations of a request that have the same non-nil identity are sent
	// once, and all get the same results.
	identity any
	// times, if not nil, returns the statements that replace n operations with this identity.
	times func(n int) []engine.Statement
}

// sendBatch sends operations in one request, and returns their answers in the same order.
func (q *requestQueue) sendBatch(ctx context.Context, ops []*operation) ([]answer, error) {
	if hasOnlyPolls := !slices.ContainsFunc(ops, func(o *operation) bool { return !o.isPoll }); hasOnlyPolls {
		ctx = enginectx.Poll.Mark(ctx)
	}
	groups := groupEqual(ops)
	var stmts []engine.Statement
	ends := make([]int, len(groups))
	for i, group := range groups {
		if first := ops[group[0]]; len(group) > 1 && first.times != nil {
			stmts = append(stmts, first.times(len(group))...)
		} else {
			stmts = append(stmts, first.stmts...)
		}
		ends[i] = len(stmts)
	}
	results, err := q.send(ctx, stmts)
	if err != nil {
		return nil, err
	}
	answers := make([]answer, len(ops))
	start := 0
	for i, group := range groups {
		for rank, index := range group {
			answers[index] = answer{results: results[start:ends[i]:ends[i]], rank: rank}
		}
		start = ends[i]
	}
	return answers, nil
}

// groupEqual groups the indexes of the operations by identity. The groups are ordered by their first operation, and an
// operation without an identity has its own group.
func groupEqual(ops []*operation) [][]int {
	groups := make([][]int, 0, len(ops))
	places := make(map[any]int)
	for i, o := range ops {
		if place, isKnown := places[o.identity]; isKnown {
			groups[place] = append(groups[place], i)
			continue
		}
		if o.identity != nil {
			places[o.identity] = len(groups)
		}
		groups = append(groups, []int{i})
	}
	return groups
}

// sendAlone is sendBatch for one operation.
func (q *requestQueue) sendAlone(ctx context.Context, o *operation) answer {
	results, err := q.send(ctx, o.stmts)
	return answer{results: results, err: err}
}
