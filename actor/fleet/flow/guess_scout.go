package flow

import (
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// scout is the state of a dry run that finds out which entries the code can come to. Where a replay would
// wait or execute a step, it goes on with a zero value. That may lead it astray, so it can miss entries.
type scout struct {
	denied *runlog.Entry   // a marker that it takes for false, or nil
	fills  bool            // it invents other values than zero, also for the steps that were added behind the run
	added  int             // operations that the journal lacks, before the last that it has
	inputs map[string]bool // the digests of children, if it collects those

	// See guess_roam.go.
	roams  bool   // it goes on to the function's end
	fails  bool   // the open steps fail
	spared string // the name of an entry whose failure it overlooks

	flipped *runlog.Entry // a marker to which it gives the other answer, or nil
	wary    bool          // it stops where it would have to invent a quantity

	// For Check.
	passed []string // the steps that the journal lacks
	behind int      // how many of those came before the last entry that it has
	misfit error    // a stored entry that the code cannot read, whatever has led to it

	received map[string]int // how many unread messages of each name it has passed, if it foresees
}

// collects reports whether it goes on beyond the journal, to see the inputs of children. s may be nil.
func (s *scout) collects() bool { return s != nil && s.inputs != nil }

func (m *machine) explore(denied *runlog.Entry) *Run { return m.dryRun(nil, &scout{denied: denied}) }

// exploreFurthest is explore by the scout that comes to more entries.
func (m *machine) exploreFurthest(denied *runlog.Entry) *Run {
	plain := m.explore(denied)
	if len(plain.declared) == len(m.log.named) {
		return plain
	}
	filled := m.dryRun(nil, &scout{denied: denied, fills: true})
	if len(filled.declared) > len(plain.declared) {
		return filled
	}
	return plain
}

// mayComeTo reports whether a scout comes to an entry, with zero values or with others.
func (r *Run) mayComeTo(e *runlog.Entry) bool {
	if r.lookAhead()[e.Name] != nil {
		return true
	}
	if r.aheadFilled == nil {
		r.aheadFilled = r.m.dryRun(nil, &scout{fills: true}).declared
	}
	return r.aheadFilled[e.Name] != nil
}

// lookAhead returns the operations that a scout comes to, by name.
func (r *Run) lookAhead() map[string]*operation {
	if r.ahead == nil {
		r.ahead = r.m.explore(nil).declared
	}
	return r.ahead
}

// lookAtInputs returns the dry run of a scout that collects.
func (r *Run) lookAtInputs() *Run {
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
		return s.fills && addedBehind && o.Kind != runlog.First
	}
	return o.Open() || o.isDetached || addedBehind || o.Name == s.spared
}

// pass is called for each operation that the journal lacks. s may be nil.
func (s *scout) pass(kind runlog.Kind, name string) {
	if s != nil && kind != runlog.Undo && kind != runlog.Change {
		s.passed = append(s.passed, name)
	}
}

var errExplored = errors.New("the scout has come to all entries")

// note is called for each entry that the function comes to. s may be nil.
func (s *scout) note(r *Run) {
	if s == nil || s.collects() || s.roams {
		return
	}
	s.added, s.behind = r.unknown, len(s.passed)
	if len(r.declared) == len(r.m.log.named) {
		r.abort(errExplored)
	}
}
