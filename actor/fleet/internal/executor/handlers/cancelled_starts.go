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
func (t *Executor) wakeForParkedStart(s *effects.Step) {
	if !t.def.Workflow || s.Commit.Execution.Status != store.StatusCancelled {
		return
	}
	start, err := t.inbox.FindLasting(t.ctx, lifecycle.IsParkedStart)
	s.Check(fault.Unreachable(err))
	if start != nil {
		s.WakeAfterCancel(start.Seq)
	}
}

// removeCancelledStart removes only the first such start, since a commit has room for one earlier job. It sends another
// wake event for the rest.
func (t *Executor) removeCancelledStart(s *effects.Step) error {
	hasCancelledJobs := t.def.Job && record.WithdrawnUpTo.In(t.State)
	isCancelledRun := t.def.Workflow && t.State.Status == store.StatusCancelled
	if !hasCancelledJobs && !isCancelledRun {
		return nil
	}
	var starts []*store.InboxEntry
	second, err := t.inbox.FindLasting(t.ctx, func(e *store.InboxEntry) bool {
		isScheduledJob := t.def.Job && lifecycle.IsCancelledAhead(t.State, e, time.Now())
		if isScheduledJob || lifecycle.IsCancelledParkedStart(t.State, e) {
			starts = append(starts, e)
		}
		return len(starts) == 2
	})
	if err != nil || len(starts) == 0 {
		return fault.Unreachable(err)
	}
	if second != nil {
		s.WakeAfterCancel(record.WithdrawnUpTo.Of(t.State))
	}
	start := starts[0]
	if start.Parked {
		if err := (tables.RemovedStarts{Store: t.store.Sync()}).Note(t.ctx, start.Seq); err != nil {
			return fault.Unreachable(err)
		}
	}
	if err := t.keepWithdrawn(start); err != nil {
		return err
	}
	var answers []store.Reply
	if record.IsCall(&start.Event) {
		answers = append(answers, replies.CallDiscarded.To(&start.Event))
	}
	if !t.batch.ran {
		return fault.Unreachable(t.dropWaiting(starts[:1], answers))
	}
	t.batch.commit.Take(start)
	for _, answer := range answers {
		replies.Add(&t.batch.commit, &start.Event, answer)
	}
	return nil
}
