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

// quotas bound the connections of calls that may wait for long, so that any number of them leave
// the rest of the pool to the others.
type quotas struct {
	searching       quota // requests that find out which writes wait
	polling         quota // writes that look whether their lock is free
	long            quota // writes that wait on the server, or take long
	txs             quota // interactive transactions
	unbatched       quota // commits that would share a batch if they could
	ownTransactions quota // commits that have asked for a real transaction, until they are held up
	// singles are the writes of single callers. They may use the whole pool, but the rest of them
	// queue here, so that batches and reads get the next connection that is free.
	singles quota

	refused *heldup.RefusalLimit

	lastHeldUp atomic.Pointer[time.Time] // when a first try last used up its whole allowance

	unbatchedWarning sync.Once // for the warning that commits share no batch
}

func newQuotas(maxConns int) *quotas {
	return &quotas{
		searching: quota{free: max(1, maxConns/8), mode: hasQuota},
		polling:   quota{free: 1, mode: hasQuota},
		long:      quota{free: max(1, maxConns/4), mode: hasQuota},
		txs:       quota{free: maxConns - maxConns/4},
		// These two are in use all the time, so they take turns in the share, which follows the room on the server.
		unbatched:       quota{free: max(1, min(4, maxConns/4))},
		ownTransactions: quota{free: max(1, maxConns/2)},

		singles: quota{free: maxConns},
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
	shortFirstTry = allowance{lock: 10 * time.Millisecond, application: 100 * time.Millisecond}
	searching     = allowance{lock: time.Millisecond, application: 100 * time.Millisecond}
	polling       = allowance{lock: 10 * time.Millisecond, application: 100 * time.Millisecond}
)

const shortFirstTryPeriod = time.Second

func millis(d time.Duration) string { return strconv.FormatInt(d.Milliseconds(), 10) }

// admit waits until a request may run. Unless it fails, it returns the lane that the caller has to leave, if any.
func (e *Engine) admit(ctx context.Context, s heldup.Stage) (*quota, allowance, *failure) {
	q := e.quotas
	var in *quota
	var a allowance
	switch s.State {
	case heldup.Unmanaged:
		return nil, allowance{}, nil
	case heldup.First, heldup.Refused:
		return nil, firstTry, nil
	case heldup.Unbatched:
		return &q.unbatched, firstTry, e.awaitTurn(ctx, &q.unbatched)
	case heldup.OwnTransaction:
		queueing, cancel := heldup.WithQueueTimeout(ctx)
		defer cancel()
		return &q.ownTransactions, firstTry, e.awaitTurn(queueing, &q.ownTransactions)
	case heldup.Suspect:
		in, a = &q.searching, searching
	case heldup.Slow:
		in = &q.long
	case heldup.Locked:
		// Only who waits on the server has a place in the queue of a row that is always in demand.
		if q.long.tryEnter() {
			return &q.long, allowance{}, nil
		}
		in, a = &q.polling, polling
	}
	if f := e.enter(ctx, in, s.Tries); f != nil {
		return nil, a, f
	}
	return in, a, nil
}

// awaitTurn enters a lane in order. If the time runs out, the failure tells that the same request may succeed later.
func (e *Engine) awaitTurn(ctx context.Context, q *quota) *failure {
	f := e.enter(ctx, q, 0)
	if f != nil && f.reason == nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		f.reason, f.err = engine.ErrUnavailable, fmt.Errorf("%w: %w", heldup.ErrNoTurn, f.err)
	}
	return f
}

// currentAllowance returns the allowance of a request that has got its connection, which may have taken a while.
func (q *quotas) currentAllowance(a allowance) allowance {
	if at := q.lastHeldUp.Load(); a == firstTry && at != nil && time.Since(*at) < shortFirstTryPeriod {
		return shortFirstTry
	}
	return a
}

// priorityLevels is how many numbers of tries a lane tells apart.
const priorityLevels = 12

// quota lets a number of calls in: those with the fewest tries first, and otherwise in order.
type quota struct {
	mode mode // what it adds to that of its calls

	mu     sync.Mutex
	free   int
	queues [priorityLevels]list.List // of chan struct{}, closed to let a call in
}

func (q *quota) tryEnter() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.free == 0 {
		return false
	}
	q.free--
	return true
}

// enter waits for a place in a lane, until ctx or the engine ends.
func (e *Engine) enter(ctx context.Context, q *quota, tries int) (f *failure) {
	q.mu.Lock()
	if q.free > 0 {
		q.free--
		q.mu.Unlock()
		return nil
	}
	turn, queue := make(chan struct{}), &q.queues[min(tries, priorityLevels-1)]
	place := queue.PushBack(turn)
	q.mu.Unlock()
	select {
	case <-turn:
		return nil
	case <-ctx.Done():
		f = ended(ctx)
	case <-e.pool.ending.Done():
		f = closedFailure()
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	select {
	case <-turn:
		return nil // the call finds out by itself that it has ended
	default:
		queue.Remove(place)
		return f
	}
}

func (q *quota) leave() {
	q.mu.Lock()
	defer q.mu.Unlock()
	for i := range q.queues {
		if queue := &q.queues[i]; queue.Len() > 0 {
			close(queue.Remove(queue.Front()).(chan struct{}))
			return
		}
	}
	q.free++
}
