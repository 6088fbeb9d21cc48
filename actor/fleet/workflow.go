package fleet

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/turn"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/runlog"
	"github.com/quorate/quorate/store"
)

// This file defines workflows for package flow, and says what events mean to their runs.

func init() {
	turn.Fleet = turn.Bridge[*Fleet, Option]{
		Define: defineWorkflow, Result: awaitRun, Call: callStep, Unpack: unpackJSON,
		Target: func(method any) (*Fleet, string, string) { return method.(targeted).target() },
		WithJournalLimit: func(steps, bytes int) Option {
			return func(o *options) {
				o.at(ofFleet|ofDefinition, "WithJournalLimit", steps >= 0 && bytes >= 0)
				o.flow.MaxSteps, o.flow.MaxBytes = steps, bytes
			}
		},
		WithVerify: func(o *options) { o.flow.Verify = true },
	}
}

type targeted interface {
	target() (f *Fleet, definition, kind string)
}

func (m *Method[In, Out]) target() (*Fleet, string, string) { return m.f, m.definition, m.kind }

// workflow is the part of a definition that only workflows have.
type workflow struct {
	takeTurn turn.Handler
	turns    sync.Map // the *runTurn of each *task that has one
}

func defineWorkflow(f *Fleet, name string, opts []Option, takeTurn turn.Handler) (turn.Settings, func([]Option) (turn.Policy, error)) {
	o, err := f.options.with(ofDefinition, opts)
	if err == nil && len(o.createdBy) > 0 {
		err = &store.InvalidError{Field: "WithCreatedBy", Reason: "means nothing for a workflow"}
	}
	must("define "+name, err)
	w := &workflow{takeTurn: takeTurn}
	h := &handler{options: o, call: w.handle}
	h.checkpoints.Store(true) // a turn commits by itself, so no other step may be waiting for its commit
	d := &definition{name: name, options: o, workflow: w, handlers: map[string]*handler{Start: h, record.CancelKind: h, AnyKind: h}}
	d.halt, d.createdBy = true, []string{Start}
	f.define(d)
	f.answers.Store(true)
	return o.flow, o.stepPolicy
}

func (o *options) stepPolicy(opts []Option) (turn.Policy, error) {
	if len(opts) > 0 {
		own, err := o.with(ofStep, opts)
		if err != nil {
			return turn.Policy{}, err
		}
		o = &own
	}
	return turn.Policy{MaxAttempts: o.maxAttempts, Backoff: o.firstPause, Timeout: o.timeout, Halt: o.halt}, nil
}

func callStep(p turn.Policy, do func() error) attempt.Failure {
	f := attempt.Failure{Err: safely(do), Backoff: p.Backoff, MaxAttempts: p.MaxAttempts}
	if wait, ok := errors.AsType[again](f.Err); ok {
		f.Kind, f.Backoff = attempt.Snooze, wait.after
	} else if _, ok := errors.AsType[permanent](f.Err); ok {
		f.Kind = attempt.Permanent
	}
	return f
}

// foldForRun takes the events that mean something else to a workflow than to other definitions, and
// reports whether e is one.
func (t *task) foldForRun(f *fold, e *store.InboxEntry) bool {
	x, kind := f.commit.Execution, e.Event.Kind
	begun, finished := record.IsRun(x), x.Status.Finished()
	switch {
	case x.DefinitionID != t.q.name:
		return false
	case kind == record.WakeKind && begun && x.Status == store.StatusRunning && !reportsHandled(e):
		// Not by a commit, which would defeat a turn that the last owner is finishing.
		if _, err := t.r.sendEvent(t.r.ctx, t.q.name, t.id, record.ResumeKind, e.Event.Data).Await(t.r.ctx); err != nil {
			f.err = unreachable{err}
		}
	case kind == record.CancelKind && t.state.Status == store.StatusFailed:
		f.err = t.withdrawRetry(e)
		return f.err != nil
	case kind == record.RetryKind:
		f.err = t.retryRun(f, e)
	case kind == record.ResumeKind && (finished || !begun):
	case kind == Start && finished && record.IsCall(&e.Event) && !t.q.reuse:
		var r store.Reply
		if r, f.err = replyOfRun(x, &e.Event); f.err == nil {
			f.commit.Replies = append(f.commit.Replies, r)
		}
	case kind != Start && !begun && !finished && !record.IsOwn(e) && x.Status != store.StatusSuspended:
		f.err = Permanent(errNotBegun)
	default:
		return false
	}
	return true
}

