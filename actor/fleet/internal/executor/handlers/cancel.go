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

// This file carries out a request to cancel. Package lifecycle has the rule, in its file of the same name. The rule
// does no I/O: it names a fact that it lacks, and is asked again once that fact has been read.
//
// A workflow's run comes this way too. Its cleanup is a turn, which Executor.Step reaches through Invoke of package
// runs, and which package flow begins in machine.cancel.

// cancel handles a request that has got the verdict [lifecycle.Cancel].
func (ex *Executor) handleCancelRequest(request *store.InboxEntry) error {
	s := ex.NewStep(request)
	c := &lifecycle.Cancellation{
		Request:      request,
		Stored:       ex.Stored,
		Execution:    s.Commit.Execution,
		First:        ex.batch.isFirstEvent,
		HasOnFailure: ex.def.OnFailure != nil,
	}
	decision, lack := ex.def.DecideCancel(c)
	for lack != lifecycle.Decided {
		if err := ex.readForCancel(c, lack); err != nil {
			return fault.Unreachable(err)
		}
		decision, lack = ex.def.DecideCancel(c)
	}
	switch decision {
	case lifecycle.CancelNothing:
		ex.reportNothingToCancel(request)
	case lifecycle.CancelExecution:
		return ex.cancelExecution(s, c)
	case lifecycle.CancelWaitingChild:
		return ex.cancelWaitingChild(c.Start.Value) // the request is removed last, so a crash repeats this
	case lifecycle.CancelChildJob:
		return ex.cancelChildJob(s, c)
	case lifecycle.CancelOtherJobs:
		record.LeaveToOnFailure(c.Execution)
		ex.withdrawEarlierEvents(s, c)
		return ex.AddStep(s)
	}
	return nil
}

// cancelExecution runs the cleanup of an execution, and adds what follows from it.
func (ex *Executor) cancelExecution(s *effects.Step, c *lifecycle.Cancellation) error {
	if err := ex.PerformStep(s, c.Request, c.First, false); err != nil {
		return err
	}
	c.MayHaveCallers = ex.process.Answers.Load()
	ending, lack := ex.def.AfterCleanup(c, time.Now())
	for lack != lifecycle.Decided {
		if err := ex.readForCancel(c, lack); err != nil {
			return fault.Unreachable(err)
		}
		ending, lack = ex.def.AfterCleanup(c, time.Now())
	}
	if ending.Repeat {
		// The step is dropped, and an ordinary request follows the events that wait. It is a new event, so the second
		// cleanup has another Step.Key, and nobody takes it for a repetition of the first. The old event's id only
		// keeps a second attempt from sending the request twice.
		_, err := ex.process.Send(ex.ctx, time.Time{}, c.Request.Event.ID, ex.def.Name, ex.id, record.CancelKind, nil).Await(ex.ctx)
		return fault.Unreachable(err)
	}
	if ending.End {
		s.End(store.StatusCancelled, record.Cancelled, "")
		// Count all children as already asked to end, so that Ended does not cancel those that the cleanup has
		// spawned.
		record.CancelledUpTo.Set(c.Execution, s.Spawned())
		s.Ended()
	}
	start := c.Creator.Value
	if ex.def.Job && !c.Creator.IsKnown { // the job was stored before its attempt, as by a mend
		var err error
		if start, err = ex.findCreator(c); err != nil {
			return fault.Unreachable(err)
		}
	}
	ex.recordFinishedJob(c.Execution, start)
	if ending.Withdraw {
		ex.withdrawEarlierEvents(s, c)
	}
	if ending.Wake {
		s.WakeAfterCancel(c.Request.Seq)
	}
	return ex.AddStep(s)
}

// cancelChildJob ends a job that is a child at a chosen id, and removes only its own start.
func (ex *Executor) cancelChildJob(s *effects.Step, c *lifecycle.Cancellation) error {
	if err := ex.PerformStep(s, c.Request, true, false); err != nil {
		return err
	}
	if start := c.Start.Value; start != nil {
		ex.recordFinishedJob(c.Execution, start)
		s.Commit.Take(start)
	}
	return ex.AddStep(s)
}

