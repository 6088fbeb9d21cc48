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

// ApplyVerdict carries out the verdict v on the event e. If it returns nil, Handle removes e with the batch, unless the
// verdict is [lifecycle.Wait].
func (ex *Executor) ApplyVerdict(v lifecycle.Verdict, e *store.InboxEntry) error {
	x := ex.batch.commit.Execution
	switch v {
	case lifecycle.Handle, lifecycle.Collect:
		isChildEnd := v == lifecycle.Collect
		return ex.performAndAddStep(e, isChildEnd)
	case lifecycle.Cancel:
		return ex.handleCancelRequest(e)
	case lifecycle.Withdraw:
		return ex.handleWithdrawal(e)
	case lifecycle.Complete:
		return ex.announceEnd(e)
	case lifecycle.TellParent:
		// e is the start of a child that has already finished. If the child knew its parent when it ended, the parent
		// has been told. Otherwise NewStep takes the parent from e.
		if x.ParentID != "" {
			return nil
		}
		s := ex.NewStep(e)
		s.TellParent()
		return ex.AddStep(s)
	case lifecycle.Decline:
		return ex.declineChild(e)
	case lifecycle.Stray:
		return ex.handleStray(x, e)
	case lifecycle.Ignore:
		// The event is removed without a step. Only a cancelled event is logged, and kept in the history if it is a
		// job.
		if !record.IsCancelledEvent(x, e) {
			return nil
		}
		ex.task.Env.Drops.Add(ex.log, e, invoke.Withdrawn)
		return ex.archiveWithdrawnJob(e)
	case lifecycle.Wait:
		return nil
	case lifecycle.Unreadable:
		return fault.Permanent(e.Err)
	case lifecycle.Foreign:
		if !x.ExpiresAt.IsZero() {
			return fault.Permanent(errors.New("the id belongs to a record that has an expiry, and such a record takes no events"))
		}
		if x.DefinitionID == ex.def.Name {
			return fault.Permanent(fmt.Errorf("the id belongs to a record, whose definition is also named %q; use another id or name", x.DefinitionID))
		}
		return fault.Permanent(fmt.Errorf("the execution is of another definition, %q", x.DefinitionID))
	}
	return fault.Permanent(fmt.Errorf("the verdict %q is not for an event of a handler", v))
}

// performAndAddStep performs the step for an ordinary event or the end of a child, and adds it to the batch. A unique
// job first merges its duplicates.
func (ex *Executor) performAndAddStep(e *store.InboxEntry, isChildEnd bool) error {
	s := ex.NewStep(e)
	err := ex.takeDuplicate(s, e)
	// If a unique job was sent again for later, its old event is removed without a step.
	if errors.Is(err, errSentAgain) {
		return nil
	}
	if err != nil {
		return err
	}
	if err := ex.PerformStep(s, e, ex.batch.isFirstEvent, isChildEnd); err != nil {
		return err
	}
	return ex.AddStep(s)
}

// PerformStep calls the handler for e, and records in s what follows from it: the next tick of a schedule, the end of a
// halt, or the end of the execution. The caller adds s to the batch.
//
// isFirstEvent is true if the execution has handled no event yet. isChildEnd is true if e reports the end of a child.
func (ex *Executor) PerformStep(s *effects.Step, e *store.InboxEntry, isFirstEvent, isChildEnd bool) error {
	x := s.Commit.Execution
	s.First = isFirstEvent
	// x may have been stored before, as a placeholder or as the id's earlier run. It now gets the definition's
	// priority, stops being a placeholder, and is cleared of the earlier run's timers.
	if isFirstEvent {
		x.Priority = ex.def.Priority
		record.Begin(x)
		if err := ex.cleanUpEarlierRun(s); err != nil {
			return err
		}
	}
	if isChildEnd {
		isRunningChild, err := s.ChildEnded(&e.Event)
		if err != nil {
			return err
		}
		// The end of a child that x does not count as running needs no handler. The empty step is still committed, so
		// that the commit conflicts if x is outdated. A workflow run gets its turn anyway, because an earlier turn may
		// have recorded the child's end and then been cut short.
		if !isRunningChild && !ex.def.Workflow {
			return nil
		}
	}
	// nextTick is nil unless e is the tick of a schedule. Repeat sets it below, unless the handler ends or replaces the
	// schedule.
	nextTick, err := effects.SuccessorOf(x, e, time.Now())
	if err != nil {
		return err
	}
	if err := ex.dispatch(s, e, isFirstEvent, isChildEnd); err != nil {
		return err
	}
	s.Repeat(nextTick)
	ex.reportSkippedTicks(nextTick)
	if record.IsHaltedBy(x, e) {
		record.EndSuspension(x) // The event that halted the execution has now succeeded.
	}
	if x.Status.Finished() {
		ex.recordFinishedJob(x, e, s.Commit.Labels)
		ex.cancelSuccessors(s, e)
		s.Ended() // This tells the parent and the callers, and cancels the children of a cancelled execution.
		ex.wakeForParkedStart(s)
	}
	return s.Err
}

