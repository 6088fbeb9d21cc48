package fleet

import (
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Start is the kind of the event that a child begins with: see [Step.Spawn].
const Start = "start"

// Child is what an execution knows of one of its children.
//
// A child that has failed has the outcome "failed". One that was ended from outside has the status cancelled, also if it
// had not started. Its outcome is "cancelled" or "terminated", "discarded" if its [Start] was discarded, or "deleted" after
// [ActionDelete].
//
// A child that is ended or deleted with package store alone, or with SQL, tells nobody: see [Fleet.Resume]. [Fleet.Inspect]
// of the parent names such children and parked ones, but checks only the ten oldest unfinished ones.
//
// A child whose event is parked has not ended, so its parent goes on waiting. To let the parent go on without it, end
// the child as failed in [OnFailure], or give a job [WithoutParking].
//
// # Storage
//
// Children are in their parent's JSON, [store.Execution.Children], while they fit into 16 KiB, which is about 130 without
// results. Beyond that, or once an id is used twice, all of them move to the table quorate_children, and that field is
// empty from then on. [store.Store.Children] reads the rows. A commit writes only those that it changes, and they are
// removed with the parent.
//
// One commit cancels up to 20,000 children, and the parent's owner does the rest in further commits. Until then the CLI and
// [Fleet.Do] refuse to delete the parent.
type Child struct {
	// ID and Definition say which it is.
	ID, Definition string
	// Finished tells that it has ended.
	Finished bool
	// Outcome is what it gave to [Step.Finish], Result what to [Step.Result].
	Outcome string
	Result  store.Object
	// Status is done, failed or cancelled, and Error why it failed. Only the handler of its end gets them.
	Status store.Status `json:",omitempty"`
	Error  string       `json:",omitempty"`
}

// Spawn starts a child: an execution of another definition, or of this one. It gets data with
// an event of the kind [Start], and its id is returned. When it ends, this execution gets an
// event: see [OnChild]. A child goes on when its parent has finished, unless that was
// cancelled.
func (s step) Spawn(definition string, data any) (id string) { return s.to.Spawn(definition, data) }

// SpawnAs is [Step.Spawn] for a job or workflow, or a method of the kind [Start], with an id of one's own. If that is in use, no child starts,
// and [OnChild] gets a failed one with the outcome "taken". A finished execution frees its id if it is of the same definition, and that is a job
// or has [WithReuse]. The id of a child that still runs is a [Permanent] error.
//
// A child job waits behind the jobs that were sent to its id before. Cancelling its parent does not cancel those.
func SpawnAs[S, In, Out any](s *Step[S], child *Method[In, Out], id string, in In) {
	to := hidden.Of(child)
	s.to.SpawnTyped(&to.Fleet.process, effects.Address{Definition: to.Definition, ID: id, Kind: to.Kind}, in)
}

// Running returns how many children have not ended yet. To wait for all of them, go on in the
// handler of [OnChild] when it is 0.
func (s step) Running() (n int) {
	s.to.CatchUp()
	return s.to.Running()
}

// Children returns all children, in the order in which they were spawned. Where there are many, it
// reads them and their results from the database: prefer [Step.Running] to wait for them.
//
// Call it on the handler's goroutine. If that read fails, it does not return: the handler is
// unwound, and runs again when the database answers, which does not count as an attempt.
func (s step) Children() []Child {
	s.to.CatchUp()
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
