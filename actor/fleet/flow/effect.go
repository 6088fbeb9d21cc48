package flow

import (
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/internal/runlog"
)

// Exec writes to the application's own tables with the run's next commit, exactly once: see [fleet.Step.Exec].
// The journal keeps it under name, as it does a step. The next step sees the write. If the database refuses it,
// the run's event is retried, and parks the run after its last attempt. To act on that error instead, use
// [fleet.Exec] in a step.
//
// Exec and [Run.Publish] also work in a run that was cancelled.
func (r *Run) Exec(name, sql string, args ...any) {
	r.once(runlog.Exec, name, func(s *effects.Step) { s.Exec(sql, args...) })
}

// Publish hands data to a publisher of the fleet with the run's next commit, exactly once: see
// [fleet.Fleet.Publisher]. The journal keeps it under name, as it does a step.
func (r *Run) Publish(name, target string, data any) {
	r.once(runlog.Publish, name, func(s *effects.Step) { s.Publish(target, data) })
}

// once adds something to the commit that stores its entry as done.
func (r *Run) once(kind runlog.Kind, name string, add func(*effects.Step)) {
	o, _ := r.declare(kind, name)
	if o.State == runlog.Done || o.isDetached || r.dry {
		return
	}
	r.require(string(kind), o.Name, r.m.turn.Ask(r.m.keyPrefix+o.Name, add))
	r.m.log.succeed(o.Entry, nil)
}

// isOwed reports whether entries of a kind take effect also in a run that is cancelled or has failed.
func isOwed(kind runlog.Kind) bool {
	return kind == runlog.Undo || kind == runlog.Exec || kind == runlog.Publish
}
