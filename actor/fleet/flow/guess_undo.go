package flow

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// A compensation is a closure, which exists only if the function reaches its Undo. After a deployment the function may
// return earlier, with the error of an added step. For example:
//
//	stored: Undo("refund"); Do("charge")
//	now:    Do("check"); Undo("refund"); Do("charge")
//
// If "check" fails, the function never registers "refund". This file finds such compensations with a dry run in which
// the added steps seem to succeed.
//
// The compensations are used only if the dry run had to invent no result. Otherwise the blocking steps are reopened, as
// by an operator's retry, provided that the function has declared nothing since their errors.

// undoSearch is the state of a dry run that searches for compensations which the function has not registered.
type undoSearch struct {
	missing  []*runlog.Entry // the compensations not found yet, in the journal's order
	skipped  []*operation    // the operations whose errors were hidden from the function
	invented bool            // the function got a zero value for a result
}

// skips reports whether the error of o is hidden from the function. An error from before the missing Undo was
// registered is not hidden, because it is part of the path to that Undo. s may be nil.
func (s *undoSearch) skips(o *operation, hasResult bool) bool {
	if s == nil || len(s.missing) == 0 {
		return false
	}
	failedLater := o.State == runlog.Failed && o.Index >= s.missing[0].Index
	if o.State != runlog.Cancelled && !failedLater {
		return false
	}
	s.skipped, s.invented = append(s.skipped, o), s.invented || hasResult
	return true
}

// found records that the function has registered undo. The function continues even after the last missing Undo, because
// it may still set variables that the compensations read. s may be nil.
func (s *undoSearch) found(undo *operation) {
	if s != nil {
		s.missing = slices.DeleteFunc(s.missing, func(e *runlog.Entry) bool { return e == undo.Entry })
	}
}

// missingUndos returns the open compensations in the journal that the function has not registered in this replay.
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

// recoverUndos adds the missing compensations to a function that has returned an error. If it returns false, the run
// must be parked or replayed.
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

// reopen lets the steps that block the path to an Undo run again, and reports whether there are any. A cancelled step
// runs again at once. A failed step parks the run until an operator retries it.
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

// warnOfMissedResults logs a run that compensates although its function has returned before a step that took effect. We
// cannot see which variables a compensation reads. Parking every such run would also stop correct programs, so we only
// log. A dry run cannot supply the variables either: its compensations would not see the function's error.
func (m *machine) warnOfMissedResults() {
	r := m.run
	undo := slices.IndexFunc(r.undos, func(o *operation) bool { return o.run == r && o.Open() })
	missed := slices.IndexFunc(m.log.entries, func(e *runlog.Entry) bool { return hasEffect(e) && r.declared[e.Name] == nil })
	if undo >= 0 && missed >= 0 {
		m.process.Log.Warn("flow: a run has returned before a step that it has stored, so its compensations read zero from variables that are set there; check what they have undone",
			"definition", m.name, "execution", m.id, "compensation", r.undos[undo].Name, "step", m.log.entries[missed].Name)
	}
}
