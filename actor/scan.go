package actor

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/store"
)

// scan is a read over many rows. Its result is untyped, since scans of all kinds are in one lane.
type scan struct {
	run    func(context.Context) (any, error)
	result any
}

// newScans returns the lane of scans. Each is a request of its own, and none holds up the loads.
func newScans(st *store.Store, o *options) (*reads[*scan], error) {
	inFlight := cmp.Or(o.readInFlight, st.Traits().Readers)
	return newReads(o, databaseOf(st), 1, inFlight, func(ctx context.Context, ops []*readOp[*scan], report func(int, error)) {
		s := ops[0].value
		var err error
		s.result, err = s.run(ctx)
		report(0, err)
	})
}

func submitScan[T any](ctx context.Context, s *Store, query string, clone func(T) T, run func(context.Context) (T, error)) *Future[T] {
	r := newRead(ctx, s.scans.delays(), func(done *scan) T { return clone(done.result.(T)) })
	if err := s.refusal("scan"); err != nil {
		r.resolve(*new(T), err, nil)
		return &r.Future
	}
	value := &scan{run: func(ctx context.Context) (any, error) { return run(ctx) }}
	s.scans.submit(ctx, readKey{scanRows, query, ""}, s.try, r, value)
	return &r.Future
}

// List returns a future for one page of execution summaries (see [store.Store.List]). Identical queries that
// are queued at the same time share one request. See [Store.Load] for when the call blocks and how ctx is
// used.
func (s *Store) List(ctx context.Context, q store.ListQuery) *Future[store.Page] {
	q.Status, q.Labels = slices.Clone(q.Status), slices.Clone(q.Labels)
	return submitScan(ctx, s, fmt.Sprintf("list\x00%#v", q), func(p store.Page) store.Page {
		p.Items = slices.Clone(p.Items)
		return p
	}, func(ctx context.Context) (store.Page, error) { return s.st.List(ctx, q) })
}

// Count returns a future for the number of executions that match q (see [store.Store.Count]). It is queued in
// the same way as [Store.List].
func (s *Store) Count(ctx context.Context, q store.ListQuery) *Future[store.Count] {
	q.Status, q.Labels = slices.Clone(q.Status), slices.Clone(q.Labels)
	return submitScan(ctx, s, fmt.Sprintf("count\x00%#v", q), func(c store.Count) store.Count { return c },
		func(ctx context.Context) (store.Count, error) { return s.st.Count(ctx, q) })
}

// PendingOutbox returns a future for the oldest unacknowledged outbox entries (see [store.Store.PendingOutbox]).
// Identical queries share one request, as with [Store.List].
func (s *Store) PendingOutbox(ctx context.Context, q store.OutboxQuery) *Future[[]store.OutboxEntry] {
	return submitScan(ctx, s, fmt.Sprintf("outbox\x00%+v", q), slices.Clone[[]store.OutboxEntry],
		func(ctx context.Context) ([]store.OutboxEntry, error) { return s.st.PendingOutbox(ctx, q) })
}

// PendingSpawns returns a future for the oldest pending requests to create a child execution (see
// [store.Store.PendingSpawns]). Identical queries share one request, as with [Store.List].
func (s *Store) PendingSpawns(ctx context.Context, q store.SpawnQuery) *Future[[]store.SpawnEntry] {
	return submitScan(ctx, s, fmt.Sprintf("spawns\x00%+v", q), slices.Clone[[]store.SpawnEntry],
		func(ctx context.Context) ([]store.SpawnEntry, error) { return s.st.PendingSpawns(ctx, q) })
}

// DueTimers returns a future for the timers that are due (see [store.Store.DueTimers]).
// Identical queries share one request, as with [Store.List].
func (s *Store) DueTimers(ctx context.Context, q store.TimerQuery) *Future[[]store.Timer] {
	return submitScan(ctx, s, fmt.Sprintf("timers\x00%+v", q), slices.Clone[[]store.Timer],
		func(ctx context.Context) ([]store.Timer, error) { return s.st.DueTimers(ctx, q) })
}

// ReadTrace returns a future for the recorded steps of an execution's trace (see [store.Store.ReadTrace]).
// Identical queries share one request, as with [Store.List].
func (s *Store) ReadTrace(ctx context.Context, id string) *Future[[]store.TraceStep] {
	return submitScan(ctx, s, "trace\x00"+id, slices.Clone[[]store.TraceStep],
		func(ctx context.Context) ([]store.TraceStep, error) { return s.st.ReadTrace(ctx, id) })
}
