package flow

import (
	"errors"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// How a lenient run treats a call can depend on what its function is going to do. This file predicts that with dry
// runs, which continue to the function's end with invented results. They see some of its paths, and may miss others.
// For example:
//
//	if Do("check") { Answer("approve") }
//
// While "check" is open, the dry run with zero values misses the Answer, and the one with non-zero values reaches it.

// predictPaths returns two dry runs in which all future operations succeed: one with zero values, and one with non-zero
// values. Both ignore the failure of the entry named ignoredFailure, unless that is "".
func (m *machine) predictPaths(ignoredFailure string) []*Run {
	return []*Run{
		m.dryRun(nil, &scout{runsToEnd: true, ignoredFailure: ignoredFailure}),
		m.dryRun(nil, &scout{runsToEnd: true, ignoredFailure: ignoredFailure, usesNonZeroValues: true}),
	}
}

// predictPathAfterFailure returns a dry run in which the open steps fail permanently.
func (m *machine) predictPathAfterFailure() *Run {
	return m.dryRun(nil, &scout{runsToEnd: true, failsOpenSteps: true, usesNonZeroValues: true})
}

// inventedFailure returns the error that a scout with failsOpenSteps gives the function for o, or nil. s may be nil.
func (s *scout) inventedFailure(o *operation) error {
	if s == nil || !s.failsOpenSteps || o.Kind != runlog.Step || !o.Open() {
		return nil
	}
	last := o.Error
	if last == nil {
		last = runlog.NewError(errors.New("the step has failed"))
	}
	return &StepError{Step: o.Name, Attempts: o.Attempts, Err: &storedError{last, o}}
}

// inventedWinner returns the index that the function gets from a [First] whose outcome the scout skips. s may be nil.
func (s *scout) inventedWinner(race *operation, candidates int) (index int, invents bool) {
	if s == nil || !s.runsToEnd || !s.skips(race) {
		return 0, false
	}
	if s.usesNonZeroValues {
		return candidates - 1, true
	}
	return 0, true
}

// hasPanicked reports whether a dry run has ended in a panic, which an invented value can cause. The code after the
// panic is then unknown.
func (r *Run) hasPanicked() bool {
	_, panicked := errors.AsType[*actor.PanicError](r.fault)
	return panicked
}

// hasSucceeded reports whether the function of a dry run has returned without an error.
func (r *Run) hasSucceeded() bool { return r.result != nil && r.failure == nil || r.next != nil }

// noteAwaited records that the function of a dry run waits for o, alone or together with other operations.
func (o *operation) noteAwaited() {
	if o.run.dry {
		o.isAwaited = true
	}
}

// hasAwaited reports whether the function of a dry run has waited for e.
func (r *Run) hasAwaited(e *runlog.Entry) bool {
	o := r.declared[e.Name]
	return o != nil && o.isAwaited
}
