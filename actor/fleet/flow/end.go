package flow

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/runlog"
)

// isClosing reports whether the run was cancelled or has failed, and so begins no new work.
func (m *machine) isClosing() bool { return m.header.Cancelled || m.header.Failure != nil }

// cancel ends all that the function could wait for. The journal has that, so each replay meets the
// cancellation at the same steps.
func (m *machine) cancel() error {
	if m.isClosing() {
		return nil
	}
	if err := m.cancelOpen(); err != nil {
		return err
	}
	m.header.Cancelled = true
	m.turn.CancelChildren()
	return nil
}

// cancelOpen ends the open entries, except compensations and running children.
func (m *machine) cancelOpen() error {
	if err := m.stopSteps(); err != nil {
		return err
	}
	for _, e := range m.log.named {
		if e.Open() && e.Kind != runlog.Undo && m.log.children[e.Child] == nil {
			m.log.end(e, runlog.Cancelled)
		}
	}
	return nil
}

// conclude takes a run towards its end after its function has returned.
func (m *machine) conclude() (finished bool, err error) {
	r := m.run
	if r.failure == nil && m.header.Failure == nil {
		if err := m.spawnChildren(); err != nil || slices.ContainsFunc(r.queue, func(o *operation) bool { return !o.raced }) {
			return false, err
		}
		return true, m.cancelOpen()
	}
	if m.parking = m.checkUndos(); m.parking != nil {
		return false, nil
	}
	if !r.concluded {
		if err := m.cancelOpen(); err != nil {
			return false, err
		}
		if !m.isClosing() {
			m.turn.CancelChildren()
		}
		if r.concluded = true; m.header.Failure == nil {
			m.header.Failure = r.failure
		}
	}
	if len(m.log.children) > 0 {
		return false, nil
	}
	for _, undo := range slices.Backward(r.undos) {
		if undo.Open() {
			r.queue = append(r.queue[:0], undo)
			return false, nil
		}
	}
	if m.canRetry(r.culprit) {
		m.header.RetryFrom = r.culprit
	}
	return true, nil
}

// checkUndos returns an error if the code has lost a compensation that the run owes.
func (m *machine) checkUndos() error {
	if len(m.run.undos) == m.log.undos {
		return nil
	}
	for _, e := range m.log.entries {
		if e.Kind == runlog.Undo && e.Open() && m.run.declared[e.Name] == nil {
			return fleet.Permanent(fmt.Errorf("step %q: the run has to be compensated, but the code did not register it again", e.Name))
		}
	}
	return nil
}

// canRetry reports whether the run would be sound if a step had not failed yet.
func (m *machine) canRetry(name string) bool {
	step := m.run.declared[name]
	if step == nil || step.Kind != runlog.Step || step.State != runlog.Failed || step.raced || m.header.Cancelled || m.log.undos > 0 {
		return false
	}
	for _, e := range m.log.named {
		if e.State == runlog.Cancelled || e.Kind == runlog.Child && e.State == runlog.Failed {
			return false
		}
	}
	return step.seenAt == len(m.run.declared)
}
