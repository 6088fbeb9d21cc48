package handlers

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/store"
)

// submission is what [Executor.Submit] passes on to [Executor.Commit].
type submission struct {
	// hasCommit is true if there is a commit to wait for. It is false if the events were only removed, or if Submit
	// failed with err.
	hasCommit     bool
	err           error
	stoppedTimers []string           // the timers that the commit stops or sets again
	lostTicks     []store.InboxEntry // the unhandled ticks that the commit removes, to be logged once it succeeds
}

// Submit starts to store the batch. It sends the commit without waiting for it, and [Executor.Commit] reports the
// outcome.
func (ex *Executor) Submit() { ex.submission = ex.submit() }

// submit completes the batch's commit and sends it, unless it is that of a direct call. In two cases there is no
// commit, and submit only removes the events and waits for that: if the batch has nothing to store, and if it is a job
// that needs no record.
func (ex *Executor) submit() submission {
	// This comes first, because it may change whether the batch needs a commit.
	if err := ex.clearPlaceholder(); err != nil {
		return submission{err: err}
	}
	if !ex.batch.needsCommit {
		return submission{err: ex.process.DropFor(ex.ctx, ex.Stored, ex.batch.events, ex.batch.commit.Replies)}
	}
	if ex.def.Trace {
		if err := ex.addTraceToCommit(); err != nil {
			return submission{err: err}
		}
	}
	// A workflow run gets the reply to its call as an event, so such replies are turned into sends.
	replies.Forward(&ex.batch.commit, ex.batch.events)
	if ex.needsNoRecord() {
		return submission{err: ex.dropUnrecorded()}
	}
	stoppedTimers := ex.batch.commit.Stops
	// The commit will remove these ticks, so they must be read now. Commit logs them after a success.
	lostTicks, err := ex.stopTicks()
	if err != nil {
		return submission{err: err}
	}
	if ex.batch.replacesFinished {
		ex.archiveReplacedJob(&ex.batch.commit)
	}
	// The commit of a direct call is sent by awaitCommit.
	if !ex.task.IsDirect() {
		ex.task.SubmitHandled(&ex.batch.commit)
		ex.releaseJobHistory()
	}
	return submission{hasCommit: true, stoppedTimers: stoppedTimers, lostTicks: lostTicks}
}

// releaseJobHistory frees a copy of a job's input while its commit waits. The submitted write has an equal History, which
// shares its bytes with the encoded document.
func (ex *Executor) releaseJobHistory() {
	x := ex.batch.commit.Execution
	if !ex.def.Job || x == ex.Stored { // Other goroutines may read the stored state.
		return
	}
	if next := ex.task.Submitted.Next(); next != nil {
		x.History = next.History
	}
}

// Commit waits for the commit that Submit has prepared. After a success it updates ex.Stored, does the logging and
// counting that had to wait for the outcome, and delivers the replies. If Submit needed no commit or has failed, Commit
// only returns Submit's result.
//
// stoppedTimers names the timers that the commit has stopped. If there are any, sentEventIDs lists the events that the
// commit has sent, so that the scheduler can tell a timer that was set again from a stopped one.
func (ex *Executor) Commit() (stoppedTimers, sentEventIDs []string, err error) {
	if !ex.submission.hasCommit {
		return nil, nil, ex.submission.err
	}
	committed, err := ex.awaitCommit()
	if err != nil {
		ex.reportUnstoredWork(err)
		return nil, nil, err
	}
	ex.reportLostTicks(ex.submission.lostTicks)
	// This needs the replaced job, so it must happen before ex.Stored is overwritten.
	if ex.batch.replacesFinished {
		ex.countReplacedSuccess()
	}
	// Steps work on copies of the execution, so only this task uses ex.Stored, and it can be overwritten in place.
	*ex.Stored = *committed.Execution()
	ex.reportEventsTakenOutsideBatch()
	if ex.batch.endedAsFailed && ex.Stored.Status == store.StatusFailed {
		ex.log.Warn("fleet: an execution has failed", "definition", ex.def.Name, "execution", ex.id, "error", ex.Stored.Error)
	}
	ex.deliverReplies()
	stoppedTimers = ex.submission.stoppedTimers
	if len(stoppedTimers) > 0 {
		sentEventIDs = ex.batch.sentEventIDs()
	}
	return stoppedTimers, sentEventIDs, nil
}

// sentEventIDs returns the ids of the events that the batch's commit sends.
func (b *batch) sentEventIDs() (ids []string) {
	for i := range b.commit.Sends {
		ids = append(ids, b.commit.Sends[i].Event.ID)
	}
	return ids
}

// reportEventsTakenOutsideBatch makes the scheduler forget the events that a job's commit has removed in addition to
// those of the batch, such as the duplicate of a unique job. Package attempt reports only the batch's events, and
// package runs reports the additional events of a workflow. The commit's Takes is filtered in place, and must not be
// used afterwards.
func (ex *Executor) reportEventsTakenOutsideBatch() {
	tookOtherEvents := len(ex.batch.commit.Takes) > len(ex.batch.events)
	if ex.def.Job && tookOtherEvents {
		others := slices.DeleteFunc(ex.batch.commit.Takes, ex.batch.hasTaken)
		ex.host.EventsConsumed(others)
	}
}

// deliverReplies passes the committed replies to the callers that wait in this process. If the definition takes direct
// calls, it only stores the replies in the task, and the worker delivers them after the task has ended. A caller that
// calls again at once then finds the mailbox free, which a direct call requires.
func (ex *Executor) deliverReplies() {
	if ex.def.HasDirect {
		ex.task.Undelivered = ex.batch.commit.Replies
	} else if len(ex.batch.commit.Replies) > 0 {
		ex.process.Replies.Deliver(ex.batch.commit.Replies)
	}
}

// Persist calls write, and retries it after a temporary fault of the database. It implements [attempt.Persister].
func (ex *Executor) Persist(write func() error) error { return ex.task.Persist(write) }
