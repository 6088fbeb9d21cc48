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
const shortMeasureInterval, longMeasureInterval = 20 * time.Millisecond, 500 * time.Millisecond

// cpu is the state of the CPU control. Its counts include publishers.
type cpuControl struct {
	minHandlers        int           // the lowest window, or 0 if the control is off
	handlers           int           // tasks and branches that run the application's code
	peakHandlers       int           // of the handlers since the last measurement
	window             int           // the most handlers until the next measurement
	rationLeft         int           // how many more handlers may start until then, of the definitions that take turns
	waiters            []cpuWaiter   // for room in the window
	deferredWaiters    []cpuWaiter   // for lack of a turn, or of room in their definitions' windows, until the next measurement
	limitedDefinitions []*definition // that have windows
	computing          int           // goroutines at the last measurement
	lag                time.Duration // at the last measurement

	measuring      bool
	hasChanged     bool      // handlers have started or ended since the last measurement began
	measuredAt     time.Time // when the last measurement ended, or the current one began
	lastShortageAt time.Time // when the process was last short of CPU
	lastProbeAt    time.Time
}

// applicant is a task or a branch that has asked to run code.
type cpuWaiter struct {
	task   *Task
	branch *Branch
}

func (w cpuWaiter) def() *definition {
	if w.branch != nil {
		return w.branch.def
	}
	return w.task.Slot.def
}

// hasLeft reports whether the applicant has stopped waiting, because it was cancelled.
func (w cpuWaiter) wasCancelled() bool {
	if w.branch != nil {
		return !w.branch.awaitsCPU
	}
	return !w.task.awaitsCPU
}

// mayTurnBack reports whether the applicant loses nothing if it returns to its definition's queue.
func (w cpuWaiter) mayBeRefused() bool {
	return w.branch == nil && !slices.ContainsFunc(w.task.loans, loan.isQuota)
}

// isHeldBack reports whether the window of the applicant's definition leaves no room for it. Branches do not count
// against a task, or one run with hundreds of steps would keep all other runs of its workflow from their turns.
func (w cpuWaiter) exceedsDefinitionWindow() bool {
	d := w.def()
	rivals := d.handlers
	if w.branch == nil {
		rivals -= d.runningBranches
	}
	return d.window > 0 && rivals >= d.window
}

// isQuota reports whether a loan is of a rate that needs over a second to make up for lost starts.
func (l loan) isQuota() bool { return l.interval > time.Second/time.Duration(max(1, l.Burst)) }

// isOverdue reports whether the current measurement takes much longer than the last one. Each handler that has begun to
// compute has delayed it by a time slice, so that happens after about a dozen for each core, however wide the windows are.
func (c *Core) isMeasurementOverdue() bool {
	cpu := &c.cpu
	return cpu.measuring && cpu.handlers >= cpu.minHandlers && c.now.Sub(cpu.measuredAt) > cpu.lag+slowLag
}

// awaitsTurn reports whether the applicant has to wait for a measurement because too many definitions compute.
func (cpu *cpuControl) lacksRation(w cpuWaiter) bool {
	return cpu.isRationed(w.def()) && cpu.rationLeft <= 0
}

// hasCPU reports whether an applicant may start.
func (c *Core) hasCPU(w cpuWaiter) bool {
	return c.cpu.handlers < c.cpu.window && !c.isMeasurementOverdue() && !w.exceedsDefinitionWindow() && !c.cpu.lacksRation(w)
}

func (cpu *cpuControl) countHandlers(d *definition, n int) {
	d.handlers += n
	cpu.handlers += n
	cpu.peakHandlers = max(cpu.peakHandlers, cpu.handlers)
	cpu.hasChanged = true
	if n < 0 {
		d.endedHandlers++
		d.cpuBoundStreak /= 2
	} else if cpu.isRationed(d) {
		cpu.rationLeft--
	}
}

// enter notes that a mailbox's task runs the application's code.
func (cpu *cpuControl) beginHandler(m *mailbox) {
	m.runsCode = true
	cpu.countHandlers(m.slot.def, 1)
}

// leave notes that a mailbox's task runs none of the application's code.
func (cpu *cpuControl) endHandler(m *mailbox) {
	if m.runsCode {
		m.runsCode = false
		cpu.countHandlers(m.slot.def, -1)
	}
}

