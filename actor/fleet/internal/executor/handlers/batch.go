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

	// lastStep is the latest result of NewStep.
	lastStep *effects.Step
	// failedLabels are those that the failed attempt of a job has set: see labels.go.
	failedLabels []store.Label
	// failedSeq is the sequence number of that job's start.
	failedSeq int64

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

// hasStartedExecution reports whether a step in the batch has started the execution. Any step does that, unless the
// execution is still a placeholder afterwards. A placeholder is stored without having handled its first event.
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
	// The prefetch is only an optimization, so its error fails the task only if the database is unreachable. Any other
	// error occurs again when the child's row is read for its event, and then counts against that event.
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
		if ex.prepareExecutionFor(e) { // the event has restarted the execution
			startedBeforeBatch = false
		}
		x := ex.batch.commit.Execution
		ex.batch.tracer.beginEvent(e)
		ex.batch.jobAttempt = record.Attempt{}
		ex.batch.isFirstEvent = !startedBeforeBatch && !ex.batch.hasStartedExecution()
		verdict := ex.def.Decide(x, ex.batch.isFirstEvent, ex.batch.commit.Stops, e)

		// A direct call may only run the handler of a started execution. In any other case it is left unhandled, and is
		// then sent through the inbox.
		allowsDirectCall := verdict == lifecycle.Handle && !ex.batch.isFirstEvent
		if ex.task.IsDirect() && !allowsDirectCall {
			break
		}
		// A housekeeping task has no worker, so it stops before the application's code.
		if ex.task.Scheduled.Housekeeping && ex.def.mayRunCode(verdict, x) {
			// If the batch has events, they are committed first, and the next task comes back to e.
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

// beginBatch starts an empty batch on the stored execution. The batch's own events will be a prefix of events.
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

// prepareExecutionFor adapts the batch's execution if e begins new work at the same id. It restarts a finished
// execution whose id is reused, and reports whether it did. It also removes a parent that is not the new job's. The
// changes are made in memory, and are stored only if a step succeeds.
func (ex *Executor) prepareExecutionFor(e *store.InboxEntry) (restarted bool) {
	x := ex.batch.commit.Execution
	restarted = ex.def.Restarts(x, e)
	if restarted {
		x = record.Restarted(x)
		ex.batch.replacesFinished = true
		// The new run has none of the earlier run's children.
		ex.batch.family = effects.NewFamily(ex.ctx, ex.store.Sync(), x)
	}
	// The execution was stored for an unfinished child job, but e starts another job at the same id. That job's end
	// must not be reported to the child's parent.
	if ex.def.StartsOtherJob(x, e) {
		x = record.WithoutParent(x)
	}
	ex.batch.commit.Execution = x
	return restarted
}

// handleEvent carries out the verdict on e, and makes sure that a call gets a reply. If it returns an error, e stays in
// the inbox. Two failures are turned into success, so that e is removed: the last attempt of a job that is never
// parked, which ends the job as failed, and the rejection of a call, which becomes its reply.
func (ex *Executor) handleEvent(e *store.InboxEntry, verdict lifecycle.Verdict) error {
	earlierReplies := len(ex.batch.commit.Replies)
	ex.batch.lastStep = nil
	err := ex.variant.ApplyVerdict(verdict, e)
	ex.noteFailedLabels(e, err)
	if err = ex.failGivenUpJob(e, verdict, err); err == nil {
		ex.batch.commit.Labels = append(ex.batch.commit.Labels, ex.batch.failedLabels...)
	}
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
		out.Withdrawn = record.CancelledEventsUpTo.Of(ex.batch.commit.Execution)
		out.WithdrawnAt = record.CancelSnapshotOf(ex.batch.commit.Execution)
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
	// An event that follows the end of an execution is dropped. It waits for the next batch, so that it is dropped only
	// once the end is stored.
	hasUnstoredEnd := b.needsCommit && b.commit.Execution.Status.Finished()
	// A job that replaces a finished one moves it to the id's history, and a commit can move only one job there. So a
	// job's batch ends once it has something to store.
	mayHaveEarlierJob := b.needsCommit && ex.def.Job
	if isFull || hasUnstoredEnd || mayHaveEarlierJob {
		return false
	}
	if time.Since(batchBegan) > maxBatchDelay {
		return false
	}
	h := ex.def.handlerForKind(e.Event.Kind)
	mayDelayBatch := h != nil && !h.isQuick()
	// MayStart is false if the task was cancelled, or its lease, lock or permits are no longer valid.
	return !mayDelayBatch && ex.host.MayStart()
}

// PendingCommit returns the commit that the batch has built so far.
func (ex *Executor) PendingCommit() *store.Commit { return &ex.batch.commit }

// SaveFamily adds the changes to the execution's children to c. Children are stored in the execution's JSON until they
// become too large, and then move to rows of their own.
func (ex *Executor) SaveFamily(c *store.Commit) {
	ex.batch.family.Save(c, true)
}

// prefetchChildren finds the events that report the end of a child, and reads the rows of those children with one
// request instead of one for each event. It reads nothing unless the execution is running, because those events
// otherwise wait or are dropped.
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
	// If e starts a child, it names the parent, which the execution must remember in order to report its end.
	record.SetParentFromStart(&memory.execution, e)
	memory.step = effects.Step{
		ID:      ex.id,
		Attempt: e.Attempts + 1,
		Event:   record.WithAccepted(e),
		Commit:  store.Commit{Execution: &memory.execution},
		Memo:    &ex.memo,
		Family:  &ex.batch.family,
		Rules:   &ex.def.Rules,
	}
	ex.batch.lastStep = &memory.step
	return &memory.step
}

