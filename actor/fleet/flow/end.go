package flow

import (
	"errors"
	"slices"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// isClosing reports whether the run was cancelled or has failed, and so begins no new work.
func (m *machine) isClosing() bool { return m.header.Cancelled || m.header.Failure != nil }

// hasReturned reports whether the journal shows that the function has returned.
func (m *machine) hasReturned() bool {
	return m.header.Failure != nil || m.log.undos > 0 && slices.ContainsFunc(m.log.entries, func(e *runlog.Entry) bool {
		hasBegun := e.State != runlog.Waiting || e.Attempts > 0 || e.Due != 0
		return e.Kind == runlog.Undo && hasBegun
	})
}

// The path of a cancellation:
//
//  1. Fleet.Cancel stores an urgent event.
//  2. If no turn is in progress, that event gets a turn, in which deliver calls cancel. Otherwise the scheduler makes
//     the executor read the inbox (Interrupt in package runs). That closes the turn's Cancelled channel, and wait
//     calls cancel.
//  3. The function gets ErrCancelled from its waits.
//  4. Once the function has returned, conclude waits for the children and withdrawn calls, and queues the compensations.

// cancel ends every operation that the function could wait for, except the children and calls whose ends the run must
// await. The journal records which entries were cancelled, so each replay gets the cancellation at the same steps.
func (m *machine) cancel() error {
	if m.isClosing() {
		return nil
	}
	// The run was about to be parked. Drop the function's state, so that a replay finds out whether the reason still
	// applies after the cancellation.
	if m.parkErr != nil {
		m.run.unwind()
		m.run = nil
	}
	if err := m.closeWork(); err != nil {
		return err
	}
	m.header.Cancelled, m.unsaved = true, true
	m.turn.Children.CancelChildren()
	return nil
}

// closeWork ends or withdraws the steps, waits and calls of a run that is cancelled or fails. The caller cancels the
// children.
func (m *machine) closeWork() error {
	if err := m.stopSteps(errStepCancelled); err != nil {
		return err
	}
	if err := m.withdrawCalls(); err != nil {
		return err
	}
	return m.cancelOpen()
}

// cancelOpen ends the open entries, except compensations, running children, and the calls whose replies a closing run
// awaits.
func (m *machine) cancelOpen() error {
	if err := m.stopSteps(errStepCancelled); err != nil {
		return err
	}
	m.parkErr = nil // a step that is cancelled needs no operator
	for _, e := range m.log.named {
		if e.Open() && e.Kind != runlog.Undo && !m.outlastsClosing(e) {
			m.log.end(e, runlog.Cancelled)
		}
	}
	return nil
}

// conclude moves a run towards its end after its function has returned. drive calls it until it reports finished, and
// executes the queued steps between the calls.
//
// A run that succeeds finishes the steps that were never awaited, and then the steps of Finally. A run that fails ends
// its work, waits for its children and calls, and then executes all its compensations, one at a time.
func (m *machine) conclude() (finished bool, err error) {
	r := m.run
	succeedsWithoutEffect := r.failure == nil && r.lacksEffect
	continuesTooLate := r.next != nil && m.isClosing()
	if succeedsWithoutEffect || continuesTooLate {
		r.next, r.failure = nil, runlog.NewError(ErrCancelled)
		// The request to cancel may have arrived during a step of Finally, after the run was concluded as a success.
		r.concluded = false
	}
	if r.failure == nil && m.header.Failure == nil {
		if err := m.spawnChildren(); err != nil || m.parkErr != nil || slices.ContainsFunc(r.queue, func(o *operation) bool { return !o.raced }) {
			return false, err
		}
		if !r.concluded {
			if err := m.cancelOpen(); err != nil {
				return false, err
			}
			r.concluded = true
		}
		return !r.queueUndo(func(o *operation) bool { return o.Final }) && !m.hasReturnedMessage, nil
	}
	if m.isLenient() && !m.recoverUndos() {
		return false, nil
	}
	if !r.concluded {
		if m.isLenient() {
			m.warnOfMissedResults()
		}
		if err := m.closeWork(); err != nil {
			return false, err
		}
		if !m.isClosing() {
			m.warnOfEarlierChildren()
			m.turn.Children.CancelChildren()
		}
		r.concluded = true
		if m.header.Failure == nil {
			m.header.Failure = r.failure
		}
	}
	if m.hasWorkInProgress() {
		return false, nil
	}
	if r.queueUndo(func(*operation) bool { return true }) || m.hasReturnedMessage {
		return false, nil
	}
	m.header.Reopens = m.indexesToReopen()
	if m.canRetry(r.failedStep) {
		m.header.RetryFrom = r.failedStep
		m.reopenCancelled()
	}
	return true, nil
}

var errEarlierChildren = errors.New("neither a mend nor a restart begins them again")

// warnOfEarlierChildren logs a warning if a failure cancels children from before ContinueAsNew, which the journal
// lacks.
func (m *machine) warnOfEarlierChildren() {
	if m.turn.Children.RunningChildren() > len(m.log.children) {
		m.turn.Worker.Warn("a run that fails cancels its children from before ContinueAsNew", errEarlierChildren)
	}
}

// ignoresPanic reports whether a function that has panicked counts as cancelled, instead of parking the run. The code
// after the panic might register further compensations, so this requires an operator's second request to cancel. The
// function must also have reached every step in the journal.
func (r *Run) ignoresPanic(fault error) bool {
	_, panicked := errors.AsType[*actor.PanicError](fault)
	return panicked && r.m.header.CancelledTwice && r.lastUnreached() == 0
}

// queueUndo queues the last open compensation for which wanted is true, and reports whether there is one.
func (r *Run) queueUndo(wanted func(*operation) bool) bool {
	for _, undo := range slices.Backward(r.undos) {
		if undo.Open() && wanted(undo) {
			r.queue = append(r.queue[:0], undo)
			return true
		}
	}
	return false
}

// reopenCancelled reopens the entries that the run's failure has cancelled, so that an operator's retry can continue
// with them. Waits keep their deadlines. A step or child that has lost in First stays cancelled, because the winner may
// have been meant to prevent it.
func (m *machine) reopenCancelled() {
	m.run.queue = nil // the run's position is the failed step, not a queued one
	for _, o := range m.run.declared {
		isWait := o.Kind == runlog.Sleep || o.Kind == runlog.Receive
		if o.State == runlog.Cancelled && (!o.raced || isWait) {
			o.Ended = 0
			m.log.set(o.Entry, runlog.Waiting)
		}
	}
}

// reopenLosers starts the steps and children that reopenCancelled has left cancelled, if the retried function waits
// for them again.
func (r *Run) reopenLosers(awaited *operation) {
	isDecidedRace := awaited.Kind == runlog.First && !awaited.Open()
	if r.dry || r.m.isClosing() || isDecidedRace {
		return
	}
	for _, o := range awaited.choices() {
		canStart := o.do != nil || len(o.input.JSON) > 0
		if o.State == runlog.Cancelled && !o.isDetached && canStart {
			o.Due, o.Ended, r.queue = 0, 0, append(r.queue, o)
			r.m.log.set(o.Entry, runlog.Waiting)
		}
	}
}

// finish makes the run's last commit, or continues the run as new.
func (m *machine) finish() error {
	if m.run.next != nil {
		return m.continueAsNew()
	}
	if err := m.strayUnread(); err != nil {
		return err
	}
	return m.turn.Journal.Finish(m.lastHeader(), m.takeChanged(), turn.Input{JSON: m.run.result, Shape: m.resultShape})
}

// mayRepeat reports whether the named step can run again without invalidating the journal. The step must have failed or
// been cancelled, must not be a candidate of First, and the function must have declared nothing since it got the error.
func (r *Run) mayRepeat(name string) bool {
	o := r.declared[name]
	if o == nil || o.Kind != runlog.Step || o.raced {
		return false
	}
	isUnsuccessful := o.State == runlog.Failed || o.State == runlog.Cancelled
	isLastSeen := o.seenAt == 0 || o.seenAt == len(r.declared)
	return isUnsuccessful && isLastSeen
}

// retry reopens the step at which a run has failed, and the steps that failed together with it.
func (m *machine) retry(from *runlog.Entry) error {
	dry := m.dryRun(nil, nil)
	if len(dry.declared) == len(m.log.named) { // otherwise the code has changed, and the dry run is unreliable
		for name, o := range dry.declared {
			if dry.mayRepeat(name) {
				m.log.resetAttempts(o.Entry)
			}
		}
	}
	m.log.resetAttempts(from)
	m.header.ForgetFailure()
	return m.revertDisplay()
}

// canRetry reports whether an operator may retry the failed run from the named step. That is sound only if a retry can
// revert every consequence of the step's failure.
func (m *machine) canRetry(name string) bool {
	if !m.run.mayRepeat(name) || m.header.Cancelled || m.log.undos > 0 {
		return false
	}
	for _, e := range m.log.named {
		isFailedChild := e.Kind == runlog.Child && e.State == runlog.Failed
		isAbandonedCall := e.Kind == runlog.Call && e.State == runlog.Cancelled && e.Event != ""
		if isFailedChild || isAbandonedCall {
			return false
		}
	}
	return true
}
