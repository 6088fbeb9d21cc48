package runlog

import (
	"cmp"
	"slices"
)

// IsUnusedUndo reports whether an entry is a compensation that has not begun.
func (e *Entry) IsUnusedUndo() bool {
	untouched := e.State == Waiting && e.Attempts == 0 && e.Due == 0
	return e.Kind == Undo && untouched
}

// IsInBackoff reports whether an entry has failed, and waits for its next attempt.
func (e *Entry) IsInBackoff() bool { return e.State == Waiting && e.Error != nil }

// IsAwaited reports whether the run may be waiting for an entry.
func (e *Entry) IsAwaited() bool {
	if e.Kind == Message || e.Kind == First {
		return false
	}
	return e.Open() && !e.IsUnusedUndo()
}

// ByRelevance returns a run's entries, sorted so that the first ones best explain the run's state.
func (h *Header) ByRelevance(entries []*Entry) []*Entry {
	failed := h.FailedStep(entries)
	rank := func(e *Entry) int {
		return slices.Index([]bool{e.State == Parked, e.IsInBackoff(), e.State == Running, e.IsAwaited(), e == failed, true}, true)
	}
	return slices.SortedFunc(slices.Values(entries), func(a, b *Entry) int { return cmp.Or(rank(a)-rank(b), b.Index-a.Index) })
}

// FailedStep returns the step whose error the function has returned, or else the last step that failed before the run
// did. It returns nil if there is none.
func (h *Header) FailedStep(entries []*Entry) (last *Entry) {
	for _, e := range entries {
		isFailedStep := e.State == Failed && e.Kind != Message && !e.CancelledByFunction
		followsFailure := e.IsCancelledChild && h.Closed != 0 && e.Ended >= h.Closed
		if h.Failure != nil && isFailedStep && !followsFailure {
			last = e
			if e.Name == h.RetryFrom {
				break
			}
		}
	}
	return last
}
