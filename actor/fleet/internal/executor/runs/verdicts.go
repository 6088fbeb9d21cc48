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

// ApplyVerdict carries out the verdicts that only runs get, and adds what runs need to some of the others. Unless a
// case returns, package handlers then carries out the verdict as usual.
func (ex *executor) ApplyVerdict(v lifecycle.Verdict, e *store.InboxEntry) error {
	if v == lifecycle.Handle && ex.def.IsForNextRun(ex.handlers.PendingCommit().Execution, e) {
		return ex.postponeForNextRun(e)
	}
	if v == lifecycle.Handle || v == lifecycle.Join || v == lifecycle.Ignore {
		ex.warnOfIgnoredInput(e)
	}
	switch v {
	// A wake event has news for the run, so send the run an event that gives it a turn. Do not use a commit for that:
	// the previous owner may still be finishing a turn, whose own commit would then conflict.
	case lifecycle.Poke:
		_, err := ex.process.Send(ex.ctx, time.Time{}, "", ex.def.Name, ex.id, record.ResumeKind, e.Event.Data).Await(ex.ctx)
		return fault.Unreachable(err)
	case lifecycle.Retry:
		return ex.retryRun(e)
	case lifecycle.Join:
		return ex.replyWithOutcome(e)
	case lifecycle.Complete:
		if err := ex.reportUnreadMessages(e); err != nil {
			return err
		}
	case lifecycle.Stray:
		if ex.isLateMessage(e) {
			return ex.storeLateMessage(e)
		}
		if ex.causeOf(e) == turn.Asked && record.IsCall(&e.Event) {
			return ex.rejectWithoutTurn(e, replies.TooLate, "the run has ended")
		}
	case lifecycle.Early:
		if ex.causeOf(e) == turn.Asked {
			return ex.rejectWithoutTurn(e, replies.TooEarly, "the run has not started")
		}
		ex.sawEarlyMessage.Store(true)
		return fault.Permanent(errNotBegun)
	case lifecycle.Cancel, lifecycle.Ignore:
		if lifecycle.CancelsRetries(ex.handlers.Stored, e) {
			if err := ex.discardOvertakenRetries(e); err != nil {
				return err
			}
		}
	}
	return ex.handlers.ApplyVerdict(v, e)
}

// retryRun handles a request to retry a failed run: it reopens the run and gives it a turn. A run that is already
// running gets a turn too, because this request's earlier turn may have been cut short after it reopened the run. Any
// other run ignores the request, so a request may be repeated.
func (ex *executor) retryRun(e *store.InboxEntry) error {
	s := ex.handlers.NewStep(e)
	x := s.Commit.Execution
	switch h, begun, err := runlog.HeaderOf(x); {
	case err != nil:
		return fault.Permanent(err)
	case x.Status == store.StatusFailed && h.RetryFrom == "":
		return fault.Permanent(fmt.Errorf("%w: the run has no step to retry from", record.ErrRefused))
	case x.Status == store.StatusFailed:
		s.TakeBackFailure(x)
		record.Reopen(x)
	case !begun, x.Status != store.StatusRunning && !record.IsHaltedBy(x, e): // There is nothing to retry or to continue.
		return nil
	}
	// The request is neither the run's first event nor the end of a child.
	if err := ex.handlers.PerformStep(s, e, false, false); err != nil {
		return err
	}
	return ex.handlers.AddStep(s)
}

// discardOvertakenRetries discards the requests to retry a failed run that were sent before the request cancel. They
// would otherwise reopen the run after its cancellation.
func (ex *executor) discardOvertakenRetries(cancel *store.InboxEntry) error {
	seqs, err := ex.inbox.Lasting(ex.ctx, func(e *store.InboxEntry) bool { return lifecycle.IsOvertakenRetry(e, cancel) })
	if err == nil {
		err = ex.task.Env.Control.Discard(ex.ctx, seqs...)
	}
	return fault.Unreachable(err)
}

