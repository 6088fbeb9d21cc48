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
		s := ex.NewStep(e)
		// If a unique job was sent again for later, its old event is removed without a step.
		if err := ex.takeDuplicate(s, e); errors.Is(err, errSentAgain) {
			return nil
		} else if err != nil {
			return err
		}
		if err := ex.PerformStep(s, e, ex.batch.isFirstEvent, v == lifecycle.Collect); err != nil {
			return err
		}
		return ex.AddStep(s)
	case lifecycle.Cancel:
		return ex.handleCancelRequest(e)
	case lifecycle.Withdraw:
		return ex.handleWithdrawal(e)
	case lifecycle.Complete:
		return ex.announceEnd(e)
	case lifecycle.TellParent:
		// If the execution knew its parent when it ended, the parent has been told already.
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
		if !record.IsWithdrawn(x, e) {
			return nil
		}
		ex.task.Env.Drops.Add(ex.log, e, invoke.Withdrawn)
		return ex.archiveWithdrawnJob(e)
	case lifecycle.Wait:
		return nil
	case lifecycle.Unreadable:
		return fault.Permanent(e.Err)
	case lifecycle.Foreign:
		return fault.Permanent(fmt.Errorf("the execution is of another definition, %q", x.DefinitionID))
	}
	return fault.Permanent(fmt.Errorf("the verdict %q is not for an event of a handler", v))
}

// PerformStep calls the handler for e, and records in s what follows from it: the next tick of a schedule, the end of a
// halt, or the end of the execution. The caller adds s to the batch.
//
// isFirstEvent is true if the execution has handled no event yet. isChildEnd is true if e reports the end of a child.
func (ex *Executor) PerformStep(s *effects.Step, e *store.InboxEntry, isFirstEvent, isChildEnd bool) error {
	x := s.Commit.Execution
	s.First = isFirstEvent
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
		// The end of a child that is not running changes nothing. The empty step is still committed, which detects an
		// outdated state. A run gets its turn anyway, because a turn that was cut short may have recorded the end.
		if !isRunningChild && !ex.def.Workflow {
			return nil
		}
	}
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
		record.GoOn(x) // The event that halted the execution has now succeeded.
	}
	if x.Status.Finished() {
		ex.recordFinishedJob(x, e)
		s.Ended()
		ex.wakeForParkedStart(s)
	}
	return s.Err
}

// dispatch calls the handler for e. Without one, a request to cancel just ends the execution, and any other event
// normally fails with record.ErrUnhandled, which leaves it to a program that has a handler.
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
		s.Abort(record.Cancelled, isFirstEvent)
		return nil
	}
	if !isChildEnd {
		return record.ErrUnhandled
	}
	// The end of a child needs a handler only if the program that spawned the child had one, which Awaits reports. Such
	// a program may still be running, so the event is left to it, unless no program has taken it for too long.
	// Otherwise the step succeeds without a handler.
	if !isAbandonedChildEnd(e) && record.Awaits(s.Commit.Execution, strings.TrimPrefix(kind, record.ChildPrefix)) {
		return record.ErrUnhandled
	}
	return nil
}

// callHandler calls h for e and returns its error, with a panic turned into an error. It also updates what the process
// knows about h, which decides whether h may share a batch or take direct calls.
func (ex *Executor) callHandler(h *Handler, s *effects.Step, e *store.InboxEntry) error {
	// name is what the observer calls the handler.
	name := e.Event.Kind
	if lifecycle.IsExhausted(e) {
		name = "OnFailure"
	} else if ex.process.Observed && ex.def.Handlers[name] == nil {
		name = lifecycle.AnyKind
	}
	c := ex.variant.StartCall(name, h, s, e)
	err := fault.Safely(func() error { return ex.variant.Invoke(c, h, s) })
	if x := s.Commit.Execution; err == nil && s.Err == nil && x.Status == store.StatusFailed {
		c.MarkFailed(x.Error)
		ex.batch.endedAsFailed = true
	}
	if c.HasCheckpoints() {
		h.WritesWhileRunning.Store(true)
	}
	if c.LackedRow() {
		h.Direct.Store(false)
	}
	took := time.Since(c.Began)
	h.lastRunTime.Store(int64(took) + 1) // 0 would mean that h has never run.
	ex.recordJobAttempt(e, c.Began, took, cmp.Or(err, s.Err))
	return c.End(err)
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

// StartCallWith begins a call whose context has the values and the parent span in carried. It returns the call and the
// call's own tracing span. The events that s sends carry that span.
func (ex *Executor) StartCallWith(carried record.Carried, name string, h *Handler, s *effects.Step, e *store.InboxEntry) (*invoke.Call, record.Span) {
	x := s.Commit.Execution
	c := ex.task.Start(name, h.Timeout, e, carried)
	c.IsNewExecution = x.Version == 0
	c.ChosenBy = record.ChosenBy(x)
	c.Prefix = record.PrefixOf(x)
	span := ex.process.Observer.Span(c.Ctx)
	if span.Parent != "" {
		s.Check(record.SetSpan(&s.Event, span))
	}
	return c, span
}

// handleStray deals with a stray: an event whose execution has finished or does not exist. It either logs the event and
// returns nil, so that the event is dropped, or returns the permanent error that parks it.
func (ex *Executor) handleStray(x *store.Execution, e *store.InboxEntry) error {
	facts := lifecycle.StrayEvent{Execution: x}
	decision, lack := ex.def.DecideStray(&facts)
	if lack == lifecycle.LacksParkedCreator {
		creator, err := ex.inbox.FindLasting(ex.ctx, func(other *store.InboxEntry) bool { return ex.def.HoldsUpBeginning(x, other) })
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
	loss := invoke.Stray
	// The event is a start that was sent with For. Without reuse, its subject can never get another run.
	if !ex.def.Reuse && record.ClaimedSubject(&e.Event) {
		loss = invoke.SubjectTaken
	}
	ex.task.Env.Drops.Add(ex.log, e, loss)
	return nil
}

// isStray reports whether err is one of the errors with which [Executor.handleStray] parks an event.
func isStray(err error) bool {
	return errors.Is(err, record.ErrStray) || errors.Is(err, record.ErrFirstParked)
}

// announceEnd handles a wake event for a finished execution. Whoever ended the execution may not have told its parent,
// all of its children or its callers, so announceEnd does that. It also removes the delayed and parked events that were
// cancelled with the execution.
func (ex *Executor) announceEnd(e *store.InboxEntry) error {
	if err := ex.answerDelayedCalls(); err != nil {
		return fault.Unreachable(err)
	} else if err := ex.cancelParkedChildren(); err != nil {
		return err
	}
	s := ex.NewStep(e)
	if err := ex.removeCancelledStart(s); err != nil {
		return err
	}
	// If another service has changed the status, nobody has been told yet.
	if record.WakeIn(e).Outside {
		s.Ended()
	} else if effects.HasChildrenToCancel(s.Commit.Execution) {
		s.CancelChildren()
	} else {
		s.AnswerCallers()
	}
	// The schedule of a periodic job belongs to its definition, so it is set up again if an operator has ended it.
	if ex.def.Periodic && ex.id == record.PeriodicPrefix+ex.def.Name && s.Commit.Execution.Status == store.StatusCancelled {
		ex.log.Warn("fleet: a periodic job was ended, but its schedule continues; to stop it, pause its definition", "definition", ex.def.Name)
		s.SendAt(time.Time{}, ex.def.Name, ex.id, record.ScheduleKind, nil)
	}
	if len(s.Commit.Sends)+len(s.Commit.Replies) == 0 {
		return s.Err
	}
	return ex.AddStep(s)
}
