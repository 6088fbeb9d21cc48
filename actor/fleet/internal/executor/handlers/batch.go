package handlers

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// batch collects the results of several events of one execution, which are then stored with a single commit.
type batch struct {
	commit store.Commit // the new state and the effects of the events handled so far
	events []*store.InboxEntry
	// isFirstEvent is true if the execution has handled no event before the current one.
	isFirstEvent bool
	// needsCommit is true once the batch has something to store. Otherwise its events are only removed from the inbox.
	needsCommit bool
	// endedAsFailed is true if one of the events has ended the execution as failed.
	endedAsFailed bool
	// hasSQL is true if the last step has added SQL of the application. That ends the batch, because the next handler
	// may want to read what the SQL writes.
	hasSQL bool

	// replacesFinished is true if the id is reused, and the commit replaces the finished execution that is stored.
	replacesFinished bool
	// jobAttempt describes the call of a job's function for the current event. It is zero if there was no such call.
	jobAttempt record.Attempt

	// duplicate is the duplicate of a unique job that the commit removes along with the job, or nil: see unique.go.
	duplicate *store.InboxEntry

	family effects.Family
	tracer *tracer

	// Most batches have one event and at most one reply. These arrays back commit.Takes and commit.Replies, which saves
	// an allocation for each.
	takesBuffer   [1]int64
	repliesBuffer [1]store.Reply
}

// hasTaken reports whether the batch has handled the event with the sequence number seq.
func (b *batch) hasTaken(seq int64) bool {
	return slices.ContainsFunc(b.events, func(e *store.InboxEntry) bool { return e.Seq == seq })
}

// hasStartedExecution reports whether a step in the batch has started the execution. Any step does that, unless it
// leaves the execution a placeholder, which is stored without having handled its first event.
func (b *batch) hasStartedExecution() bool {
	return b.needsCommit && !record.IsPlaceholder(b.commit.Execution)
}

// maxBatchDelay is how long a batch may keep accepting events. It limits how long the result of one handler waits for
// later handlers to share its commit.
const maxBatchDelay = 100 * time.Millisecond

// maxBatchBytes ends a batch of large events, whose results would be too much for one commit.
const maxBatchBytes = 4 << 20

// Handle handles events in order, and collects their results in one commit, which [Executor.Submit] sends later. Each
// handler sees the state that the previous one has left. Handle stops at the first event that fails, has to wait, or
// does not fit into the batch.
func (ex *Executor) Handle(events []*store.InboxEntry) (out attempt.Outcome) {
	ex.beginBatch(events)
	// Only an unreachable database fails the task here. Any other error recurs when its event is handled, and then
	// counts against that event.
	if err := ex.prefetchChildren(events); fault.IsUnreachable(err) {
		return attempt.Outcome{Err: err}
	}
	batchBegan := time.Now()
	batchBytes := 0
	startedBeforeBatch := record.HasStarted(ex.Stored)
	for i, e := range events {
		isBatchEmpty := i == 0
		if !isBatchEmpty && !ex.hasRoomFor(e, batchBytes, batchBegan) {
			break // The remaining events wait for the next commit.
		}
		batchBytes += len(e.Event.Data.Raw())
		if restarted := ex.prepareExecutionFor(e); restarted {
			startedBeforeBatch = false
		}
		x := ex.batch.commit.Execution
		ex.batch.tracer.beginEvent(e)
		ex.batch.jobAttempt = record.Attempt{}
		ex.batch.isFirstEvent = !startedBeforeBatch && !ex.batch.hasStartedExecution()
		verdict := ex.def.Decide(x, ex.batch.isFirstEvent, ex.batch.commit.Stops, e)

		// A direct call may only run the handler of a started execution. Otherwise it goes through the inbox.
		allowsDirectCall := verdict == lifecycle.Handle && !ex.batch.isFirstEvent
		if ex.isDirectCall() && !allowsDirectCall {
			break
		}
		// A housekeeping task has no worker, so it stops before the application's code.
		if ex.task.Scheduled.Housekeeping && ex.def.mayRunCode(verdict, x) {
			// Only a task that has handled nothing reports the need. Otherwise the event is tried again in the next
			// task.
			out.NeedsWorker = isBatchEmpty
			break
		}
		out.Err = ex.handleEvent(e, verdict)
		out.Suspended = verdict == lifecycle.Wait
		if out.Err != nil || out.Suspended {
			break
		}
		ex.batch.events = events[: i+1 : i+1]
		ex.batch.commit.Take(e)
		ex.batch.tracer.endEvent()
	}
	ex.finishBatch(events[0], &out)
	return out
}

// beginBatch starts an empty batch for events, on the stored execution.
func (ex *Executor) beginBatch(events []*store.InboxEntry) {
	ex.batch = batch{
		events: events[:0:0],
		commit: store.Commit{Execution: ex.Stored},
		family: effects.NewFamily(ex.ctx, ex.store.Sync(), ex.Stored),
	}
	ex.batch.commit.Takes = ex.batch.takesBuffer[:0]
	ex.batch.commit.Replies = ex.batch.repliesBuffer[:0]
	if ex.def.Trace {
		ex.batch.tracer = &tracer{withPayloads: ex.def.Payloads}
	}
}

