package flow

import (
	"errors"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// Exec writes to the application's own tables with the run's next commit, exactly once: see [fleet.Step.Exec]. The
// journal records the write under name, as it does a step. The next step sees the write. If the database rejects the
// statement, the commit is retried, and the run is parked after the last attempt. To handle that error yourself, use
// [fleet.Exec] in a step.
//
// Exec and [Run.Publish] also work in a cancelled run. If you cancel a run whose SQL the database keeps rejecting,
// the run drops the calls of Exec and Publish since its last commit, and compensates. It ends as cancelled even if
// its function returns nil. The journal and the log name what was dropped.
//
// If the workflow function calls Exec or Publish after it has received [ErrCancelled], those calls count as
// compensations, and are retried when they fail. If they keep failing and the run is parked, a second
// [fleet.Fleet.Cancel] drops them.
//
// Consecutive calls of Exec share a commit with each other, but never with a step's statements. Each step's
// statements get their own commit. So if parallel steps write to the database, their commits happen one after the
// other.
func (r *Run) Exec(name, sql string, args ...any) {
	r.addEffect(runlog.Exec, name, func(s *effects.Step) { s.Exec(sql, args...) })
}

// Publish hands data to a publisher of the fleet with the run's next commit, exactly once: see
// [fleet.Fleet.Publisher]. The journal records the call under name, as it does a step.
func (r *Run) Publish(name, target string, data any) {
	r.addEffect(runlog.Publish, name, func(s *effects.Step) { s.Publish(target, data) })
}

// addEffect implements Exec and Publish. add puts the effect into the same commit that marks its journal entry as done,
// so a replay cannot repeat the effect. A cancelled run may drop an effect that the database refuses: see [Run.Exec].
func (r *Run) addEffect(kind runlog.Kind, name string, add func(*effects.Step)) {
	o, _ := r.declare(kind, name)
	if o.State == runlog.Done || o.isDetached || r.dry {
		return
	}
	m, group := r.m, r.effectsGroup()
	if o.State == runlog.Failed {
		r.lacksEffect = true
		return
	}
	if m.header.Cancelled && (m.header.Omits == group || m.header.Omits == runlog.AllEffects) {
		r.omit(o, errRefusedCommit)
		return
	}
	err := m.turn.Steps.Ask(m.keyPrefix+o.Name, add)
	mayOmit := group == runlog.ForwardEffects || m.wasParked || m.header.CancelledTwice
	omitsIfRefused := m.header.Cancelled && mayOmit
	if err != nil && omitsIfRefused {
		m.header.Omits = group // later effects may depend on this one
		r.omit(o, err)
		return
	}
	r.require(string(kind), o.Name, err)
	m.log.succeed(o.Entry, nil)
	if omitsIfRefused && kind == runlog.Exec && m.header.OmitsIfRefused == runlog.NoEffects {
		m.header.OmitsIfRefused = group
	}
}

// saveSQLOfStep commits a step's pending statements before the function adds an effect, because the run's own SQL must
// not run under that step's settings. It also commits before a Publish, which must share a commit with an Exec that
// follows it.
func (r *Run) saveSQLOfStep() {
	m := r.m
	if !m.turn.Steps.HasSQLOfStep() {
		return
	}
	m.saveErr = m.save()
	// The function's reaction to the step's outcome must still be stored before the run waits.
	m.unsaved = true
	if m.saveErr != nil {
		r.abort(m.saveErr)
	}
}

var errRefusedCommit = errors.New("the run was cancelled, and this or an effect beside it was refused")

// effectsGroup returns the narrowest group that includes an effect which the function adds now. Once the function has
// received ErrCancelled, its effects count as compensations, which only AllEffects includes.
func (r *Run) effectsGroup() runlog.Effects {
	last := r.declared[r.failedStep] // a child that was cancelled with the run has the state Failed
	if r.sawCancel {
		return runlog.AllEffects
	}
	hasOwnError := last != nil && !last.CancelledByFunction && last.Error != nil
	if hasOwnError && errors.Is(last.Error, ErrCancelled) {
		return runlog.AllEffects
	}
	return runlog.ForwardEffects
}

// omit records an effect of a cancelled run as failed, so that the run continues without it.
func (r *Run) omit(o *operation, why error) {
	r.lacksEffect = true
	r.m.log.fail(o.Entry, runlog.NewError(why))
	r.m.turn.Worker.Warn("an Exec or Publish of a cancelled run was refused, so the run continues without it", fmt.Errorf("%s %q: %w", o.Kind, o.Name, why))
}

// runsWhileClosing reports whether entries of this kind take effect even in a run that is cancelled or has failed.
func runsWhileClosing(kind runlog.Kind) bool {
	return kind == runlog.Undo || kind == runlog.Exec || kind == runlog.Publish
}
