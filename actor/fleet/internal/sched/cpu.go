package sched

import (
	"slices"
	"time"
)

// The default concurrency suits handlers that wait. If that many handlers compute, every goroutine waits seconds for a
// core, the lease is not renewed in time, and all handlers are cancelled. Nobody knows beforehand what a handler will
// do, so the scheduler has the driver measure Go's run queue.
//
// As in TCP's slow start, each measurement lets the number of running handlers grow by half, and further tasks wait for
// the next one. While handlers only wait, a measurement takes microseconds. If the queue becomes slow, definitions get
// ceilings: see ceiling.go. Tasks above a ceiling end before their handlers start, so they use up no attempt, timeout or
// permit. A task that has taken a start of a quota waits instead, since that start cannot be returned.
const (
	// HandlersPerCore is a fleet's Config.MinHandlers for each core.
	HandlersPerCore = 4
	measureInterval = 500 * time.Millisecond
)

// cpu is the state of that congestion control. Its counts include publishers.
type cpu struct {
	floor    int     // the lowest window, or 0 if the control is off
	handlers int     // tasks that run the application's code
	window   int     // the most handlers until the next measurement
	waiting  []*Task // tasks that wait for room in the window
	kept     []*Task // tasks that hold a start of a quota, and wait for room below a ceiling

	measuring  bool
	measuredAt time.Time
	shortage
}

func (u *cpu) cores() int { return max(1, u.floor/HandlersPerCore) }

// isAboveCeiling reports whether its definition's ceiling has fallen too far since a task got its worker.
func (t *Task) isAboveCeiling() bool {
	d := t.Slot.def
	return d.ceiling.workers > 0 && d.handlers >= d.ceiling.workers
}

// isQuota reports whether a loan is of a rate that needs over a second to make up for lost starts.
func (l loan) isQuota() bool { return l.interval > time.Second/time.Duration(max(1, l.Burst)) }

// admit counts a task as a running handler if there is room for it, and reports whether there is.
func (u *cpu) admit(t *Task) bool {
	if u.handlers >= u.window || t.isAboveCeiling() {
		return false
	}
	t.mailbox.runsCode = true
	t.Slot.def.handlers++
	u.handlers++
	return true
}

// leave notes that a mailbox's task runs none of the application's code.
func (u *cpu) leave(m *mailbox) {
	if m.runsCode {
		m.runsCode = false
		m.slot.def.handlers--
		u.handlers--
	}
}

// AwaitCPU is called before [Core.Begin]. It reports whether the task has to wait. If so, Proceed or Refuse follows.
func (c *Core) AwaitCPU(t *Task) (waits bool) {
	runsNoCode := t.mailbox.state == errand // That includes offers and recalls.
	isExempt := c.cpu.floor == 0 || runsNoCode || t.right == revoked || t.mailbox.state == stuck
	if isExempt || len(c.cpu.waiting) == 0 && c.cpu.admit(t) {
		return false
	}
	t.awaitsCPU = true
	c.cpu.waiting = append(c.cpu.waiting, t)
	c.supervise(t)
	return true
}

// endWait answers a task that waits for the CPU.
func (c *Core) endWait(t *Task, answer Action) {
	t.awaitsCPU = false
	t.turnedBack = answer == Refuse
	c.emit(Effect{Action: answer, Task: t})
}

// admitWaiting answers the waiting tasks in order, until one has to wait for a measurement.
func (c *Core) admitWaiting() {
	if len(c.cpu.kept) > 0 {
		c.admitKept()
	}
	for u := &c.cpu; len(u.waiting) > 0; {
		switch t := u.waiting[0]; {
		case !t.awaitsCPU: // It was refused because it has to stop.
		case t.isAboveCeiling() && slices.ContainsFunc(t.loans, loan.isQuota):
			u.kept = append(u.kept, t)
		case t.isAboveCeiling():
			c.endWait(t, Refuse)
		case u.admit(t):
			c.endWait(t, Proceed)
		default:
			return
		}
		u.waiting[0] = nil
		u.waiting = u.waiting[1:]
	}
}

// admitKept lets the kept tasks proceed for which there is room.
func (c *Core) admitKept() {
	u := &c.cpu
	for _, t := range u.kept {
		if t.awaitsCPU && u.admit(t) {
			c.endWait(t, Proceed)
		}
	}
	u.kept = slices.DeleteFunc(u.kept, func(t *Task) bool { return !t.awaitsCPU })
}

// planMeasurement asks for a measurement if one is due. It returns the time of the next one, or wake if that is earlier.
func (c *Core) planMeasurement(wake time.Time) time.Time {
	u := &c.cpu
	isNeeded := len(u.waiting)+len(u.kept) > 0 || u.window > u.floor || slices.ContainsFunc(u.limited, (*definition).isAtCeiling)
	if !isNeeded || u.measuring {
		return wake
	}
	due := u.measuredAt.Add(measureInterval)
	if len(u.waiting) > 0 || !due.After(c.now) {
		u.measuring = true
		c.emit(Effect{Action: Measure})
	} else if due.Before(wake) {
		return due
	}
	return wake
}

// Measured takes the result of a Measure: how many goroutines wait for a core, and for how long. The lag is zero if it
// does not matter. Measured reports whether a shortage of CPU has begun.
func (c *Core) Measured(queued int, lag time.Duration) (began bool) {
	u := &c.cpu
	u.measuring, u.measuredAt = false, c.now
	u.window = max(u.floor, u.handlers+(u.handlers+1)/2)
	return c.adjustCeilings(queued, lag)
}

// keepPlace moves a mailbox whose task was turned back to its old place near the front of its queue.
func keepPlace(m *mailbox) {
	if m.state != ready && m.state != queued {
		return
	}
	l := m.in
	m.unlink()
	next := l.first
	for next != nil && byRank(next, m) <= 0 {
		next = next.next
	}
	l.insert(m, next)
}
