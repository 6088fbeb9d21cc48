package record

import "github.com/quorate/quorate/store"

// runParkedBy is the id of the event that has parked a workflow's run. Unlike [HaltedByKey] it outlasts a
// suspension, and marks a run that has no journal yet.
const runParkedBy = "run_parked_by"

// ParkRun follows [Halt] for the run of a workflow.
func ParkRun(x *store.Execution, e *store.InboxEntry) {
	_ = x.History.Set(runParkedBy, e.Event.ID)
	if x.ActivePath == "" { // before its first step, so that a filter by state finds it
		x.ActivePath = "/;is=" + string(StepParked)
	}
}

// RunParkedBy returns the id of the event that has parked a run which is suspended, or "".
func RunParkedBy(x *store.Execution) (id string) {
	if x.Status == store.StatusSuspended && (IsRun(x) || x.History.Has(runParkedBy)) {
		_, _ = x.History.Get(runParkedBy, &id)
		_, _ = x.History.Get(HaltedByKey, &id) // release 4af4767 writes only this
	}
	return id
}
