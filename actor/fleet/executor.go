package fleet

import (
	"errors"
	"strings"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// The methods of attempt.Executor for definitions with handlers.

func (t *task) Load(cached bool) (err error) {
	if p := t.attempt.Task.Prefetch; cached && p != nil {
		if t.state, err = t.loaded(p.Await()); err == nil {
			return nil
		}
	}
	if !cached || !isRemembered(t.state) {
		t.state, err = t.load()
	}
	return err
}

// isRemembered reports whether a state may serve the next events. Others keep events from being handled,
// and no commit would find out that they are old.
func isRemembered(x *store.Execution) bool {
	return x != nil && x.Version > 0 && x.Status == store.StatusRunning
}

func (t *task) Cache() sched.Cache {
	if !isRemembered(t.state) || t.q.workflow != nil && sleepsLong(t.state) {
		return sched.Cache{}
	}
	return sched.Cache{State: t.state, Memo: t.own}
}

func (t *task) Declines(e *store.InboxEntry, before bool) bool {
	if t.state.Status.Finished() && !t.q.restarts(t.state, e) {
		return false
	}
	if t.q.handler(e.Event.Kind) == nil {
		return e.Event.Kind != record.CancelKind && !isUnheard(e)
	}
	return before
}

// isUnheard reports whether the end of a child has waited for so long that there is no program any more
// that handles it.
func isUnheard(e *store.InboxEntry) bool {
	return e.Passed && e.Attempts == 0 && strings.HasPrefix(e.Event.Kind, record.ChildPrefix) && time.Since(e.Event.CreatedTime) > 5*time.Minute
}

func (t *task) Handle(events []*store.InboxEntry) attempt.Outcome {
	f := t.fold(events)
	t.folded = f
	if f.err != nil && len(f.events) == 0 && !isUnreachable(f.err) {
		f.err = t.keepOutcomes(f.err)
	}
	out := attempt.Outcome{Handled: len(f.events), Err: f.err, Suspended: f.halted}
	if kind := events[0].Event.Kind; t.q.reuse && (kind == record.CancelKind || kind == record.WakeKind) {
		out.Withdrawn = record.WithdrawnUpTo.Of(f.commit.Execution)
	}
	return out
}

func (t *task) Commit() (stopped, set []string, err error) {
	r, f := t.r, t.folded
	if err := t.clearPlaceholder(f); err != nil {
		return nil, nil, err
	}
	if !f.ran {
		return nil, nil, r.drop(r.ctx, f.events, f.commit.Replies)
	}
	if t.q.trace {
		if err := f.trace(); err != nil {
			return nil, nil, err
		}
	}
	committed, err := r.store.Commit(r.ctx, &f.commit).Await(r.ctx)
	if attempt.Refused(err) {
		return nil, nil, t.keepOutcomes(err)
	} else if err != nil {
		return nil, nil, err
	}
	*t.state = *committed.Execution() // steps work on copies, so it is the task's alone
	if len(f.commit.Replies) > 0 {
		r.replies.Deliver(f.commit.Replies)
	}
	if len(f.commit.Stops) > 0 {
		for i := range f.commit.Sends {
			set = append(set, f.commit.Sends[i].Event.ID)
		}
	}
	return f.commit.Stops, set, nil
}

func (t *task) Current() (bool, error) {
	x, err := t.load()
	return err == nil && x.Version == t.state.Version, err
}

func (t *task) Interrupt() error {
	if w := t.q.workflow; w != nil {
		return w.interrupt(t)
	}
	if t.q.job {
		if err := t.interruptJob(); err != nil {
			return err
		}
	}
	x, err := t.r.store.Load(t.r.ctx, t.id).Await(t.r.ctx)
	if err == nil && x.Status.Finished() && x.Version != t.state.Version { // a reused id runs on a finished row
		t.cancel()
	}
	if errors.Is(err, store.ErrNotFound) {
		return nil
	}
	return err
}

func (t *task) Parking(e *store.InboxEntry, f attempt.Failure) error {
	t.traceParking(e, f.Text)
	if err := t.parkTick(e); err != nil || !t.q.halt {
		return err
	}
	return t.halt(e, f.Err)
}

func (t *task) Explain(e *store.InboxEntry, err error) attempt.Failure {
	o := &t.q.options
	if h := t.q.handlerFor(e); h != nil {
		o = &h.options
	}
	f := attempt.Failure{Err: err, Text: textOf(err), Backoff: o.firstPause, MaxAttempts: o.maxAttempts}
	var wait again
	switch {
	case isUnreachable(err):
		f.Kind = attempt.Unreachable
	case errors.Is(err, errUnhandled):
		f.Kind = attempt.Unhandled
	case errors.As(err, &wait):
		f.Kind, f.Backoff = attempt.Snooze, wait.after
	case errors.As(err, new(permanent)):
		f.Kind = attempt.Permanent
	}
	if panicked, _ := errors.AsType[*actor.PanicError](err); panicked != nil {
		f.Text += "\n" + string(panicked.Stack[:min(len(panicked.Stack), record.MaxText)])
	}
	t.explainLast(e, &f)
	return f
}
