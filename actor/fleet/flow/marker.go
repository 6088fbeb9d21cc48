package flow

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// Changed marks a change in the code. It returns false in runs that passed this point before the marker was added,
// and true in all others. So unlike a new version, a marker lets a fix reach runs in flight.
//
// A run with a version ([WithVersion]) always gets the same answer for a name. Once it has got true, it continues
// only on code that has the marker. So keep the call for as long as you serve that version.
//
// # Runs without a version
//
// A run without a version also keeps its answer, unless a process that lacks the marker takes it through the old
// branch first. If a run sleeps on the old branch from before the marker is added until after it is deleted, the run
// takes both branches. To prevent that, call [fleet.Fleet.Resume] for each run while the marker is deployed.
//
// Code without the marker leaves a run to other processes if the run has stored steps that this code does not reach.
// So delete the call only when no run in flight has such a step.
//
// A branch without a uniquely named step leaves no trace in the journal. Old code notices that branch only if the
// marker comes directly before it. Otherwise add a step to the branch, even an empty one.
//
// A process uses dry runs to find out whether its code has a run's marker. In a dry run, steps that have not executed
// return placeholders: first zero values, then other values. As a result, two kinds of edit can be mistaken for old
// code, which makes the run wait for another deployment. [Check] finds both.
//
// The first edit is deleting a marker together with a later step. Keep the call of Changed in that case.
//
// The second edit is adding a step above a marker, if only a particular result of that step leads to the marker. To
// be safe, give the added step its own marker. Otherwise the run waits until another run has reached the marker in
// the same process, unless all of the following hold:
//
//   - An older step comes between the added step and the marker.
//   - The dry runs reach neither a step of the other branch nor the step after that branch.
//   - The results of those steps hold only strings and booleans.
//   - The run passed the marker with a release after 0.5.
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
