package handlers

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// This file carries out a request to cancel an execution. The decisions are made in cancel.go of package lifecycle,
// which does no I/O. If it needs a fact from the database, it names the fact, and this file reads the fact and asks
// again.
//
// Workflow runs are cancelled here too. The cleanup of a run is a turn: Executor.PerformStep calls Invoke of package
// runs, which leads to machine.cancel of package flow.

// noErrorText is the error text of an execution that ends without having failed.
const noErrorText = ""

// handleCancelRequest finds out which execution, child or job a request to cancel is meant for, and cancels it.
func (ex *Executor) handleCancelRequest(request *store.InboxEntry) error {
	s := ex.NewStep(request)
	c := &lifecycle.Cancellation{
		Request:      request,
		Stored:       ex.Stored,
		Execution:    s.Commit.Execution,
		First:        ex.batch.isFirstEvent,
		HasOnFailure: ex.def.OnFailure != nil,
	}
	decision, err := ex.decideCancel(c)
	if err != nil {
		return fault.Unreachable(err)
	}
	switch decision {
	case lifecycle.CancelNothing:
		ex.reportNothingToCancel(request)
	case lifecycle.CancelExecution:
		return ex.cancelExecution(s, c)
	case lifecycle.CancelWaitingChild:
		// This writes outside the batch's commit. If the process crashes halfway, the request is still in the inbox and
		// is handled again.
		return ex.cancelWaitingChild(c.Start.Value)
	case lifecycle.CancelChildJob:
		return ex.cancelChildJob(s, c)
	case lifecycle.CancelOtherJobs:
		// The id's current job has already failed, and OnFailure will end it. Only the other waiting jobs are
		// cancelled.
		record.LeaveToOnFailure(c.Execution)
		ex.withdrawEarlierEvents(s, c)
		return ex.AddStep(s)
	}
	return nil
}

// decideCancel calls [lifecycle.Rules.DecideCancel], and reads each fact that it asks for, until there is a decision.
func (ex *Executor) decideCancel(c *lifecycle.Cancellation) (lifecycle.CancelDecision, error) {
	for {
		decision, missingFact := ex.def.DecideCancel(c)
		if missingFact == lifecycle.Decided {
			return decision, nil
		}
		if err := ex.readForCancel(c, missingFact); err != nil {
			return decision, err
		}
	}
}

// cancelExecution performs the step s for a request to cancel, and adds it to the batch. The step runs the execution's
// cleanup, which is its OnCancel handler if it has one. [lifecycle.Rules.AfterCleanup] then decides what else the step
// must do: end the execution, withdraw earlier events, or end their backoff. It may also decide that the step is
// discarded and the request is sent again.
func (ex *Executor) cancelExecution(s *effects.Step, c *lifecycle.Cancellation) error {
	const isChildEnd = false
	if err := ex.PerformStep(s, c.Request, c.First, isChildEnd); err != nil {
		return err
	}
	ending, err := ex.decideAfterCleanup(c)
	if err != nil {
		return fault.Unreachable(err)
	}
	if ending.Repeat {
		// The request has overtaken the execution's first event, and the cleanup has not ended the execution. That
		// event would then run with no cleanup after it. So this step is discarded, and a new request repeats the
		// cleanup after the waiting events.
		return ex.resendCancelRequest(c.Request)
	}
	if ending.End {
		s.End(store.StatusCancelled, record.Cancelled, noErrorText)
		// Count all children as already asked to end, so that Ended does not cancel those that the cleanup has
		// spawned.
		record.CancelledChildrenUpTo.Set(c.Execution, s.Spawned())
		s.Ended()
	}
	start, err := ex.startOfCancelledJob(c)
	if err != nil {
		return fault.Unreachable(err)
	}
	ex.recordCancelledJob(s, start)
	if ending.CancelEvents {
		ex.withdrawEarlierEvents(s, c)
	}
	if ending.Wake {
		s.WakeAfterCancel(c.Request.Seq)
	}
	return ex.AddStep(s)
}

// decideAfterCleanup calls [lifecycle.Rules.AfterCleanup], and reads each fact that it asks for, until there is a
// decision.
func (ex *Executor) decideAfterCleanup(c *lifecycle.Cancellation) (lifecycle.CancelEnding, error) {
	// If callers may be waiting, the decision ends the backoff of their calls, so that they get their replies at once.
	c.MayHaveCallers = ex.process.MayHaveCallers.Load()
	for {
		ending, missingFact := ex.def.AfterCleanup(c, time.Now())
		if missingFact == lifecycle.Decided {
			return ending, nil
		}
		if err := ex.readForCancel(c, missingFact); err != nil {
			return ending, err
		}
	}
}

