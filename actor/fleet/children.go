package fleet

import (
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Start is the kind of the event that starts a job, a workflow run or a child execution. See [NewMethod] and
// [Step.Spawn].
const Start = "start"

// Child describes a child execution to its parent. See [Step.Spawn] and [OnChild].
//
// A child that failed has the outcome "failed". A child that was stopped from outside has the status
// cancelled, even if it never started. Its outcome is then "cancelled", "terminated", "discarded" (its
// [Start] event was discarded) or "deleted" (by [ActionDelete]).
//
// If you end or delete a child directly through package store or SQL, its parent is not notified until you
// call [Fleet.Resume] on the parent. [Fleet.Inspect] on the parent reports such children and parked children,
// but checks only the ten oldest unfinished ones.
//
// A child job that returns a [Permanent] error ends as failed, unless it has [WithHalt]. A child whose event is parked,
// for example after its last attempt, has not ended, so its parent keeps waiting. To let the parent continue, fail the
// child in [OnFailure], or define the child job with [WithoutParking].
//
// # Storage
//
// The list of children is stored in the parent's JSON, in [store.Execution.Children], as long as the list fits in 16
// KiB. That is about 130 children without results. Beyond that size, or once a child id is used twice, the whole
// list moves to the table quorate_children and the field stays empty. [store.Store.Children] reads that table. A
// commit writes only the rows that it changes, and the rows are removed with the parent.
//
// When a parent cancels its children, one commit covers up to 20,000 of them. The process that owns the parent
// cancels the rest in further commits. Until those commits are done, the CLI and [Fleet.Do] refuse to delete the
// parent.
type Child struct {
	// ID and Definition identify the child.
	ID, Definition string
	// Finished reports whether the child has ended.
	Finished bool
	// Outcome is the value that the child passed to [Step.Finish], and Result the value it passed to
	// [Step.Result].
	Outcome string
	Result  store.Object
	// Status is done, failed or cancelled, and Error is the reason for a failure. Both are set only in the Child
	// that an [OnChild] handler receives.
	Status store.Status `json:",omitempty"`
	Error  string       `json:",omitempty"`
}

// Spawn starts a child execution of the named definition when this step is committed, and returns the child's
// id. The child receives data in an event of kind [Start]. When the child ends, the parent's [OnChild]
// handler runs. A child keeps running after its parent finishes, unless the parent was cancelled.
func (s step) Spawn(definition string, data any) (id string) { return s.to.Spawn(definition, data) }

// SpawnAs is like [Step.Spawn], but lets you choose the child's id. child must be a job, a workflow, or
// another method of kind [Start].
//
// If the id that you pass to SpawnAs is in use, no child starts, and [OnChild] receives a failed child with the
// outcome "taken". The id of a finished execution is free only if that execution has the same definition as the
// child, and the definition is a job or uses [WithReuse]. Passing the id of one of this execution's running children
// is a [Permanent] error.
//
// If jobs are already queued at the id that you choose for a child job, the child runs after them. Cancelling the
// parent does not cancel those earlier jobs.
func SpawnAs[S, In, Out any](s *Step[S], child *Method[In, Out], id string, in In) {
	to := hidden.Of(child)
	s.to.SpawnTyped(effects.Address{Definition: to.Definition, ID: id, Kind: to.Kind}, in)
}

// Running returns the number of children that have not ended. To wait for all children, check in the
// [OnChild] handler whether Running is 0.
func (s step) Running() (n int) {
	s.to.ApplyRestored()
	return s.to.Running()
}

// Children returns all children of the execution, in the order in which they were spawned. If there are many,
// it reads them and their results from the database, so prefer [Step.Running] to check whether they have
// finished.
//
// Call Children only on the handler's own goroutine, because it aborts the handler with a panic if the
// database read fails. The fleet recovers the panic and runs the handler again once the database responds.
// This does not count as an attempt.
func (s step) Children() []Child {
	s.to.ApplyRestored()
	rows, err := s.to.Family.All(s.to.Changed)
	if err != nil {
		s.to.Err = err
		panic(err) // the handler must not act on a wrong list
	}
	out := make([]Child, len(rows))
	for i, row := range rows {
		c := &row.Child
		out[i] = Child{ID: row.ID, Definition: c.RootPath, Finished: c.Finished, Outcome: c.Outcome, Result: c.Result}
	}
	return out
}
