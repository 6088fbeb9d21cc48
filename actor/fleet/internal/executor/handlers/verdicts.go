package handlers

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// Apply carries out the verdict on an event. The event is taken unless that fails, or it has to wait.
func (t *Executor) Apply(v lifecycle.Verdict, e *store.InboxEntry) error {
	x := t.batch.commit.Execution
	switch v {
	case lifecycle.Handle, lifecycle.Collect:
		s := t.StepFor(e)
		if err := t.takeDuplicate(s, e); errors.Is(err, errSentAgain) {
			return nil
		} else if err != nil {
			return err
		}
		if err := t.Step(s, e, t.batch.first, v == lifecycle.Collect); err != nil {
			return err
		}
		return t.Add(s)
	case lifecycle.Cancel:
		return t.cancel(e)
	case lifecycle.Withdraw:
		return t.withdraw(e)
	case lifecycle.Complete:
		return t.completeEnd(e)
	case lifecycle.TellParent:
		if x.ParentID != "" {
			return nil
		}
		s := t.StepFor(e)
		s.TellParent()
		return t.Add(s)
	case lifecycle.Decline:
		return t.decline(e)
	case lifecycle.Stray:
		return t.stray(x, e)
	case lifecycle.Ignore:
		if !record.IsWithdrawn(x, e) {
			return nil
		}
		t.task.Env.Drops.Add(t.log, e, invoke.Withdrawn)
		return t.keepWithdrawn(e)
	case lifecycle.Wait:
		return nil
	case lifecycle.Unreadable:
		return fault.Permanent(e.Err)
	case lifecycle.Foreign:
		return fault.Permanent(fmt.Errorf("the execution is of another definition, %q", x.DefinitionID))
	}
	return fault.Permanent(fmt.Errorf("the verdict %q is not for an event of a handler", v))
}

// Step lets the handler of an event run. first tells that the execution has handled no event yet.
func (t *Executor) Step(s *effects.Step, e *store.InboxEntry, first, childEnds bool) error {
	x, kind := s.Commit.Execution, e.Event.Kind
	s.First = first
	if first {
		x.Priority = t.def.Priority
		record.Begin(x)
		if err := t.leaveEarlierRun(s); err != nil {
			return err
		}
	}
	if childEnds {
		// An unknown child changes nothing, but the commit finds out whether this state is the newest.
		if known, err := s.ChildEnded(&e.Event); err != nil || !known && !t.def.Workflow { // a turn that was cut short may have noted it
			return err
		}
	}
	nextTick, err := effects.SuccessorOf(x, e, time.Now())
	if err != nil {
		return err
	}
	switch h := t.def.handlerFor(e); {
	case h != nil:
		err := t.run(h, s, e)
		if fault.IsUnreachable(s.Err) {
			return s.Err
		}
		if err != nil {
			return err
		}
	case kind == record.CancelKind:
		s.Abort(record.Cancelled, first)
	case !childEnds || !isUnheard(e) && record.Awaits(x, strings.TrimPrefix(kind, record.ChildPrefix)):
		return record.ErrUnhandled
	}
	s.Repeat(nextTick)
	t.reportSkippedTicks(nextTick)
	if record.IsHaltedBy(x, e) {
		record.GoOn(x) // somebody has mended what it needed
	}
	if x.Status.Finished() {
		t.keepJob(x, e)
		s.Ended()
		t.wakeForParkedStart(s)
	}
	return s.Err
}

// run calls a handler.
func (t *Executor) run(h *Handler, s *effects.Step, e *store.InboxEntry) error {
	name := e.Event.Kind
	if lifecycle.IsExhausted(e) {
		name = "OnFailure"
	} else if t.process.Observed && t.def.Handlers[name] == nil {
		name = lifecycle.AnyKind
	}
	c := t.variant.StartCall(name, h, s, e)
	err := fault.Safely(func() error { return t.variant.Invoke(c, h, s) })
	if x := s.Commit.Execution; err == nil && s.Err == nil && x.Status == store.StatusFailed {
		c.Fails(x.Error)
		t.batch.failed = true
	}
	if c.HasCheckpoints() {
		h.Alone.Store(true)
	}
	if c.LackedRow() {
		h.Direct.Store(false)
	}
	took := time.Since(c.Began)
	h.took.Store(int64(took) + 1)
	t.noteAttempt(e, c.Began, took, cmp.Or(err, s.Err))
	return c.End(err)
}

