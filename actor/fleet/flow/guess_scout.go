package flow

import (
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// scout is the state of a dry run that finds out which entries the code can reach. Where a replay would wait or execute
// a step, a scout continues with an invented result. That may lead it down a wrong path, so it can miss entries. For
// example:
//
//	stored: Do("charge")
//	now:    Do("check"); Do("charge")
//
// A replay pauses at the new step "check". A scout passes it, and finds that the code still has "charge".
type scout struct {
	markerForcedFalse *runlog.Entry   // a marker that returns false in this dry run, or nil
	usesNonZeroValues bool            // invent non-zero results, even for steps that were added behind the run
	added             int             // how many operations the journal lacks, up to the last stored one reached
	inputs            map[string]bool // the digests of children and calls, or nil if they are not collected

	// These fields serve guess_predict.go.
	runsToEnd      bool // continue to the function's end, even after reaching all entries
	failsOpenSteps bool
	ignoredFailure string // the name of an entry whose failure the function does not see

	markerFlipped          *runlog.Entry // a marker that returns the opposite of its stored value, or nil
	stopsAtUnknownQuantity bool          // see stopAtQuantity

	// These fields mainly serve Check.
	newSteps       []string // the names of the reached steps that the journal lacks
	newStepsBehind int      // how many of newSteps came before the last stored entry reached
	misfit         error    // why the code cannot read a stored entry, whichever path has led there

	received map[string]int // how many unread messages of each name were passed; nil except in foresee
}

// collects reports whether the scout continues beyond the journal, to collect the inputs of children. s may be nil.
func (s *scout) collects() bool { return s != nil && s.inputs != nil }

// explore returns the dry run of a scout with zero values. forcedFalse is a marker that returns false, or nil.
func (m *machine) explore(forcedFalse *runlog.Entry) *Run {
	return m.dryRun(nil, &scout{markerForcedFalse: forcedFalse})
}

// exploreFurthest is like explore, but also tries non-zero values, and returns the dry run that reaches more entries.
func (m *machine) exploreFurthest(forcedFalse *runlog.Entry) *Run {
	plain := m.explore(forcedFalse)
	if len(plain.declared) == len(m.log.named) {
		return plain
	}
	filled := m.dryRun(nil, &scout{markerForcedFalse: forcedFalse, usesNonZeroValues: true})
	if len(filled.declared) > len(plain.declared) {
		return filled
	}
	return plain
}

// mayReach reports whether a scout reaches e, with either zero or non-zero values.
func (r *Run) mayReach(e *runlog.Entry) bool {
	if r.reachable()[e.Name] != nil {
		return true
	}
	if r.aheadFilled == nil {
		r.aheadFilled = r.m.dryRun(nil, &scout{usesNonZeroValues: true}).declared
	}
	return r.aheadFilled[e.Name] != nil
}

// reachable returns the operations that a scout with zero values reaches, by name. The result is cached.
func (r *Run) reachable() map[string]*operation {
	if r.ahead == nil {
		r.ahead = r.m.explore(nil).declared
	}
	return r.ahead
}

// collectInputs returns the dry run of a scout that collects the inputs of children. The result is cached.
func (r *Run) collectInputs() *Run {
	if r.collector == nil {
		r.collector = r.m.dryRun(nil, &scout{inputs: make(map[string]bool)})
	}
	return r.collector
}

// skips reports whether the function gets an invented result for o. That prevents it from waiting, and from seeing the
// error of an operation that was added behind the run. s may be nil.
func (s *scout) skips(o *operation) bool {
	if s == nil {
		return false
	}
	lacksMessage := o.Kind == runlog.Receive && (o.Open() || o.isDetached)
	if s.foresees() && lacksMessage {
		s.receive(o)
	}
	addedBehind := o.LastUnreached > 0 && o.run.lastUnreached() >= o.LastUnreached
	if o.State == runlog.Done {
		return s.usesNonZeroValues && addedBehind && o.Kind != runlog.First
	}
	return o.Open() || o.isDetached || addedBehind || o.Name == s.ignoredFailure
}

// noteNewStep is called for each operation that the journal lacks. s may be nil.
func (s *scout) noteNewStep(kind runlog.Kind, name string) {
	if s != nil && kind != runlog.Undo && kind != runlog.Change {
		s.newSteps = append(s.newSteps, name)
	}
}

var errExplored = errors.New("the scout has come to all entries")

// noteReached is called for each stored entry that the function reaches. It ends the dry run after the last one, unless
// the scout is meant to continue. s may be nil.
func (s *scout) noteReached(r *Run) {
	if s == nil || s.collects() || s.runsToEnd {
		return
	}
	s.added, s.newStepsBehind = r.unknown, len(s.newSteps)
	if len(r.declared) == len(r.m.log.named) {
		r.abort(errExplored)
	}
}