// withdrawCovered lets a step cancel the events that were accepted before the request.
func (ex *Executor) withdrawEarlierEvents(s *effects.Step, c *lifecycle.Cancellation) {
	err := ex.task.Env.Control.WithdrawBefore(ex.ctx, c.Execution, c.Request)
	s.Check(fault.Unreachable(err))
}

// readForCancel reads a fact that the rule lacks. Reading the creator or the parent also gives c.Execution its parent,
// which has to hear of the end even if the child's start is never handled.
func (ex *Executor) readForCancel(c *lifecycle.Cancellation, lack lifecycle.Lack) error {
	x := c.Execution
	switch lack {
	case lifecycle.LacksCreator:
		creator, err := ex.findCreator(c)
		record.Adopt(x, creator)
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
	return lack.Unexpected()
}

// findCreator first tries the event that the request names, which saves a search of the backlog.
func (ex *Executor) findCreator(c *lifecycle.Cancellation) (*store.InboxEntry, error) {
	snapshot, err := ex.process.SnapshotOf(ex.ctx, c.Request)
	if err != nil {
		return nil, err
	}
	isCreator := func(e *store.InboxEntry) bool { return ex.def.IsCoveredCreator(c, snapshot, e) }
	if seq := record.NamedFirst(&c.Request.Event); seq > 0 {
		named, err := ex.process.Entries(ex.ctx, []int64{seq}, false)
		if err != nil {
			return nil, err
		}
		isOurs := len(named) == 1 && named[0].ExecutionID == ex.id && named[0].DefinitionID == ex.def.Name
		if isOurs && isCreator(&named[0]) {
			return &named[0], nil
		}
	}
	return ex.inbox.Find(ex.ctx, isCreator)
}

// findStart first tries the creator, which saves a search of the backlog.
func (ex *Executor) findStart(c *lifecycle.Cancellation) (*store.InboxEntry, error) {
	isStart := func(e *store.InboxEntry) bool { return lifecycle.IsStartFor(c.Request, e) && !ex.batch.hasTaken(e.Seq) }
	if creator := c.Creator.Value; creator != nil && isStart(creator) {
		return creator, nil
	}
	return ex.inbox.Find(ex.ctx, isStart)
}

func (ex *Executor) findFailedJob(c *lifecycle.Cancellation) (*store.InboxEntry, error) {
	hasFailed := func(e *store.InboxEntry) bool { return lifecycle.IsFailedJob(c.Execution, e) }
	if c.FailedJobMayBePlain() {
		return ex.inbox.Find(ex.ctx, hasFailed)
	}
	return ex.inbox.FindLasting(ex.ctx, hasFailed)
}

// answerDelayedCalls gives the calls that were cancelled with their execution the replies that they would get when they are due.
func (ex *Executor) answerDelayedCalls() error {
	const page = 500
	if ex.Stored.Status != store.StatusCancelled {
		return nil
	}
	seqs, err := ex.inbox.Lasting(ex.ctx, ex.isCancelledCall)
	if err != nil {
		return err
	}
	for some := range slices.Chunk(seqs, page) {
		if err := ex.answerCancelledCalls(some); err != nil {
			return err
		}
	}
	return nil
}

func (ex *Executor) isCancelledCall(e *store.InboxEntry) bool {
	return ex.def.IsCancelledCall(ex.Stored, e, time.Now())
}

// answerCancelledCalls removes calls with their replies, apart from the batch's commit.
func (ex *Executor) answerCancelledCalls(seqs []int64) error {
	entries, err := ex.process.Entries(ex.ctx, seqs, false)
	if err != nil {
		return err
	}
	var answered []*store.InboxEntry
	batchReplies := len(ex.batch.commit.Replies)
	for i := range entries {
		e := &entries[i]
		if e.ExecutionID != ex.id || !ex.isCancelledCall(e) {
			continue
		}
		verdict := ex.def.Decide(ex.Stored, false, nil, e)
		earlierReplies := len(ex.batch.commit.Replies)
		err := ex.variant.ApplyVerdict(verdict, e)
		// A call that fails here stays, and is parked when it is due.
		if ex.ensureReply(e, verdict, earlierReplies, err) == nil {
			answered = append(answered, e)
		}
	}
	err = ex.dropWaiting(answered, ex.batch.commit.Replies[batchReplies:])
	ex.batch.commit.Replies = ex.batch.commit.Replies[:batchReplies]
	return err
}