func (*Executor) Invoke(c *invoke.Call, h *Handler, s *effects.Step) error {
	return c.RunHandler(h.Middleware, s, h.Call)
}

// StartCall begins a call under the values that its event carries.
func (t *Executor) StartCall(name string, h *Handler, s *effects.Step, e *store.InboxEntry) *invoke.Call {
	c, _ := t.StartCallUnder(record.Carried{Values: record.ValuesOf(&s.Event)}, name, h, s, e)
	return c
}

// StartCallUnder begins a call, and returns it with its span. The events that its step sends carry that span.
func (t *Executor) StartCallUnder(under record.Carried, name string, h *Handler, s *effects.Step, e *store.InboxEntry) (*invoke.Call, record.Span) {
	x := s.Commit.Execution
	c := t.task.Start(name, h.Timeout, e, under)
	c.Creates = x.Version == 0
	c.ChosenBy = record.ChosenBy(x)
	c.Prefix = record.PrefixOf(x)
	span := t.process.Observer.Span(c.Ctx)
	if span.Parent != "" {
		s.Check(record.SetSpan(&s.Event, span))
	}
	return c, span
}

// stray drops an event whose execution has finished or is not there, or returns the error that parks it.
func (t *Executor) stray(x *store.Execution, e *store.InboxEntry) error {
	facts := lifecycle.StrayEvent{Execution: x}
	decision, lack := t.def.DecideStray(&facts)
	if lack == lifecycle.LacksParkedCreator {
		creator, err := t.inbox.FindLasting(t.ctx, func(other *store.InboxEntry) bool { return t.def.HoldsUpBeginning(x, other) })
		if err != nil {
			return fault.Unreachable(err)
		}
		facts.ParkedCreator = lifecycle.Known(creator)
		decision, _ = t.def.DecideStray(&facts)
	}
	switch decision {
	case lifecycle.ParkStray:
		return fault.Permanent(record.ErrStray)
	case lifecycle.ParkBehindFirst:
		return fault.Permanent(record.ErrFirstParked)
	}
	loss := invoke.Stray
	if !t.def.Reuse && record.ClaimedSubject(&e.Event) {
		loss = invoke.SubjectTaken
	}
	t.task.Env.Drops.Add(t.log, e, loss)
	return nil
}

// isStray reports whether an error is one of those that [Executor.stray] returns.
func isStray(err error) bool {
	return errors.Is(err, record.ErrStray) || errors.Is(err, record.ErrFirstParked)
}

// completeEnd handles a wake event for an execution that has finished: whoever ended it may not have
// told its parent, or not all of its children.
func (t *Executor) completeEnd(e *store.InboxEntry) error {
	if err := t.answerDelayedCalls(); err != nil {
		return fault.Unreachable(err)
	} else if err := t.declineParkedChildren(); err != nil {
		return err
	}
	s := t.StepFor(e)
	if err := t.removeCancelledStart(s); err != nil {
		return err
	}
	if record.WakeIn(e).Outside {
		s.Ended()
	} else if effects.HasChildrenToCancel(s.Commit.Execution) {
		s.CancelChildren()
	} else {
		s.AnswerCallers()
	}
	if t.def.Periodic && t.id == record.PeriodicPrefix+t.def.Name && s.Commit.Execution.Status == store.StatusCancelled {
		t.log.Warn("fleet: a periodic job was ended, but its schedule continues; to stop it, pause its definition", "definition", t.def.Name)
		s.SendAt(time.Time{}, t.def.Name, t.id, record.ScheduleKind, nil)
	}
	if len(s.Commit.Sends)+len(s.Commit.Replies) == 0 {
		return s.Err
	}
	return t.Add(s)
}
