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

// supervision holds the deadlines of a task. A zero time means that nothing is planned.
type supervision struct {
	right        runRight
	began        time.Time // when Begin let the task call handlers
	crashScore   uint8     // the first event's score when the task was created
	inSideAction bool      // the driver is performing a side action

	// These are the times of the side actions: see plannedTimeOf.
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

// supervise emits the effects that are due for t, and sets the mailbox's deadline to the next time at which one will
// be.
func (c *Core) supervise(t *Task) {
	var next time.Time
	// due reports whether a planned time has come. It also records the earliest future time in next.
	due := func(at time.Time) bool {
		if at.IsZero() {
			return false
		}
		if at.After(c.now) && (next.IsZero() || at.Before(next)) {
			next = at
		}
		return !at.After(c.now)
	}
	if due(t.directDeadline) {
		t.directDeadline = time.Time{}
		c.emit(Effect{Action: Cancel, Task: t})
	}
	if t.abandonAt.IsZero() {
		mustStop := due(t.stopAt) || t.right == underSlotLease && due(t.evictAt)
		if mustStop {
			t.abandonAt = c.now.Add(AbandonAfter)
			c.emit(Effect{Action: Cancel, Task: t})
		}
	}
	if t.awaitsCPU && t.mustNotRunCode() {
		c.endCPUWait(t, Refuse)
	}
	m := t.mailbox
	switch {
	case m.state != resuming:
	case t.mustNotRunCode():
		c.refuseResume(t)
	case due(t.resumeDeadline):
		t.Slot.def.yieldAgainAt = c.now.Add(yieldPause)
		c.refuseResume(t)
	}
	if due(t.abandonAt) {
		c.emit(Effect{Action: Abandon, Task: t})
		m.generation++
		c.endTask(t)
		return
	}
	inHandler := m.state >= running && m.state <= stuck
	// Side actions need the event's row, which a direct call does not have.
	if inHandler && t.abandonAt.IsZero() && t.Direct == nil {
		for _, action := range [...]Action{HandOver, CancelIfEnded, ResetCrashScore, MarkRunning} {
			if at := t.plannedTimeOf(action); !t.inSideAction && due(*at) {
				*at, t.inSideAction = time.Time{}, true
				c.emit(Effect{Action: action, Task: t})
			}
		}
	}
	if next.IsZero() {
		c.deadlines.remove(m)
	} else {
		c.deadlines.set(m, next)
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

// SideActionDone takes the result of a side action. A failed action is tried again after retryInterval.
func (c *Core) SideActionDone(t *Task, action Action, ok bool) {
	if t.right == revoked {
		return
	}
	t.inSideAction = false
	switch {
	case !ok:
		*t.plannedTimeOf(action) = c.now.Add(retryInterval)
	case action == MarkRunning && t.markRunningAt.IsZero():
		t.markRunningAt = c.now.Add(inboxrow.NoteInterval)
	case action == HandOver:
		c.setRight(t, underExecutionLock)
	case action == ResetCrashScore && c.isolated == t.mailbox:
		c.isolated = nil
	}
	if t.right == underExecutionLock && t.checkAt.IsZero() {
		t.checkAt = c.nextCheckTime()
	}
	c.supervise(t)
}

// nextCheckTime returns the time of the next CancelIfEnded. All tasks check at the same time, so that their reads can
// share a request.
func (c *Core) nextCheckTime() time.Time {
	if !c.nextCheckAt.After(c.now) {
		c.nextCheckAt = c.now.Add(checkInterval)
	}
	return c.nextCheckAt
}

// setRight changes what entitles t to run. If t was the last task under a draining slot's lease, the slot is released.
func (c *Core) setRight(t *Task, r runRight) {
	if t.right == underSlotLease {
		t.Slot.leasedTasks--
		c.releaseIfDrained(t.Slot)
	}
	t.right = r
}