// prepareExecutionFor adapts the batch's execution if e begins other work at the same id, and reports whether it has
// restarted a finished execution. The changes are made in memory, and are stored only if a step succeeds.
func (ex *Executor) prepareExecutionFor(e *store.InboxEntry) (restarted bool) {
	x := ex.batch.commit.Execution
	restarted = ex.def.Restarts(x, e)
	if restarted {
		x = record.Restarted(x)
		ex.batch.replacesFinished = true
		ex.batch.family = effects.NewFamily(ex.ctx, ex.store.Sync(), x)
	}
	// The execution was stored for a child, but e starts another job, which has no parent.
	if ex.def.Overtakes(x, e) {
		x = record.WithoutParent(x)
	}
	ex.batch.commit.Execution = x
	return restarted
}

// handleEvent carries out the verdict on e, and returns the error that keeps e in the inbox. Two kinds of failure do
// not: a job that is never parked ends as failed after its last attempt, and a rejected call gets a reply.
func (ex *Executor) handleEvent(e *store.InboxEntry, verdict lifecycle.Verdict) error {
	earlierReplies := len(ex.batch.commit.Replies)
	err := ex.variant.ApplyVerdict(verdict, e)
	err = ex.failGivenUpJob(e, verdict, err)
	if record.IsCall(&e.Event) {
		err = ex.ensureReply(e, verdict, earlierReplies, err)
	}
	return err
}

// finishBatch completes the commit after the batch's last event, and reports the batch to the scheduler, mostly through
// out. firstEvent is the first event of the task.
func (ex *Executor) finishBatch(firstEvent *store.InboxEntry, out *attempt.Outcome) {
	if ex.def.Reuse {
		ex.markReusable()
		ex.reportWithdrawnEvents(firstEvent, out)
	}
	ex.SaveFamily(&ex.batch.commit)
	ex.describeCommitToScheduler()
	out.Handled = len(ex.batch.events)
	out.Ending = ex.endingAfterBatch(firstEvent, *out)
}

// reportWithdrawnEvents records in out which of the waiting events a cancellation has withdrawn. No handler will run
// for those events, so the scheduler exempts them from all limits. It reports them only if firstEvent, the first event
// of the task, is a request to cancel or a wake event, which is sent after a cancellation.
func (ex *Executor) reportWithdrawnEvents(firstEvent *store.InboxEntry, out *attempt.Outcome) {
	mayFollowCancellation := firstEvent.Event.Kind == record.CancelKind || firstEvent.Event.Kind == record.WakeKind
	if mayFollowCancellation {
		out.Withdrawn = record.WithdrawnUpTo.Of(ex.batch.commit.Execution)
		out.WithdrawnAt = record.WithdrawnAt(ex.batch.commit.Execution)
	}
}

// describeCommitToScheduler stores in the scheduler's task what the scheduler must know while the batch's commit is in
// flight.
func (ex *Executor) describeCommitToScheduler() {
	contents := hidden.Of(ex.store.Sync()).Contents(&ex.batch.commit)
	// With SQL of the application, the task keeps its permits until it ends, because their next holder may read what
	// the SQL writes.
	ex.task.Scheduled.HasSQL = contents.HasStatements
	// Both sizes count against the memory limit for commits. A loaded execution keeps its whole document in memory, so
	// it takes at least LoadedBytes.
	ex.task.Scheduled.CommitBytes = contents.Bytes
	ex.task.Scheduled.StateBytes = max(sched.StateSize(ex.Stored), contents.LoadedBytes)
}

// hasRoomFor reports whether e may join a batch that already has events. batchBytes is the size of their data, and
// batchBegan is when Handle started on them.
func (ex *Executor) hasRoomFor(e *store.InboxEntry, batchBytes int, batchBegan time.Time) bool {
	b := &ex.batch
	isFull := batchBytes > maxBatchBytes || b.tracer.isFull() || b.hasSQL
	// Events that follow the end of an execution are dropped. That may happen only once the end is stored.
	hasUnstoredEnd := b.needsCommit && b.commit.Execution.Status.Finished()
	// Another job would move the finished one to the id's history, and a commit can move only one job there.
	mayHaveEarlierJob := b.needsCommit && ex.def.Job
	if isFull || hasUnstoredEnd || mayHaveEarlierJob {
		return false
	}
	if time.Since(batchBegan) > maxBatchDelay {
		return false
	}
	h := ex.def.handlerForKind(e.Event.Kind)
	mayDelayBatch := h != nil && !h.isQuick()
	return !mayDelayBatch && ex.host.MayStart()
}

// PendingCommit returns the commit that the batch has built so far.
func (ex *Executor) PendingCommit() *store.Commit { return &ex.batch.commit }

