package flow

import (
	"errors"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// What a run does about a call can depend on what its function is going to do. This file finds that out as far as dry
// runs can: they go on to the function's end with invented results, so they see some of its ways and may miss others.

// predictPaths returns two such dry runs, in which all that is to come succeeds: one with zero values, and one with others.
// They also overlook the failure of the entry named spared, unless that is "".
func (m *machine) predictPaths(ignoredFailure string) []*Run {
	return []*Run{
		m.dryRun(nil, &scout{runsToEnd: true, ignoredFailure: ignoredFailure}),
		m.dryRun(nil, &scout{runsToEnd: true, ignoredFailure: ignoredFailure, usesNonZeroValues: true}),
	}
}

// predictPathAfterFailure returns a dry run in which the open steps fail for good.
func (m *machine) predictPathAfterFailure() *Run {
	return m.dryRun(nil, &scout{runsToEnd: true, failsOpenSteps: true, usesNonZeroValues: true})
}

// inventedFailure returns the error that the function gets for an operation, or nil. s may be nil.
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

// inventedWinner returns the index that the function gets from a [First] whose outcome it skips. s may be nil.
func (s *scout) inventedWinner(race *operation, candidates int) (index int, invents bool) {
	if s == nil || !s.runsToEnd || !s.skips(race) {
		return 0, false
	}
	if s.usesNonZeroValues {
		return candidates - 1, true
	}
	return 0, true
}

// hasPanicked reports whether a dry run has ended so, as an invented value may make it. The code behind the panic is unknown.
func (r *Run) hasPanicked() bool {
	_, panicked := errors.AsType[*actor.PanicError](r.fault)
	return panicked
}

// hasSucceeded reports whether the function of a dry run has returned without an error.
func (r *Run) hasSucceeded() bool { return r.result != nil && r.failure == nil || r.next != nil }

// noteAwaited notes that the function of a dry run waits for an operation, alone or beside others.
func (o *operation) noteAwaited() {
	if o.run.dry {
		o.isAwaited = true
	}
}

// hasAwaited reports whether the function of a dry run has come to wait for an entry.
func (r *Run) hasAwaited(e *runlog.Entry) bool {
	o := r.declared[e.Name]
	return o != nil && o.isAwaited
}
