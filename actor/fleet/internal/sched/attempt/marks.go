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
// may run. The handler may not run if that write fails, or if the event is suspected of crashes and this task is not an
// isolated run. If the score has reached [sched.FailAtScore], the event fails permanently without running.
func (a *Attempt) recordStart() bool {
	if a.Task.Housekeeping { // Such a task runs none of the application's code.
		return true
	}
	e := a.events[0]
	if e.Crashes >= sched.FailAtScore {
		f := a.Executor.Classify(e, ErrCrashed)
		f.Kind = Permanent
		a.storeFailure(e, f)
		return false
	}
	isSuspect := e.Crashes >= sched.IsolateAtScore
	// The scheduler would have isolated the task if it had known this score. It gets the current row, so that it
	// isolates the next task.
	if isSuspect && !a.Task.Isolated {
		a.reportChanged(e)
		return false
	}
	// The scheduler sets RecordStart after it has taken over the slot of a dead process. The death of a guest causes no
	// such takeover, so the start of a delegated event is always recorded.
	isDelegated := e.Passed
	hasCrashScore := e.Crashes > 0
	mustRecord := a.Task.RecordStart || hasCrashScore || isDelegated
	if !mustRecord {
		return true
	}
	weight := 1
	if isSuspect {
		// Only one suspect runs at a time, so a crash now is stronger evidence against this event.
		weight = sched.IsolatedCrashScore
	}
	if err := a.markRow(e, func(row *store.InboxEntry) { row.Crashes += weight }); err != nil {
		a.holdAfterRequestError(err)
		return false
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
		return a.resetCrashScore()
	default: // sched.MarkRunning
		return a.markRunning()
	}
}

// resetCrashScore restores the crash score that the first event had before recordStart, so that a later crash is not
// blamed on the running handler. It reports whether the write succeeded.
func (a *Attempt) resetCrashScore() bool {
	e := a.events[0] // It still has the score from before the start, because markRow changes a copy.
	err := a.markRow(e, func(row *store.InboxEntry) { row.Crashes = e.Crashes })
	return err == nil
}

// markRunning writes the running note into the row of the event whose handler is running. It returns false if no
// handler is running or the write fails.
func (a *Attempt) markRunning() bool {
	e, note := a.Executor.Running()
	if e == nil {
		return false
	}
	err := a.markRow(e, func(row *store.InboxEntry) {
		row.Error = inboxrow.WithNote(row.Error, note)
		// recordStart may have added more than 1 for an isolated run. That excess is taken back now, because the longer
		// a handler runs, the less a crash says about it. e still has the score from before the start.
		row.Crashes = min(row.Crashes, e.Crashes+1)
	})
	return err == nil
}

// markRow applies change to the attempt's copy of the row e, and writes that copy to the database. The copy stays in
// a.markedRows, so that several changes accumulate and clearMarks can find the row. e itself stays as it was read.
func (a *Attempt) markRow(e *store.InboxEntry, change func(*store.InboxEntry)) error {
	i := slices.IndexFunc(a.markedRows, func(row *store.InboxEntry) bool { return row.Seq == e.Seq })
	if i < 0 { // the row has no mark yet
		i = len(a.markedRows)
		a.markedRows = append(a.markedRows, new(*e))
	}
	marked := a.markedRows[i]
	change(marked)
	return a.Host.Defer(*marked)
}

// clearMarks removes the running note from each marked row that is still in the inbox. It also resets the crash score
// to 0, because the process has survived the handler. If no handler was called, it restores the previous score instead.
func (a *Attempt) clearMarks() {
	for _, row := range a.markedRows {
		if !a.staysInInbox(row.Seq) {
			continue
		}
		const noNote = ""
		row.Error = inboxrow.WithNote(row.Error, noNote)
		if a.hasCalledHandle {
			row.Crashes = 0
		} else {
			// Before the handlers, only recordStart marks a row, and only the first event's. a.events[0] still has the
			// score from before that mark, because markRow changes a copy.
			row.Crashes = a.events[0].Crashes
		}
		if a.updateRow(row) {
			a.reportChanged(row)
		}
	}
}
