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
// permit. A task that has taken a start of a quota waits instead, since that start cannot be returned. So does a
// parallel step of a workflow: see branch.go.
const (
	// HandlersPerCore is a fleet's Config.MinHandlers for each core.
	HandlersPerCore = 4
	measureInterval = 500 * time.Millisecond
)

// cpu is the state of that congestion control. Its counts include publishers.
type cpu struct {
	floor    int         // the lowest window, or 0 if the control is off
	handlers int         // tasks and branches that run the application's code
	window   int         // the most handlers until the next measurement
	waiting  []applicant // for room in the window
	kept     int         // applicants that wait for room below the ceilings of their definitions

	measuring  bool
	measuredAt time.Time
	shortage
}

// applicant is a task or a branch that has asked to run code.
type applicant struct {
	task   *Task
	branch *Branch
}

func (a applicant) def() *definition {
	if a.branch != nil {
		return a.branch.def
	}
	return a.task.Slot.def
}

// hasLeft reports whether the applicant has stopped waiting, because it was cancelled.
func (a applicant) hasLeft() bool {
	if a.branch != nil {
		return !a.branch.awaitsCPU
	}
	return !a.task.awaitsCPU
}

// mayTurnBack reports whether the applicant loses nothing if it returns to its definition's queue.
func (a applicant) mayTurnBack() bool {
	return a.branch == nil && !slices.ContainsFunc(a.task.loans, loan.isQuota)
}

func (u *cpu) cores() int { return max(1, u.floor/HandlersPerCore) }

// meetsCeiling reports whether the ceiling of the applicant's definition leaves no room for it. Branches do not count
// against a task, or one run with hundreds of steps would keep all other runs of its workflow from their turns.
func (a applicant) meetsCeiling() bool {
	d := a.def()
	rivals := d.handlers
	if a.branch == nil {
		rivals -= d.runningBranches
	}
	return d.ceiling.workers > 0 && rivals >= d.ceiling.workers
}

// isQuota reports whether a loan is of a rate that needs over a second to make up for lost starts.
func (l loan) isQuota() bool { return l.interval > time.Second/time.Duration(max(1, l.Burst)) }

// hasRoom reports whether an applicant may start.
func (u *cpu) hasRoom(a applicant) bool { return u.handlers < u.window && !a.meetsCeiling() }

func (u *cpu) count(d *definition, handlers int) {
	d.handlers += handlers
	u.handlers += handlers
}

// enter notes that a mailbox's task runs the application's code.
func (u *cpu) enter(m *mailbox) {
	m.runsCode = true
	u.count(m.slot.def, 1)
}

// leave notes that a mailbox's task runs none of the application's code.
func (u *cpu) leave(m *mailbox) {
	if m.runsCode {
		m.runsCode = false
		u.count(m.slot.def, -1)
	}
}

// AwaitCPU is called before [Core.Begin]. It reports whether the task has to wait. If so, Proceed or Refuse follows.
func (c *Core) AwaitCPU(t *Task) (waits bool) {
	u := &c.cpu
	runsNoCode := t.mailbox.state == errand // That includes offers and recalls.
	isExempt := u.floor == 0 || runsNoCode || t.right == revoked || t.mailbox.state == stuck
	if isExempt {
		return false
	}
	a := applicant{task: t}
	if len(u.waiting) == 0 && u.hasRoom(a) {
		u.enter(t.mailbox)
		return false
	}
	t.awaitsCPU = true
	u.waiting = append(u.waiting, a)
	c.supervise(t)
	return true
}

// endWait answers a task that waits for the CPU.
func (c *Core) endWait(t *Task, answer Action) {
	t.awaitsCPU = false
	t.turnedBack = answer == Refuse
	c.emit(Effect{Action: answer, Task: t})
}

// letRun ends an applicant's wait, and counts it as a handler.
func (c *Core) letRun(a applicant) {
	if b := a.branch; b != nil {
		b.awaitsCPU = false
		c.cpu.countBranch(b, 1)
		c.emit(Effect{Action: Admit, Branch: b})
		return
	}
	c.cpu.enter(a.task.mailbox)
	c.endWait(a.task, Proceed)
}

// admitWaiting answers the applicants in order, until one has to wait for a measurement.
func (c *Core) admitWaiting() {
	u := &c.cpu
	if u.kept > 0 {
		for _, d := range c.ordered {
			c.admitKept(d)
		}
	}
	for len(u.waiting) > 0 {
		a := u.waiting[0]
		switch {
		case a.hasLeft():
		case u.hasRoom(a):
			c.letRun(a)
		case !a.meetsCeiling():
			return
		case a.mayTurnBack():
			c.endWait(a.task, Refuse)
		default:
			d := a.def()
			d.kept = append(d.kept, a)
			u.kept++
		}
		u.waiting = withoutFirst(u.waiting)
	}
}

// admitKept lets the kept applicants of a definition run while there is room.
func (c *Core) admitKept(d *definition) {
	for len(d.kept) > 0 {
		switch a := d.kept[0]; {
		case a.hasLeft():
		case c.cpu.hasRoom(a):
			c.letRun(a)
		default:
			return
		}
		d.kept = withoutFirst(d.kept)
		c.cpu.kept--
	}
}

func withoutFirst(queue []applicant) []applicant {
	queue[0] = applicant{}
	return queue[1:]
}

// planMeasurement asks for a measurement if one is due. It returns the time of the next one, or wake if that is earlier.
func (c *Core) planMeasurement(wake time.Time) time.Time {
	u := &c.cpu
	isNeeded := len(u.waiting)+u.kept > 0 || u.window > u.floor || slices.ContainsFunc(u.limited, (*definition).isAtCeiling)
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
