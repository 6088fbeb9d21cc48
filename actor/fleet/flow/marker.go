package flow

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// Changed marks a change of code. It reports false to runs that had gone past this place before the
// marker was there, and true to the others. A run keeps its answer to a name, unless a process without
// the marker takes it through the old branch first.
//
// Code without the marker leaves a run to other processes if the run has steps that this code does not
// come to. So delete the call only when no run in flight has such a step.
//
// A branch that has no step with a name of its own leaves nothing in the journal. Old code notices it only if the marker
// stands directly before it. Otherwise put a step there, even an empty one.
//
// A process finds out whether its code has a run's marker by dry runs. They invent results for the steps that have not
// run: first zero values, then others.
//
// So two more edits may look like old code, and the run then waits for another program. [Check] finds both. One is to
// delete a marker together with a later step: keep the call of Changed then.
//
// The other is to add a step above a marker, if only a particular result of that step leads to the marker. That is safe if
// an older step stands between the two, and the dry runs come to no step of the other branch, nor to the one after it.
// A run knows those steps if it has passed the marker with a release after 0.5. Otherwise it goes on once another run has
// come to the marker in the same process, or at once if the added step has a marker of its own.
func (r *Run) Changed(name string) bool {
	o, isNew := r.declare(runlog.Change, name)
	if r.m.seenMarkers.add(runlog.Name(runlog.Change, name, 1)) {
		r.m.process.NewMarkers.Note(r.m.name)
	}
	switch {
	case r.scout != nil && r.scout.denied == o.Entry:
		return false
	case r.scout != nil && r.scout.flipped == o.Entry:
		return !isTrue(o.Entry)
	case isNew:
		r.decide(o.Entry)
	case o.Missed && !r.dry:
		r.revise(o.Entry)
	}
	return isTrue(o.Entry)
}

func isTrue(marker *runlog.Entry) bool { return string(marker.Value) == "true" }
