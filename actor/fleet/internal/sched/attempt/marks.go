package attempt

import (
	"errors"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// A process that crashes cannot record which handler was running. An attempt may therefore mark the event's row in
// advance, by raising its crash score before the handler starts. If the process survives, the attempt removes the mark.
// If it crashes, the score stays, and the next owner sees it. Package sched decides what follows from a score.
//
// The other kind of mark is the running note, which shows operators that a handler has been running for a long time.

// ErrCrashed is the failure of an event whose crash score has reached [sched.FailAtScore].
var ErrCrashed = errors.New("the process crashed or was killed each time the handler of this event ran")

// recordStart raises the crash score of the first event if its start must be recorded, and reports whether its handler
// may run. If the score is already too high, it stores a permanent failure instead.
func (a *Attempt) recordStart() bool {
	e := a.events[0]
	switch {
	case a.Task.Housekeeping: // runs none of the application's code
	case e.Crashes >= sched.FailAtScore:
		f := a.Executor.Classify(e, ErrCrashed)
		f.Kind = Permanent
		a.storeFailure(e, f)
		return false
	// The scheduler did not know this score. It gets the current row, so that it can isolate the event.
	case e.Crashes >= sched.IsolateAtScore && !a.Task.Isolated:
		a.result.Changed = append(a.result.Changed, e)
		return false
	// The start of a delegated event is always recorded, because no slot's lease expires when a guest dies.
	case a.Task.RecordStart, e.Crashes > 0, e.Passed:
		weight := 1
		if e.Crashes >= sched.IsolateAtScore {
			weight = sched.IsolatedCrashScore
		}
		if err := a.markRow(e, func(row *store.InboxEntry) { row.Crashes += weight }); err != nil {
			a.holdAfterRequestError(err)
			return false
		}
	}
	return true
}

// DoSideAction performs a side action that the scheduler has requested while the task's handler runs, and reports
// whether it succeeded. Calls happen one at a time, between the Host's Begin and Returned.
func (a *Attempt) DoSideAction(action sched.Action) bool {
	switch action {
	case sched.HandOver:
		return a.handOver()
	case sched.CancelIfEnded:
		return a.Executor.CancelIfEnded() == nil
	case sched.ResetCrashScore:
		return a.markRow(a.events[0], func(row *store.InboxEntry) { row.Crashes = a.events[0].Crashes }) == nil
	}
	// The action is MarkRunning. The handler has been running for a while, so a crash from now on adds at most 1 to the
	// score.
	e, note := a.Executor.Running()
	return e != nil && a.markRow(e, func(row *store.InboxEntry) {
		row.Error, row.Crashes = inboxrow.WithNote(row.Error, note), min(row.Crashes, e.Crashes+1)
	}) == nil
}

// markRow applies change to a copy of the row e, and stores the copy. Several changes to one row accumulate, and e
// itself stays as it was read.
func (a *Attempt) markRow(e *store.InboxEntry, change func(*store.InboxEntry)) error {
	i := slices.IndexFunc(a.markedRows, func(row *store.InboxEntry) bool { return row.Seq == e.Seq })
	if i < 0 {
		i, a.markedRows = len(a.markedRows), append(a.markedRows, new(*e))
	}
	change(a.markedRows[i])
	return a.Host.Defer(*a.markedRows[i])
}

// clearMarks removes the running note from each marked row that is still in the inbox. It also resets the crash score
// to 0, because the process has survived the handler. If no handler was called, it restores the previous score instead.
func (a *Attempt) clearMarks() {
	for _, row := range a.markedRows {
		if !a.staysInInbox(row.Seq) {
			continue
		}
		row.Error, row.Crashes = inboxrow.WithNote(row.Error, ""), 0
		// Before the handlers, only recordStart marks a row, and only the first event's. a.events[0] still has the
		// score from before that mark, because markRow changes a copy.
		if !a.hasCalledHandle {
			row.Crashes = a.events[0].Crashes
		}
		if a.updateRow(row) {
			a.result.Changed = append(a.result.Changed, row)
		}
	}
}
