package postgres

import (
	"container/list"
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/store/engine"
)

// A request gets time and connections by its state: see package heldup.
//
//	state    it may wait                                          its connections
//	First    briefly, and hardly at all just after one was held   the pool's
//	Suspect  not at all                                           an eighth
//	Locked   200 ms if one of Slow's is free, otherwise 10 ms     that one, or a single one for polling
//	Slow     as the server allows                                 a quarter
//	Alone    as First                                             a quarter, and 4 at most
//	Own      as First                                             half
//	Refused  as First                                             seven eighths
//
// Requests with fewer tries go first, so a new batch never queues behind the search in an old one.
//
// The server enforces the limits, by lock_timeout and statement_timeout. Cancelling from the client would cost a
// connection each time, and could leave the outcome unknown.

// lanes bound the connections of calls that may wait for long, so that any number of them leave
// the rest of the pool to the others.
type lanes struct {
	sorting lane // requests that find out which writes wait
	polling lane // writes that look whether their lock is free
	long    lane // writes that wait on the server, or take long
	txs     lane // interactive transactions
	alone   lane // commits that would share a batch if they could
	own     lane // commits that have asked for a real transaction, until they are held up
	// singles are the writes of single callers. They may use the whole pool, but the rest of them
	// queue here, so that batches and reads get the next connection that is free.
	singles lane

	refused *heldup.RefusalLimit

	metAt atomic.Pointer[time.Time] // when a first try last used up its whole allowance

	saidAlone sync.Once // for the warning that commits share no batch
}

func newLanes(maxConns int) *lanes {
	return &lanes{
		sorting: lane{free: max(1, maxConns/8), mode: aside},
		polling: lane{free: 1, mode: aside},
		long:    lane{free: max(1, maxConns/4), mode: aside},
		txs:     lane{free: maxConns - maxConns/4},
		// These two are in use all the time, so they take turns in the share, which follows the room on the server.
		alone: lane{free: max(1, min(4, maxConns/4))},
		own:   lane{free: max(1, maxConns/2)},

		singles: lane{free: maxConns},
		refused: heldup.NewRefusalLimit(maxConns),
	}
}

// allowance is the time that a request gets. Zero values leave the session's limits as they are.
type allowance struct {
	lock        time.Duration // for each lock
	application time.Duration // for all statements of the application together
}

var (
	firstTry = allowance{application: 300 * time.Millisecond}
	// Writes that wait tend to come in numbers. So after one, first tries get less for waryTime.
	wary    = allowance{lock: 10 * time.Millisecond, application: 100 * time.Millisecond}
	sorting = allowance{lock: time.Millisecond, application: 100 * time.Millisecond}
	polling = allowance{lock: 10 * time.Millisecond, application: 100 * time.Millisecond}
)

const waryTime = time.Second

func millis(d time.Duration) string { return strconv.FormatInt(d.Milliseconds(), 10) }

// admit waits until a request may run. Unless it fails, it returns the lane that the caller has to leave, if any.
func (e *Engine) admit(ctx context.Context, s heldup.Stage) (*lane, allowance, *failure) {
	l := e.lanes
	var in *lane
	var a allowance
	switch s.State {
	case heldup.Direct:
		return nil, allowance{}, nil
	case heldup.First, heldup.Refused:
		return nil, firstTry, nil
	case heldup.Alone:
		return &l.alone, firstTry, e.awaitTurn(ctx, &l.alone)
	case heldup.Own:
		queueing, cancel := heldup.Queueing(ctx)
		defer cancel()
		return &l.own, firstTry, e.awaitTurn(queueing, &l.own)
	case heldup.Suspect:
		in, a = &l.sorting, sorting
	case heldup.Slow:
		in = &l.long
	case heldup.Locked:
		// Only who waits on the server has a place in the queue of a row that is always in demand.
		if l.long.tryEnter() {
			return &l.long, allowance{}, nil
		}
		in, a = &l.polling, polling
	}
	if f := e.enter(ctx, in, s.Tries); f != nil {
		return nil, a, f
	}
	return in, a, nil
}

// awaitTurn enters a lane in order. If the time runs out, the failure tells that the same request may succeed later.
func (e *Engine) awaitTurn(ctx context.Context, l *lane) *failure {
	f := e.enter(ctx, l, 0)
	if f != nil && f.reason == nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		f.reason, f.err = engine.ErrUnavailable, fmt.Errorf("%w: %w", heldup.ErrNoTurn, f.err)
	}
	return f
}

// now returns the allowance of a request that has got its connection, which may have taken a while.
func (l *lanes) now(a allowance) allowance {
	if at := l.metAt.Load(); a == firstTry && at != nil && time.Since(*at) < waryTime {
		return wary
	}
	return a
}

// ranks is how many numbers of tries a lane tells apart.
const ranks = 12

// lane lets a number of calls in: those with the fewest tries first, and otherwise in order.
type lane struct {
	mode mode // what it adds to that of its calls

	mu     sync.Mutex
	free   int
	queues [ranks]list.List // of chan struct{}, closed to let a call in
}

func (l *lane) tryEnter() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.free == 0 {
		return false
	}
	l.free--
	return true
}

// enter waits for a place in a lane, until ctx or the engine ends.
func (e *Engine) enter(ctx context.Context, l *lane, tries int) (f *failure) {
	l.mu.Lock()
	if l.free > 0 {
		l.free--
		l.mu.Unlock()
		return nil
	}
	turn, queue := make(chan struct{}), &l.queues[min(tries, ranks-1)]
	place := queue.PushBack(turn)
	l.mu.Unlock()
	select {
	case <-turn:
		return nil
	case <-ctx.Done():
		f = ended(ctx)
	case <-e.pool.ending.Done():
		f = closedFailure()
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	select {
	case <-turn:
		return nil // the call finds out by itself that it has ended
	default:
		queue.Remove(place)
		return f
	}
}

func (l *lane) leave() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for i := range l.queues {
		if q := &l.queues[i]; q.Len() > 0 {
			close(q.Remove(q.Front()).(chan struct{}))
			return
		}
	}
	l.free++
}
