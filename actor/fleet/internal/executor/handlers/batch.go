package handlers

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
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

// maxBatchDelay is how long a batch may keep accepting events. It limits how long the result of one handler waits for
// later handlers to share its commit.
const maxBatchDelay = 100 * time.Millisecond

// maxBatchBytes ends a batch of large events, whose results would be too much for one commit.
const maxBatchBytes = 4 << 20

// Handle handles events in order, and collects their results in one commit, which [Executor.Submit] sends later. Each
// handler sees the state that the previous one has left. Handle stops at the first event that fails, has to wait, or
// does not fit into the batch.
func (ex *Executor) Handle(events []*store.InboxEntry) (out attempt.Outcome) {
	ex.batch = batch{events: events[:0:0], commit: store.Commit{Execution: ex.Stored}, family: effects.NewFamily(ex.ctx, ex.store.Sync(), ex.Stored)}
	ex.batch.commit.Takes, ex.batch.commit.Replies = ex.batch.takesBuffer[:0], ex.batch.repliesBuffer[:0]
	if ex.def.Trace {
		ex.batch.tracer = &tracer{payloads: ex.def.Payloads}
	}
	// Only an unreachable database fails the task here. Any other error recurs when its event is handled, and then
	// counts against that event.
	if err := ex.prefetchChildren(events); fault.IsUnreachable(err) {
		return attempt.Outcome{Err: err}
	}
	began, bytes, hasStarted := time.Now(), 0, record.HasStarted(ex.Stored)
	for i, e := range events {
		x := ex.batch.commit.Execution
		if i > 0 && !ex.hasRoomFor(e, bytes, began) {
			break // The remaining events wait for the next commit.
		}
		bytes += len(e.Event.Data.Raw())
		if ex.def.Restarts(x, e) { // in memory: nothing of that is stored unless a step succeeds
			x, hasStarted, ex.batch.replacesFinished = record.Restarted(x), false, true
			ex.batch.commit.Execution, ex.batch.family = x, effects.NewFamily(ex.ctx, ex.store.Sync(), x)
		}
		if ex.def.Overtakes(x, e) { // likewise
			x = record.WithoutParent(x)
			ex.batch.commit.Execution = x
		}
		ex.batch.tracer.beginEvent(e)
		ex.batch.jobAttempt = record.Attempt{}
		ex.batch.isFirstEvent = !hasStarted && (!ex.batch.needsCommit || record.IsPlaceholder(x))
		verdict, earlierReplies := ex.def.Decide(x, ex.batch.isFirstEvent, ex.batch.commit.Stops, e), len(ex.batch.commit.Replies)
		if ex.task.Scheduled.Direct != nil && (verdict != lifecycle.Handle || ex.batch.isFirstEvent) {
			break
		}
		if ex.task.Scheduled.Housekeeping && ex.def.mayRunCode(verdict, x) {
			out.NeedsWorker = i == 0
			break
		}
		out.Err, out.Suspended = ex.variant.ApplyVerdict(verdict, e), verdict == lifecycle.Wait
		out.Err = ex.failGivenUpJob(e, verdict, out.Err)
		if record.IsCall(&e.Event) {
			out.Err = ex.ensureReply(e, verdict, earlierReplies, out.Err)
		}
		if out.Err != nil || out.Suspended {
			break
		}
		ex.batch.events = events[: i+1 : i+1]
		ex.batch.commit.Take(e)
		ex.batch.tracer.endEvent()
	}
	if ex.def.Reuse {
		ex.markReusable()
		if kind := events[0].Event.Kind; kind == record.CancelKind || kind == record.WakeKind {
			out.Withdrawn = record.WithdrawnUpTo.Of(ex.batch.commit.Execution)
			out.WithdrawnAt = record.WithdrawnAt(ex.batch.commit.Execution)
		}
	}
	ex.SaveFamily(&ex.batch.commit)
	contents := hidden.Of(ex.store.Sync()).Contents(&ex.batch.commit)
	ex.task.Scheduled.HasSQL = contents.HasStatements
	ex.task.Scheduled.CommitBytes = contents.Bytes
	ex.task.Scheduled.StateBytes = max(sched.StateSize(ex.Stored), contents.LoadedBytes)
	out.Handled = len(ex.batch.events)
	out.Ending = ex.endingAfter(events[0], out)
	return out
}

// hasRoomFor reports whether e may join the batch. bytes is the size of the events in the batch, and began is when
// Handle started on them.
func (ex *Executor) hasRoomFor(e *store.InboxEntry, bytes int, began time.Time) bool {
	b := &ex.batch
	isFull := bytes > maxBatchBytes || b.tracer.isFull() || b.hasSQL
	// Events that follow the end of an execution are dropped. That may happen only once the end is stored.
	hasUnstoredEnd := b.needsCommit && b.commit.Execution.Status.Finished()
	// Another job would move the finished one to the id's history, and a commit can move only one job there.
	mayHaveEarlierJob := b.needsCommit && ex.def.Job
	if isFull || hasUnstoredEnd || mayHaveEarlierJob || time.Since(began) > maxBatchDelay {
		return false
	}
	h := ex.def.handlerForKind(e.Event.Kind)
	return (h == nil || h.isQuick()) && ex.host.Owned()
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
	memory.step = effects.Step{ID: ex.id, Attempt: e.Attempts + 1, Event: e.Event, Commit: store.Commit{Execution: &memory.execution}, Memo: &ex.memo, Family: &ex.batch.family, Rules: &ex.def.Rules}
	return &memory.step
}

// AddStep adds the state and the effects of s to the batch's commit. If s has failed, AddStep returns its error and
// adds nothing.
func (ex *Executor) AddStep(s *effects.Step) error {
	if s.Err != nil {
		return s.Err
	}
	ex.batch.needsCommit, ex.batch.hasSQL = true, s.HasSQL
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
	ex.process.Answers.Store(true)
	var r store.Reply
	switch rejected, stepped := ex.process.Rejected(err), verdict == lifecycle.Handle || verdict == lifecycle.Collect; {
	case rejected != nil:
		ex.batch.tracer.recordRejection(rejected)
		r, err = replies.Rejection(&e.Event, rejected.Storable(), err)
		// Only a commit finds out whether the handler saw the newest state.
		ex.batch.needsCommit = ex.batch.needsCommit || isCacheable(ex.Stored) && record.HasStarted(ex.Stored)
		if err == nil && record.IsHaltedBy(ex.batch.commit.Execution, e) {
			ex.endHalt()
		}
	case err != nil, verdict == lifecycle.Wait, len(ex.batch.commit.Replies) > earlierReplies, stepped && ex.def.Workflow: // a run replies when it ends
		return err
	case stepped && lifecycle.IsExhausted(e):
		r, err = replies.CallFailed.Encode(&e.Event, errortext.Storable(e.ExhaustedBy, errortext.MaxText))
	case stepped:
		r = replies.CallHandled.To(&e.Event)
	case record.IsWithdrawn(ex.batch.commit.Execution, e):
		r = replies.CallDiscarded.To(&e.Event)
	default:
		r = replies.CallStrayed.To(&e.Event)
	}
	if err == nil {
		ex.batch.commit.Replies = append(ex.batch.commit.Replies, r)
	}
	return err
}

// endHalt resumes a halted execution. It is needed when the event that caused the halt is removed without a step,
// because normally that event's step resumes the execution.
func (ex *Executor) endHalt() {
	x := ex.batch.commit.Execution.Clone()
	record.KeepUnstarted(x)
	record.GoOn(x)
	ex.batch.commit.Execution, ex.batch.needsCommit = x, true
}