var errNotBegun = fmt.Errorf("%w: the run has not started; send %q, then replay this event", turn.ErrRefused, Start)

// retryRun lets a failed run go on. To any other it does nothing, so a request may be repeated.
func (t *task) retryRun(f *fold, e *store.InboxEntry) error {
	s := t.stepFor(f, e)
	x := s.commit.Execution
	switch h, begun, err := runlog.HeaderOf(x); {
	case err != nil:
		return Permanent(err)
	case x.Status == store.StatusFailed && h.RetryFrom == "":
		return Permanent(fmt.Errorf("%w: the run has no step to retry from", turn.ErrRefused))
	case x.Status == store.StatusFailed:
		record.Reopen(x)
	case !begun, x.Status != store.StatusRunning && !record.IsHaltedBy(x, e): // otherwise this event's turn was cut short
		return nil
	}
	if err := t.step(s, e, false); err != nil {
		return err
	}
	return f.add(s)
}

// sleepsLong reports whether a run's state is not worth caching.
func sleepsLong(x *store.Execution) bool {
	h, _, _ := runlog.HeaderOf(x)
	return h.Stamp == "" && h.Wake > time.Now().Add(time.Minute).UnixMicro()
}

// beganRun reports whether an event is the one that began an execution's run.
func beganRun(x *store.Execution, e *store.InboxEntry) bool {
	h, begun, _ := runlog.HeaderOf(x)
	return begun && h.Start == e.Event.ID
}

// handle is the handler of all events of a workflow.
func (w *workflow) handle(ctx context.Context, s *step) error {
	c, x := callOf(ctx), s.commit.Execution
	header, begun, err := runlog.HeaderOf(x)
	cause := causeOf(c.event)
	switch {
	case err != nil:
		return Permanent(err)
	case !begun && cause == turn.Cancelled: // no step runs before the header is stored
		s.Cancel(record.Cancelled)
		return nil
	case !begun && cause != turn.Started:
		return Permanent(errNotBegun)
	case cause == turn.Cancelled && (header.Cancelled || header.Failure != nil) && x.Status == store.StatusSuspended && !record.IsHaltedBy(x, c.event):
		return nil // it is being compensated already
	case cause == turn.Cancelled, record.IsHaltedBy(x, c.event):
		record.GoOn(x)
	}
	if cause == turn.Cancelled && s.Running() > 0 {
		if err := c.task.replayChildEnds(); err != nil {
			return unreachable{err}
		}
	}
	if cause == turn.Started && record.IsCall(&s.event) {
		if err := s.addCaller(); err != nil {
			return err
		}
	}
	if c.task.q.reuse {
		record.MarkReusable(x)
	}
	t := &runTurn{call: c, step: s, begun: begun, cancelled: make(chan struct{})}
	if (cause == turn.Messaged || cause == turn.ChildEnded) && !c.event.Replayed {
		t.timer = header.Wake
	}
	t.hadTimer, t.version = header.Wake != 0, x.Version
	w.turns.Store(c.task, t)
	defer w.turns.Delete(c.task)
	switch err = w.takeTurn(ctx, t, turn.Event{Cause: cause, InboxEntry: c.event, Header: header}); {
	case errors.Is(err, turn.ErrOtherCode):
		return mismatchError{err}
	case err == nil && cause != turn.Started && record.IsCall(&s.event):
		s.commit.Replies = append(s.commit.Replies, callHandled.to(&s.event))
	}
	return err
}

func causeOf(e *store.InboxEntry) turn.Cause {
	switch kind := e.Event.Kind; {
	case kind == Start:
		return turn.Started
	case kind == record.CancelKind:
		return turn.Cancelled
	case kind == record.TimerPrefix+record.RunTimer:
		return turn.Woken
	case kind == record.RetryKind:
		return turn.Retried
	case kind == record.ResumeKind && len(sched.Discarded(e)) == 0:
		return turn.Resumed
	case kind == record.ResumeKind:
		return turn.Disturbed
	case record.EndedChild(&e.Event) != "":
		return turn.ChildEnded
	}
	return turn.Messaged
}

func unpackJSON(o store.Object) json.RawMessage { return json.RawMessage(record.Unpack(o)) }
