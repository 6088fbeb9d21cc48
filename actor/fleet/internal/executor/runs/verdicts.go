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

// ApplyVerdict carries out the verdict v on the event e. It implements [handlers.Variant]. The branches that return
// deal with e completely, in a way that only runs need. Every other path ends in package handlers, which carries out
// the verdict as for any execution.
func (ex *executor) ApplyVerdict(v lifecycle.Verdict, e *store.InboxEntry) error {
	if v == lifecycle.Handle && ex.def.IsForNextRun(ex.handlers.PendingCommit().Execution, e) {
		return ex.postponeForNextRun(e)
	}
	// With these verdicts, e may be a start for a run that already exists.
	if v == lifecycle.Handle || v == lifecycle.Join || v == lifecycle.Ignore {
		ex.warnOfIgnoredInput(e)
	}
	switch v {
	case lifecycle.Poke:
		return ex.sendResume(e)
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
		ex.sawEarlyMessage.Store(true) // From now on, new runs look for parked messages in their first turn.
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

// sendResume gives the run a turn for a wake event, by sending it a resume event with the same data. It sends that
// event outside any commit of the run. Such a commit would change the run's version, and so fail the commit of a turn
// that the previous owner may still be finishing.
func (ex *executor) sendResume(wake *store.InboxEntry) error {
	var dueAtOnce time.Time
	const noOnceKey = ""
	sent := ex.process.Send(ex.ctx, dueAtOnce, noOnceKey, ex.def.Name, ex.id, record.ResumeKind, wake.Event.Data)
	_, err := sent.Await(ex.ctx)
	return fault.Unreachable(err)
}

// verdictOn returns what the event e would do to the run x, which has already had its first event.
func (ex *executor) verdictOn(x *store.Execution, e *store.InboxEntry) lifecycle.Verdict {
	const isFirstEvent = false
	var noStoppedTimers []string
	return ex.def.Decide(x, isFirstEvent, noStoppedTimers, e)
}

// retryRun handles e, a request to retry a failed run. It reopens the run and gives it a turn, or parks e if the run
// has no step to retry from.
//
// An earlier turn for e may have reopened the run and then been cut short or parked. So a run also gets a turn if it is
// running, or was parked by e. Any other run ignores the request, so a request may be repeated.
func (ex *executor) retryRun(e *store.InboxEntry) error {
	s := ex.handlers.NewStep(e)
	x := s.Commit.Execution
	h, begun, err := runlog.HeaderOf(x)
	if err != nil {
		return fault.Permanent(err)
	}
	if x.Status == store.StatusFailed {
		if h.RetryFrom == "" {
			return fault.Permanent(fmt.Errorf("%w: the run has no step to retry from", record.ErrRefused))
		}
		s.RemoveFailureReplies(x) // Remove the replies that report the failure, so that a repeated call waits again.
		record.Reopen(x)
	} else {
		canContinue := begun && (x.Status == store.StatusRunning || record.IsHaltedBy(x, e))
		if !canContinue {
			return nil
		}
	}
	const isFirstEvent, isChildEnd = false, false
	if err := ex.handlers.PerformStep(s, e, isFirstEvent, isChildEnd); err != nil {
		return err
	}
	return ex.handlers.AddStep(s)
}

// discardOvertakenRetries discards the requests to retry a failed run that were sent before cancelRequest. They
// would otherwise reopen the run after its cancellation.
func (ex *executor) discardOvertakenRetries(cancelRequest *store.InboxEntry) error {
	seqs, err := ex.inbox.Lasting(ex.ctx, func(e *store.InboxEntry) bool {
		return lifecycle.IsOvertakenRetry(e, cancelRequest)
	})
	if err == nil {
		err = ex.task.Env.Control.Discard(ex.ctx, seqs...)
	}
	return fault.Unreachable(err)
}

// StartCall begins the call for a turn. It implements [handlers.Variant]. A run stores the context values and the
// priority of its first event, and the tracing span of its first traced turn. All later turns use those instead of
// their own event's.
func (ex *executor) StartCall(name string, h *handlers.Handler, s *effects.Step, e *store.InboxEntry) *invoke.Call {
	x := s.Commit.Execution
	begun := record.IsRun(x)
	carried := record.Carried{Values: record.ValuesOf(&s.Event), Priority: record.PriorityOf(&s.Event)}
	if begun {
		carried = record.CarriedBy(x)
		record.SetValues(&s.Event, carried.Values)
	}
	s.Priority = carried.Priority
	// Store the priority in the execution too. The scheduler uses it for messages and replies that have no priority of
	// their own.
	x.Priority = carried.Priority.Or(x.Priority)
	c, span := ex.handlers.StartCallWith(carried, name, h, s, e)
	runHasSpan, turnHasSpan := carried.Span.Parent != "", span.Parent != ""
	isFirstSpan := turnHasSpan && !runHasSpan
	if !begun || isFirstSpan {
		carried.Span = span
		carried.Keep(x) // The turn's next commit stores it for later turns.
	}
	return c
}

// maxCallers limits how many calls may wait for the result of one run.
const maxCallers = 1000

// Invoke gives the run a turn for the call's event. It implements [handlers.Variant]. There is no turn if the event is
// a request to cancel that the function need not see, arrives before the run's start, or is a question that must be
// delegated or held. Nor is there one for a start that [executor.recordStart] rejects.
func (ex *executor) Invoke(c *invoke.Call, _ *handlers.Handler, s *effects.Step) error {
	x, cause := s.Commit.Execution, ex.causeOf(c.Event)
	header, begun, err := runlog.HeaderOf(x)
	if err != nil {
		return fault.Permanent(err)
	}
	// Find this out before prepareCleanup ends the suspension.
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
		record.EndSuspension(x) // The event that had parked the run is tried again, which ends the suspension.
	}
	if cause == turn.Started {
		if err := ex.recordStart(s, begun); err != nil {
			return err
		}
	}
	const isStoredAnyway = true // The turn commits the run, so the mark needs no commit of its own.
	if ex.def.NeedsReuseMark(x, isStoredAnyway) {
		record.MarkReusable(x)
	}
	reusesID := !begun && ex.handlers.Stored.Status.Finished()
	if reusesID {
		// Any parked messages were sent to the earlier run, so this run must not look for them.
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
	// Track whether the run exists only for one call from another run. Only then may withdrawing that call cancel it.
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

// newTurn returns the turn for the event e. begun is true if the run has already had a turn.
func (ex *executor) newTurn(c *invoke.Call, s *effects.Step, e turn.Event, begun bool) *runTurn {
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
	// timerDue lets Suspend skip setting a timer that is still set. That is certain only after an event that the
	// function can wait for and that was not replayed. Other events may mean that the timer has fired or was discarded.
	if isAwaitedCause(e.Cause) && !e.Replayed {
		t.timerDue = e.Header.Wake
	}
	return t
}

// performTurn lets package flow take the turn for e, and then adds the reply to e, if any, to the turn's last commit.
// begun is true if the run has already had a turn.
func (ex *executor) performTurn(c *invoke.Call, s *effects.Step, e turn.Event, begun bool) error {
	t := ex.newTurn(c, s, e, begun)
	c.InRun = true // A turn cannot use checkpoints.
	// Let CancelIfEnded find the turn while it runs.
	ex.currentTurn.Store(t)
	defer ex.currentTurn.Store(nil)

	err := ex.takeTurn(c.HandlerContext(), t.asTurn(), e)
	switch {
	case errors.Is(err, record.ErrOtherCode), errors.Is(err, record.ErrOtherVersion):
		return fault.Mismatch(err) // Leave the event to a program whose code fits the run.
	case e.Cause == turn.Asked: // The last commit removes the question, which makes a rejection final.
		s.Commit.Replies = append(s.Commit.Replies, t.finalReplies...)
	case e.Cause == turn.Started: // A start that is a call is answered when the run ends.
	case err == nil && record.IsCall(&s.Event): // A message was sent as a call.
		s.Commit.Replies = append(s.Commit.Replies, replies.CallHandled.To(&s.Event))
	}
	if err == nil {
		ex.otherTakenSeqs = s.Commit.Takes // Commit reports them to the scheduler once they are removed.
	}
	return err
}

// prepareCleanup handles a request to cancel up to the point where the run's function would see it. takesTurn is true
// if the function must now get a turn to clean up. In that case prepareCleanup also ends any suspension of the run.
func (ex *executor) prepareCleanup(s *effects.Step, h runlog.Header, request *store.InboxEntry) (takesTurn bool, _ error) {
	x := s.Commit.Execution
	isFailing := h.Failure != nil
	// The header of a failing run does not record the request, so a separate mark does. The mark frees the run's
	// subject, so that new work can be enqueued for it.
	if ex.def.Reuse && isFailing {
		record.MarkCancelledLate(x)
	}
	switch lifecycle.DecideRunCleanup(x, h, request, s.Running()) {
	case lifecycle.EndAtOnce: // The run has not begun, so there is nothing to undo.
		s.End(store.StatusCancelled, record.Cancelled, "")
		return false, nil
	case lifecycle.KeepCompensating: // The run is already in its cleanup, and stays parked or suspended.
		return false, nil
	case lifecycle.ReplayEndsFirst:
		if err := ex.replayParkedResults(); err != nil {
			return false, fault.Unreachable(err)
		}
	}
	record.EndSuspension(x)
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
	case reportsChildEnd(e):
		return turn.ChildEnded
	case isReply(e):
		return turn.Replied
	case ex.process.Questions.Has(ex.def.Name, kind), record.IsQuestion(&e.Event):
		return turn.Asked
	}
	return turn.Messaged
}

func reportsChildEnd(e *store.InboxEntry) bool { return record.EndedChild(&e.Event) != "" }

func isReply(e *store.InboxEntry) bool { return record.RepliedCall(&e.Event) != "" }

// replayParkedResults replays the parked ends of children and the parked replies to calls. A cancelled run waits for
// those events, and would otherwise never end.
func (ex *executor) replayParkedResults() error {
	seqs, err := ex.inbox.Lasting(ex.ctx, func(e *store.InboxEntry) bool {
		return e.Parked && (reportsChildEnd(e) || isReply(e))
	})
	if err != nil {
		return err
	}
	return ex.task.Env.Control.Replay(ex.ctx, seqs...)
}
