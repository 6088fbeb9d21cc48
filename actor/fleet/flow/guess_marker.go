package flow

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// This file decides which branch a lenient run takes at a marker, and stops code that is older than a stored marker.
// For example:
//
//	before: Do("charge")
//	after:  if Changed("v2") { Do("charge by card") } else { Do("charge") }
//
// A run that has stored "charge" gets false. A run that has stored "charge by card" must not continue on the old code,
// which would charge again.

// guessChanged is [Run.Changed] for a lenient run.
func (r *Run) guessChanged(name string) bool {
	o, isNew := r.declare(runlog.Change, name)
	if r.m.seenMarkers.add(runlog.Name(runlog.Change, name, 1)) {
		r.m.process.NewMarkers.Note(r.m.name)
	}
	switch {
	case r.scout != nil && r.scout.markerForcedFalse == o.Entry:
		return false
	case r.scout != nil && r.scout.markerFlipped == o.Entry:
		return !isTrue(o.Entry)
	case isNew:
		r.decideMarker(o.Entry)
	case o.Missed && !r.dry:
		r.reviseMarker(o.Entry)
	}
	return isTrue(o.Entry)
}

// markerSet holds the names of the markers that a workflow's function has reached in this process.
type markerSet struct {
	mu    sync.Mutex
	names map[string]bool
}

// maxSeenMarkers bounds the set for a function that makes the names from data.
const maxSeenMarkers = 1000

func (s *markerSet) add(name string) (isNew bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.names == nil {
		s.names = make(map[string]bool)
	}
	if s.names[name] || len(s.names) == maxSeenMarkers {
		return false
	}
	s.names[name] = true
	return true
}

func (s *markerSet) has(name string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.names[name]
}

// decideMarker records the value of a new marker. A true marker needs no [runlog.Entry.After], because its branch
// follows it in the journal.
func (r *Run) decideMarker(marker *runlog.Entry) {
	from, passed := r.oldBranchFrom(marker)
	if passed {
		marker.After = r.lastStepBefore(from)
	}
	marker.Value = strconv.AppendBool(nil, !passed)
	marker.OtherBranch = r.m.otherBranchSteps(marker)
	r.m.log.succeed(marker, marker.Value)
}

// maxOtherBranchSteps is how many steps of its other branch a marker records. The first step is not enough, because the
// same deployment may have added it.
const maxOtherBranchSteps = 8

// otherBranchSteps returns the names of the steps that the run would have reached if the marker had the opposite value.
// If that branch has its own steps, the list ends with the step at which the branches meet.
//
// It returns nil if the dry run has to stop before that step. A partial list could let old code pass for new, whereas
// without a list the run only waits.
func (m *machine) otherBranchSteps(marker *runlog.Entry) []string {
	other, isWhole := m.stepsAhead(marker)
	taken, _ := m.stepsAhead(nil)
	for i, name := range slices.Backward(other) {
		if !slices.Contains(taken, name) {
			branchesMeet := i+1 < len(other)
			isWhole = isWhole || branchesMeet
			other = other[:min(i+2, len(other))]
			break
		}
	}
	if !isWhole {
		return nil
	}
	return other[:min(len(other), maxOtherBranchSteps)]
}