// StartCall begins a turn. It implements [handlers.Variant]. A run stores the context values, the priority and the
// tracing span of its first turn, and all later turns use those instead of their own event's.
func (ex *executor) StartCall(name string, h *handlers.Handler, s *effects.Step, e *store.InboxEntry) *invoke.Call {
	x := s.Commit.Execution
	begun := record.IsRun(x)
	carried := record.Carried{Values: record.ValuesOf(&s.Event), Priority: record.PriorityOf(&s.Event)}
	if begun {
		carried = record.CarriedBy(x)
		record.SetValues(&s.Event, carried.Values)
	}
	// Store the priority in the execution too. The scheduler uses it for messages and replies that have no priority of
	// their own.
	s.Priority, x.Priority = carried.Priority, carried.Priority.Or(x.Priority)
	c, span := ex.handlers.StartCallWith(carried, name, h, s, e)
	isFirstSpan := carried.Span.Parent == "" && span.Parent != ""
	if !begun || isFirstSpan {
		carried.Span = span
		carried.Keep(x)
	}
	return c
}

// maxCallers limits how many calls may wait for the result of one run.
const maxCallers = 1000

// Invoke gives the run a turn for the call's event, unless the event can be dealt with without one. It implements
// [handlers.Variant].
func (ex *executor) Invoke(c *invoke.Call, _ *handlers.Handler, s *effects.Step) error {
	x, cause := s.Commit.Execution, ex.causeOf(c.Event)
	header, begun, err := runlog.HeaderOf(x)
	if err != nil {
		return fault.Permanent(err)
	}
	wasParkedByOther := record.PhaseOf(x) == record.Halted && !record.IsHaltedBy(x, c.Event)
	switch {
	case cause == turn.Cancelled:
		takesTurn, err := ex.prepareCleanup(s, header, c.Event)
		if !takesTurn {
			return err
		}
	case !begun && cause != turn.Started:
		return fault.Permanent(errNotBegun)
	case ex.isForNewerCode(c.Event):
		return leaveToNewerCode(s, header, c.Event)
	case cause == turn.Asked && overtakesHeld(header, c.Event):
		holdBehindOthers(s, header, c.Event)
		return nil
	case record.IsHaltedBy(x, c.Event):
		record.GoOn(x)
	}
	if cause == turn.Started {
		if err := ex.recordStart(s, begun); err != nil {
			return err
		}
	}
	// The last argument says that the run is stored anyway, so the mark needs no commit of its own.
	if ex.def.NeedsReuseMark(x, true) {
		record.MarkReusable(x)
	}
	// The id is reused. Any parked messages were sent to the earlier run, so this run must not look for them.
	if !begun && ex.handlers.Stored.Status.Finished() {
		header.Mail = runlog.MailNone
	}
	event := turn.Event{
		Cause:      cause,
		InboxEntry: c.Event,
		Header:     header,
		Parked:     wasParkedByOther,
		Preceded:   !begun && ex.sawEarlyMessage.Load(),
	}
	return ex.performTurn(c, s, event, begun)
}

// recordStart records the start event of s in the run. begun is true if the run has already had a turn.
//
// A start that is a call is answered only by the commit that ends the run, long after its event is gone. So the run
// stores its callers, and rejects the call if there are too many.
func (ex *executor) recordStart(s *effects.Step, begun bool) error {
	x := s.Commit.Execution
	record.NoteStart(x, &s.Event, begun)
	if !record.IsCall(&s.Event) {
		return nil
	}
	callers, err := record.AddCaller(x, &s.Event)
	if callers > maxCallers {
		return ex.process.Reject("too_many_calls", fmt.Sprintf("%d calls wait for the run already; use flow.Result", maxCallers))
	}
	return fault.Permanent(err)
}

