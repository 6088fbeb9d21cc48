package actor

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/internal/base/heldup"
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

var errNoVerdict = errors.New("no verdict yet")

// flight sends one batch, which can take several requests.
type flight[W any] struct {
	lane   *writes[W]
	batch  []*batcher.Ticket[*sending[W]]
	ctx    context.Context // ends when Close gives up
	stage  heldup.Stage
	asides map[*batcher.Ticket[*sending[W]]]aside // the writes that it has taken over from another flight

	left    []*batcher.Ticket[*sending[W]] // the writes of the current request
	again   []*batcher.Ticket[*sending[W]] // the writes of the next request
	request context.Context                // of the current request
	end     time.Time                      // when the current request runs out of time

	told        uint64 // the value of lane.told after the first result, or 0 before
	wasAnswered bool
	isInParts   bool // see noteRefusal
	isUncertain bool // an interrupted request may have been applied
}

func (l *writes[W]) flush(ctx context.Context, batch []*batcher.Ticket[*sending[W]]) {
	if l.aging != nil && l.inside.Depth().Age > l.db.limit {
		for _, t := range batch {
			l.aging.Refresh(t.Item.w)
		}
	}
	f := &flight[W]{lane: l, batch: batch, ctx: ctx, left: batch, stage: heldup.Stage{State: heldup.First, Batch: true}}
	if l.inside.HasChains(batch) {
		f.flyChains()
	}
	f.fly()
}

// fly sends the batch until each write has a verdict, is taken aside, or runs out of time.
func (f *flight[W]) fly() {
	for len(f.left) > 0 {
		cancel := f.beginRequest()
		f.lane.apply(heldup.With(f.request, f.stage, f.take), f.unsettled(), f.report)
		cancel()
		f.left, f.again = f.again, nil
	}
}

// unsettled returns the writes of the current request, and marks them as having no verdict.
func (f *flight[W]) unsettled() []W {
	ws := make([]W, len(f.left))
	for i, t := range f.left {
		ws[i], t.Item.verdict = t.Item.w, errNoVerdict
	}
	return ws
}

// beginRequest sets f.request and f.end. Call the result when the request is over.
func (f *flight[W]) beginRequest() context.CancelFunc {
	db := &f.lane.db
	first, last := f.lane.inside.Deadlines(f.left)
	// The grace is half of the batcher's, so the engine's verdict comes before the write is overdue.
	grace := min(db.limit/20, 125*time.Millisecond)
	first, last = first.Add(grace), last.Add(grace)

	f.request, f.end = f.ctx, time.Now().Add(db.limit)
	goesStraightToCluster := db.isCluster && f.stage.State == heldup.First
	switch {
	case !first.Before(f.end):
		return func() {} // The synchronous store enforces its limit itself.
	case f.isUncertain:
		return f.endBy(last)
	case !goesStraightToCluster || db.trouble() != nil:
		return f.endBy(first)
	}
	cancel := f.endBy(last)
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

// endBy gives the current request a deadline.
func (f *flight[W]) endBy(deadline time.Time) (cancel context.CancelFunc) {
	if deadline.Before(f.end) {
		f.end = deadline
	}
	f.request, cancel = context.WithDeadlineCause(f.ctx, f.end, errWriteOverdue)
	return cancel
}

// report takes the verdict on a write of the current request.
func (f *flight[W]) report(i int, err error) {
	l, t := f.lane, f.left[i]
	switch {
	case isAnswer(err):
		f.noteAnswer()
		if err != nil && l.isSerial {
			f.noteRefusal()
		}
	case f.ctx.Err() != nil:
		if engine.OutcomeOf(err) == engine.NotApplied {
			err = notApplied(t.Item.op, batcher.ErrClosed)
		}
	case f.request.Err() != nil || !time.Now().Before(f.end):
		l.inside.Missed()
		if l.inside.HasTime(t) {
			f.again = append(f.again, t)
			f.isUncertain = f.isUncertain || errors.Is(err, engine.ErrOutcomeUnknown)
			return
		}
		err = t.Item.timedOut(err)
	}
	if err != nil && engine.HeldUp(err) {
		l.inside.HeldUp(t)
	}
	if f.told == 0 {
		f.told = l.told.Add(1)
		l.b.ResultsComing(f.batch)
	}
	t.Item.verdict, t.Item.told = err, f.told
	t.Item.settle(err)
}

// timedOut returns the error of a write whose request was interrupted. If the flight has cancelled
// the request, the engine's error does not say that the time limit was the reason.
func (s *sending[W]) timedOut(err error) error {
	switch {
	case !errors.Is(err, context.Canceled):
		return err
	case errors.Is(err, engine.ErrNotApplied):
		return notApplied(s.op, s.lane.trouble.expired())
	}
	return s.pending(errWriteOverdue)
}

// noteAnswer tells the lane that its queue moves.
func (f *flight[W]) noteAnswer() {
	if f.wasAnswered {
		return
	}
	f.wasAnswered = true
	l := f.lane
	if isBackedUp := l.inside.Answered(f.batch); isBackedUp {
		l.warning.warn("writes", l.inside.Backlog())
	}
}

// noteRefusal is for a lane that sends the parts of a refused batch one after the other. With many refusals that takes
// longer than the time limit, so the remaining commits count as queued, and each refusal as progress.
func (f *flight[W]) noteRefusal() {
	if !f.isInParts {
		f.isInParts = true
		isNoCommit := func(t *batcher.Ticket[*sending[W]]) bool { return f.lane.id(t.Item.w) == "" }
		f.lane.inside.CountAsQueued(slices.DeleteFunc(slices.Clone(f.left), isNoCommit), true)
	}
	f.lane.inside.Answered(f.batch)
}

// isOpen reports whether sending a write again may give it a verdict.
func isOpen(err error) bool {
	return errors.Is(err, engine.ErrOutcomeUnknown) || errors.Is(err, engine.ErrUnavailable)
}
