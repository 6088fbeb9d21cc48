package sched

import (
	"slices"
	"time"
)

// This file enforces the windows of window.go. A task that finds the process's window full waits for a measurement, which
// takes microseconds while handlers only wait. A task above its definition's window ends before its handler starts, so
// it uses up no attempt, timeout or permit. A task that has taken a start of a quota waits instead, since that start
// cannot be returned. So does a parallel step of a workflow: see branch.go.

// The run queue is measured at the short interval while handlers start or are held back.
const shortInterval, longInterval = 20 * time.Millisecond, 500 * time.Millisecond

// cpu is the state of the CPU control. Its counts include publishers.
type cpu struct {
	floor     int           // the lowest window, or 0 if the control is off
	handlers  int           // tasks and branches that run the application's code
	peak      int           // of the handlers since the last measurement
	window    int           // the most handlers until the next measurement
	turns     int           // how many more handlers may start until then, of the definitions that take turns
	waiting   []applicant   // for room in the window
	kept      []applicant   // for lack of a turn, or of room in their definitions' windows, until the next measurement
	held      []*definition // that have windows
	computing int           // goroutines at the last measurement
	lag       time.Duration // at the last measurement

	measuring  bool
	hasChanged bool      // handlers have started or ended since the last measurement began
	measuredAt time.Time // when the last measurement ended, or the current one began
	shortAt    time.Time // when the process was last short of CPU
	bonusAt    time.Time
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

// isHeldBack reports whether the window of the applicant's definition leaves no room for it. Branches do not count
// against a task, or one run with hundreds of steps would keep all other runs of its workflow from their turns.
func (a applicant) isHeldBack() bool {
	d := a.def()
	rivals := d.handlers
	if a.branch == nil {
		rivals -= d.runningBranches
	}
	return d.window > 0 && rivals >= d.window
}

// isQuota reports whether a loan is of a rate that needs over a second to make up for lost starts.
func (l loan) isQuota() bool { return l.interval > time.Second/time.Duration(max(1, l.Burst)) }

// isOverdue reports whether the current measurement takes much longer than the last one. Each handler that has begun to
// compute has delayed it by a time slice, so that happens after about a dozen for each core, however wide the windows are.
func (c *Core) isOverdue() bool {
	u := &c.cpu
	return u.measuring && u.handlers >= u.floor && c.now.Sub(u.measuredAt) > u.lag+slowLag
}

// awaitsTurn reports whether the applicant has to wait for a measurement because too many definitions compute.
func (u *cpu) awaitsTurn(a applicant) bool { return u.takesTurns(a.def()) && u.turns <= 0 }

// hasCPU reports whether an applicant may start.
func (c *Core) hasCPU(a applicant) bool {
	return c.cpu.handlers < c.cpu.window && !c.isOverdue() && !a.isHeldBack() && !c.cpu.awaitsTurn(a)
}

func (u *cpu) count(d *definition, handlers int) {
	d.handlers += handlers
	u.handlers += handlers
	u.peak = max(u.peak, u.handlers)
	u.hasChanged = true
	if handlers < 0 {
		d.ended++
		d.passes /= 2
	} else if u.takesTurns(d) {
		u.turns--
	}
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
// After Proceed, a new task asks again, because those that were admitted with it may have filled the run queue meanwhile.
func (c *Core) AwaitCPU(t *Task) (waits bool) {
	u := &c.cpu
	runsNoCode := t.mailbox.state == errand // That includes offers and recalls.
	isExempt := u.floor == 0 || runsNoCode || t.right == revoked || t.mailbox.state == stuck
	staysAdmitted := t.mailbox.runsCode && !c.isOverdue()
	if isExempt || staysAdmitted {
		return false
	}
	u.leave(t.mailbox)
	a := applicant{task: t}
	if len(u.waiting) == 0 && c.hasCPU(a) {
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
		c.cpu.window -= 3 // Unlike a task, a branch does not ask again when it gets a core, so it takes four places.
		c.cpu.countBranch(b, 1)
		c.emit(Effect{Action: AdmitBranch, Branch: b})
		return
	}
	c.cpu.enter(a.task.mailbox)
	c.endWait(a.task, Proceed)
}

// admitWaiting answers the applicants in order, until one has to wait for a measurement.
func (c *Core) admitWaiting() {
	u := &c.cpu
	for len(u.waiting) > 0 {
		a := u.waiting[0]
		switch {
		case a.hasLeft():
		case c.hasCPU(a):
			c.letRun(a)
		case !a.isHeldBack() && !u.awaitsTurn(a):
			return
		case a.isHeldBack() && a.mayTurnBack():
			c.endWait(a.task, Refuse)
		default:
			u.kept = append(u.kept, a)
		}
		u.waiting[0] = applicant{}
		u.waiting = u.waiting[1:]
	}
}

// planMeasurement asks for a measurement if one is due. It returns the time of the next one, or wake if that is earlier.
// A quiet process does not wake to measure. But it measures when it is awake, so that other code's load is known beforehand.
func (c *Core) planMeasurement(wake time.Time) time.Time {
	u := &c.cpu
	isNeeded := len(u.waiting)+len(u.held) > 0 || u.peak > u.floor
	if u.floor == 0 || u.measuring {
		return wake
	}
	due := u.measuredAt.Add(longInterval)
	if isNeeded && u.hasChanged || slices.ContainsFunc(u.held, (*definition).fillsWindow) {
		due = u.measuredAt.Add(shortInterval)
	}
	if len(u.waiting) > 0 || !due.After(c.now) {
		u.measuring, u.hasChanged, u.measuredAt = true, false, c.now
		c.emit(Effect{Action: MeasureRunQueue})
	} else if isNeeded && due.Before(wake) {
		return due
	}
	return wake
}

// NegligibleRunQueue returns the length up to which the run queue's lag does not matter.
func (c *Core) NegligibleRunQueue() int {
	if len(c.cpu.held) > 0 {
		return 0
	}
	return 2 * c.cpu.floor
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
