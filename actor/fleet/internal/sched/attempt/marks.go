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
		a.record(e, f)
		return false
	case e.Crashes >= sched.IsolateAtScore && !a.Task.Isolated:
		a.result.Changed = append(a.result.Changed, e)
		return false
	case a.Task.RecordStart, e.Crashes > 0, e.Passed: // no slot's lease shows that a guest has died
		weight := 1
		if e.Crashes >= sched.IsolateAtScore {
			weight = sched.IsolatedCrashScore
		}
		if err := a.mark(e, func(row *store.InboxEntry) { row.Crashes += weight }); err != nil {
			a.lost(err)
			return false
		}
	}
	return true
}

// DoSideAction does a chore of the scheduler, and reports whether it has worked. It is called between the
// Host's Begin and Returned, one at a time.
func (a *Attempt) DoSideAction(chore sched.Action) bool {
	switch chore {
	case sched.HandOver:
		return a.handOver()
	case sched.CancelIfEnded:
		return a.Executor.CancelIfEnded() == nil
	case sched.ResetCrashScore:
		return a.mark(a.events[0], func(row *store.InboxEntry) { row.Crashes = a.events[0].Crashes }) == nil
	}
	e, note := a.Executor.Running()
	return e != nil && a.mark(e, func(row *store.InboxEntry) {
		row.Error, row.Crashes = inboxrow.WithNote(row.Error, note), min(row.Crashes, e.Crashes+1)
	}) == nil
}

func (a *Attempt) mark(e *store.InboxEntry, change func(*store.InboxEntry)) error {
	i := slices.IndexFunc(a.marked, func(row *store.InboxEntry) bool { return row.Seq == e.Seq })
	if i < 0 {
		i, a.marked = len(a.marked), append(a.marked, new(*e))
	}
	change(a.marked[i])
	return a.Host.Defer(*a.marked[i])
}

// unmark says in the rows that stay that no handler runs, and that the process has survived.
func (a *Attempt) unmark() {
	for _, row := range a.marked {
		if !a.stays(row.Seq) {
			continue
		}
		row.Error, row.Crashes = inboxrow.WithNote(row.Error, ""), 0
		if !a.ran {
			row.Crashes = a.events[0].Crashes
		}
		if a.write(row) {
			a.result.Changed = append(a.result.Changed, row)
		}
	}
}
