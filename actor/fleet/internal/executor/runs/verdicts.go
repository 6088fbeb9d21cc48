package runs

import (
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/handlers"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

func (t *executor) Apply(v lifecycle.Verdict, e *store.InboxEntry) error {
	if v == lifecycle.Handle && t.def.IsForNextRun(t.handlers.Pending().Execution, e) {
		return t.putOff(e)
	}
	if v == lifecycle.Handle || v == lifecycle.Join || v == lifecycle.Ignore {
		t.warnOfIgnoredInput(e)
	}
	switch v {
	case lifecycle.Poke: // not by a commit, which would defeat a turn that the last owner is finishing
		_, err := t.process.Send(t.ctx, time.Time{}, "", t.def.Name, t.id, record.ResumeKind, e.Event.Data).Await(t.ctx)
		return fault.Unreachable(err)
	case lifecycle.Retry:
		return t.retryRun(e)
	case lifecycle.Join:
		return t.join(e)
	case lifecycle.Complete:
		if err := t.strayUnread(e); err != nil {
			return err
		}
	case lifecycle.Stray:
		if t.missesMessage(e) {
			return t.keepLate(e)
		}
		if t.causeOf(e) == turn.Asked && record.IsCall(&e.Event) {
			return t.rejectUnasked(e, replies.TooLate, "the run has ended")
		}
	case lifecycle.Early:
		if t.causeOf(e) == turn.Asked {
			return t.rejectUnasked(e, replies.TooEarly, "the run has not started")
		}
		t.sawEarly.Store(true)
		return fault.Permanent(errNotBegun)
	case lifecycle.Cancel, lifecycle.Ignore:
		if lifecycle.CancelsRetries(t.handlers.State, e) {
			if err := t.withdrawRetry(e); err != nil {
				return err
			}
		}
	}
	return t.handlers.Apply(v, e)
}

// retryRun lets a failed run go on. To any other it does nothing, so a request may be repeated.
func (t *executor) retryRun(e *store.InboxEntry) error {
	s := t.handlers.StepFor(e)
	x := s.Commit.Execution
	switch h, begun, err := runlog.HeaderOf(x); {
	case err != nil:
		return fault.Permanent(err)
	case x.Status == store.StatusFailed && h.RetryFrom == "":
		return fault.Permanent(fmt.Errorf("%w: the run has no step to retry from", record.ErrRefused))
	case x.Status == store.StatusFailed:
		s.TakeBackFailure(x)
		record.Reopen(x)
	case !begun, x.Status != store.StatusRunning && !record.IsHaltedBy(x, e): // otherwise this event's turn was cut short
		return nil
	}
	if err := t.handlers.Step(s, e, false, false); err != nil {
		return err
	}
	return t.handlers.Add(s)
}

// withdrawRetry discards the requests to retry a failed run that a request to cancel has overtaken.
func (t *executor) withdrawRetry(cancel *store.InboxEntry) error {
	seqs, err := t.inbox.Lasting(t.ctx, func(e *store.InboxEntry) bool { return lifecycle.IsOvertakenRetry(e, cancel) })
	if err == nil {
		err = t.task.Env.Control.Discard(t.ctx, seqs...)
	}
	return fault.Unreachable(err)
}

// StartCall begins a turn. A run keeps the values, the priority and the span of its first turn, and takes all later turns under those.
func (t *executor) StartCall(name string, h *handlers.Handler, s *effects.Step, e *store.InboxEntry) *invoke.Call {
	x := s.Commit.Execution
	begun := record.IsRun(x)
	under := record.Carried{Values: record.ValuesOf(&s.Event), Priority: record.PriorityOf(&s.Event)}
	if begun {
		under = record.CarriedBy(x)
		record.SetValues(&s.Event, under.Values)
	}
	// The scheduler goes by the state's priority for the messages and replies that have none.
	s.Priority, x.Priority = under.Priority, under.Priority.Or(x.Priority)
	c, span := t.handlers.StartCallUnder(under, name, h, s, e)
	isFirstSpan := under.Span.Parent == "" && span.Parent != ""
	if !begun || isFirstSpan {
		under.Span = span
		under.Keep(x)
	}
	return c
}

const maxCallers = 1000

// Invoke gives the run a turn.
func (t *executor) Invoke(c *invoke.Call, _ *handlers.Handler, s *effects.Step) error {
	x, cause := s.Commit.Execution, t.causeOf(c.Event)
	header, begun, err := runlog.HeaderOf(x)
	if err != nil {
		return fault.Permanent(err)
	}
	parked := record.PhaseOf(x) == record.Halted && !record.IsHaltedBy(x, c.Event)
	switch {
	case cause == turn.Cancelled:
		takesTurn, err := t.prepareCleanup(s, header, c.Event)
		if !takesTurn {
			return err
		}
	case !begun && cause != turn.Started:
		return fault.Permanent(errNotBegun)
	case t.isForNewerCode(c.Event):
		return leaveToNewerCode(s, header, c.Event)
	case cause == turn.Asked && overtakesHeld(header, c.Event):
		holdBehindOthers(s, header, c.Event)
		return nil
	case record.IsHaltedBy(x, c.Event):
		record.GoOn(x)
	}
	if cause == turn.Started {
		record.NoteStart(x, &s.Event, begun)
	}
	// A call that starts a run outlives its event: the commit that ends the run replies.
	if cause == turn.Started && record.IsCall(&s.Event) {
		if n, err := record.AddCaller(x, &s.Event); n > maxCallers {
			return t.process.Reject("too_many_calls", fmt.Sprintf("%d calls wait for the run already; use flow.Result", maxCallers))
		} else if err != nil {
			return fault.Permanent(err)
		}
	}
	if t.def.NeedsReuseMark(x, true) {
		record.MarkReusable(x)
	}
	if !begun && t.handlers.State.Status.Finished() { // what is parked was sent to an earlier run
		header.Mail = runlog.MailNone
	}
	now := &runTurn{executor: t, call: c, step: s, begun: begun, counted: header.Entries, hadTimer: header.Wake != 0, version: x.Version, cancelled: make(chan struct{})}
	now.parent, _ = record.ParentOf(x)
	if isNews(cause) && !c.Event.Replayed {
		now.timer = header.Wake
	}
	c.InRun = true
	t.turn.Store(now)
	defer t.turn.Store(nil)
	switch err = t.takeTurn(c.Scope(), now.parts(), turn.Event{Cause: cause, InboxEntry: c.Event, Header: header, Parked: parked, Preceded: !begun && t.sawEarly.Load()}); {
	case errors.Is(err, record.ErrOtherCode), errors.Is(err, record.ErrOtherVersion):
		return fault.Mismatch(err)
	case cause == turn.Asked:
		s.Commit.Replies = append(s.Commit.Replies, now.last...)
	case err == nil && cause != turn.Started && record.IsCall(&s.Event):
		s.Commit.Replies = append(s.Commit.Replies, replies.CallHandled.To(&s.Event))
	}
	if err == nil {
		t.others = s.Commit.Takes
	}
	return err
}

// prepareCleanup does what comes before the turn of a cancelled run, and reports whether that turn follows.
func (t *executor) prepareCleanup(s *effects.Step, h runlog.Header, request *store.InboxEntry) (takesTurn bool, _ error) {
	x := s.Commit.Execution
	if t.def.Reuse && h.Failure != nil { // The header of a failing run does not record the request.
		record.MarkCancelledLate(x)
	}
	switch lifecycle.DecideRunCleanup(x, h, request, s.Running()) {
	case lifecycle.EndAtOnce:
		s.End(store.StatusCancelled, record.Cancelled, "")
		return false, nil
	case lifecycle.KeepCompensating:
		return false, nil
	case lifecycle.ReplayEndsFirst:
		if err := t.replayEnds(); err != nil {
			return false, fault.Unreachable(err)
		}
	}
	record.GoOn(x)
	return true, nil
}

func (t *executor) causeOf(e *store.InboxEntry) turn.Cause {
	switch kind := e.Event.Kind; {
	case kind == record.StartKind:
		return turn.Started
	case kind == record.CancelKind:
		return turn.Cancelled
	case kind == record.TimerPrefix+record.RunTimer:
		return turn.Woken
	case kind == record.RetryKind:
		return turn.Retried
	case kind == record.ResumeKind && len(record.WakeIn(e).Discarded) == 0:
		return turn.Resumed
	case kind == record.ResumeKind:
		return turn.Disturbed
	case record.EndedChild(&e.Event) != "":
		return turn.ChildEnded
	case record.RepliedCall(&e.Event) != "":
		return turn.Replied
	case t.process.Questions.Has(t.def.Name, kind), record.IsQuestion(&e.Event):
		return turn.Asked
	}
	return turn.Messaged
}

// replayEnds replays the parked ends of children and replies to calls, for which a cancelled run would wait in vain.
func (t *executor) replayEnds() error {
	seqs, err := t.inbox.Lasting(t.ctx, func(e *store.InboxEntry) bool {
		return e.Parked && (record.EndedChild(&e.Event) != "" || record.RepliedCall(&e.Event) != "")
	})
	if err != nil {
		return err
	}
	return t.task.Env.Control.Replay(t.ctx, seqs...)
}
