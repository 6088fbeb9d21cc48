package handlers

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
)

// This file tells the scheduler what needs no worker, and what goes first for one: see its file of the same name.

// mayRunCode reports whether carrying out a verdict may call the application.
func (d *Definition) mayRunCode(v lifecycle.Verdict, x *store.Execution) bool {
	switch v {
	case lifecycle.Ignore, lifecycle.Wait, lifecycle.Stray, lifecycle.Complete, lifecycle.TellParent, lifecycle.Decline,
		lifecycle.Poke, lifecycle.Join, lifecycle.Unreadable, lifecycle.Foreign:
		return false
	case lifecycle.Withdraw:
		return d.Workflow && record.IsRun(x)
	case lifecycle.Cancel:
		if d.Workflow {
			return record.IsRun(x)
		}
		return d.handlerForKind(record.CancelKind) != nil
	}
	return true
}

// ending returns how far a batch that began with an event has brought the end of its execution.
func (ex *Executor) endingAfter(first *store.InboxEntry, out attempt.Outcome) sched.Ending {
	task, status := ex.task.Scheduled, ex.batch.commit.Execution.Status
	isCancelRequest := first.Event.Kind == record.CancelKind
	switch {
	case out.NeedsWorker && isCancelRequest:
		return sched.Closing
	case !out.NeedsWorker && status == store.StatusCancelled:
		return sched.Ended
	case ex.def.Workflow && task.Closing && !status.Finished(): // it waits for its children, or compensates
		return sched.Closing
	}
	return sched.NotEnding
}
