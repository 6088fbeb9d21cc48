package handlers

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
)

// Events that only end work should not queue behind other work. The scheduler therefore tries them first in a
// housekeeping task, which has no worker and must not call the application. It also gives priority to executions that
// are cleaning up. This file supplies the facts for both rules: see housekeeping.go in package sched.

// mayRunCode reports whether carrying out the verdict v on x may call the application's code, and so needs a worker.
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

// endingAfterBatch tells the scheduler whether the execution is cleaning up or has been cancelled, now that the batch is
// handled. first is the task's first event.
func (ex *Executor) endingAfterBatch(first *store.InboxEntry, out attempt.Outcome) sched.Ending {
	task, status := ex.task.Scheduled, ex.batch.commit.Execution.Status
	isCancelRequest := first.Event.Kind == record.CancelKind
	switch {
	case out.NeedsWorker && isCancelRequest:
		return sched.Closing
	case !out.NeedsWorker && status == store.StatusCancelled:
		return sched.Ended
	case ex.def.Workflow && task.Closing && !status.Finished(): // The run waits for its children, or compensates.
		return sched.Closing
	}
	return sched.NotEnding
}
