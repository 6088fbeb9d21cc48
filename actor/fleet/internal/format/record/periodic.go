package record

import (
	"time"

	"github.com/quorate/quorate/store"
)

// A periodic job is one execution with one repeating timer. Either that timer's handler calls the function, or it sends
// each tick as a job to a second id. A job ends its execution, so it cannot share the id of the schedule.

// PeriodicTimer is the name of a periodic job's repeating timer.
const PeriodicTimer = "tick"

// PeriodicID returns the id of a periodic job's schedule.
func PeriodicID(definition string) string { return PeriodicPrefix + definition }

// TickJobsID returns the id at which the ticks of a periodic job run, if they are sent as jobs.
func TickJobsID(definition string) string { return PeriodicID(definition) + ":ticks" }

// TickInput is the input of a tick that is sent as a job.
type TickInput struct {
	Tick time.Time `json:"tick,omitzero"`
}

// PeriodicState is the state of the schedule's execution. Releases up to 0.6 did not write it.
type PeriodicState struct {
	// AsJobs is true if the last tick was sent as a job.
	AsJobs bool `json:"as_jobs,omitzero"`
	// Succeeded is the latest tick for which the function has succeeded, if AsJobs is false.
	Succeeded time.Time `json:"succeeded,omitzero"`
}

// PeriodicStateOf returns the state of an execution, and whether that is a periodic job with a schedule. x may be nil.
func PeriodicStateOf(x *store.Execution) (state PeriodicState, ok bool) {
	if x == nil || x.ID != PeriodicID(x.DefinitionID) || x.Status.Finished() {
		return state, false
	}
	_, ok, _ = ScheduleOf(x, PeriodicTimer)
	_ = x.Context.Decode(&state) // a broken state counts as no success
	return state, ok
}

// WorkID returns the id at which the function runs.
func (p PeriodicState) WorkID(definition string) string {
	if p.AsJobs {
		return TickJobsID(definition)
	}
	return PeriodicID(definition)
}

// ExtraTick returns an additional tick for a periodic job. It is not the pending tick, so the schedule does not change.
// Its due time puts it into the inbox's index by execution.
func ExtraTick(definition string) (store.Send, error) {
	e, err := store.NewEvent(TimerPrefix+PeriodicTimer, nil)
	if err != nil {
		return store.Send{}, err
	}
	now := e.CreatedTime.Truncate(time.Millisecond) // the store rounds up
	err = e.Meta.Set(TickKey, now)
	return store.Send{DefinitionID: definition, ExecutionID: PeriodicID(definition), Event: e, At: now}, err
}
