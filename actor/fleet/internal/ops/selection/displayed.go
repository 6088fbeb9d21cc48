package selection

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// For the store, a job is queued until it ends, and an execution of handlers until it has handled an event. But its row
// displays its state as its status, such as running or parked. A status that an operator names goes by what
// the row displays.

// Displaying narrows q to the executions whose rows display one of some statuses; nil keeps all.
func (q Executions) Displaying(statuses []store.Status) Executions {
	q.Status, q.displayed = nil, statuses
	for _, s := range statuses {
		if !s.Valid() {
			s = fleet.StatusQueued
		}
		if !slices.Contains(q.Status, s) {
			q.Status = append(q.Status, s)
		}
	}
	return q
}

// StatusOfJobs returns the status that selects the jobs in a state.
func StatusOfJobs(s jobrows.State) store.Status { return store.Status(strings.ToUpper(string(s))) }

func stateOfJobs(s store.Status) jobrows.State { return jobrows.State(strings.ToLower(string(s))) }

// WithRunningJobs lets the status running select jobs too, which no index of executions finds. The CLI gets those from
// [Executions.AmongWaiting] instead. Call it before [Executions.At].
func (q Executions) WithRunningJobs() Executions {
	if q.names(store.StatusRunning) && !q.hasQueued() {
		q.Status = append(slices.Clone(q.Status), fleet.StatusQueued)
	}
	return q
}

func (q Executions) names(s store.Status) bool { return slices.Contains(q.displayed, s) }

// jobState returns the one state in which q selects jobs, or "". The status queued has none, since it also selects the
// first events of handlers.
func (q Executions) jobState() jobrows.State {
	ofJobs := slices.DeleteFunc(slices.Clone(q.displayed), func(s store.Status) bool { return !stateOfJobs(s).IsOpen() })
	if q.state == "" && len(ofJobs) == 1 && ofJobs[0] != fleet.StatusQueued {
		return stateOfJobs(ofJobs[0])
	}
	return jobrows.State(q.state)
}

// seeksFirstEvents reports whether a search for jobs takes the executions of handlers too. A state alone names only jobs and runs.
func (q Executions) seeksFirstEvents() bool {
	return slices.Contains(jobrows.OfFirstEvents, q.jobState()) && q.names(StatusOfJobs(q.jobState()))
}

// goesByJobs reports whether it depends on the states of an id's jobs whether q selects it.
func (q Executions) goesByJobs() bool { return q.seeksJobs() || q.displayed != nil && q.hasQueued() }

// takesJobs reports whether q selects the jobs in an open state.
func (q Executions) takesJobs(s jobrows.State) bool {
	isNamed := q.displayed == nil || q.names(StatusOfJobs(s))
	if q.state != "" {
		return s == jobrows.State(q.state) && (isNamed || q.names(fleet.StatusQueued))
	}
	return isNamed
}

// keepDisplayed takes those out of a page that are queued for the store, and display a status that is not named.
func (q Executions) keepDisplayed(ctx context.Context, f *fleet.Fleet, list []store.Summary) ([]store.Summary, error) {
	if q.displayed == nil {
		return list, nil
	}
	list, err := withUnbegunQueued(ctx, f, list)
	if err != nil {
		return nil, err
	}
	states, err := jobStates(ctx, f, list)
	return slices.DeleteFunc(list, func(it store.Summary) bool {
		if it.Status != fleet.StatusQueued {
			return false
		}
		if !q.hasQueued() { // it was found by its stored status
			return true
		}
		if len(states[it.ID]) == 0 { // its first event waits for a handler
			return !q.names(fleet.StatusQueued)
		}
		return !q.takesJobs(states[it.ID][0])
	}), err
}

// withUnbegunQueued returns a list in which jobs are queued that are stored before their end, as a parked one with labels or a
// parent is. The store has those as running.
func withUnbegunQueued(ctx context.Context, f *fleet.Fleet, list []store.Summary) ([]store.Summary, error) {
	suspects := slices.DeleteFunc(slices.Clone(list), func(it store.Summary) bool { return it.Status != store.StatusRunning || it.ActivePath != "" })
	starts, err := jobrows.StatesAt(ctx, f.Store().Sync(), idsOf(suspects))
	if err != nil {
		return nil, err
	}
	suspects = slices.DeleteFunc(suspects, func(it store.Summary) bool { return len(starts[it.ID]) == 0 })
	isUnbegun := make(map[string]bool)
	err = visitLoaded(ctx, f, suspects, func(x *store.Execution) { isUnbegun[x.ID] = record.PhaseOf(x) == record.Queued })
	list = slices.Clone(list)
	for i, it := range list {
		if isUnbegun[it.ID] {
			list[i].Status, list[i].CreatedAt = fleet.StatusQueued, time.Time{}
		}
	}
	return list, err
}
