package sched

import (
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// This file watches running tasks. It plans their side actions, cancels a task that must stop, and abandons a task that
// ignores the cancellation.

// runRight is what entitles a task to run. A task in an owned slot starts under the slot's lease, and a handover moves
// it under its execution's lock. A guest's task has only the lock.
type runRight uint8

const (
	underSlotLease     runRight = iota // the slot is not released while the task has this right
	underExecutionLock                 // the task is a guest's, or was handed over
	revoked                            // the task has finished or was abandoned
)

// supervision holds the deadlines of a task. A zero time means that nothing is planned. To request an action at once,
// set its time to Core.now. The next call of supervise then finds it due.
type supervision struct {
	right        runRight
	began        time.Time // when Begin let the task call handlers
	crashScore   uint8     // the first event's score when the task was created
	inSideAction bool      // the driver is performing a side action

	// These are the times of the side actions MarkRunning, CancelIfEnded, HandOver and ResetCrashScore.
	markRunningAt, checkAt, handOverAt, resetScoreAt time.Time
	// The task is cancelled at stopAt, or at evictAt if it still runs under its slot's lease.
	stopAt, evictAt time.Time
	abandonAt       time.Time // set when the task is cancelled
	// directDeadline is when a direct call is cancelled and sent to the inbox instead. Its task is not abandoned,
	// because the second attempt must wait until the handler has returned.
	directDeadline time.Time
}

const (
	// markRunningAfter is how long a handler runs before a note in its event's row says so.
	markRunningAfter = time.Second
	// checkInterval is how often a task under its execution's lock checks whether the execution has ended. It must
	// check, because wake events go to the slot's owner.
	checkInterval = time.Second
	// retryInterval is the pause after a side action or a permit request has failed.
	retryInterval = 500 * time.Millisecond
	// AbandonAfter is how long a handler may take to return after its context was cancelled.
	AbandonAfter = time.Second
)

// nextDeadline collects the earliest future time among the times that it is asked about.
type nextDeadline struct{ now, earliest time.Time }

// isDueElseRemember reports whether the planned time at has come. If it lies in the future, it is remembered as a
// candidate for d.earliest. A zero time means that nothing is planned, and is never due.
func (d *nextDeadline) isDueElseRemember(at time.Time) bool {
	if at.IsZero() {
		return false
	}
	if !at.After(d.now) {
		return true
	}
	if !d.isSet() || at.Before(d.earliest) {
		d.earliest = at
	}
	return false
}

// isSet reports whether any future time has been remembered.
func (d *nextDeadline) isSet() bool { return !d.earliest.IsZero() }

// supervise does what is due for t: it cancels the task, refuses it a worker or CPU, abandons and ends it, or starts a
// side action. Unless the task was abandoned, the mailbox's deadline is then set to the earliest time that these steps
// found in the future, so that Flush supervises the task again.
func (c *Core) supervise(t *Task) {
	m := t.mailbox
	next := &nextDeadline{now: c.now}
	c.cancelIfDue(t, next)
	c.refuseIfDue(t, next)
	if next.isDueElseRemember(t.abandonAt) {
		c.emit(Effect{Action: Abandon, Task: t})
		m.generation++ // The task may have changed rows, and will not report which.
		c.endTask(t)
		return
	}
	c.startDueSideAction(t, next)
	if next.isSet() {
		c.deadlines.set(m, next.earliest)
	} else {
		c.deadlines.remove(m)
	}
}

// cancelIfDue cancels the handler's context if directDeadline, stopAt or evictAt has passed. For the last two it also
// sets abandonAt, so that supervise abandons the task unless it finishes within AbandonAfter. Deadlines in the future
// are remembered in next.
func (c *Core) cancelIfDue(t *Task, next *nextDeadline) {
	if next.isDueElseRemember(t.directDeadline) {
		t.directDeadline = time.Time{} // Cancel only once.
		c.emit(Effect{Action: Cancel, Task: t})
	}
	if t.isCancelled() {
		return
	}
	mustStop := next.isDueElseRemember(t.stopAt)
	// Giving up the slot evicts only a task that still depends on the slot's lease.
	if !mustStop && t.right == underSlotLease {
		mustStop = next.isDueElseRemember(t.evictAt)
	}
	if mustStop {
		t.abandonAt = c.now.Add(AbandonAfter)
		c.emit(Effect{Action: Cancel, Task: t})
	}
}

// isCancelled reports whether the task was told to stop, and will be abandoned unless it finishes.
func (s *supervision) isCancelled() bool { return !s.abandonAt.IsZero() }

// refuseIfDue answers a task that waits for CPU or for a worker with Refuse, if the task must not run more code. It
// also refuses a task that has yielded its worker and has waited resumeTimeout for another.
func (c *Core) refuseIfDue(t *Task, next *nextDeadline) {
	if t.awaitsCPU && t.mustNotRunCode() {
		c.endCPUWait(t, Refuse)
	}
	if t.mailbox.state != resuming {
		return
	}
	switch {
	case t.mustNotRunCode():
		c.refuseResume(t)
	case next.isDueElseRemember(t.resumeDeadline):
		// Yielding helps only while workers soon become free, so the definition stops yielding for a while.
		t.Slot.def.yieldAgainAt = c.now.Add(yieldPause)
		c.refuseResume(t)
	}
}

// startDueSideAction starts the most important side action that is due, unless one is in progress. Side actions run
// only while the task is in a handler and has not been cancelled. A direct call gets none, because they need the
// event's row.
func (c *Core) startDueSideAction(t *Task, next *nextDeadline) {
	if !t.mailbox.state.isInHandler() || t.inSideAction {
		return
	}
	isDirectCall := t.Direct != nil
	if t.isCancelled() || isDirectCall {
		return
	}
	for _, action := range [...]Action{HandOver, CancelIfEnded, ResetCrashScore, MarkRunning} {
		plannedAt := t.plannedTimeOf(action)
		if next.isDueElseRemember(*plannedAt) {
			*plannedAt = time.Time{}
			t.inSideAction = true
			c.emit(Effect{Action: action, Task: t})
			return
		}
	}
}

// plannedTimeOf returns the field that holds the time of a side action.
func (s *supervision) plannedTimeOf(action Action) *time.Time {
	switch action {
	case HandOver:
		return &s.handOverAt
	case CancelIfEnded:
		return &s.checkAt
	case ResetCrashScore:
		return &s.resetScoreAt
	}
	return &s.markRunningAt
}

// isPlanned reports whether a time is set for a side action.
func (s *supervision) isPlanned(action Action) bool { return !s.plannedTimeOf(action).IsZero() }

// SideActionDone takes the result of a side action, and lets the next one start. A failed action is tried again after
// retryInterval. The result is ignored if the task has finished or was abandoned.
func (c *Core) SideActionDone(t *Task, action Action, ok bool) {
	if t.right == revoked {
		return
	}
	t.inSideAction = false
	switch {
	case !ok:
		*t.plannedTimeOf(action) = c.now.Add(retryInterval)
	// The running note is renewed at intervals. A time that is already set requests an earlier rewrite, and is kept.
	case action == MarkRunning && !t.isPlanned(MarkRunning):
		t.markRunningAt = c.now.Add(inboxrow.NoteInterval)
	// The task now has its execution's lock, so its slot can be released while it runs.
	case action == HandOver:
		c.setRight(t, underExecutionLock)
	// With its crash score reset, the suspect is no longer blamed for a crash, so the next suspect may run.
	case action == ResetCrashScore && c.isolated == t.mailbox:
		c.isolated = nil
	}
	// Wake events do not reach a task under its execution's lock, so it must keep checking whether the execution ended.
	if t.right == underExecutionLock && !t.isPlanned(CancelIfEnded) {
		t.checkAt = c.planSharedCheck()
	}
	c.supervise(t)
}

// planSharedCheck returns the time of the next CancelIfEnded, and chooses a new one if the last has passed. All tasks
// check at the same time, so that their reads can share a request.
func (c *Core) planSharedCheck() time.Time {
	if !c.nextCheckAt.After(c.now) {
		c.nextCheckAt = c.now.Add(checkInterval)
	}
	return c.nextCheckAt
}

// takeInitialRight gives a new task its right to run. A task in an owned slot is counted in Slot.leasedTasks, which
// keeps the slot from being released until setRight ends that right.
func (t *Task) takeInitialRight() {
	if t.Slot.isGuest {
		t.right = underExecutionLock
	} else {
		t.right = underSlotLease
		t.Slot.leasedTasks++
	}
}

// setRight replaces the right of t with r, which is underExecutionLock or revoked. If t was the last task under a
// draining slot's lease, the slot is released.
func (c *Core) setRight(t *Task, r runRight) {
	if t.right == underSlotLease {
		t.Slot.leasedTasks--
		c.releaseIfDrained(t.Slot)
	}
	t.right = r
}