// startOfCancelledJob returns the start event of the job that c cancels, which the job's record needs, or nil if none
// waits. If the definition is not a job, it reads nothing, and returns c.Creator as it is.
func (ex *Executor) startOfCancelledJob(c *lifecycle.Cancellation) (*store.InboxEntry, error) {
	// The decision has not asked for the creator if the job was stored before its attempt, for example because an
	// operator has started it again after a failure.
	if ex.def.Job && !c.Creator.IsKnown {
		return ex.findCreator(c)
	}
	return c.Creator.Value, nil
}

// resendCancelRequest queues a new request to cancel behind the waiting events. Because it is a new event, its cleanup
// has another Step.Key, and is not mistaken for a retry of the old request's cleanup.
func (ex *Executor) resendCancelRequest(request *store.InboxEntry) error {
	onceKey := request.Event.ID // With this key, a retry does not send the new request twice.
	_, err := ex.process.Send(ex.ctx, dueAtOnce, onceKey, ex.def.Name, ex.id, record.CancelKind, nil).Await(ex.ctx)
	return fault.Unreachable(err)
}

// cancelChildJob cancels a child job whose id was chosen by its parent, with the step s, and adds s to the batch. Other
// jobs may wait at the same id, so it does not withdraw earlier events, and removes only the child's own start.
func (ex *Executor) cancelChildJob(s *effects.Step, c *lifecycle.Cancellation) error {
	// A job has no event before its start, so the request counts as the first event. It is not the end of a child.
	const isFirstEvent, isChildEnd = true, false
	if err := ex.PerformStep(s, c.Request, isFirstEvent, isChildEnd); err != nil {
		return err
	}
	// c.Start is the child's start event, if that still waits in the inbox. The job's record takes its input from that
	// event, and the same commit removes the event, so that the job cannot run afterwards.
	if start := c.Start.Value; start != nil {
		ex.recordCancelledJob(s, start)
		s.Commit.Take(start)
	}
	return ex.AddStep(s)
}

// withdrawEarlierEvents records in c.Execution, which is the execution of the step s, that the events accepted before
// the request are cancelled. Those events stay in the inbox for now, and [Executor.ApplyVerdict] drops each of them
// when its turn comes. An error is stored in s, so that AddStep returns it.
func (ex *Executor) withdrawEarlierEvents(s *effects.Step, c *lifecycle.Cancellation) {
	err := ex.task.Env.Control.CancelEventsBefore(ex.ctx, c.Execution, c.Request)
	s.Check(fault.Unreachable(err))
}

// readForCancel reads the missing fact, and stores it in c. Reading the creator or the parent also sets the parent of
// c.Execution, because the parent must be told of the end even if the child's start is never handled.
func (ex *Executor) readForCancel(c *lifecycle.Cancellation, missingFact lifecycle.MissingFact) error {
	x := c.Execution
	switch missingFact {
	case lifecycle.LacksCreator:
		creator, err := ex.findCreator(c)
		record.SetParentFromStart(x, creator)
		c.Creator = lifecycle.Known(creator)
		return err
	case lifecycle.LacksParent:
		err := ex.task.Env.Control.FindParent(ex.ctx, x)
		parent, _ := record.ParentOf(x)
		c.Parent = lifecycle.Known(parent)
		return err
	case lifecycle.LacksStart:
		start, err := ex.findStart(c)
		c.Start = lifecycle.Known(start)
		return err
	case lifecycle.LacksFailedJob:
		failed, err := ex.findFailedJob(c)
		c.FailedJob = lifecycle.Known(failed)
		return err
	case lifecycle.LacksParkedCreator:
		parked, err := ex.inbox.FindLasting(ex.ctx, ex.def.IsParkedCreator)
		c.ParkedCreator = lifecycle.Known(parked)
		return err
	}
	return missingFact.Unexpected()
}

