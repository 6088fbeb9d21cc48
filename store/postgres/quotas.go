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

// A request's state (see package heldup) determines how long it may wait, and which connections it may use.
//
//	state           may wait                                           share of the pool
//	First           briefly; less if a request was just held up        all
//	Suspect         not at all                                         an eighth
//	Locked          200 ms if there is room and time, otherwise 10 ms  Slow's, or one connection for polling
//	Slow            as long as the server allows                       a quarter
//	Unbatched       like First                                         a quarter, and at most 4 connections
//	OwnTransaction  like First                                         half
//	Refused         like First                                         seven eighths
//
// Requests with fewer tries go first, so a new batch never queues behind the search in an old one.
//
// The server enforces the limits, by lock_timeout and statement_timeout. Cancelling from the client would cost a
// connection each time, and could leave the outcome unknown.

// quotas limit the connections of calls that may wait for long, so that such calls can never exhaust the pool.
type quotas struct {
	searching       quota // parts of a split batch, in the search for its blocked writes
	polling         quota // writes that check whether their lock is free
	long            quota // writes that wait on the server, or take long
	txs             quota // interactive transactions
	unbatched       quota // commits that would share a batch if they could
	ownTransactions quota // commits that have asked for their own transaction, until they are held up
	// singles admits the writes of single callers. They may use the whole pool, but any excess queues here, so that
	// batches and reads get the next free connection.
	singles quota

	refused *heldup.RefusalLimit

	lastHeldUp atomic.Pointer[time.Time] // when a first attempt last used up its whole allowance

	unbatchedWarning sync.Once // for the warning that commits share no batch
}

func newQuotas(maxConns int) *quotas {
	return &quotas{
		searching: quota{free: max(1, maxConns/8), mode: hasQuota},
		polling:   quota{free: 1, mode: hasQuota},
		long:      quota{free: max(1, maxConns/4), mode: hasQuota},
		txs:       quota{free: maxConns - maxConns/4},
		// These two are used under normal load, so their calls also need a permit from the concurrencyLimit.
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
	// Blocked writes tend to come in bursts. After one, first attempts get less time for shortFirstTryPeriod.
	shortFirstTry = allowance{lock: 10 * time.Millisecond, application: 100 * time.Millisecond}
	searching     = allowance{lock: time.Millisecond, application: 100 * time.Millisecond}
	polling       = allowance{lock: 10 * time.Millisecond, application: 100 * time.Millisecond}
)

const shortFirstTryPeriod = time.Second

func millis(d time.Duration) string { return strconv.FormatInt(d.Milliseconds(), 10) }

// admit waits until a request at stage s may run, and returns its allowance. If it succeeds and returns a quota, the
// caller must leave that quota afterwards.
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
		return &q.unbatched, firstTry, e.enterInOrder(ctx, &q.unbatched)
	case heldup.OwnTransaction:
		queueing, cancel := heldup.WithQueueTimeout(ctx)
		defer cancel()
		return &q.ownTransactions, firstTry, e.enterInOrder(queueing, &q.ownTransactions)
	case heldup.Suspect:
		in, a = &q.searching, searching
	case heldup.Slow:
		in = &q.long
	case heldup.Locked:
		// Waiting on the server keeps the write's place in the row's lock queue. Polling might never find a busy row
		// free.
		if hasTimeToWait(ctx) && q.long.tryEnter() {
			return &q.long, allowance{}, nil
		}
		in, a = &q.polling, polling
	}
	if f := e.enter(ctx, in, s.Tries); f != nil {
		return nil, a, f
	}
	return in, a, nil
}

// hasTimeToWait reports whether a wait for a lock would time out on the server before ctx ends. A statement may wait
// twice: for its place in the row's queue, and then for the row.
func hasTimeToWait(ctx context.Context) bool {
	deadline, isLimited := ctx.Deadline()
	return !isLimited || time.Until(deadline) > 2*maxLockLimit
}

// enterInOrder enters a quota in order of arrival. A timeout matches ErrUnavailable, because the request may succeed
// later.
func (e *Engine) enterInOrder(ctx context.Context, q *quota) *failure {
	f := e.enter(ctx, q, 0)
	if f != nil && f.reason == nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		f.reason, f.err = engine.ErrUnavailable, fmt.Errorf("%w: %w", heldup.ErrNoTurn, f.err)
	}
	return f
}

// currentAllowance shortens the allowance of a first attempt if another was held up recently. Call it once the request
// has its connection, since getting one may take a while.
func (q *quotas) currentAllowance(a allowance) allowance {
	if at := q.lastHeldUp.Load(); a == firstTry && at != nil && time.Since(*at) < shortFirstTryPeriod {
		return shortFirstTry
	}
	return a
}

// priorityLevels is the number of queues in a quota. Calls with more tries share the last queue.
const priorityLevels = 12

// quota is a semaphore for connections. It admits the calls with the fewest tries first, and otherwise in order of
// arrival.
type quota struct {
	mode mode // added to the mode of each admitted call

	mu     sync.Mutex
	free   int
	queues [priorityLevels]list.List // a chan struct{} for each waiting call, which is closed to admit it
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

// enter waits until the quota admits the call, ctx ends or the engine closes.
func (e *Engine) enter(ctx context.Context, q *quota, tries int) (f *failure) {
	q.mu.Lock()
	if q.free > 0 {
		q.free--
		q.mu.Unlock()
		return nil
	}
	admitted, queue := make(chan struct{}), &q.queues[min(tries, priorityLevels-1)]
	place := queue.PushBack(admitted)
	q.mu.Unlock()
	select {
	case <-admitted:
		return nil
	case <-ctx.Done():
		f = contextFailure(ctx)
	case <-e.pool.ending.Done():
		f = closedFailure()
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	select {
	case <-admitted:
		return nil // The call was admitted meanwhile. It will notice the cancellation, and leave the quota.
	default:
		queue.Remove(place)
		return f
	}
}

// leave passes the caller's place to the next waiting call, or frees it.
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
