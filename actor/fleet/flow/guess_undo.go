package flow

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// A compensation is a closure, which exists only if the function comes as far as its Undo. After a
// deployment it may return earlier, with the error of a step that was added. This file finds such
// compensations by a dry run in which those steps seem to succeed.
//
// What the dry run finds is used only if it had to invent no result on the way. Otherwise the steps in the way are
// reopened, as by an operator's retry, provided that the function has begun nothing since.

// undoSearch is the state of that dry run.
type undoSearch struct {
	missing  []*runlog.Entry // in the journal's order
	skipped  []*operation
	invented bool // the function got a zero value for a result
}

// skips reports whether the function is kept from seeing an operation's error. One that failed before the
// missing Undo was registered lies on the way to it. s may be nil.
func (s *undoSearch) skips(o *operation, hasResult bool) bool {
	if s == nil || len(s.missing) == 0 {
		return false
	}
	failedLater := o.State == runlog.Failed && o.Place >= s.missing[0].Place
	if o.State != runlog.Cancelled && !failedLater {
		return false
	}
	s.skipped, s.invented = append(s.skipped, o), s.invented || hasResult
	return true
}

// found notes an Undo. The function goes on even after the last, since it may yet set variables that the
// compensations read. s may be nil.
func (s *undoSearch) found(undo *operation) {
	if s != nil {
		s.missing = slices.DeleteFunc(s.missing, func(e *runlog.Entry) bool { return e == undo.Entry })
	}
}

// missingUndos returns the compensations that the run owes, and that its function has not registered.
func (m *machine) missingUndos() (missing []*runlog.Entry) {
	if len(m.run.undos) == m.log.undos {
		return nil
	}
	for _, e := range m.log.entries {
		if e.Kind == runlog.Undo && e.Open() && m.run.declared[e.Name] == nil {
			missing = append(missing, e)
		}
	}
	return missing
}

// recoverUndos completes the compensations of a function that has returned an error. If it reports false,
// the run is to be parked or replayed.
func (m *machine) recoverUndos() bool {
	missing := m.missingUndos()
	if len(missing) == 0 {
		return true
	}
	r, search := m.run, &undoSearch{missing: slices.Clone(missing)}
	dry := m.dryRun(search, nil)
	switch reached := len(search.missing) == 0; {
	case reached && !search.invented: // a compensation must never act on an invented result
		for _, e := range missing {
			undo := dry.declared[e.Name]
			r.declared[e.Name], r.undos = undo, append(r.undos, undo)
		}
		return true
	case reached && m.reopen(search.skipped, missing[0]):
		return false
	}
	why := "the code did not register it again"
	if r.failedStep != "" {
		why += fmt.Sprintf(" and returned after the error of %q; restore the Undo, or put what was added before it under Run.Changed", r.failedStep)
	}
	m.parkErr = fleet.Permanent(fmt.Errorf("step %q: the run has to be compensated, but %s", missing[0].Name, why))
	return false
}

// reopen lets the steps that are in the way of an Undo run again, and reports whether there are any:
// cancelled ones at once, and failed ones when an operator says so.
func (m *machine) reopen(blockers []*operation, undo *runlog.Entry) (reopened bool) {
	for _, o := range blockers {
		if !m.run.mayRepeat(o.Name) {
			continue
		}
		failed := o.State == runlog.Failed
		m.log.resetAttempts(o.Entry)
		if failed {
			m.log.set(o.Entry, runlog.Parked)
			m.parkErr = fleet.Permanent(fmt.Errorf("step %q was added before %q, which may need its result: %s", o.Name, undo.Name, o.Error.Text))
		}
		reopened, m.unsaved = true, true
	}
	if reopened && m.parkErr == nil {
		m.run = nil
	}
	return reopened
}

// warnOfMissedResults names each run that compensates although its function has returned before a step that took effect.
// We cannot see which variables a compensation reads. Parking every such run would also stop correct programs, so we
// only log. A dry run cannot supply the variables either: its compensations would not see the function's error.
func (m *machine) warnOfMissedResults() {
	r := m.run
	undo := slices.IndexFunc(r.undos, func(o *operation) bool { return o.run == r && o.Open() })
	missed := slices.IndexFunc(m.log.entries, func(e *runlog.Entry) bool { return hasEffect(e) && r.declared[e.Name] == nil })
	if undo >= 0 && missed >= 0 {
		m.process.Log.Warn("flow: a run has returned before a step that it has stored, so its compensations read zero from variables that are set there; check what they have undone",
			"definition", m.name, "execution", m.id, "compensation", r.undos[undo].Name, "step", m.log.entries[missed].Name)
	}
}
