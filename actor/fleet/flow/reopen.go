package flow

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// indexesToReopen returns the entries that a retry must reopen if a child's error has failed the run: see
// [runlog.Header.Reopens]. It returns nil if the run has failed for another reason, or if the failure has had a
// consequence that a retry cannot revert.
func (m *machine) indexesToReopen() (indexes []int) {
	r := m.run
	failedStep := r.declared[r.failedStep]
	if failedStep == nil || !r.mayRepeatChild(failedStep) || m.header.Cancelled || m.log.undos > 0 {
		return nil
	}
	for name, o := range r.declared {
		isAbandonedCall := o.Kind == runlog.Call && o.State == runlog.Cancelled && o.Event != ""
		isCancelledCandidate := o.IsCancelledChild && o.raced && !o.CancelledByFunction
		isWait := o.Kind == runlog.Sleep || o.Kind == runlog.Receive
		wasCancelledByFailure := o.State == runlog.Cancelled && (!o.raced || isWait)
		switch {
		case isAbandonedCall, isCancelledCandidate:
			return nil
		case o.CancelledByFunction:
		case r.mayRepeatChild(o), r.mayRepeat(name), wasCancelledByFailure:
			indexes = append(indexes, o.Index)
		}
	}
	slices.Sort(indexes)
	return indexes
}

// mayRepeatChild is [Run.mayRepeat] for a child.
func (r *Run) mayRepeatChild(o *operation) bool {
	hasFailed := o.Kind == runlog.Child && o.State == runlog.Failed && o.Child != ""
	isLastSeen := o.seenAt == 0 || o.seenAt == len(r.declared)
	return hasFailed && isLastSeen && !o.raced && !o.CancelledByFunction
}

// continueAfterReopen reverts the failure's display in the first turn after an operator has reopened the entries in
// [runlog.Header.Reopens]. Any event may start that turn, including the end of a child.
func (m *machine) continueAfterReopen() error {
	if m.header.Reopens == nil {
		return nil
	}
	m.header.Reopens = nil
	return m.revertDisplay()
}
