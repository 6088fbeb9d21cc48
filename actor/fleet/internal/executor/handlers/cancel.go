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
func (t *Executor) cancel(request *store.InboxEntry) error {
	s := t.StepFor(request)
	c := &lifecycle.Cancellation{
		Request:      request,
		Stored:       t.State,
		Execution:    s.Commit.Execution,
		First:        t.batch.first,
		HasOnFailure: t.def.OnFailure != nil,
	}
	decision, lack := t.def.DecideCancel(c)
	for lack != lifecycle.Decided {
		if err := t.readForCancel(c, lack); err != nil {
			return fault.Unreachable(err)
		}
		decision, lack = t.def.DecideCancel(c)
	}
	switch decision {
	case lifecycle.CancelNothing:
		t.reportNothingToCancel(request)
	case lifecycle.CancelExecution:
		return t.cancelExecution(s, c)
	case lifecycle.CancelWaitingChild:
		return t.declineWaiting(c.Start.Value) // the request is removed last, so a crash repeats this
	case lifecycle.CancelChildJob:
		return t.cancelChildJob(s, c)
	case lifecycle.CancelOtherJobs:
		record.LeaveToOnFailure(c.Execution)
		t.withdrawCovered(s, c)
		return t.Add(s)
	}
	return nil
}

// cancelExecution runs the cleanup of an execution, and adds what follows from it.
func (t *Executor) cancelExecution(s *effects.Step, c *lifecycle.Cancellation) error {
	if err := t.Step(s, c.Request, c.First, false); err != nil {
		return err
	}
	c.MayHaveCallers = t.process.Answers.Load()
	ending, lack := t.def.AfterCleanup(c, time.Now())
	for lack != lifecycle.Decided {
		if err := t.readForCancel(c, lack); err != nil {
			return fault.Unreachable(err)
		}
		ending, lack = t.def.AfterCleanup(c, time.Now())
	}
	if ending.Repeat {
		// The step is dropped, and an ordinary request follows the events that wait. It is a new event, so the second
		// cleanup has another Step.Key, and nobody takes it for a repetition of the first. The old event's id only
		// keeps a second attempt from sending the request twice.
		_, err := t.process.Send(t.ctx, time.Time{}, c.Request.Event.ID, t.def.Name, t.id, record.CancelKind, nil).Await(t.ctx)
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
	if t.def.Job && !c.Creator.IsKnown { // the job was stored before its attempt, as by a mend
		var err error
		if start, err = t.findCreator(c); err != nil {
			return fault.Unreachable(err)
		}
	}
	t.keepJob(c.Execution, start)
	if ending.Withdraw {
		t.withdrawCovered(s, c)
	}
	if ending.Wake {
		s.WakeAfterCancel(c.Request.Seq)
	}
	return t.Add(s)
}

// cancelChildJob ends a job that is a child at a chosen id, and removes only its own start.
func (t *Executor) cancelChildJob(s *effects.Step, c *lifecycle.Cancellation) error {
	if err := t.Step(s, c.Request, true, false); err != nil {
		return err
	}
	if start := c.Start.Value; start != nil {
		t.keepJob(c.Execution, start)
		s.Commit.Take(start)
	}
	return t.Add(s)
}

// withdrawCovered lets a step cancel the events that were accepted before the request.
func (t *Executor) withdrawCovered(s *effects.Step, c *lifecycle.Cancellation) {
	err := t.task.Env.Control.WithdrawBefore(t.ctx, c.Execution, c.Request)
	s.Check(fault.Unreachable(err))
}

// readForCancel reads a fact that the rule lacks. Reading the creator or the parent also gives c.Execution its parent,
// which has to hear of the end even if the child's start is never handled.
func (t *Executor) readForCancel(c *lifecycle.Cancellation, lack lifecycle.Lack) error {
	x := c.Execution
	switch lack {
	case lifecycle.LacksCreator:
		creator, err := t.findCreator(c)
		record.Adopt(x, creator)
		c.Creator = lifecycle.Known(creator)
		return err
	case lifecycle.LacksParent:
		err := t.task.Env.Control.FindParent(t.ctx, x)
		parent, _ := record.ParentOf(x)
		c.Parent = lifecycle.Known(parent)
		return err
	case lifecycle.LacksStart:
		start, err := t.findStart(c)
		c.Start = lifecycle.Known(start)
		return err
	case lifecycle.LacksFailedJob:
		failed, err := t.findFailedJob(c)
		c.FailedJob = lifecycle.Known(failed)
		return err
	case lifecycle.LacksParkedCreator:
		parked, err := t.inbox.FindLasting(t.ctx, t.def.IsParkedCreator)
		c.ParkedCreator = lifecycle.Known(parked)
		return err
	}
	return lack.Unexpected()
}

// findCreator first tries the event that the request names, which saves a search of the backlog.
func (t *Executor) findCreator(c *lifecycle.Cancellation) (*store.InboxEntry, error) {
	snapshot, err := t.process.SnapshotOf(t.ctx, c.Request)
	if err != nil {
		return nil, err
	}
	isCreator := func(e *store.InboxEntry) bool { return t.def.IsCoveredCreator(c, snapshot, e) }
	if seq := record.NamedFirst(&c.Request.Event); seq > 0 {
		named, err := t.process.Entries(t.ctx, []int64{seq}, false)
		if err != nil {
			return nil, err
		}
		isOurs := len(named) == 1 && named[0].ExecutionID == t.id && named[0].DefinitionID == t.def.Name
		if isOurs && isCreator(&named[0]) {
			return &named[0], nil
		}
	}
	return t.inbox.Find(t.ctx, isCreator)
}

// findStart first tries the creator, which saves a search of the backlog.
func (t *Executor) findStart(c *lifecycle.Cancellation) (*store.InboxEntry, error) {
	isStart := func(e *store.InboxEntry) bool { return lifecycle.IsStartFor(c.Request, e) && !t.batch.hasTaken(e.Seq) }
	if creator := c.Creator.Value; creator != nil && isStart(creator) {
		return creator, nil
	}
	return t.inbox.Find(t.ctx, isStart)
}

func (t *Executor) findFailedJob(c *lifecycle.Cancellation) (*store.InboxEntry, error) {
	hasFailed := func(e *store.InboxEntry) bool { return lifecycle.IsFailedJob(c.Execution, e) }
	if c.FailedJobMayBePlain() {
		return t.inbox.Find(t.ctx, hasFailed)
	}
	return t.inbox.FindLasting(t.ctx, hasFailed)
}

// answerDelayedCalls gives the calls that were cancelled with their execution the replies that they would get when they are due.
func (t *Executor) answerDelayedCalls() error {
	const page = 500
	if t.State.Status != store.StatusCancelled {
		return nil
	}
	seqs, err := t.inbox.Lasting(t.ctx, t.isCancelledCall)
	if err != nil {
		return err
	}
	for some := range slices.Chunk(seqs, page) {
		if err := t.answerCancelledCalls(some); err != nil {
			return err
		}
	}
	return nil
}

func (t *Executor) isCancelledCall(e *store.InboxEntry) bool {
	return t.def.IsCancelledCall(t.State, e, time.Now())
}

// answerCancelledCalls removes calls with their replies, apart from the batch's commit.
func (t *Executor) answerCancelledCalls(seqs []int64) error {
	entries, err := t.process.Entries(t.ctx, seqs, false)
	if err != nil {
		return err
	}
	var answered []*store.InboxEntry
	ofTheBatch := len(t.batch.commit.Replies)
	for i := range entries {
		e := &entries[i]
		if e.ExecutionID != t.id || !t.isCancelledCall(e) {
			continue
		}
		verdict := t.def.Decide(t.State, false, nil, e)
		replied := len(t.batch.commit.Replies)
		err := t.variant.Apply(verdict, e)
		// A call that fails here stays, and is parked when it is due.
		if t.answer(e, verdict, replied, err) == nil {
			answered = append(answered, e)
		}
	}
	err = t.dropWaiting(answered, t.batch.commit.Replies[ofTheBatch:])
	t.batch.commit.Replies = t.batch.commit.Replies[:ofTheBatch]
	return err
}
