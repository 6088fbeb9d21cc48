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
)

// flush sends the reads of a batch for which a caller still waits. It interrupts the request if all
// of those callers leave.
func (l *reads[V]) flush(ctx context.Context, batch []*batcher.Ticket[*readOp[V]]) {
	ops, callers := l.wanted(batch)
	if len(ops) == 0 {
		return
	}
	// A request that outlived all of its reads would delay Close by up to a second time limit.
	_, last := l.inside.Deadlines(batch)
	request, cancel := context.WithTimeoutCause(ctx, min(l.limit, time.Until(last)), errReadOverdue)
	defer cancel()
	if callers != nil {
		a := &audience{callers: callers, leave: cancel}
		a.follow()
		defer a.dismiss()
	}
	hasResults, wasAnswered := false, false
	l.fetch(request, ops, func(i int, err error) {
		if !hasResults {
			hasResults = true
			l.b.ResultsComing(batch)
		}
		if !wasAnswered && isAnswer(err) {
			wasAnswered = true
			if isBackedUp := l.inside.Answered(batch); isBackedUp {
				l.warning.warn("reads", l.inside.Backlog())
			}
		}
		if cause := cutShort(request, err); cause != nil {
			l.fail(ops[i], cause)
			return
		}
		l.finish(ops[i], singleflight.Result{Val: ops[i].value, Err: err})
	})
	if slices.ContainsFunc(callers, hasTimedOut) {
		l.inside.Missed()
	}
}

func hasTimedOut(ctx context.Context) bool { return ctx.Err() == context.DeadlineExceeded }

// cutShort returns err with its cause if it is due to the end of the request's context, and otherwise nil.
func cutShort(request context.Context, err error) error {
	if err == nil || request.Err() == nil || !errors.Is(err, request.Err()) {
		return nil
	}
	if cause := context.Cause(request); !errors.Is(err, cause) {
		return fmt.Errorf("%w: %w", cause, err)
	}
	return err
}

// wanted seals the reads of a batch and returns those that have a caller waiting. It
// also returns the contexts of all waiting callers, if each of them can end.
func (l *reads[V]) wanted(batch []*batcher.Ticket[*readOp[V]]) (ops []*readOp[V], callers []context.Context) {
	ops = make([]*readOp[V], 0, len(batch))
	var deserted []*readOp[V]
	forever := false // a caller waits as long as it takes
	hasMissed := false
	l.mu.Lock()
	for _, t := range batch {
		op := t.Item
		l.seal(op)
		wanted := false
		for _, r := range op.readers {
			ctx := r.caller()
			if ctx == nil || ctx.Err() != nil {
				hasMissed = hasMissed || ctx != nil && hasTimedOut(ctx)
				continue
			}
			wanted = true
			if ctx.Done() == nil {
				forever = true
			}
			if forever {
				break
			}
			callers = append(callers, ctx)
		}
		if wanted {
			ops = append(ops, op)
		} else {
			deserted = append(deserted, op)
		}
	}
	l.mu.Unlock()
	if hasMissed {
		l.inside.Missed()
	}
	for _, op := range deserted {
		l.fail(op, context.Canceled)
	}
	if forever {
		callers = nil
	}
	return ops, callers
}

// audience interrupts a request when all its callers have left. It watches one
// context at a time.
type audience struct {
	mu      sync.Mutex
	callers []context.Context // that were not watched yet
	stop    func() bool       // ends the watch
	leave   func()
}

func (a *audience) follow() {
	a.mu.Lock()
	defer a.mu.Unlock()
	for len(a.callers) > 0 {
		ctx := a.callers[0]
		a.callers = a.callers[1:]
		if ctx.Err() == nil {
			a.stop = context.AfterFunc(ctx, a.follow)
			return
		}
	}
	a.leave()
}

// dismiss ends the watch when the request is over.
func (a *audience) dismiss() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.callers = nil
	if a.stop != nil {
		a.stop()
	}
}
