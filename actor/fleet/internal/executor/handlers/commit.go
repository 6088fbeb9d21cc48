package handlers

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/store"
)

// submission is what Submit leaves for Commit.
type submission struct {
	// hasCommit is false if the events were only removed, or if err has come first.
	hasCommit bool
	err       error
	lostTicks []store.InboxEntry
}

func (ex *Executor) Submit() { ex.submission = ex.submit() }

func (ex *Executor) submit() submission {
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
	replies.Forward(&ex.batch.commit, ex.batch.events)
	if ex.needsNoRecord() {
		return submission{err: ex.dropUnrecorded()}
	}
	lostTicks, err := ex.findLostTicks()
	if err != nil {
		return submission{err: err}
	}
	if ex.batch.replacesFinished {
		ex.archiveReplacedJob(&ex.batch.commit)
	}
	if ex.task.Scheduled.Direct == nil { // See commitBatch.
		ex.task.SubmitHandled(&ex.batch.commit)
	}
	return submission{hasCommit: true, lostTicks: lostTicks}
}

func (ex *Executor) Commit() (stopped, set []string, err error) {
	if !ex.submission.hasCommit {
		return nil, nil, ex.submission.err
	}
	committed, err := ex.awaitCommit()
	if err != nil {
		ex.reportUnstoredWork(err)
		return nil, nil, err
	}
	ex.reportLostTicks(ex.submission.lostTicks)
	if ex.batch.replacesFinished {
		ex.countReplacedSuccess()
	}
	*ex.Stored = *committed.Execution()                                  // steps work on copies, so it is the task's alone
	if ex.def.Job && len(ex.batch.commit.Takes) > len(ex.batch.events) { // see takeDuplicate
		ex.host.Taken(slices.DeleteFunc(ex.batch.commit.Takes, ex.batch.hasTaken))
	}
	if ex.batch.endedAsFailed && ex.Stored.Status == store.StatusFailed {
		ex.log.Warn("fleet: an execution has failed", "definition", ex.def.Name, "execution", ex.id, "error", ex.Stored.Error)
		ex.trimFailedJobs()
	}
	if ex.def.HasDirect {
		ex.task.Undelivered = ex.batch.commit.Replies
	} else if len(ex.batch.commit.Replies) > 0 {
		ex.process.Replies.Deliver(ex.batch.commit.Replies)
	}
	if len(ex.batch.commit.Stops) > 0 {
		for i := range ex.batch.commit.Sends {
			set = append(set, ex.batch.commit.Sends[i].Event.ID)
		}
	}
	return ex.batch.commit.Stops, set, nil
}

// Persist makes the executor an [attempt.Persister].
func (ex *Executor) Persist(write func() error) error { return ex.task.Persist(write) }