// stepsAhead returns the unnumbered names of the steps beyond the journal that a scout reaches, each once. flipped is a
// marker that gets the opposite value, or nil. Every lenient run with a marker calls stepsAhead, so the scout stops at
// an unknown quantity rather than risk an endless loop. isWhole is false if it has stopped there.
func (m *machine) stepsAhead(flipped *runlog.Entry) (names []string, isWhole bool) {
	s := &scout{markerFlipped: flipped, runsToEnd: true, stopsAtUnknownQuantity: true}
	dry := m.dryRun(nil, s)
	for _, step := range s.newSteps {
		if name := runlog.BaseName(step); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names, !errors.Is(dry.fault, errQuantity)
}

// oldBranchFrom reports whether the run may already have passed a new marker, and returns the first journal index that
// may belong to the old branch. The run has passed the marker if its function has returned before, or if the journal
// has unreached steps that are not known to have been removed from the code.
func (r *Run) oldBranchFrom(marker *runlog.Entry) (index int, passed bool) {
	if r.lastUnreached() > 0 {
		ahead := r.m.explore(marker).declared
		for _, e := range r.m.log.entries[:r.lastUnreached()+1] {
			if !isStep(e) || r.declared[e.Name] != nil {
				continue
			}
			// The scout may have taken a wrong path, so an effect counts as removed only if it came before the marker.
			if ahead[e.Name] != nil || hasEffect(e) && !r.hasLeftBehind(e) {
				return e.Index, true
			}
		}
	}
	return marker.Index, r.m.hasReturned()
}

// hasLeftBehind reports whether the function has reached a step that followed e in the code that stored both.
func (r *Run) hasLeftBehind(e *runlog.Entry) bool {
	return slices.ContainsFunc(r.trail, func(o *operation) bool {
		return isStep(o.Entry) && o.LastUnreached < e.Index && e.Index < o.Index
	})
}

// lastStepBefore returns the highest journal index below limit of a step that the function has reached, or 0.
func (r *Run) lastStepBefore(limit int) (index int) {
	for _, o := range r.trail {
		if isStep(o.Entry) && o.Index < limit {
			index = max(index, o.Index)
		}
	}
	return index
}

// lacksMarker reports whether nothing shows that this code contains the marker. The steps that the function has reached
// do not show whether it has passed the marker's position, because the steps around the marker may be as new as the
// marker.
func (r *Run) lacksMarker(marker *runlog.Entry) bool {
	if r.declared[marker.Name] != nil {
		return false
	}
	// The process has seen the marker, so the code contains it. But if the build that stored the marker now takes
	// another path, the marker has been switched off.
	if !r.m.isFromThisBuild(marker) && r.m.seenMarkers.has(marker.Name) {
		return false
	}
	return !r.mayReach(marker) && !r.mayBeAboveMarker(marker)
}

// mayBeAboveMarker reports whether the function seems to be at a step that was added above the marker, and that no
// invented result gets past. That is assumed if the function has not reached the last step before the marker, and no
// dry run enters the other branch. Code that has only the other branch would enter it.
func (r *Run) mayBeAboveMarker(marker *runlog.Entry) bool {
	after, known := r.m.branchAfter(marker)
	if !known || len(marker.OtherBranch) == 0 {
		return false
	}
	var last *runlog.Entry
	for _, e := range r.m.log.entries[:after+1] {
		if isStep(e) && e.Kind != runlog.Undo { // an Undo may come before or after its step
			last = e
		}
	}
	if last == nil || r.declared[last.Name] != nil || r.mayReach(last) {
		return false
	}
	isInOtherBranch := func(name string) bool { return slices.Contains(marker.OtherBranch, runlog.BaseName(name)) }
	return !slices.ContainsFunc(r.m.predictPaths(""), func(predicted *Run) bool {
		return slices.ContainsFunc(predicted.scout.newSteps, isInOtherBranch) || slices.ContainsFunc(slices.Collect(maps.Keys(predicted.declared)), isInOtherBranch)
	})
}

// checkMarkers stops code that is about to depart from the journal, and might execute the other branch of a marker as
// well.
func (r *Run) checkMarkers() {
	if r.dry || r.lastUnreached() == 0 {
		return
	}
	for _, marker := range r.m.log.markers {
		if next := r.skippedStepAfter(marker); next != nil {
			r.abort(fmt.Errorf("%w: it has %q and then %q; a new step directly before that marker needs a marker of its own", record.ErrOtherCode, marker.Name, next.Name))
		}
	}
	r.checkBranches()
}

// skippedStepAfter returns the step that follows a marker in the journal, if the function is at the marker's position
// and is about to do something else without calling Changed. Otherwise it returns nil.
func (r *Run) skippedStepAfter(marker *runlog.Entry) *runlog.Entry {
	if r.declared[marker.Name] != nil {
		return nil
	}
	next := r.m.log.neighbour(marker, 1)
	if next == nil || r.declared[next.Name] != nil {
		return nil
	}
	if r.lacksMarker(marker) {
		if r.isAtMarker(marker) {
			return next
		}
		return nil
	}
	if r.isAtMarker(marker) && !r.mayReach(next) && r.reachesMarkerLate(marker) {
		return next
	}
	return nil
}

// isAtMarker reports whether the function has reached the last step before the marker, ignoring steps that this code
// lacks.
func (r *Run) isAtMarker(marker *runlog.Entry) bool {
	for e := r.m.log.neighbour(marker, -1); e != nil; e = r.m.log.neighbour(e, -1) {
		if r.declared[e.Name] != nil {
			return true
		}
		if r.mayReach(e) {
			return false
		}
	}
	return true
}

// reachesMarkerLate reports whether the code reaches a marker only after a step that followed the marker in the
// journal.
func (r *Run) reachesMarkerLate(marker *runlog.Entry) bool {
	ahead := r.reachable()
	asked := ahead[marker.Name]
	if asked == nil {
		return false
	}
	for _, o := range ahead {
		comesFirstNow := isStep(o.Entry) && o.index < asked.index
		if comesFirstNow && r.m.preceded(marker, o.Entry) && o.LastUnreached == 0 {
			return true
		}
	}
	return false
}

// checkBranches stops code that lacks both a marker and a step which may belong to the branch that the run has taken.
// Such code must not even wait, because it would set no timer for the steps that it does not know.
func (r *Run) checkBranches() {
	if r.dry || len(r.m.log.markers) == 0 {
		return
	}
	for _, marker := range r.m.log.markers {
		after, known := r.m.branchAfter(marker)
		if !known || after >= r.lastUnreached() || !r.lacksMarker(marker) {
			continue
		}
		for _, e := range r.m.log.entries[after+1 : r.lastUnreached()+1] {
			if isStep(e) && r.declared[e.Name] == nil && !r.mayReach(e) {
				r.abort(fmt.Errorf("%w: it has the marker %q and the %s %q, and this code comes to neither; if the step was removed, keep the call of Run.Changed, and if a step was added above the marker, give it a marker of its own", record.ErrOtherCode, marker.Name, e.Kind, e.Name))
			}
		}
	}
}

// branchAfter returns the journal index after which steps may belong to the branch that a marker has chosen. known is
// false for a false marker from release 0.3, which did not record that index.
func (m *machine) branchAfter(marker *runlog.Entry) (index int, known bool) {
	if isTrue(marker) {
		return marker.Index, true
	}
	// A marker that is false was added after the steps of the old branch.
	index = min(max(marker.After, 0), marker.Index)
	if index == marker.Index-1 && m.log.entries[index].LastUnreached > 0 {
		// Release 0.4 named the step before the marker, even if that too was added after the old branch.
		index = 0
	}
	return index, m.knowsOrder(marker)
}

// noteMissedMarkers flags each true marker that this code lacks, before the code adds to the journal. Such code is
// either older than the marker, or has only the new branch. Code with both branches later finds out which: see
// reviseMarker.
func (r *Run) noteMissedMarkers() {
	for _, marker := range r.m.log.markers {
		if isTrue(marker) && !marker.Missed && r.lacksMarker(marker) {
			r.m.log.markMissed(marker)
		}
	}
}

func (l *journal) markMissed(marker *runlog.Entry) {
	marker.Missed = true
	l.touch(marker)
}

// reviseMarker makes a missed marker false if the journal matches the old branch better.
func (r *Run) reviseMarker(marker *runlog.Entry) {
	yes, no := r.m.exploreFurthest(nil), r.m.exploreFurthest(marker)
	more := len(no.declared) - len(yes.declared)
	// Release 0.3 may have had the marker. Then a step that the journal lacks was added to the new branch since.
	lacksFewer := no.scout.added < yes.scout.added && r.m.knowsOrder(marker)
	if more > 0 || more == 0 && lacksFewer {
		marker.Value = []byte("false")
		marker.After = r.lastStepBefore(marker.Index)
		marker.OtherBranch = nil
	}
	marker.Missed = false
	r.ahead, r.aheadFilled = nil, nil
	r.m.log.touch(marker)
}
