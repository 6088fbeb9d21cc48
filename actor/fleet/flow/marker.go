package flow

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// Changed marks a change of code. It reports false to runs that had gone past this place before the
// marker was there, and true to the others. So a fix can reach runs in flight, which a new version does not.
//
// A run with a version ([WithVersion]) keeps its answer to a name. After true, it waits for code that has the marker. So
// keep the call for as long as you serve that version.
//
// # Runs without a version
//
// Such a run keeps its answer unless a process without the marker takes it through the old branch first. One that sleeps
// on the old branch from before the marker is added until after it is deleted takes both branches. [fleet.Fleet.Resume]
// prevents that, if it is called for each run while the marker is there.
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
// A run knows those steps if it has passed the marker with a release after 0.5, and their results hold only strings
// and booleans. Otherwise it goes on once another run has
// come to the marker in the same process, or at once if the added step has a marker of its own.
func (r *Run) Changed(name string) bool {
	if !r.isStrict() {
		return r.guessChanged(name)
	}
	if !r.enter() || r.hasPassed(name) {
		return false
	}
	o, isNew := r.declare(runlog.Change, name)
	if isNew {
		r.m.log.succeed(o.Entry, []byte("true"))
	}
	return isTrue(o.Entry)
}

// hasPassed reports whether a run with a version had gone past a marker's place before the marker was there. That needs
// no entry: what the run has stored behind that place shows it to each replay.
func (r *Run) hasPassed(marker string) bool {
	isStored := r.m.log.named[runlog.Name(runlog.Change, marker, 1)] != nil
	if !isStored && (r.unmet() != nil || r.hadReturned) {
		if r.refused == nil {
			r.refused = make(map[string]bool)
		}
		r.refused[marker] = true
	}
	return r.refused[marker]
}

func isTrue(marker *runlog.Entry) bool { return string(marker.Value) == "true" }
