package actor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/internal/base/overload"
)

// flush sends the reads of a batch for which a caller still waits. It interrupts the request if all
// of those callers leave.
func (q *readQueue[V]) flush(ctx context.Context, batch []*batcher.Ticket[*readOp[V]]) {
	ops, callers := q.sealBatch(batch)
	if len(ops) == 0 {
		return
	}
	// A request that outlived all of its reads would delay Close by up to a second time limit.
	_, last := q.internals.Deadlines(batch)
	request, cancel := context.WithTimeoutCause(ctx, min(q.limit, time.Until(last)+overload.Grace(q.limit)), errReadOverdue)
	defer cancel()
	if callers != nil {
		w := &callerWatch{callers: callers, cancelRequest: cancel}
		w.watchNext()
		defer w.stopWatching()
	}
	hasResults, wasAnswered := false, false
	q.fetch(request, ops, func(i int, err error) {
		if !hasResults {
			hasResults = true
			q.batcher.ResultsComing(batch)
		}
		if !wasAnswered && isAnswer(err) {
			wasAnswered = true
			if isBackedUp := q.internals.Answered(batch); isBackedUp {
				q.warning.warn("reads", q.internals.Backlog())
			}
		}
		if cause := interruptionError(request, err); cause != nil {
			q.fail(ops[i], cause)
			return
		}
		q.finish(ops[i], singleflight.Result{Val: ops[i].value, Err: err})
	})
	if slices.ContainsFunc(callers, hasTimedOut) {
		q.internals.Missed()
	}
}

func hasTimedOut(ctx context.Context) bool { return ctx.Err() == context.DeadlineExceeded }

// interruptionError returns err with its cause if it is due to the end of the request's context, and otherwise nil.
func interruptionError(request context.Context, err error) error {
	if err == nil || request.Err() == nil || !errors.Is(err, request.Err()) {
		return nil
	}
	if cause := context.Cause(request); !errors.Is(err, cause) {
		return fmt.Errorf("%w: %w", cause, err)
	}
	return err
}

// sealBatch stops further callers from joining the reads of a batch. It fails the reads whose callers have all left,
// and returns the others. It also returns the contexts of the waiting callers, or nil if one of those contexts can
// never end.
func (q *readQueue[V]) sealBatch(batch []*batcher.Ticket[*readOp[V]]) (ops []*readOp[V], callers []context.Context) {
	ops = make([]*readOp[V], 0, len(batch))
	var abandoned []*readOp[V]
	hasEndlessCaller := false
	hasMissedDeadline := false
	q.mu.Lock()
	for _, t := range batch {
		op := t.Item
		q.seal(op)
		wanted := false
		for _, r := range op.readers {
			ctx := r.caller()
			if ctx == nil || ctx.Err() != nil {
				// A caller whose future is already resolved has no context.
				timedOut := ctx != nil && hasTimedOut(ctx)
				hasMissedDeadline = hasMissedDeadline || timedOut
				continue
			}
			wanted = true
			if ctx.Done() == nil {
				hasEndlessCaller = true
			}
			if hasEndlessCaller {
				break
			}
			callers = append(callers, ctx)
		}
		if wanted {
			ops = append(ops, op)
		} else {
			abandoned = append(abandoned, op)
		}
	}
	q.mu.Unlock()
	if hasMissedDeadline {
		q.internals.Missed()
	}
	for _, op := range abandoned {
		q.fail(op, context.Canceled)
	}
	if hasEndlessCaller {
		callers = nil
	}
	return ops, callers
}

// callerWatch cancels a request once the contexts of all its callers have ended. Watching one context
// at a time is enough for that, and cheaper than watching all.
type callerWatch struct {
	mu            sync.Mutex
	callers       []context.Context // the contexts that have not been watched yet
	stop          func() bool       // ends the watch
	cancelRequest func()
}

// watchNext watches the next context that has not ended, or cancels the request if none is left.
func (w *callerWatch) watchNext() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for len(w.callers) > 0 {
		ctx := w.callers[0]
		w.callers = w.callers[1:]
		if ctx.Err() == nil {
			w.stop = context.AfterFunc(ctx, w.watchNext)
			return
		}
	}
	w.cancelRequest()
}

// stopWatching ends the watch when the request is over.
func (w *callerWatch) stopWatching() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.callers = nil
	if w.stop != nil {
		w.stop()
	}
}
