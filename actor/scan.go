package actor

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/store"
)

// scan is a read of several rows. Its result is untyped, because scans of all kinds share one queue.
type scan struct {
	run      func(context.Context) (any, error) // sends the scan in a request of its own
	small    *smallQuery                        // nil unless the scan is a list or a count that may be batched
	isLookup bool                               // see scan_lookups.go
	result   any

	// A list of records has these instead of a result.
	filter *store.ListQuery
	page   loadedPage
}

// newScans returns the queue of scans. It is separate from that of loads, so a slow scan delays no load.
func newScans(st *store.Store, o *options) (scans *readQueue[*scan], err error) {
	db := databaseOf(st)
	readers := max(1, db.traits.Readers)
	// Small queries get slots that slow scans cannot take, unless there are too few connections to spare one.
	slots := max(db.smallReadSlots(), readers+readers/4)
	var sizer batchSizer
	scans, err = newReadQueue(o, db, readConfig[*scan]{
		maxBatch:     min(o.maxBatch, maxSmallQueries),
		inFlight:     cmp.Or(o.readInFlight, slots),
		groupOf:      groupOfScan,
		groups:       lookupGroup + 1,
		maxUngrouped: cmp.Or(o.readInFlight, readers),
		fetch: func(ctx context.Context, ops []*readOp[*scan], report func(int, error)) {
			var listed []int // the scans that still have to load their executions
			runScans(ctx, st, ops, func(i int, err error) {
				loadsNext := ops[i].key.kind == listAndLoad && err == nil
				if done := ops[i].value; done.small != nil && err == nil {
					size := sizer.observe(done)
					if loadsNext {
						size *= 2 // Such a batch also decodes the executions, and may load some, before it gives up its slot.
					}
					scans.internals.SetGroupBatch(size)
				}
				if loadsNext {
					listed = append(listed, i)
				} else {
					report(i, err)
				}
			})
			if len(listed) > 0 {
				loadPages(ctx, st, o.maxBatch, ops, listed, report)
			}
		},
	})
	return scans, err
}

// runScans sends a batch, which is one scan, several lookups or several small queries. If the database refuses the
// request of small queries, each is repeated alone, so that only the one at fault fails.
func runScans(ctx context.Context, st *store.Store, ops []*readOp[*scan], report func(i int, err error)) {
	if ops[0].value.isLookup {
		runLookups(ctx, ops, report)
		return
	}
	if len(ops) > 1 {
		err := runSmallQueries(ctx, st, ops)
		wasRefused := err != nil && isAnswer(err)
		if !wasRefused {
			for i := range ops {
				report(i, err)
			}
			return
		}
	}
	for i, op := range ops {
		var err error
		op.value.result, err = op.value.run(ctx)
		report(i, err)
	}
}

// submitScan queues a scan. Scans with the same key share a result, of which each caller gets a clone. value says how
// the scan may be batched with others, and run sends it alone.
func submitScan[T any](ctx context.Context, s *Store, key string, value scan, clone func(T) T, run func(context.Context) (T, error)) *Future[T] {
	r := newReadFuture(ctx, s.scans.delayReason(), func(done *scan) T { return clone(done.result.(T)) })
	var none T
	if err := s.errIfClosing("scan"); err != nil {
		r.resolve(none, err, nil)
		return &r.Future
	}
	value.run = func(ctx context.Context) (any, error) { return run(ctx) }
	value.result = none
	s.scans.submit(ctx, readKey{scanRows, key, ""}, s.try, r, &value)
	return &r.Future
}

// PendingOutbox returns a future for the oldest unacknowledged outbox entries (see [store.Store.PendingOutbox]).
// Identical queries share one request, as with [Store.List].
func (s *Store) PendingOutbox(ctx context.Context, q store.OutboxQuery) *Future[[]store.OutboxEntry] {
	var value scan
	if q.Target == "" {
		value = s.lookup()
	}
	return submitScan(ctx, s, fmt.Sprintf("outbox\x00%+v", q), value, slices.Clone[[]store.OutboxEntry],
		func(ctx context.Context) ([]store.OutboxEntry, error) { return s.st.PendingOutbox(ctx, q) })
}

// PendingSpawns returns a future for the oldest pending requests to create a child execution (see
// [store.Store.PendingSpawns]). Identical queries share one request, as with [Store.List].
func (s *Store) PendingSpawns(ctx context.Context, q store.SpawnQuery) *Future[[]store.SpawnEntry] {
	return submitScan(ctx, s, fmt.Sprintf("spawns\x00%+v", q), s.lookup(), slices.Clone[[]store.SpawnEntry],
		func(ctx context.Context) ([]store.SpawnEntry, error) { return s.st.PendingSpawns(ctx, q) })
}

// DueTimers returns a future for the timers that are due (see [store.Store.DueTimers]).
// Identical queries share one request, as with [Store.List].
func (s *Store) DueTimers(ctx context.Context, q store.TimerQuery) *Future[[]store.Timer] {
	return submitScan(ctx, s, fmt.Sprintf("timers\x00%+v", q), s.lookup(), slices.Clone[[]store.Timer],
		func(ctx context.Context) ([]store.Timer, error) { return s.st.DueTimers(ctx, q) })
}

// ReadTrace returns a future for the recorded steps of an execution's trace (see [store.Store.ReadTrace]).
// Identical queries share one request, as with [Store.List].
func (s *Store) ReadTrace(ctx context.Context, id string) *Future[[]store.TraceStep] {
	return submitScan(ctx, s, "trace\x00"+id, s.lookup(), slices.Clone[[]store.TraceStep],
		func(ctx context.Context) ([]store.TraceStep, error) { return s.st.ReadTrace(ctx, id) })
}
