package flow

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/quorate/quorate/actor/fleet/internal/turn"
	"github.com/quorate/quorate/internal/runlog"
)

// Changed marks a change of code. It reports false to runs that had gone past this place before the
// marker was there, and true to the others. A run keeps its answer to a name, unless a process without
// the marker takes it through the old branch first.
//
// Code without the marker leaves a run to other processes if the run has steps that this code does not
// come to. So delete the call only when no run in flight has such a step.
//
// Two more edits look like old code, so that the run waits for another program. One is to delete a marker together
// with a later step: keep the call of Changed then. The other is to add a step directly before a marker, if the way
// to the marker depends on that step's result: give the step a marker of its own.
func (r *Run) Changed(name string) bool {
	o, isNew := r.declare(runlog.Change, name)
	switch {
	case r.scout != nil && r.scout.denied == o.Entry:
		return false
	case isNew:
		for _, before := range slices.Backward(r.trail) {
			if isStep(before.Entry) {
				o.After = before.Place
				break
			}
		}
		r.m.log.succeed(o.Entry, strconv.AppendBool(nil, !r.hasPassed(o.Entry)))
	case o.Missed && !r.dry:
		r.revise(o.Entry)
	}
	return isTrue(o.Entry)
}

func isTrue(marker *runlog.Entry) bool { return string(marker.Value) == "true" }

// hasPassed reports whether the run may have gone past the place of a new marker: it is at its end, or has
// steps that the function has not come to, and that are not known to have been removed from the code.
func (r *Run) hasPassed(marker *runlog.Entry) bool {
	if r.m.hasReturned() {
		return true
	} else if r.lastUnreached() == 0 {
		return false
	}
	ahead := r.m.explore(marker).declared
	return slices.ContainsFunc(r.m.log.entries[:r.lastUnreached()+1], func(e *runlog.Entry) bool {
		if !isStep(e) || r.declared[e.Name] != nil {
			return false
		}
		// The scout may have gone astray, so an effect counts as removed only if it came before the marker.
		return ahead[e.Name] != nil || hasEffect(e) && !slices.ContainsFunc(r.trail, func(o *operation) bool {
			return isStep(o.Entry) && o.Skips < e.Place && e.Place < o.Place
		})
	})
}

// lacks reports whether the function has come to the place of a marker, and does not have it.
func (r *Run) lacks(marker *runlog.Entry) bool {
	if r.declared[marker.Name] != nil || !r.m.knowsOrder(marker) {
		return false
	}
	hasCome := marker.After == 0 || r.furthest > marker.Place || slices.ContainsFunc(r.trail, func(o *operation) bool { return o.Place == marker.After })
	return r.lastUnreached() == 0 || hasCome && r.lookAhead()[marker.Name] == nil
}

// checkMarkers stops code that is about to leave the journal, and lacks a marker and steps of the run: it
// would take the other branch as well.
func (r *Run) checkMarkers() {
	if r.dry || r.lastUnreached() == 0 {
		return
	}
	log := r.m.log
	for _, marker := range log.markers {
		if r.declared[marker.Name] != nil {
			continue
		}
		before, after := log.neighbour(marker, -1), log.neighbour(marker, 1)
		if after != nil && r.declared[after.Name] == nil && (before == nil || r.declared[before.Name] != nil) {
			if ahead := r.lookAhead(); ahead[marker.Name] == nil || ahead[after.Name] == nil {
				r.abort(fmt.Errorf("%w: it has %q and then %q; a new step directly before that marker needs a marker of its own", turn.ErrOtherCode, marker.Name, after.Name))
			}
		}
		from := marker.Place
		if !isTrue(marker) { // it was added after the steps of the old branch
			from = min(max(marker.After, 0), from)
		}
		if from >= r.lastUnreached() || !r.lacks(marker) {
			continue
		}
		for _, e := range log.entries[from+1 : r.lastUnreached()+1] {
			if isStep(e) && r.declared[e.Name] == nil && r.lookAhead()[e.Name] == nil {
				r.abort(fmt.Errorf("%w: it has the marker %q and the %s %q, and this code comes to neither; if the step was removed, keep the call of Run.Changed", turn.ErrOtherCode, marker.Name, e.Kind, e.Name))
			}
		}
	}
}

// missMarkers notes that code without a marker adds to the journal. It is older than the marker, or has
// kept only the new branch. Code with both branches can tell which.
func (r *Run) missMarkers() {
	for _, marker := range r.m.log.markers {
		if isTrue(marker) && !marker.Missed && r.lacks(marker) {
			marker.Missed = true
			r.m.log.touch(marker)
		}
	}
}

// revise makes a marker false if the journal fits the old branch better.
func (r *Run) revise(marker *runlog.Entry) {
	yes, no := r.m.explore(nil), r.m.explore(marker)
	if more := len(no.declared) - len(yes.declared); more > 0 || more == 0 && no.scout.added < yes.scout.added {
		marker.Value = []byte("false")
	}
	marker.Missed, r.ahead = false, nil
	r.m.log.touch(marker)
}
