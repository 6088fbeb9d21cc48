package sched

import (
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// right is what entitles a task to run.
type runRight uint8

const (
	underSlotLease     runRight = iota // of its slot, which is not released before the task ends
	underExecutionLock                 // of its execution alone: it is a guest, or was handed over
	revoked                            // it has finished or was abandoned
)

// supervision is what happens beside a task that takes long. A zero time means that nothing is planned.
type supervision struct {
	right        runRight
	began        time.Time
	crashScore   uint8 // of its event
	inSideAction bool

	markRunningAt, checkAt, handOverAt, resetScoreAt time.Time
	// The task is cancelled at stopAt, or at evictAt if it still runs under its slot's lease.
	stopAt, evictAt time.Time
	abandonAt       time.Time // after it was cancelled
	// A direct call is cancelled at giveWayAt, and goes to the inbox. Its task is not abandoned for that, since the
	// repetition has to wait until the handler has returned.
	directDeadline time.Time
}

const (
	// longRun is how long a handler runs before its row says so.
	markRunningAfter = time.Second
	// checkInterval is how often a task asks whether its execution has ended, if wake events go to
	// another process.
	checkInterval = time.Second
	retryInterval = 500 * time.Millisecond
	// AbandonAfter is how long a handler may take to return after its context was cancelled.
	AbandonAfter = time.Second
)

// supervise does what is due for a task, and sets the deadline for what is not.
func (c *Core) supervise(t *Task) {
	var next time.Time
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
	if inHandler && t.abandonAt.IsZero() && t.Direct == nil { // Chores need a row, which a direct call lacks.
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

// SideActionDone takes the result of a chore. One that has failed is tried again.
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

// nextCheck returns when tasks check next. They do so together, and can then share their requests.
func (c *Core) nextCheckTime() time.Time {
	if !c.nextCheckAt.After(c.now) {
		c.nextCheckAt = c.now.Add(checkInterval)
	}
	return c.nextCheckAt
}

func (c *Core) setRight(t *Task, r runRight) {
	if t.right == underSlotLease {
		t.Slot.leasedTasks--
		c.releaseIfDrained(t.Slot)
	}
	t.right = r
}