// AddStep adds the state and the effects of s to the batch's commit, and records them in the batch's timeline entry and
// its view of the children. If s has failed, AddStep returns its error and adds nothing.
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

// ensureReply adds a reply to the call e to the batch, if e is about to be removed and nothing else will reply. err is
// the result of handling e. earlierReplies is the number of replies that the commit had before e was handled.
//
// The result replaces err. If the handler has rejected the call, the rejection becomes the reply and the result is nil,
// so that it does not count as a failure.
func (ex *Executor) ensureReply(e *store.InboxEntry, verdict lifecycle.Verdict, earlierReplies int, err error) error {
	// This process has now seen a call, so an execution that it cancels may have waiting callers: see
	// decideAfterCleanup.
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
	// OnFailure has handled the call, so the caller gets the error of the call's own handler.
	case hasStep && lifecycle.IsExhausted(e):
		reply, err = replies.CallFailed.Encode(&e.Event, errortext.Storable(e.ExhaustedBy, errortext.MaxText))
	case hasStep: // The handler has succeeded without replying.
		reply = replies.CallHandled.To(&e.Event)
	case record.IsCancelledEvent(ex.batch.commit.Execution, e): // The call was cancelled with the execution.
		reply = replies.CallDiscarded.To(&e.Event)
	default: // The execution has finished or does not exist.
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
	// The handler may have rejected the call because it saw an outdated, cached state. So the batch is committed
	// although the state is unchanged. If it was outdated, the commit conflicts and the call is handled again.
	mayBeOutdated := isCacheable(ex.Stored) && record.HasStarted(ex.Stored)
	if mayBeOutdated {
		ex.batch.needsCommit = true
	}
	if err == nil && record.IsHaltedBy(ex.batch.commit.Execution, e) {
		ex.endHalt()
	}
	return reply, err
}

// endHalt makes the batch's commit resume a halted execution. Normally the step of the event that caused the halt does
// that, so endHalt is needed if that event is removed without a step.
func (ex *Executor) endHalt() {
	x := ex.batch.commit.Execution.Clone()
	// No handler has run, so this commit must not make a new execution count as started.
	record.KeepUnstarted(x)
	record.EndSuspension(x)
	ex.batch.commit.Execution = x
	ex.batch.needsCommit = true
}
