package sched

import (
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// right is what entitles a task to run.
type right uint8

const (
	byLease right = iota // of its slot, which is not released before the task ends
	byLock               // of its execution alone: it is a guest, or was handed over
	revoked              // it has finished or was abandoned
)

// supervision is what happens beside a task that takes long. A zero time means that nothing is planned.
type supervision struct {
	right   right
	began   time.Time
	crashes uint8 // of its event
	inChore bool

	noteAt, checkAt, handOverAt, acquitAt time.Time
	// The task is cancelled at stopAt, or at evictAt if it still runs under its slot's lease.
	stopAt, evictAt time.Time
	abandonAt       time.Time // after it was cancelled
	// A direct call is cancelled at giveWayAt, and goes to the inbox. Its task is not abandoned for that, since the
	// repetition has to wait until the handler has returned.
	giveWayAt time.Time
}

const (
	// longRun is how long a handler runs before its row says so.
	longRun = time.Second
	// checkInterval is how often a task asks whether its execution has ended, if wake events go to
	// another process.
	checkInterval = time.Second
	choreRetry    = 500 * time.Millisecond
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
	if due(t.giveWayAt) {
		t.giveWayAt = time.Time{}
		c.emit(Effect{Action: Cancel, Task: t})
	}
	if t.abandonAt.IsZero() {
		mustStop := due(t.stopAt) || t.right == byLease && due(t.evictAt)
		if mustStop {
			t.abandonAt = c.now.Add(AbandonAfter)
			c.emit(Effect{Action: Cancel, Task: t})
		}
	}
	if t.awaitsCPU && t.mustStayIdle() {
		c.endWait(t, Refuse)
	}
	m := t.mailbox
	switch {
	case m.state != resuming:
	case t.mustStayIdle():
		c.denyWorker(t)
	case due(t.giveUpAt):
		t.Slot.def.yieldAgainAt = c.now.Add(yieldPause)
		c.denyWorker(t)
	}
	if due(t.abandonAt) {
		c.emit(Effect{Action: Abandon, Task: t})
		m.generation++
		c.end(t)
		return
	}
	inHandler := m.state >= running && m.state <= stuck
	if inHandler && t.abandonAt.IsZero() && t.Direct == nil { // Chores need a row, which a direct call lacks.
		for _, chore := range [...]Action{HandOver, CancelIfEnded, ResetCrashScore, MarkRunning} {
			if at := t.planned(chore); !t.inChore && due(*at) {
				*at, t.inChore = time.Time{}, true
				c.emit(Effect{Action: chore, Task: t})
			}
		}
	}
	if next.IsZero() {
		c.deadlines.remove(m)
	} else {
		c.deadlines.set(m, next)
	}
}

func (s *supervision) planned(chore Action) *time.Time {
	switch chore {
	case HandOver:
		return &s.handOverAt
	case CancelIfEnded:
		return &s.checkAt
	case ResetCrashScore:
		return &s.acquitAt
	}
	return &s.noteAt
}

// SideActionDone takes the result of a chore. One that has failed is tried again.
func (c *Core) SideActionDone(t *Task, chore Action, ok bool) {
	if t.right == revoked {
		return
	}
	t.inChore = false
	switch {
	case !ok:
		*t.planned(chore) = c.now.Add(choreRetry)
	case chore == MarkRunning && t.noteAt.IsZero():
		t.noteAt = c.now.Add(inboxrow.NoteInterval)
	case chore == HandOver:
		c.setRight(t, byLock)
	case chore == ResetCrashScore && c.defendant == t.mailbox:
		c.defendant = nil
	}
	if t.right == byLock && t.checkAt.IsZero() {
		t.checkAt = c.nextCheck()
	}
	c.supervise(t)
}

// nextCheck returns when tasks check next. They do so together, and can then share their requests.
func (c *Core) nextCheck() time.Time {
	if !c.checkAt.After(c.now) {
		c.checkAt = c.now.Add(checkInterval)
	}
	return c.checkAt
}

func (c *Core) setRight(t *Task, r right) {
	if t.right == byLease {
		t.Slot.tasks--
		c.releaseIfDrained(t.Slot)
	}
	t.right = r
}
