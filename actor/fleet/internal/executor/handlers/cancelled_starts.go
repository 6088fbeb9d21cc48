package handlers

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// A cancellation withdraws the jobs that wait at its id, and each is removed when its turn comes. That turn is far off for
// a scheduled start, and never comes for a parked one. Meanwhile the start would be missing from the history, hold up
// retention, and keep an alert on. So the wake event that follows a cancellation removes those starts.

// wakeForParkedStart sends that wake event for a cancelled run, which may end many turns after the request to cancel.
func (ex *Executor) wakeForParkedStart(s *effects.Step) {
	if !ex.def.Workflow || s.Commit.Execution.Status != store.StatusCancelled {
		return
	}
	start, err := ex.inbox.FindLasting(ex.ctx, lifecycle.IsParkedStart)
	s.Check(fault.Unreachable(err))
	if start != nil {
		s.WakeAfterCancel(start.Seq)
	}
}

// removeCancelledStart removes only the first such start, since a commit has room for one earlier job. It sends another
// wake event for the rest.
func (ex *Executor) removeCancelledStart(s *effects.Step) error {
	hasCancelledJobs := ex.def.Job && record.WithdrawnUpTo.In(ex.Stored)
	isCancelledRun := ex.def.Workflow && ex.Stored.Status == store.StatusCancelled
	if !hasCancelledJobs && !isCancelledRun {
		return nil
	}
	var starts []*store.InboxEntry
	second, err := ex.inbox.FindLasting(ex.ctx, func(e *store.InboxEntry) bool {
		isScheduledJob := ex.def.Job && lifecycle.IsCancelledAhead(ex.Stored, e, time.Now())
		if isScheduledJob || lifecycle.IsCancelledParkedStart(ex.Stored, e) {
			starts = append(starts, e)
		}
		return len(starts) == 2
	})
	if err != nil || len(starts) == 0 {
		return fault.Unreachable(err)
	}
	if second != nil {
		s.WakeAfterCancel(record.WithdrawnUpTo.Of(ex.Stored))
	}
	start := starts[0]
	if start.Parked {
		if err := (tables.RemovedStarts{Store: ex.store.Sync()}).Note(ex.ctx, start.Seq); err != nil {
			return fault.Unreachable(err)
		}
	}
	if err := ex.archiveWithdrawnJob(start); err != nil {
		return err
	}
	var answers []store.Reply
	if record.IsCall(&start.Event) {
		answers = append(answers, replies.CallDiscarded.To(&start.Event))
	}
	if !ex.batch.needsCommit {
		return fault.Unreachable(ex.dropWaiting(starts[:1], answers))
	}
	ex.batch.commit.Take(start)
	for _, answer := range answers {
		replies.Add(&ex.batch.commit, &start.Event, answer)
	}
	return nil
}
