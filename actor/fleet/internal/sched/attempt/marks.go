package attempt

import (
	"errors"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// ErrCrashed is why an event is given up during whose handler too many processes have died.
var ErrCrashed = errors.New("the process crashed or was killed each time the handler of this event ran")

// recordStart counts the start of a handler that may crash the process, and reports whether it may run.
func (a *Attempt) recordStart() bool {
	e := a.events[0]
	switch {
	case a.Task.Housekeeping:
	case e.Crashes >= sched.ParkAtScore:
		f := a.Executor.Classify(e, ErrCrashed)
		f.Kind = Permanent
		a.storeFailure(e, f)
		return false
	case e.Crashes >= sched.IsolateAtScore && !a.Task.Isolated:
		a.result.Changed = append(a.result.Changed, e)
		return false
	case a.Task.RecordStart, e.Crashes > 0, e.Passed: // no slot's lease shows that a guest has died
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

// DoSideAction does a chore of the scheduler, and reports whether it has worked. It is called between the
// Host's Begin and Returned, one at a time.
func (a *Attempt) DoSideAction(action sched.Action) bool {
	switch action {
	case sched.HandOver:
		return a.handOver()
	case sched.CancelIfEnded:
		return a.Executor.CancelIfEnded() == nil
	case sched.ResetCrashScore:
		return a.markRow(a.events[0], func(row *store.InboxEntry) { row.Crashes = a.events[0].Crashes }) == nil
	}
	e, note := a.Executor.Running()
	return e != nil && a.markRow(e, func(row *store.InboxEntry) {
		row.Error, row.Crashes = inboxrow.WithNote(row.Error, note), min(row.Crashes, e.Crashes+1)
	}) == nil
}

func (a *Attempt) markRow(e *store.InboxEntry, change func(*store.InboxEntry)) error {
	i := slices.IndexFunc(a.markedRows, func(row *store.InboxEntry) bool { return row.Seq == e.Seq })
	if i < 0 {
		i, a.markedRows = len(a.markedRows), append(a.markedRows, new(*e))
	}
	change(a.markedRows[i])
	return a.Host.Defer(*a.markedRows[i])
}

// unmark says in the rows that stay that no handler runs, and that the process has survived.
func (a *Attempt) clearMarks() {
	for _, row := range a.markedRows {
		if !a.staysInInbox(row.Seq) {
			continue
		}
		row.Error, row.Crashes = inboxrow.WithNote(row.Error, ""), 0
		if !a.hasCalledHandle {
			row.Crashes = a.events[0].Crashes
		}
		if a.updateRow(row) {
			a.result.Changed = append(a.result.Changed, row)
		}
	}
}