// dispatch calls the handler for e. If there is no handler, a request to cancel just ends the execution, and the end of
// a child succeeds unless another program may handle it. Any other event fails with record.ErrUnhandled, which leaves
// it to a program that has a handler.
func (ex *Executor) dispatch(s *effects.Step, e *store.InboxEntry, isFirstEvent, isChildEnd bool) error {
	if h := ex.def.handlerForEvent(e); h != nil {
		err := ex.callHandler(h, s, e)
		// If the database was unreachable during the step, the attempt does not count, whatever the handler returned.
		if fault.IsUnreachable(s.Err) {
			return s.Err
		}
		return err
	}
	kind := e.Event.Kind
	if kind == record.CancelKind {
		// If the request is the first event, Abort also notes that the execution never had a state.
		s.Abort(record.Cancelled, isFirstEvent)
		return nil
	}
	if !isChildEnd {
		return record.ErrUnhandled
	}
	// The end of a child needs a handler only if the program that spawned the child had one, which Awaits reports. Such
	// a program may still be running, so the event is left to it, unless no program has taken it for too long.
	// Otherwise the step succeeds without a handler.
	childDefinition := strings.TrimPrefix(kind, record.ChildPrefix)
	if !isAbandonedChildEnd(e) && record.HandlesChildEnds(s.Commit.Execution, childDefinition) {
		return record.ErrUnhandled
	}
	return nil
}

// callHandler calls h for e and returns its error, with a panic turned into an error. It also records what the call has
// shown about h, which decides whether h may share a batch or take direct calls, and records the attempt of a job.
func (ex *Executor) callHandler(h *Handler, s *effects.Step, e *store.InboxEntry) error {
	call := ex.variant.StartCall(ex.observedName(e), h, s, e)
	err := fault.Safely(func() error { return ex.variant.Invoke(call, h, s) })
	stepSucceeded := err == nil && s.Err == nil
	// A handler can end its execution as failed without returning an error. The observer must still see a failure, and
	// Commit logs it.
	if x := s.Commit.Execution; stepSucceeded && x.Status == store.StatusFailed {
		call.MarkFailed(x.Error)
		ex.batch.endedAsFailed = true
	}
	h.recordNeeds(call)
	took := time.Since(call.Began)
	h.recordRunTime(took)
	ex.recordJobAttempt(e, call.Began, took, cmp.Or(err, s.Err))
	return call.End(err)
}

// observedName returns the name under which the observer sees the call of e's handler.
func (ex *Executor) observedName(e *store.InboxEntry) string {
	if lifecycle.IsExhausted(e) {
		return "OnFailure"
	}
	// A kind without a handler of its own goes to the catch-all handler, and is reported under that handler's name.
	// Without an observer the name is not used, so the lookup is skipped.
	if ex.process.Observed && ex.def.Handlers[e.Event.Kind] == nil {
		return lifecycle.AnyKind
	}
	return e.Event.Kind
}

// Invoke calls h inside its middleware. It implements [Variant].
func (*Executor) Invoke(c *invoke.Call, h *Handler, s *effects.Step) error {
	return c.RunHandler(h.Middleware, s, h.Call)
}

// StartCall begins a call whose context has the values that its event carries. It implements [Variant].
func (ex *Executor) StartCall(name string, h *Handler, s *effects.Step, e *store.InboxEntry) *invoke.Call {
	c, _ := ex.StartCallWith(record.Carried{Values: record.ValuesOf(&s.Event)}, name, h, s, e)
	return c
}

