package actor

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/overload"
	"github.com/quorate/quorate/store/engine"
)

// The writes of a batch have different deadlines, but share a request. When the first deadline
// passes, the request can either be interrupted or continue.
//
// If it is interrupted, the engine may be able to report that nothing was applied, for example
// because the cluster has no leader. The expired write then gets that definite outcome, and the
// others are sent again. But a request that has reached a replicated database cannot be taken back.
// Repeating it would add load, and the outcome would be unknown anyway. Such a request continues,
// and the batcher reports each of its writes as unknown when that write's deadline passes.

var errNoResult = errors.New("no result yet")

// flight sends one batch, which can take several requests.
type flight[W any] struct {
	queue    *writeQueue[W]
	batch    []*batcher.Ticket[*pendingWrite[W]]
	ctx      context.Context // ends when Close gives up
	stage    heldup.Stage
	detached map[*batcher.Ticket[*pendingWrite[W]]]detachedWrite // the writes that it has taken over from another flight

	current         []*batcher.Ticket[*pendingWrite[W]] // the writes of the current request
	toResend        []*batcher.Ticket[*pendingWrite[W]] // the writes of the next request
	requestCtx      context.Context                     // the context of the current request
	requestDeadline time.Time                           // when the current request runs out of time

	resultAt    uint64 // the queue's resultClock after the first result, or 0 before
	wasAnswered bool
	isSplit     bool // see noteRefusal
	isUncertain bool // an interrupted request may have been applied
}

// flush is called by the batcher to send a batch. Writes that have waited for longer than the time
// limit are first refreshed: see aging.go in package store.
func (q *writeQueue[W]) flush(ctx context.Context, batch []*batcher.Ticket[*pendingWrite[W]]) {
	if q.aging != nil && q.internals.Depth().Age > q.db.limit {
		for _, t := range batch {
			q.aging.Refresh(t.Item.prepared)
		}
	}
	f := &flight[W]{queue: q, batch: batch, ctx: ctx, current: batch, stage: heldup.Stage{State: heldup.First, Batch: true}}
	if q.internals.HasChains(batch) {
		f.sendChains()
	}
	f.run()
}

// run sends the batch until each write has a result, has been handed off, or has run out of time. It is the
// outermost of the three loops that resend a write: see apply.go in package store.
func (f *flight[W]) run() {
	for len(f.current) > 0 {
		cancel := f.beginRequest()
		f.queue.apply(heldup.With(f.requestCtx, f.stage, f.handOff), f.resetResults(), f.report)
		cancel()
		f.current, f.toResend = f.toResend, nil
	}
}

// resetResults returns the writes of the current request, and marks them as having no result.
func (f *flight[W]) resetResults() []W {
	ws := make([]W, len(f.current))
	for i, t := range f.current {
		ws[i], t.Item.result = t.Item.prepared, errNoResult
	}
	return ws
}

// beginRequest sets the context and the deadline of the next request, as explained at the top of this
// file. Call the returned function when the request has ended.
func (f *flight[W]) beginRequest() context.CancelFunc {
	db := &f.queue.db
	first, last := f.queue.internals.Deadlines(f.current)
	// The grace is half of the batcher's, so the engine's result comes before the write is overdue.
	grace := overload.Grace(db.limit) / 2
	first, last = first.Add(grace), last.Add(grace)

	f.requestCtx, f.requestDeadline = f.ctx, time.Now().Add(db.limit)
	goesStraightToCluster := db.isCluster && f.stage.State == heldup.First
	switch {
	case !first.Before(f.requestDeadline):
		return func() {} // The synchronous store enforces its limit itself.
	case f.isUncertain:
		// An earlier request may have been applied, so interrupting this one gives no definite outcome.
		return f.setDeadline(last)
	case !goesStraightToCluster || db.trouble() != nil:
		return f.setDeadline(first)
	}
	// The request continues past the first deadline, unless the cluster is unreachable by then.
	cancel := f.setDeadline(last)
	timer := time.AfterFunc(time.Until(first), func() {
		if isOutage := db.trouble() != nil; isOutage {
			cancel()
		}
	})
	return func() {
		timer.Stop()
		cancel()
	}
}

// setDeadline gives the current request a deadline.
func (f *flight[W]) setDeadline(deadline time.Time) (cancel context.CancelFunc) {
	if deadline.Before(f.requestDeadline) {
		f.requestDeadline = deadline
	}
	f.requestCtx, cancel = context.WithDeadlineCause(f.ctx, f.requestDeadline, errWriteOverdue)
	return cancel
}

// report receives the outcome of one write of the current request, and resolves the write's future. If
// the request ran out of time but this write has time left, it is sent again instead.
func (f *flight[W]) report(i int, err error) {
	q, t := f.queue, f.current[i]
	switch {
	case isAnswer(err):
		f.noteAnswer()
		if err != nil && q.isSerial {
			f.noteRefusal()
		}
	case f.ctx.Err() != nil:
		if engine.OutcomeOf(err) == engine.NotApplied {
			err = notApplied(t.Item.op, batcher.ErrClosed)
		}
	case f.requestCtx.Err() != nil || !time.Now().Before(f.requestDeadline):
		q.internals.Missed()
		if q.internals.HasTime(t) {
			f.toResend = append(f.toResend, t)
			f.isUncertain = f.isUncertain || errors.Is(err, engine.ErrOutcomeUnknown)
			return
		}
		err = t.Item.timeoutError(err)
	}
	if err != nil && engine.HeldUp(err) {
		q.internals.HeldUp(t)
	}
	if f.resultAt == 0 {
		f.resultAt = q.resultClock.Add(1)
		q.batcher.ResultsComing(f.batch)
	}
	t.Item.result, t.Item.resultAt = err, f.resultAt
	t.Item.finish(err)
}

// timeoutError returns the error of a write whose request was interrupted. If the flight has cancelled
// the request, the engine's error does not say that the time limit was the reason.
func (s *pendingWrite[W]) timeoutError(err error) error {
	switch {
	case !errors.Is(err, context.Canceled):
		return err
	case errors.Is(err, engine.ErrNotApplied):
		return notApplied(s.op, s.queue.trouble.expiryError())
	}
	return s.pendingError(errWriteOverdue)
}

// noteAnswer tells the batcher, once per flight, that the database has answered.
func (f *flight[W]) noteAnswer() {
	if f.wasAnswered {
		return
	}
	f.wasAnswered = true
	q := f.queue
	if isBackedUp := q.internals.Answered(f.batch); isBackedUp {
		q.warning.warn("writes", q.internals.Backlog())
	}
}

// noteRefusal is for a queue that sends the parts of a refused batch one after the other. With many refusals that takes
// longer than the time limit, so the remaining commits count as queued, and each refusal as progress.
func (f *flight[W]) noteRefusal() {
	if !f.isSplit {
		f.isSplit = true
		isNoCommit := func(t *batcher.Ticket[*pendingWrite[W]]) bool { return f.queue.id(t.Item.prepared) == "" }
		f.queue.internals.CountAsQueued(slices.DeleteFunc(slices.Clone(f.current), isNoCommit), true)
	}
	f.queue.internals.Answered(f.batch)
}

// isRetryable reports whether sending a write again may give it a result.
func isRetryable(err error) bool {
	return errors.Is(err, engine.ErrOutcomeUnknown) || errors.Is(err, engine.ErrUnavailable)
}
