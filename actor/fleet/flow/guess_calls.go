package flow

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// A closing lenient run withdraws only the calls that a compensation may be about. For the others, such as a
// notice that the function never awaits, the run only stops waiting, and they take effect.

// partitionCalls parts the unanswered calls into those that a compensation may be about, and the others.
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
			wasAddedAbove := undo.Skips >= call.Place
			return undo.Place < call.Place || wasAddedAbove
		})
		isAwaited := slices.ContainsFunc(paths, func(r *Run) bool { return r.hasAwaited(call) })
		// The Undo of a run that waits for this one comes before all of these calls. So in doubt they are withdrawn.
		isSentAndForgotten := seesTheEnd && !call.Withdrawn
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

// predictPathsIfNotClosing returns how the function would have gone on if the run were not closing.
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
