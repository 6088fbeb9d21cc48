package handlers

import (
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
	record.KeepJob(x, end, room)
}