// StartCallWith is StartCall with a context that has the values and the parent span in carried. It returns the call and
// the call's own tracing span.
func (ex *Executor) StartCallWith(carried record.Carried, name string, h *Handler, s *effects.Step, e *store.InboxEntry) (*invoke.Call, record.Span) {
	x := s.Commit.Execution
	c := ex.task.Start(name, h.Timeout, e, carried)
	// Package invoke has no access to the execution. It needs the first two facts for the handler's stream, and the
	// others for the work that the handler starts or erases.
	c.IsNewExecution = !isStored(x)
	c.ChosenBy = record.ChosenBy(x)
	c.Tenant = record.TenantOf(x)
	c.ParentID = x.ParentID
	span := ex.process.Observer.Span(c.Ctx)
	// The events that s sends inherit the span of s.Event, so this makes the call their parent span.
	if span.Parent != "" {
		s.Check(record.SetSpan(&s.Event, span))
	}
	return c, span
}

// handleStray deals with a stray: an event whose execution has finished or does not exist. It either logs the event and
// returns nil, so that the event is dropped, or returns the permanent error that parks it.
func (ex *Executor) handleStray(x *store.Execution, e *store.InboxEntry) error {
	facts := lifecycle.StrayEvent{Execution: x, Event: &e.Event}
	decision, missingFact := ex.def.DecideStray(&facts)
	// If the event that would begin the execution is parked, e is parked too, because a replay may yet make it useful.
	// So look for such an event.
	if missingFact == lifecycle.LacksParkedCreator {
		isParkedCreator := func(other *store.InboxEntry) bool { return ex.def.HoldsUpBeginning(x, other) }
		creator, err := ex.inbox.FindLasting(ex.ctx, isParkedCreator)
		if err != nil {
			return fault.Unreachable(err)
		}
		facts.ParkedCreator = lifecycle.Known(creator)
		decision, _ = ex.def.DecideStray(&facts)
	}
	switch decision {
	case lifecycle.ParkStray:
		return fault.Permanent(record.ErrStray)
	case lifecycle.ParkBehindFirst:
		return fault.Permanent(record.ErrFirstParked)
	}
	dropReason := invoke.Stray
	// A start that was sent with the option For gets its own reason in the log: its subject has had a run, and without
	// reuse it can never get another.
	if !ex.def.Reuse && record.ClaimedSubject(&e.Event) {
		dropReason = invoke.SubjectTaken
	}
	ex.task.Env.Drops.Add(ex.log, e, dropReason)
	return nil
}

// isStray reports whether err is one of the errors with which [Executor.handleStray] parks an event.
func isStray(err error) bool {
	return errors.Is(err, record.ErrStray) || errors.Is(err, record.ErrFirstParked)
}

// announceEnd handles the wake event e for a finished execution, and completes what its end has left undone. It removes
// the delayed calls and the starts that were cancelled with the execution. It tells the parent, the children or the
// callers, if they have not been told. If the execution held the schedule of a periodic job, it restarts that.
func (ex *Executor) announceEnd(e *store.InboxEntry) error {
	if err := ex.answerDelayedCalls(); err != nil {
		return fault.Unreachable(err)
	}
	if err := ex.cancelParkedChildren(); err != nil {
		return err
	}
	s := ex.NewStep(e)
	if err := ex.removeCancelledStart(s); err != nil {
		return err
	}
	wasEndedByOtherService := record.WakeIn(e).Outside
	switch {
	// Another service has only changed the status, so nobody has been told yet.
	case wasEndedByOtherService:
		s.Ended()
	// There may be too many children or callers for one commit. The step that reaches the limit sends a wake event, and
	// the work continues here.
	case effects.HasChildrenToCancel(s.Commit.Execution):
		s.CancelChildren()
	default:
		s.AnswerCallers()
	}
	ex.restartPeriodicSchedule(s)
	hasSomethingToStore := len(s.Commit.Sends) > 0 || len(s.Commit.Replies) > 0
	if !hasSomethingToStore {
		return s.Err
	}
	return ex.AddStep(s)
}

// restartPeriodicSchedule makes s send the event that sets up the schedule of a periodic job, if the execution that
// holds the schedule has been cancelled. The schedule belongs to the definition, so it must outlive that execution.
func (ex *Executor) restartPeriodicSchedule(s *effects.Step) {
	wasCancelled := s.Commit.Execution.Status == store.StatusCancelled
	if ex.def.Periodic && wasCancelled && ex.holdsPeriodicSchedule() {
		ex.log.Warn("fleet: a periodic job was ended, but its schedule continues; to stop it, pause its definition",
			"definition", ex.def.Name)
		s.SendAt(dueAtOnce, ex.def.Name, ex.id, record.ScheduleKind, nil)
	}
}
