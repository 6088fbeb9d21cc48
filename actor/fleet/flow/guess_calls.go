package flow

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// A closing lenient run withdraws only the calls that a compensation might undo. It stops waiting for the others, which
// still take effect. For example:
//
//	Call("notify"); Undo("refund"); Call("charge").Await()
//
// If the run is cancelled while both calls are unanswered, it withdraws "charge", and "notify" is still handled.

// partitionCalls divides unanswered calls into the calls that a compensation might undo, and the rest.
func (m *machine) partitionCalls(calls []*runlog.Entry) (withdrawn, left []*runlog.Entry) {
	if len(calls) == 0 || !m.mayCompensate() {
		return nil, calls
	}
	undos := slices.DeleteFunc(slices.Clone(m.log.entries), func(e *runlog.Entry) bool { return e.Kind != runlog.Undo || e.Final })
	paths := m.predictPathsIfNotClosing()
	seesTheEnd := slices.ContainsFunc(paths, (*Run).hasSucceeded)
	paths = append(paths, m.dryRun(nil, nil))
	for _, call := range calls {
		followsUndo := slices.ContainsFunc(undos, func(undo *runlog.Entry) bool {
			wasAddedAbove := undo.LastUnreached >= call.Index
			return undo.Index < call.Index || wasAddedAbove
		})
		isAwaited := slices.ContainsFunc(paths, func(r *Run) bool { return r.hasAwaited(call) })
		// If another run waits for this one, that run's Undo precedes all these calls. So when in doubt, withdraw them.
		isSentAndForgotten := seesTheEnd && !call.CancelledByFunction
		mayFollowCallersUndo := m.turn.Calls.ServesAnother() && !isSentAndForgotten
		if followsUndo || isAwaited || mayFollowCallersUndo {
			withdrawn = append(withdrawn, call)
		} else {
			left = append(left, call)
		}
	}
	if len(left) > 0 {
		m.process.Log.Warn("flow: a call may take effect after its run's compensations, since release 0.12 or earlier has begun the run",
			"definition", m.name, "execution", m.id, "call", left[0].Name, "callee", left[0].Child, "calls", len(left))
	}
	return withdrawn, left
}

// predictPathsIfNotClosing returns dry runs that show how the function would have continued if the run were not
// closing.
func (m *machine) predictPathsIfNotClosing() []*Run {
	if m.functionHasFailed() {
		return m.predictPaths(m.run.failedStep)
	}
	return m.predictPaths("")
}

func (m *machine) functionHasFailed() bool { return m.run != nil && m.run.failure != nil }

// mayCompensate reports whether a compensation could follow the run's calls. The run may have registered a
// compensation, its function may register one after the replies, or a parent or calling run may compensate.
func (m *machine) mayCompensate() bool {
	if m.log.undos > 0 || m.turn.Calls.ServesAnother() {
		return true
	}
	if m.functionHasFailed() {
		return false
	}
	ahead := m.dryRun(nil, &scout{inputs: make(map[string]bool)})
	return ahead.compensates || ahead.hasPanicked()
}
