package flow

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// WithSharedCommit reduces the number of commits for cheap steps. Normally a run commits its progress before each
// step starts, and this option skips that commit. Consecutive steps with this option are stored together: before the
// next ordinary step, when the run waits or ends, or after 100 ms at the latest. Pass the option to [Do] or [Go].
//
// With WithSharedCommit, a step may run again even though it has succeeded. After a crash, a lost lease, a rejected
// commit, [fleet.Fleet.Suspend] or Resume, all steps that were not stored run again with the same keys. They may
// return different results the second time, although a later step has already acted on the first results. The same
// applies to values of [Run.Now].
//
// Steps with WithSharedCommit may still start for up to 100 ms after the run was suspended or terminated. A run
// that begins with such steps is still listed as queued, and has no version, until its first commit.
//
// Ordinary steps, compensations, children, calls and replies never act on an unstored result, because earlier steps
// with WithSharedCommit are stored first. Writes that a step makes through its context take effect once. A step
// that writes or fails is stored immediately.
func WithSharedCommit() fleet.Option {
	return turn.Option[fleet.Option](func(s *turn.Settings) { s.SharedCommit = true })
}

const (
	// maxCommitDelay is how long a commit may be postponed.
	maxCommitDelay = 100 * time.Millisecond
	// maxChanges limits the changes in a postponed commit, because each start of a step scans them. A step makes three
	// changes.
	maxChanges = 300
)

// postponeCommit records that the journal has a change which may wait for a later commit.
func (m *machine) postponeCommit() {
	if m.commitBy == 0 {
		m.commitBy = dueAfter(maxCommitDelay)
	}
}

// mustSave reports whether the run has something to store before it waits for its steps.
func (m *machine) mustSave() bool {
	return m.unsaved || m.commitBy != 0 && time.Now().UnixMicro() >= m.commitBy
}

// saveStarts makes the commit that precedes the start of steps, and reports whether the steps may start. It postpones
// the commit as long as only steps with [WithSharedCommit] have changed.
func (m *machine) saveStarts() (mayStart bool, _ error) {
	needsCommit := func(e *runlog.Entry) bool { // the input needs none, because the turn's event also holds it
		o := m.run.declared[e.Name]
		sharesCommit := o != nil && o.Entry == e && o.policy.SharedCommit
		return e.Kind != runlog.Input && !sharesCommit
	}
	mayWait := !m.mustSave() && !m.isClosing() && len(m.log.changed) <= maxChanges
	if mayWait && !slices.ContainsFunc(m.log.changed, needsCommit) {
		m.postponeCommit()
		return true, nil
	}
	// Executing steps need the worker, and so may the code that completes an answer.
	if len(m.executing) > 0 || m.answering {
		return true, m.save()
	}
	m.turn.Worker.Yield(m.log.bytes)
	if err := m.save(); err != nil {
		return false, err
	}
	return m.turn.Worker.Resume(), nil
}

// saveBeforeEffects stores the start of a step that has requested effects, if the commit of that start may have been
// postponed. If the database refuses the effects, the step's outcome is stored separately, and that works only for an
// entry that the stored header already counts.
func (m *machine) saveBeforeEffects(o outcome) error {
	if o.asked == nil || !o.step.policy.SharedCommit || m.commitBy == 0 {
		return nil
	}
	err := m.save()
	if err != nil {
		m.release(o.step.Entry)
	}
	return err
}