// performTurn lets package flow take the turn for e, and then adds the reply to e, if any, to the turn's last commit.
// begun is true if the run has already had a turn.
func (ex *executor) performTurn(c *invoke.Call, s *effects.Step, e turn.Event, begun bool) error {
	x := s.Commit.Execution
	t := &runTurn{
		executor:      ex,
		call:          c,
		pending:       s,
		begun:         begun,
		storedEntries: e.Header.Entries,
		hadTimer:      e.Header.Wake != 0,
		version:       x.Version,
		interrupted:   make(chan struct{}),
	}
	t.parent, _ = record.ParentOf(x)
	// The run's timer is certainly still set only if the event is one that the function waits for, and was not
	// replayed. After any other event, Suspend sets the timer again.
	if isAwaitedCause(e.Cause) && !e.Replayed {
		t.timerDue = e.Header.Wake
	}
	c.InRun = true
	ex.currentTurn.Store(t)
	defer ex.currentTurn.Store(nil)

	err := ex.takeTurn(c.HandlerContext(), t.asTurn(), e)
	switch {
	case errors.Is(err, record.ErrOtherCode), errors.Is(err, record.ErrOtherVersion):
		return fault.Mismatch(err)
	case e.Cause == turn.Asked:
		s.Commit.Replies = append(s.Commit.Replies, t.finalReplies...)
	case err == nil && e.Cause != turn.Started && record.IsCall(&s.Event): // A message was sent as a call.
		s.Commit.Replies = append(s.Commit.Replies, replies.CallHandled.To(&s.Event))
	}
	if err == nil {
		ex.otherTakenSeqs = s.Commit.Takes
	}
	return err
}

// prepareCleanup handles a request to cancel up to the point where the run's function would see it. It reports whether
// the run needs a turn for that.
func (ex *executor) prepareCleanup(s *effects.Step, h runlog.Header, request *store.InboxEntry) (takesTurn bool, _ error) {
	x := s.Commit.Execution
	if ex.def.Reuse && h.Failure != nil { // The header of a failing run does not record the request.
		record.MarkCancelledLate(x)
	}
	switch lifecycle.DecideRunCleanup(x, h, request, s.Running()) {
	case lifecycle.EndAtOnce:
		s.End(store.StatusCancelled, record.Cancelled, "")
		return false, nil
	case lifecycle.KeepCompensating:
		return false, nil
	case lifecycle.ReplayEndsFirst:
		if err := ex.replayParkedResults(); err != nil {
			return false, fault.Unreachable(err)
		}
	}
	record.GoOn(x)
	return true, nil
}

// causeOf returns the reason for the turn that e causes. Any event that is not otherwise known is a message.
func (ex *executor) causeOf(e *store.InboxEntry) turn.Cause {
	switch kind := e.Event.Kind; {
	case kind == record.StartKind:
		return turn.Started
	case kind == record.CancelKind:
		return turn.Cancelled
	case kind == record.TimerPrefix+record.RunTimer:
		return turn.Woken
	case kind == record.RetryKind:
		return turn.Retried
	// A resume event that lists discarded events reports their loss, and not that the run was resumed.
	case kind == record.ResumeKind && len(record.WakeIn(e).Discarded) == 0:
		return turn.Resumed
	case kind == record.ResumeKind:
		return turn.Disturbed
	case record.EndedChild(&e.Event) != "":
		return turn.ChildEnded
	case record.RepliedCall(&e.Event) != "":
		return turn.Replied
	case ex.process.Questions.Has(ex.def.Name, kind), record.IsQuestion(&e.Event):
		return turn.Asked
	}
	return turn.Messaged
}

// replayParkedResults replays the parked ends of children and the parked replies to calls. A cancelled run waits for those
// events, and would otherwise never end.
func (ex *executor) replayParkedResults() error {
	seqs, err := ex.inbox.Lasting(ex.ctx, func(e *store.InboxEntry) bool {
		return e.Parked && (record.EndedChild(&e.Event) != "" || record.RepliedCall(&e.Event) != "")
	})
	if err != nil {
		return err
	}
	return ex.task.Env.Control.Replay(ex.ctx, seqs...)
}
