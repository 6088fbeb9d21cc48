package workspace

import (
	"context"
	"sync"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// view is what one snapshot shows to a subscription at a position. Subscriptions share it, so nobody changes it.
type view struct {
	row      snapshot
	erasures int64
	stamp    string   // of the event at the position; empty if there is none
	events   []stored // that follow it

	began  moment
	number uint64 // among the reads of its log
}

const sqlHistory = `SELECT coalesce((` + stampOfEvent + `?4),'') AS stamp,` + erasuresOfWorkspace + ` AS erasures`

func (s *Store) askForView(ref Ref, b pageBounds) []engine.Statement {
	return []engine.Statement{
		{SQL: sqlRow, Args: args(ref)},
		{SQL: sqlHistory, Args: args(ref, engine.Text(ref.digest()), engine.Int(b.after))},
		b.statement(s.dialect(), ref),
	}
}

func viewOf(results []engine.Result, cursor int64) (view, error) {
	row, err := rowOf(results)
	if err != nil {
		return view{}, err
	}
	events, err := eventsOf(results[2:])
	if err != nil {
		return view{}, err
	}
	history := rows{res: &results[1]}
	history.first()
	v := view{row: row, erasures: history.int("erasures"), stamp: history.text("stamp"), events: untilGap(events, cursor)}
	return v, history.err
}

// sharedReads lets the subscriptions of one log share their reads from the same position. It has
// those under way, and the last finished one for subscriptions that wake a little later.
type sharedReads struct {
	mu    sync.Mutex
	count uint64
	from  map[int64]*sharedRead
	last  *sharedRead
}

type sharedRead struct {
	cursor int64
	number uint64
	done   chan struct{}
	view   view
	err    error
}

// newest returns the number of the read that began last.
func (r *sharedReads) newest() uint64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.count
}

// do returns a view from a position, whose read began after the read with the given number. It
// calls read unless another subscription has begun such a read.
func (r *sharedReads) do(ctx context.Context, cursor int64, newerThan uint64, read func() (view, error)) (view, error) {
	for {
		shared, isOwn := r.join(cursor, newerThan)
		if isOwn {
			shared.view, shared.err = read()
			shared.view.number = shared.number
			r.finish(shared)
			return shared.view, shared.err
		}
		select {
		case <-shared.done:
		case <-ctx.Done():
			return view{}, retry.Ended(ctx)
		}
		if shared.err == nil { // a failure may be due to the other's context
			return shared.view, nil
		}
	}
}

func (r *sharedReads) join(cursor int64, newerThan uint64) (_ *sharedRead, isOwn bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if other := r.from[cursor]; other != nil && other.number > newerThan {
		return other, false
	}
	if r.last != nil && r.last.cursor == cursor && r.last.number > newerThan {
		return r.last, false
	}
	if r.from == nil {
		r.from = make(map[int64]*sharedRead)
	}
	r.count++
	own := &sharedRead{cursor: cursor, number: r.count, done: make(chan struct{})}
	r.from[cursor] = own
	return own, true
}

func (r *sharedReads) finish(own *sharedRead) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.from[own.cursor] == own {
		delete(r.from, own.cursor)
	}
	if own.err == nil && len(own.view.events) > 0 {
		r.last = own
	}
	close(own.done)
}

// forget frees the events of the last read.
func (r *sharedReads) forget() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.last = nil
}
