package actor

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/store"
)

// maxSmallCount is the highest limit with which a count is batched.
const maxSmallCount = 1000

// Count returns a future for the number of executions that match q (see [store.Store.Count]). It is queued
// like [Store.List], and batched like a small list unless q.Limit is above 1,000. Without a limit, a batched count
// that finds more than 1,000 takes a second request.
func (s *Store) Count(ctx context.Context, q store.ListQuery) *Future[store.Count] {
	q = snapshotOf(q)
	bounded := q
	bounded.Limit = maxSmallCount
	if q.Limit != 0 || s.ifSmall(smallQuery{ListQuery: bounded, isCount: true}) == nil {
		return s.count(ctx, q)
	}
	first := s.count(ctx, bounded)
	f := &Future[store.Count]{}
	follow(&f.futureState, &first.futureState, func() {
		if first.err != nil || !first.value.More {
			f.resolve(first.value, first.err, first.unseen)
			return
		}
		go func() { // The queue may be full, and its own goroutine must not wait for it.
			all, err := s.count(ctx, q).Await(context.Background())
			f.resolve(all, err, nil)
		}()
	})
	return f
}

func (s *Store) count(ctx context.Context, q store.ListQuery) *Future[store.Count] {
	return submitScan(ctx, s, fmt.Sprintf("count\x00%#v", q), scan{small: s.ifSmall(smallQuery{ListQuery: q, isCount: true})},
		func(c store.Count) store.Count { return c },
		func(ctx context.Context) (store.Count, error) { return s.st.Count(ctx, q) })
}
