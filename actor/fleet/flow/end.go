package flow

import (
	"slices"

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
	if m.parking != nil { // a replay finds out whether the reason outlasts the cancellation
		m.run.unwind()
		m.run = nil
	}
	if err := m.cancelOpen(); err != nil {
		return err
	}
	m.header.Cancelled, m.unsaved = true, true
	m.turn.CancelChildren()
	return nil
}

// cancelOpen ends the open entries, except compensations and running children.
func (m *machine) cancelOpen() error {
	if err := m.stopSteps(); err != nil {
		return err
	}
	m.parking = nil // a step that is cancelled needs no operator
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
	if !m.recoverUndos() {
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

func (m *machine) finish() error {
	if err := m.strayUnread(); err != nil {
		return err
	}
	return m.turn.Finish(m.currentHeader(), m.log.takeChanged(), m.run.result)
}

// mayRepeat reports whether a step has not succeeded, and the function has begun nothing since it saw that.
func (r *Run) mayRepeat(name string) bool {
	o := r.declared[name]
	return o != nil && o.Kind == runlog.Step && (o.State == runlog.Failed || o.State == runlog.Cancelled) &&
		!o.raced && (o.seenAt == 0 || o.seenAt == len(r.declared))
}

// retry lets a failed run go on from a step, and from those that have failed together with it.
func (m *machine) retry(from *runlog.Entry) {
	dry := m.dryRun(nil)
	if len(dry.declared) == len(m.log.named) { // otherwise the code has changed, and does not tell
		for name, o := range dry.declared {
			if dry.mayRepeat(name) {
				m.log.forgive(o.Entry)
			}
		}
	}
	m.log.forgive(from)
	m.header.Failure, m.header.RetryFrom = nil, ""
}

// canRetry reports whether the run would be sound if a step had not failed yet.
func (m *machine) canRetry(name string) bool {
	if !m.run.mayRepeat(name) || m.header.Cancelled || m.log.undos > 0 {
		return false
	}
	for _, e := range m.log.named {
		if e.State == runlog.Cancelled || e.Kind == runlog.Child && e.State == runlog.Failed {
			return false
		}
	}
	return true
}
