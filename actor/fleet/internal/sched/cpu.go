package sched

import (
	"cmp"
	"slices"
	"time"
)

// The default concurrency suits handlers that wait. If that many handlers compute, every goroutine waits seconds for a
// core, the lease is not renewed in time, and all handlers are cancelled. Nobody knows beforehand what a handler will
// do, so the scheduler has the driver measure Go's run queue, and controls congestion much as TCP does:
//
//   - Slow start. Each measurement lets the number of running handlers grow by half, and further tasks wait for the next
//     one. While handlers only wait, a measurement takes microseconds.
//   - Decrease. If the queue is long and slow, a ceiling takes as many workers away as there are goroutines too many.
//     Tasks above the ceiling end before their handlers start, so they use up no attempt, timeout or permit.
//   - Increase. While the queue is short and the ceiling is reached, it rises at a steady rate. It must not jump, because
//     handlers may wait first and then all compute together.
//
// Fewer workers do not help if other code fills the queue. So goroutines that cannot be handlers are tolerated. Each
// definition also has a spare worker above the ceiling, so that slow handlers never stop it altogether.
const (
	// HandlersPerCore is a fleet's Config.MinHandlers for each core.
	HandlersPerCore = 4
	measureInterval = 500 * time.Millisecond
	// recoverySteps is the most measurements that the ceiling needs to reach the full concurrency.
	recoverySteps = 100
	// ceilingLife is how long the ceiling outlasts the last shortage.
	ceilingLife = 10 * time.Minute
	// spareLags is how many times the lag passes before a spare worker that stays busy is replaced.
	spareLags = 40
)

// cpu is the state of that congestion control. Its counts include publishers.
type cpu struct {
	floor    int     // the lowest window and ceiling, or 0 if the control is off
	workers  int     // mailboxes that have a worker
	handlers int     // those of them that run the application's code
	window   int     // the most handlers until the next measurement
	waiting  []*Task // tasks that wait for room in the window

	ceiling   int        // the most workers, or 0 for no ceiling
	foreign   int        // goroutines in the run queue that are not handlers
	spares    []*mailbox // the holders of spare workers, oldest first
	measuring bool

	measuredAt, shortAt, raisedAt, sparedAt time.Time
}

// isFull reports whether only spare workers are left.
func (u *cpu) isFull() bool { return u.ceiling > 0 && u.workers >= u.ceiling }

// tolerated returns the longest run queue that is no reason to take workers away. The load of other code varies, so it
// gets a margin.
func (u *cpu) tolerated() int { return 2*u.floor + u.foreign + u.foreign/4 }

// capacity returns how many workers the definitions share at the moment.
func (c *Core) capacity() int { return min(c.cfg.Workers, cmp.Or(c.cpu.ceiling, c.cfg.Workers)) }

// takeSpare gives a mailbox that is about to get a worker its definition's spare one, if no other is left.
func (c *Core) takeSpare(m *mailbox) {
	if d := m.slot.def; c.cpu.isFull() && d.spare == nil {
		if len(c.cpu.spares) == 0 {
			c.cpu.sparedAt = c.now
		}
		d.spare = m
		c.cpu.spares = append(c.cpu.spares, m)
	}
}

// freeSpare frees the spare worker of a mailbox's definition, if the mailbox has it.
func (u *cpu) freeSpare(m *mailbox) {
	if d := m.slot.def; d.spare == m {
		d.spare = nil
		u.spares = slices.DeleteFunc(u.spares, func(other *mailbox) bool { return other == m })
	}
}

// isAboveCeiling reports whether the ceiling has fallen too far for a task since that task got its worker.
func (u *cpu) isAboveCeiling(t *Task) bool {
	return u.ceiling > 0 && u.handlers-len(u.spares) >= u.ceiling && t.Slot.def.spare != t.mailbox
}

// admit counts a task as a running handler if there is room for it, and reports whether there is.
func (u *cpu) admit(t *Task) bool {
	if u.handlers >= u.window || u.isAboveCeiling(t) {
		return false
	}
	t.mailbox.runsCode = true
	u.handlers++
	return true
}

// leave notes that a mailbox's task runs none of the application's code.
func (u *cpu) leave(m *mailbox) {
	if m.runsCode {
		m.runsCode = false
		u.handlers--
	}
}

// AwaitCPU is called before [Core.Begin]. It reports whether the task has to wait. If so, Proceed or Refuse follows.
func (c *Core) AwaitCPU(t *Task) (waits bool) {
	isExempt := c.cpu.floor == 0 || t.Errand || t.right == revoked || t.mailbox.state == stuck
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
	for u := &c.cpu; len(u.waiting) > 0; {
		switch t := u.waiting[0]; {
		case !t.awaitsCPU: // It was refused because it has to stop.
		case u.isAboveCeiling(t):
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

// planMeasurement asks for a measurement if one is due. It returns the time of the next one, or wake if that is earlier.
func (c *Core) planMeasurement(wake time.Time) time.Time {
	u := &c.cpu
	isNeeded := len(u.waiting) > 0 || u.window > u.floor || u.isFull()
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

// Tolerated returns the length of the run queue up to which a Measure need not find out the lag.
func (c *Core) Tolerated() int { return c.cpu.tolerated() }

// Measured takes the result of a Measure: how many goroutines wait for a core, and for how long. The lag is zero if it
// does not matter. Measured reports whether a shortage of CPU has begun.
func (c *Core) Measured(queued int, lag time.Duration) (began bool) {
	u := &c.cpu
	u.measuring, u.measuredAt = false, c.now
	u.window = max(u.floor, u.handlers+(u.handlers+1)/2)
	u.foreign = min(u.foreign, queued)
	// With more handlers, the goroutines that serve them would be taken for other code.
	if lag > 0 && u.handlers-len(u.spares) <= u.floor {
		u.foreign = max(0, queued-u.handlers)
	}
	switch {
	case lag > 0 && queued > u.tolerated():
		began = u.ceiling == 0
		c.lowerCeiling(queued, lag)
	case c.now.Sub(u.shortAt) >= ceilingLife:
		u.ceiling = 0
	case u.isFull() && c.now.Sub(u.raisedAt) >= measureInterval:
		u.ceiling += max(u.floor/2, c.cfg.Workers/recoverySteps+1)
		u.raisedAt = c.now
	}
	return began
}

// lowerCeiling takes a worker away for each goroutine that the run queue has too many.
func (c *Core) lowerCeiling(queued int, lag time.Duration) {
	u := &c.cpu
	excess := queued - u.tolerated()
	enough := max(u.floor, u.handlers-excess)
	u.ceiling = min(enough, cmp.Or(u.ceiling, enough))
	// Handlers may have taken the place of other code in the queue, so that number has to be learned again.
	u.foreign = 0
	u.shortAt, u.raisedAt = c.now, c.now
	// All running handlers may be waiting, even for each other, while other code fills the queue.
	if len(u.spares) > 0 && c.now.Sub(u.sparedAt) >= spareLags*lag {
		u.freeSpare(u.spares[0])
		u.sparedAt = c.now
	}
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
