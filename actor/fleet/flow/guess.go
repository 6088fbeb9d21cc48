package flow

import (
	"bytes"
	"errors"
	"slices"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// A run that release 0.12 or earlier has begun without a version is lenient: its replay may skip entries of its
// journal. To distinguish a harmless skip from a harmful one, the files guess_*.go make dry runs: they call the
// function with invented results, and record which entries it reaches. Any such guess is wrong for some program, and
// stored runs rely on each guess as it is. So their behaviour is frozen. A worker makes no guesses for other runs.
//
//	guess_scout.go    which entries the code can still reach
//	guess_predict.go  what the function is going to do
//	guess_invent.go   the invented results for both
//	guess_marker.go   whether code is older or newer than a marker
//	guess_path.go     whether the uses of a repeated name have shifted
//	guess_build.go    whether children are mixed up, or steps left out
//	guess_undo.go     the compensations that new code no longer reaches
//	guess_calls.go    which calls a closing run withdraws
//	guess_answers.go  whether a question's call can still be answered

// isCatchingUp reports whether the function is waiting for a step that a deployment has added above the run's position.
// The function's display is then out of date, and storing it would revert a status that callers have already seen.
func (r *Run) isCatchingUp() bool {
	o := r.awaited
	hasDisplay := r.shown != nil || len(r.labels) > 0
	if !hasDisplay || o == nil || o.Kind != runlog.Step {
		return false
	}
	if o.LastUnreached == 0 || r.lastUnreached() == 0 {
		return false
	}
	// The unreached steps may instead have been removed from the code. In that case the run is making new progress.
	ahead := r.reachable()
	return slices.ContainsFunc(r.m.log.entries[:o.LastUnreached+1], func(e *runlog.Entry) bool {
		return isStep(e) && r.declared[e.Name] == nil && ahead[e.Name] != nil
	})
}

// reaches reports whether a scout reaches all operations in trail.
func (m *machine) reaches(trail []*operation) bool {
	ahead := m.explore(nil).declared
	return !slices.ContainsFunc(trail, func(o *operation) bool { return ahead[o.Name] == nil })
}

// stopUnlessRecovered parks the run if the panic at site, a file and line, will end the function. The stack does not
// show whether the panic will be recovered, but a dry run does.
func (r *Run) stopUnlessRecovered(site string) {
	fault := r.m.dryRun(nil, nil).fault
	if panicked, ok := errors.AsType[*actor.PanicError](fault); ok && bytes.Contains(panicked.Stack, []byte(site)) {
		r.abort(fault)
	}
}

// reportSkip logs a run whose function continues with next, although it has not reached a stored step. Such a run may
// repeat or miss work, so the log counts each one, but only once for each deployment.
func (r *Run) reportSkip(next string) {
	m, index := r.m, r.lastUnreached()
	inWorker := m.ctx != nil
	if index == 0 || m.skipReported || r.dry || !inWorker {
		return
	}
	m.skipReported = true
	wasReported := slices.ContainsFunc(m.log.entries, func(e *runlog.Entry) bool {
		skipsInThisBuild := e.LastUnreached > 0 && m.isFromThisBuild(e)
		return isStep(e) && (e.LastUnreached == index || skipsInThisBuild)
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
