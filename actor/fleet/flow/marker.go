package flow

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// Changed lets a workflow choose between old and new code at one point. A call of Changed is known as a marker. It
// returns false in runs that passed this point before the marker was added, and true in all others. So unlike a new
// version, a marker lets a fix reach runs in flight.
//
// In one run, Changed always returns the same value for the same name. Once it has returned true, the run can
// continue only on code that contains this call. Keep the call for as long as you support that version.
//
// # Lenient runs
//
// In a lenient run (see [Check]), Changed also returns the same value in every replay. The exception is a rollout in
// which a process with the old code executes the old branch first.
//
// A run can execute both the old and the new branch if it sleeps in the old branch through two deployments: the one
// that adds the call of Changed, and the one that deletes it. To prevent that, call [fleet.Fleet.Resume] for each
// run between the two deployments.
//
// Delete a call of Changed only when the remaining code reaches every stored step of every unfinished run. If the
// code no longer reaches one of a run's stored steps, that run waits for a process that still has the call.
//
// When you branch on Changed, put a uniquely named step in each branch, even if the step is empty. The journal then
// shows which branch a run took. Without such a step, old code recognises a branch only if the call of Changed comes
// directly before that branch.
//
// A process with old code must not continue a run that depends on a newer call of Changed. So each process makes dry
// runs to find out whether its own code contains that call. It calls the workflow function with placeholder results
// for unfinished steps: first zero values, then other values. Two kinds of edit can mislead the dry runs: deleting
// the call together with a later step, and adding a step above the call. The process may then wrongly conclude that
// its code is out of date, so that the run waits for another deployment. [Check] finds both problems.
//
// If you delete a call of Changed and also a step that follows it, runs that have stored that step may wait for code
// that still has the call. To avoid this, delete only the step, and keep the call.
//
// If you add a step above a call of Changed, and the call is reached only when that step returns a particular value,
// a dry run may not find the call. Runs that have already passed the call then wait until another run reaches the
// call in the same process. To avoid this, guard the new step with its own call of Changed.
//
// Such a step needs no Changed of its own if all of the following hold. [Check] tells you whether they do.
//
//   - An older step lies between the new step and the existing call of Changed.
//   - A dry run reaches neither the branch that the run skipped nor the step after that branch.
//   - The run knows the steps of the skipped branch. It does if it passed the call on a Quorate release later than
//     0.5, and the results of those steps contain only strings and booleans.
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

// hasPassed reports whether a strict run had passed a marker's position before the marker was added to the code. That
// needs no entry: each replay can see it from the entries that the run has stored after that position.
func (r *Run) hasPassed(marker string) bool {
	isStored := r.m.log.named[runlog.Name(runlog.Change, marker, 1)] != nil
	if !isStored && (r.firstUnreached() != nil || r.hadReturned) {
		if r.passedMarkers == nil {
			r.passedMarkers = make(map[string]bool)
		}
		r.passedMarkers[marker] = true
	}
	return r.passedMarkers[marker]
}

func isTrue(marker *runlog.Entry) bool { return string(marker.Value) == "true" }
