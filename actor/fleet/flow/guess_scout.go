package flow

import (
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// scout is the state of a dry run that finds out which entries the code can come to. Where a replay would
// wait or execute a step, it goes on with a zero value. That may lead it astray, so it can miss entries.
type scout struct {
	markerForcedFalse *runlog.Entry   // a marker that it takes for false, or nil
	usesNonZeroValues bool            // it invents other values than zero, also for the steps that were added behind the run
	added             int             // operations that the journal lacks, before the last that it has
	inputs            map[string]bool // the digests of children, if it collects those

	// See guess_predict.go.
	runsToEnd      bool   // it goes on to the function's end
	failsOpenSteps bool   // the open steps fail
	ignoredFailure string // the name of an entry whose failure it overlooks

	markerFlipped          *runlog.Entry // a marker to which it gives the other answer, or nil
	stopsAtUnknownQuantity bool          // it stops where it would have to invent a quantity

	// For Check.
	newSteps       []string // the steps that the journal lacks
	newStepsBehind int      // how many of those came before the last entry that it has
	misfit         error    // a stored entry that the code cannot read, whatever has led to it

	received map[string]int // how many unread messages of each name it has passed, if it foresees
}

// collects reports whether it goes on beyond the journal, to see the inputs of children. s may be nil.
func (s *scout) collects() bool { return s != nil && s.inputs != nil }

func (m *machine) explore(forcedFalse *runlog.Entry) *Run {
	return m.dryRun(nil, &scout{markerForcedFalse: forcedFalse})
}

// exploreFurthest is explore by the scout that comes to more entries.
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

// mayReach reports whether a scout comes to an entry, with zero values or with others.
func (r *Run) mayReach(e *runlog.Entry) bool {
	if r.reachable()[e.Name] != nil {
		return true
	}
	if r.aheadFilled == nil {
		r.aheadFilled = r.m.dryRun(nil, &scout{usesNonZeroValues: true}).declared
	}
	return r.aheadFilled[e.Name] != nil
}

// reachable returns the operations that a scout comes to, by name.
func (r *Run) reachable() map[string]*operation {
	if r.ahead == nil {
		r.ahead = r.m.explore(nil).declared
	}
	return r.ahead
}

// collectInputs returns the dry run of a scout that collects.
func (r *Run) collectInputs() *Run {
	if r.collector == nil {
		r.collector = r.m.dryRun(nil, &scout{inputs: make(map[string]bool)})
	}
	return r.collector
}

// skips reports whether the function is kept from waiting for an operation, or from seeing the error of
// one that was added behind the run. s may be nil.
func (s *scout) skips(o *operation) bool {
	if s == nil {
		return false
	}
	lacksMessage := o.Kind == runlog.Receive && (o.Open() || o.isDetached)
	if s.foresees() && lacksMessage {
		s.receive(o)
	}
	addedBehind := o.Skips > 0 && o.run.lastUnreached() >= o.Skips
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

// noteReached is called for each entry that the function comes to. s may be nil.
func (s *scout) noteReached(r *Run) {
	if s == nil || s.collects() || s.runsToEnd {
		return
	}
	s.added, s.newStepsBehind = r.unknown, len(s.newSteps)
	if len(r.declared) == len(r.m.log.named) {
		r.abort(errExplored)
	}
}
