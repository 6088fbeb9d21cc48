package actor

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/nature"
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

	left  []*batcher.Ticket[*sending[W]] // the writes of the current request
	again []*batcher.Ticket[*sending[W]] // the writes of the next request
	end   time.Time                      // when the current request runs out of time

	told        uint64 // the value of lane.told after the first result, or 0 before
	wasAnswered bool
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
		request, cancel := f.beginRequest()
		f.lane.apply(heldup.With(request, f.stage, f.take), f.unsettled(), f.report)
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

// beginRequest sets f.end, and returns the context of the next request.
func (f *flight[W]) beginRequest() (context.Context, context.CancelFunc) {
	l := f.lane
	first, last := l.inside.Deadlines(f.left)
	deadline := first
	if f.isIrrevocable() {
		deadline = last
	}
	// The grace is half of the batcher's, so the engine's verdict comes before the write is overdue.
	deadline = deadline.Add(min(l.db.limit/20, 125*time.Millisecond))

	f.end = time.Now().Add(l.db.limit)
	if !deadline.Before(f.end) {
		return f.ctx, func() {} // The synchronous store enforces its limit itself.
	}
	f.end = deadline
	return context.WithDeadlineCause(f.ctx, deadline, errWriteOverdue)
}

// isIrrevocable reports whether interrupting the next request would leave its outcome unknown.
func (f *flight[W]) isIrrevocable() bool {
	l := f.lane
	if f.isUncertain {
		return true
	}
	goesStraightToCluster := nature.IsReplicated(l.db.traits) && f.stage.State == heldup.First
	return goesStraightToCluster && !l.isCutOff.Load() && l.db.trouble() == nil
}

// report takes the verdict on a write of the current request.
func (f *flight[W]) report(i int, err error) {
	l, t := f.lane, f.left[i]
	switch {
	case isAnswer(err):
		f.noteAnswer()
	case f.ctx.Err() != nil:
		if engine.OutcomeOf(err) == engine.NotApplied {
			err = notApplied(t.Item.op, batcher.ErrClosed)
		}
	default:
		isUnknown := errors.Is(err, engine.ErrOutcomeUnknown)
		l.isCutOff.Store(!isUnknown)
		if wasInterrupted := !time.Now().Before(f.end); wasInterrupted {
			l.inside.Missed()
			if l.inside.HasTime(t) {
				f.again = append(f.again, t)
				f.isUncertain = f.isUncertain || isUnknown
				return
			}
		}
		l.inside.Unanswered(t)
	}
	if f.told == 0 {
		f.told = l.told.Add(1)
		l.b.ResultsComing(f.batch)
	}
	t.Item.verdict, t.Item.told = err, f.told
	t.Item.settle(err)
}

// noteAnswer tells the lane that its queue moves.
func (f *flight[W]) noteAnswer() {
	if f.wasAnswered {
		return
	}
	f.wasAnswered = true
	l := f.lane
	l.isCutOff.Store(false)
	if isBackedUp := l.inside.Answered(f.batch); isBackedUp {
		l.warning.warn("writes", l.inside.Backlog())
	}
}

// isOpen reports whether sending a write again may give it a verdict.
func isOpen(err error) bool {
	return errors.Is(err, engine.ErrOutcomeUnknown) || errors.Is(err, engine.ErrUnavailable)
}
