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
		// Taking back a call may cancel the run that the call has started, and that run then gets a turn to clean up.
		return d.Workflow && record.IsRun(x)
	case lifecycle.Cancel:
		if d.Workflow {
			return record.IsRun(x) // Only a run that has begun gets a turn to clean up.
		}
		return d.hasCancelHandler()
	}
	return true
}

// endingAfterBatch returns what the scheduler is told about the execution after the batch: Closing if a cleanup is
// still to be done, Ended if the execution is cancelled, and otherwise NotEnding. firstEvent is the first event of the
// task, and out is the outcome of the batch.
func (ex *Executor) endingAfterBatch(firstEvent *store.InboxEntry, out attempt.Outcome) sched.Ending {
	status := ex.batch.commit.Execution.Status
	cleanupNeedsWorker := out.NeedsWorker && firstEvent.Event.Kind == record.CancelKind
	isCancelled := !out.NeedsWorker && status == store.StatusCancelled
	// The cleanup of a workflow run can take several tasks, while the run waits for its children or compensates.
	wasClosingRun := ex.def.Workflow && ex.task.Scheduled.Closing
	switch {
	case cleanupNeedsWorker:
		return sched.Closing
	case isCancelled:
		return sched.Ended
	case wasClosingRun && !status.Finished():
		return sched.Closing
	}
	return sched.NotEnding
}
