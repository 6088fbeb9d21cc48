package handlers

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/store"
)

// keepJob lets an execution that a step has finished keep its start, if it is a job. start may be nil.
func (t *Executor) keepJob(x *store.Execution, start *store.InboxEntry) {
	isJob := t.def.Job && start != nil && start.Event.Kind == record.StartKind
	if !isJob || !x.Status.Finished() {
		return
	}
	end := lifecycle.EndOfJob(x, start)
	end.WithoutInput = t.def.Unrecorded && x.Status != store.StatusFailed
	// The other half is left for the rest of the execution's JSON, and for what the job writes with its end.
	room := hidden.Of(t.store.Sync()).MaxState() / 2
	record.MarkReusable(x) // as every job is; afterwards that would copy the record
	record.KeepJob(x, end, room)
}

// countAttempt adds a call of a job's own function to the definition's sums. One that has put the job off, or that was
// made to stop, has neither succeeded nor failed.
func (t *Executor) countAttempt(e *store.InboxEntry, ended time.Time, took time.Duration, err error) {
	if t.def.Tally == nil || lifecycle.IsExhausted(e) {
		return
	}
	isUndecided := err != nil && (fault.IsAgain(err) || t.task.Cancelled())
	if !isUndecided {
		t.def.Tally.Count(ended, took, err == nil)
	}
}