// AwaitCPU is called before [Core.Begin]. It reports whether the task has to wait. If so, Proceed or Refuse follows.
// After Proceed, a new task asks again, because those that were admitted with it may have filled the run queue meanwhile.
func (c *Core) AwaitCPU(t *Task) (waits bool) {
	cpu := &c.cpu
	runsNoCode := t.mailbox.state == housekeeping // That includes offers and recalls.
	isExempt := cpu.minHandlers == 0 || runsNoCode || t.right == revoked || t.mailbox.state == stuck
	staysAdmitted := t.mailbox.runsCode && !c.isMeasurementOverdue()
	if isExempt || staysAdmitted {
		return false
	}
	cpu.endHandler(t.mailbox)
	w := cpuWaiter{task: t}
	if len(cpu.waiters) == 0 && c.hasCPU(w) {
		cpu.beginHandler(t.mailbox)
		return false
	}
	t.awaitsCPU = true
	cpu.waiters = append(cpu.waiters, w)
	c.supervise(t)
	return true
}

// endWait answers a task that waits for the CPU.
func (c *Core) endCPUWait(t *Task, answer Action) {
	t.awaitsCPU = false
	t.wasRefusedCPU = answer == Refuse
	c.emit(Effect{Action: answer, Task: t})
}

// letRun ends an applicant's wait, and counts it as a handler.
func (c *Core) admitCPUWaiter(w cpuWaiter) {
	if b := w.branch; b != nil {
		b.awaitsCPU = false
		c.cpu.window -= 3 // Unlike a task, a branch does not ask again when it gets a core, so it takes four places.
		c.cpu.countBranch(b, 1)
		c.emit(Effect{Action: AdmitBranch, Branch: b})
		return
	}
	c.cpu.beginHandler(w.task.mailbox)
	c.endCPUWait(w.task, Proceed)
}

// admitWaiting answers the applicants in order, until one has to wait for a measurement.
func (c *Core) admitCPUWaiters() {
	cpu := &c.cpu
	for len(cpu.waiters) > 0 {
		w := cpu.waiters[0]
		switch {
		case w.wasCancelled():
		case c.hasCPU(w):
			c.admitCPUWaiter(w)
		case !w.exceedsDefinitionWindow() && !cpu.lacksRation(w):
			return
		case w.exceedsDefinitionWindow() && w.mayBeRefused():
			c.endCPUWait(w.task, Refuse)
		default:
			cpu.deferredWaiters = append(cpu.deferredWaiters, w)
		}
		cpu.waiters[0] = cpuWaiter{}
		cpu.waiters = cpu.waiters[1:]
	}
}

// planMeasurement asks for a measurement if one is due. It returns the time of the next one, or wake if that is earlier.
// A quiet process does not wake to measure. But it measures when it is awake, so that other code's load is known beforehand.
func (c *Core) planMeasurement(wake time.Time) time.Time {
	cpu := &c.cpu
	isNeeded := len(cpu.waiters)+len(cpu.limitedDefinitions) > 0 || cpu.peakHandlers > cpu.minHandlers
	if cpu.minHandlers == 0 || cpu.measuring {
		return wake
	}
	due := cpu.measuredAt.Add(longMeasureInterval)
	if isNeeded && cpu.hasChanged || slices.ContainsFunc(cpu.limitedDefinitions, (*definition).fillsWindow) {
		due = cpu.measuredAt.Add(shortMeasureInterval)
	}
	if len(cpu.waiters) > 0 || !due.After(c.now) {
		cpu.measuring, cpu.hasChanged, cpu.measuredAt = true, false, c.now
		c.emit(Effect{Action: MeasureRunQueue})
	} else if isNeeded && due.Before(wake) {
		return due
	}
	return wake
}

// NegligibleRunQueue returns the length up to which the run queue's lag does not matter.
func (c *Core) NegligibleRunQueue() int {
	if len(c.cpu.limitedDefinitions) > 0 {
		return 0
	}
	return 2 * c.cpu.minHandlers
}

// keepPlace moves a mailbox whose task was turned back to its old place near the front of its queue.
func restoreQueuePosition(m *mailbox) {
	if m.state != ready && m.state != queuedAtGate {
		return
	}
	l := m.list
	m.unlink()
	next := l.first
	for next != nil && compareRanks(next, m) <= 0 {
		next = next.next
	}
	l.insert(m, next)
}
