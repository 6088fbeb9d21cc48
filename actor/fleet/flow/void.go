package flow

import (
	"maps"

	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// The stream entries that a step has emitted are voided if the step ends without a result. That happens before the
// commit that stores the step's end, so a crash in between only repeats the voiding.

// takeChanged voids the streams of the steps that have ended without a result, and returns the journal entries for the
// next commit.
func (m *machine) takeChanged() []*runlog.Entry {
	m.voidEndedSteps()
	return m.log.takeChanged()
}

// voidEndedSteps voids the stream entries of the steps that have ended without a result since the last commit.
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

// voidOf selects the stream entries of a step for voiding. If a retry of the run may continue the step, the pages
// before its cursors are not selected.
func voidOf(keyPrefix string, step *runlog.Entry, mayContinue bool) stream.Void {
	v := stream.Void{Key: keyPrefix + step.KeySuffix()}
	cursors := maps.Clone(step.Cursors)
	delete(cursors, record.SendsCursor)
	delete(cursors, record.SavedRequestsCursor)
	if mayContinue && len(cursors) > 0 {
		v.FromPage = invoke.OpenPage(step.Cursors[record.SavedRequestsCursor])
	}
	return v
}

// mustBeVoided reports whether e is a step that has failed permanently, was cancelled by the function, or was abandoned
// at the run's end. A step that was cancelled with its run is not voided, because a user who stops a streamed answer
// wants to see the part that was produced.
func mustBeVoided(e *runlog.Entry, runIsCancelled bool) bool {
	wasGivenUp := e.State == runlog.Cancelled && !runIsCancelled
	return e.Kind == runlog.Step && (e.State == runlog.Failed || wasGivenUp)
}

// voidOnFinalRefusal wraps a [turn.Effects.Refused] function, so that it also voids the step's stream entries if the
// refusal fails the step permanently. voidEndedSteps cannot do that, because the commit comes after the turn.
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
