package flow

import (
	"maps"

	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// What a step has emitted is taken back if the step comes to nothing. That happens before the commit which stores its
// end, so a crash in between repeats it.

// takeChanged returns the entries for the next commit.
func (m *machine) takeChanged() []*runlog.Entry {
	m.voidEndedSteps()
	return m.log.takeChanged()
}

// voidEndedSteps takes back the entries of the steps that have come to nothing since the last commit.
func (m *machine) voidEndedSteps() {
	var voids []stream.Void
	for _, e := range m.log.changed {
		if mustBeVoided(e, m.header.Cancelled) {
			mayContinue := m.run == nil || m.run.mayRepeat(e.Name)
			voids = append(voids, voidOf(m.keyPrefix, e, mayContinue))
		}
	}
	if len(voids) > 0 {
		invoke.CallOf(m.ctx).TakeBack(voids...)
	}
}

// voidOf selects the entries of a step. If a retry of the run may go on with it, the pages before its cursors stay.
func voidOf(keyPrefix string, step *runlog.Entry, mayContinue bool) stream.Void {
	v := stream.Void{Key: keyPrefix + step.KeySuffix()}
	cursors := maps.Clone(step.Cursors)
	delete(cursors, record.SendsCursor)
	delete(cursors, record.KeptByCursors)
	if mayContinue && len(cursors) > 0 {
		v.FromPage = invoke.OpenPage(step.Cursors[record.KeptByCursors])
	}
	return v
}

// mustBeVoided reports whether an entry is a step that has failed for good, was withdrawn, or was left behind by the
// run's end. One that was cancelled with its run keeps its entries: who stops an answer wants to see how far it has come.
func mustBeVoided(e *runlog.Entry, runIsCancelled bool) bool {
	wasGivenUp := e.State == runlog.Cancelled && !runIsCancelled
	return e.Kind == runlog.Step && (e.State == runlog.Failed || wasGivenUp)
}

// voidOnFinalRefusal adds the taking back to [turn.Effects.Refused], whose commit comes after the turn.
func (m *machine) voidOnFinalRefusal(refused func(error) (*runlog.Entry, error)) func(error) (*runlog.Entry, error) {
	call, prefix := invoke.CallOf(m.ctx), m.keyPrefix
	return func(refusal error) (*runlog.Entry, error) {
		e, parkErr := refused(refusal)
		if mustBeVoided(e, false) {
			call.TakeBack(voidOf(prefix, e, true))
		}
		return e, parkErr
	}
}