// findCreator returns the creator of the execution, or nil. A creator is a waiting event that would create the
// execution, and that the request cancels. findCreator first tries the event whose sequence number the request carries,
// if any, which saves a search of the backlog.
func (ex *Executor) findCreator(c *lifecycle.Cancellation) (*store.InboxEntry, error) {
	// The request cancels only events that were committed before it. On PostgreSQL the sequence numbers do not show
	// that, so the comparison also needs the request's snapshot.
	snapshot, err := ex.process.SnapshotOf(ex.ctx, c.Request)
	if err != nil {
		return nil, err
	}
	isCreator := func(e *store.InboxEntry) bool { return ex.def.IsCoveredCreator(c, snapshot, e) }
	namedSeq := record.CreatorSeq(&c.Request.Event)
	if namedSeq > 0 {
		found, err := ex.readUnparked([]int64{namedSeq})
		if err != nil {
			return nil, err
		}
		if len(found) == 1 {
			named := &found[0]
			isForThisExecution := named.ExecutionID == ex.id && named.DefinitionID == ex.def.Name
			if isForThisExecution && isCreator(named) {
				return named, nil
			}
		}
	}
	return ex.inbox.Find(ex.ctx, isCreator)
}

// findStart returns the waiting start event of the child that the request is for, or nil. A start that the batch has
// already handled no longer waits, although its row still exists. findStart first tries c.Creator, which saves a search
// of the backlog.
func (ex *Executor) findStart(c *lifecycle.Cancellation) (*store.InboxEntry, error) {
	isStart := func(e *store.InboxEntry) bool { return lifecycle.IsStartFor(c.Request, e) && !ex.batch.hasTaken(e.Seq) }
	if creator := c.Creator.Value; creator != nil && isStart(creator) {
		return creator, nil
	}
	return ex.inbox.Find(ex.ctx, isStart)
}

// findFailedJob returns the start event of a job that has used up its attempts and waits for OnFailure, or nil. An
// index finds only parked, delayed and urgent events. The slower search of the whole backlog is used only if the event
// may be none of those.
func (ex *Executor) findFailedJob(c *lifecycle.Cancellation) (*store.InboxEntry, error) {
	hasFailed := func(e *store.InboxEntry) bool { return lifecycle.IsFailedJob(c.Execution, e) }
	if c.FailedJobMayBePlain() {
		return ex.inbox.Find(ex.ctx, hasFailed)
	}
	return ex.inbox.FindLasting(ex.ctx, hasFailed)
}

// answerDelayedCalls replies now to the delayed calls that were cancelled with the stored execution, and removes them.
// Their callers would otherwise wait until the calls are due, only to get the same replies. It does nothing unless the
// execution is cancelled.
func (ex *Executor) answerDelayedCalls() error {
	const callsPerWrite = 500
	if ex.Stored.Status != store.StatusCancelled {
		return nil
	}
	seqs, err := ex.inbox.Lasting(ex.ctx, ex.isCancelledCall)
	if err != nil {
		return err
	}
	for chunk := range slices.Chunk(seqs, callsPerWrite) {
		if err := ex.answerCancelledCalls(chunk); err != nil {
			return err
		}
	}
	return nil
}

// isCancelledCall reports whether e is a call that is not due yet, and was cancelled with the stored execution.
func (ex *Executor) isCancelledCall(e *store.InboxEntry) bool {
	return ex.def.IsCancelledCall(ex.Stored, e, time.Now())
}

// answerCancelledCalls removes the cancelled calls with the given sequence numbers and stores their replies, in a write
// of its own. addReplyToCancelledCall can only append a reply to the batch's commit, so the replies are collected
// there, and are taken out of that commit again at the end.
func (ex *Executor) answerCancelledCalls(seqs []int64) error {
	entries, err := ex.readUnparked(seqs)
	if err != nil {
		return err
	}
	var answered []*store.InboxEntry
	batchReplies := len(ex.batch.commit.Replies)
	for i := range entries {
		e := &entries[i]
		// The rows were read again by number alone, so check that each is still a cancelled call of this execution.
		if e.ExecutionID != ex.id || !ex.isCancelledCall(e) {
			continue
		}
		// A call that fails here stays in the inbox, and is parked when it is due.
		if err := ex.addReplyToCancelledCall(e); err == nil {
			answered = append(answered, e)
		}
	}
	answers := ex.batch.commit.Replies[batchReplies:]
	err = ex.dropWaiting(answered, answers)
	ex.batch.commit.Replies = ex.batch.commit.Replies[:batchReplies]
	return err
}

// addReplyToCancelledCall handles a delayed call as if it were due, which appends its reply to the batch's commit.
func (ex *Executor) addReplyToCancelledCall(call *store.InboxEntry) error {
	const isFirstEvent = false
	var noStoppedTimers []string
	verdict := ex.def.Decide(ex.Stored, isFirstEvent, noStoppedTimers, call)
	earlierReplies := len(ex.batch.commit.Replies)
	err := ex.variant.ApplyVerdict(verdict, call)
	return ex.ensureReply(call, verdict, earlierReplies, err)
}
