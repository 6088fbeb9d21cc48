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

func (t *Executor) Submit() { t.submission = t.submit() }

func (t *Executor) submit() submission {
	if err := t.clearPlaceholder(); err != nil {
		return submission{err: err}
	}
	if !t.batch.ran {
		return submission{err: t.process.DropFor(t.ctx, t.State, t.batch.events, t.batch.commit.Replies)}
	}
	if t.def.Trace {
		if err := t.trace(); err != nil {
			return submission{err: err}
		}
	}
	replies.Forward(&t.batch.commit, t.batch.events)
	if t.needsNoRecord() {
		return submission{err: t.dropUnrecorded()}
	}
	lostTicks, err := t.ticksToLose()
	if err != nil {
		return submission{err: err}
	}
	if t.batch.restarted {
		t.keepReplaced(&t.batch.commit)
	}
	if t.task.Scheduled.Direct == nil { // See commitBatch.
		t.task.SubmitHandled(&t.batch.commit)
	}
	return submission{hasCommit: true, lostTicks: lostTicks}
}

func (t *Executor) Commit() (stopped, set []string, err error) {
	if !t.submission.hasCommit {
		return nil, nil, t.submission.err
	}
	committed, err := t.commitBatch()
	if err != nil {
		t.reportUnstoredWork(err)
		return nil, nil, err
	}
	t.reportLostTicks(t.submission.lostTicks)
	if t.batch.restarted {
		t.countReplacedSuccess()
	}
	*t.State = *committed.Execution()                                 // steps work on copies, so it is the task's alone
	if t.def.Job && len(t.batch.commit.Takes) > len(t.batch.events) { // see takeDuplicate
		t.host.Taken(slices.DeleteFunc(t.batch.commit.Takes, t.batch.hasTaken))
	}
	if t.batch.failed && t.State.Status == store.StatusFailed {
		t.log.Warn("fleet: an execution has failed", "definition", t.def.Name, "execution", t.id, "error", t.State.Error)
		t.trimFailedJobs()
	}
	if t.def.HasDirect {
		t.task.Undelivered = t.batch.commit.Replies
	} else if len(t.batch.commit.Replies) > 0 {
		t.process.Replies.Deliver(t.batch.commit.Replies)
	}
	if len(t.batch.commit.Stops) > 0 {
		for i := range t.batch.commit.Sends {
			set = append(set, t.batch.commit.Sends[i].Event.ID)
		}
	}
	return t.batch.commit.Stops, set, nil
}
