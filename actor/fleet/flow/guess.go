package flow

import (
	"bytes"
	"errors"
	"slices"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// A run that release 0.12 or earlier has begun without a version is lenient: its replay may skip entries of its journal.
// To tell a harmless skip from a harmful one, the files guess_*.go call the function on invented values, and look where
// it goes. Any such guess is wrong for some program, and stored runs rely on each of them as it is. So they are frozen.
// A worker makes none of them for other runs.
//
//	guess_scout.go    which entries the code can still reach
//	guess_predict.go  what the function is going to do
//	guess_invent.go   the values for both
//	guess_marker.go   whether code is older or newer than a marker
//	guess_path.go     whether the uses of a repeated name have shifted
//	guess_build.go    whether children are mixed up, or steps left out
//	guess_undo.go     the compensations that new code no longer reaches
//	guess_calls.go    which calls a closing run withdraws
//	guess_answers.go  whether a question's call waits in vain

// isCatchingUp reports whether the function waits for a step that a deployment has added above the place where the run
// stands. The display of that moment is out of date, and would take back a status that callers have already seen.
func (r *Run) isCatchingUp() bool {
	o := r.awaited
	hasDisplay := r.shown != nil || len(r.labels) > 0
	if !hasDisplay || o == nil || o.Kind != runlog.Step {
		return false
	}
	if o.Skips == 0 || r.lastUnreached() == 0 {
		return false
	}
	// The steps that the function has not come to may also have been removed. Then the run is moving on.
	ahead := r.reachable()
	return slices.ContainsFunc(r.m.log.entries[:o.Skips+1], func(e *runlog.Entry) bool {
		return isStep(e) && r.declared[e.Name] == nil && ahead[e.Name] != nil
	})
}

// reaches reports whether the code can come to all these operations.
func (m *machine) reaches(trail []*operation) bool {
	ahead := m.explore(nil).declared
	return !slices.ContainsFunc(trail, func(o *operation) bool { return ahead[o.Name] == nil })
}

// stopUnlessRecovered parks the run if the panic at a line will end the function. The stack does not tell, but a dry run does.
func (r *Run) stopUnlessRecovered(site string) {
	fault := r.m.dryRun(nil, nil).fault
	if panicked, ok := errors.AsType[*actor.PanicError](fault); ok && bytes.Contains(panicked.Stack, []byte(site)) {
		r.abort(fault)
	}
}

// reportSkip names a run whose function goes on to something new, although it has not come to a stored step. Each such
// run may repeat or miss work, so each is counted in the log, but only once for a deployment.
func (r *Run) reportSkip(next string) {
	m, index := r.m, r.lastUnreached()
	inWorker := m.ctx != nil
	if index == 0 || m.skipReported || r.dry || !inWorker {
		return
	}
	m.skipReported = true
	wasReported := slices.ContainsFunc(m.log.entries, func(e *runlog.Entry) bool {
		skipsInThisBuild := e.Skips > 0 && m.isFromThisBuild(e)
		return isStep(e) && (e.Skips == index || skipsInThisBuild)
	})
	if wasReported || m.hasReturned() {
		return
	}
	skipped := r.firstUnreached()
	cause := "the code has changed"
	if m.isFromThisBuild(skipped) {
		cause = outsideSteps
	}
	m.turn.Worker.LeavesPath(skipped.Name, next, cause)
}