// SaveFamily adds the rows of the execution's children that have changed to c.
func (ex *Executor) SaveFamily(c *store.Commit) {
	ex.batch.family.Save(c, func() bool { return ex.process.IsUpgraded(ex.ctx, ex.def.Name) })
}

// prefetchChildren reads the rows of all children whose ends are reported by events, so that they need not be read one
// by one.
func (ex *Executor) prefetchChildren(events []*store.InboxEntry) error {
	var ids []string
	for _, e := range events {
		if id := record.EndedChild(&e.Event); id != "" {
			ids = append(ids, id)
		}
	}
	if len(ids) == 0 || ex.batch.commit.Execution.Status != store.StatusRunning {
		return nil
	}
	return ex.batch.family.Prefetch(ids...)
}

// NewStep returns an empty step for e. The step works on a copy of the batch's current execution, so it changes nothing
// unless it is passed to [Executor.AddStep].
func (ex *Executor) NewStep(e *store.InboxEntry) *effects.Step {
	memory := ex.memory.takeStep()
	memory.execution = *ex.batch.commit.Execution
	record.Adopt(&memory.execution, e)
	memory.step = effects.Step{
		ID:      ex.id,
		Attempt: e.Attempts + 1,
		Event:   e.Event,
		Commit:  store.Commit{Execution: &memory.execution},
		Memo:    &ex.memo,
		Family:  &ex.batch.family,
		Rules:   &ex.def.Rules,
	}
	return &memory.step
}

// AddStep adds the state and the effects of s to the batch's commit. If s has failed, AddStep returns its error and
// adds nothing.
func (ex *Executor) AddStep(s *effects.Step) error {
	if s.Err != nil {
		return s.Err
	}
	ex.batch.needsCommit = true
	ex.batch.hasSQL = s.HasSQL
	ex.batch.tracer.recordEffects(&s.Commit)
	ex.batch.family.Apply(s.Changed)
	ex.batch.commit.Join(&s.Commit)
	return nil
}

// ensureReply makes sure that the caller gets a reply when the batch removes the call e. err is the result of handling
// e, and earlierReplies is the number of replies that the commit had before.
//
// It returns the error that replaces err. A rejection by the handler becomes a reply, so it does not count as a
// failure.
func (ex *Executor) ensureReply(e *store.InboxEntry, verdict lifecycle.Verdict, earlierReplies int, err error) error {
	// From now on, an execution that this process cancels may have waiting callers: see cancelExecution.
	ex.process.MayHaveCallers.Store(true)
	rejection := ex.process.Rejected(err)
	hasStep := verdict == lifecycle.Handle || verdict == lifecycle.Collect
	staysInInbox := err != nil || verdict == lifecycle.Wait
	hasReply := len(ex.batch.commit.Replies) > earlierReplies
	runWillReply := hasStep && ex.def.Workflow // A run replies by itself, at the latest when it ends.

	var reply store.Reply
	switch {
	case rejection != nil:
		reply, err = ex.rejectCall(e, rejection, err)
	case staysInInbox, hasReply, runWillReply:
		return err
	case hasStep && lifecycle.IsExhausted(e): // OnFailure has handled the call, so the caller gets the original error.
		reply, err = replies.CallFailed.Encode(&e.Event, errortext.Storable(e.ExhaustedBy, errortext.MaxText))
	case hasStep:
		reply = replies.CallHandled.To(&e.Event)
	case record.IsWithdrawn(ex.batch.commit.Execution, e):
		reply = replies.CallDiscarded.To(&e.Event)
	default:
		reply = replies.CallStrayed.To(&e.Event)
	}
	if err == nil {
		ex.batch.commit.Replies = append(ex.batch.commit.Replies, reply)
	}
	return err
}

// rejectCall prepares the batch for removing the call e without a step, and returns the reply to e. The handler has
// returned handlerErr, which contains the rejection r.
func (ex *Executor) rejectCall(e *store.InboxEntry, r *process.Rejection, handlerErr error) (store.Reply, error) {
	ex.batch.tracer.recordRejection(r)
	reply, err := replies.Rejection(&e.Event, r.Storable(), handlerErr)
	// The handler may have rejected the call because it saw an outdated, cached state. A commit detects that.
	mayBeOutdated := isCacheable(ex.Stored) && record.HasStarted(ex.Stored)
	if mayBeOutdated {
		ex.batch.needsCommit = true
	}
	if err == nil && record.IsHaltedBy(ex.batch.commit.Execution, e) {
		ex.endHalt()
	}
	return reply, err
}

// endHalt resumes a halted execution. It is needed when the event that caused the halt is removed without a step,
// because normally that event's step resumes the execution.
func (ex *Executor) endHalt() {
	x := ex.batch.commit.Execution.Clone()
	record.KeepUnstarted(x)
	record.EndSuspension(x)
	ex.batch.commit.Execution = x
	ex.batch.needsCommit = true
}
