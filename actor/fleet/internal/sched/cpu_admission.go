package sched

import (
	"slices"
	"time"
)

// This file enforces the windows that cpu_window.go computes. A task asks for CPU just before it calls a handler.
//
//   - If the process's window is full, the task waits for the next measurement. That takes only microseconds while
//     handlers are not computing.
//   - If its definition's window is full, the task is refused, and its mailbox returns to the queue. The handler has
//     not started, so this uses up no attempt, timeout or permit.
//   - A task that has taken a token of a quota is never refused, because that token cannot be returned. It waits
//     instead, and so does a parallel step of a workflow (branch.go).

// The run queue is measured at the short interval while handlers are starting or being held back, and otherwise at the
// long one.
const shortMeasureInterval, longMeasureInterval = 20 * time.Millisecond, 500 * time.Millisecond

// cpuControl is the Core's state for limiting the handlers that compute. Its counts include publishers.
type cpuControl struct {
	minHandlers        int           // Config.MinHandlers; 0 turns the control off
	handlers           int           // the number of tasks and branches that run application code
	peakHandlers       int           // the highest value of handlers since the last measurement
	window             int           // the maximum of handlers until the next measurement
	rationLeft         int           // how many more handlers the rationed definitions may start until then
	waiters            []cpuWaiter   // the tasks and branches that wait for CPU, in order
	deferredWaiters    []cpuWaiter   // waiters that their definition's window or the ration stops until then
	limitedDefinitions []*definition // the definitions that have a window
	computing          int           // the estimated number of computing goroutines at the last measurement
	lag                time.Duration // the wait for a core at the last measurement

	measuring      bool      // a measurement is in flight
	hasChanged     bool      // handlers have started or ended since the last measurement began
	measuredAt     time.Time // when the last measurement ended, or the current one began
	lastShortageAt time.Time // when the process was last short of CPU
	lastProbeAt    time.Time
}

// isDisabled reports whether the CPU control is turned off.
func (cpu *cpuControl) isDisabled() bool { return cpu.minHandlers == 0 }

// cpuWaiter is a task or a branch that has asked to run code. Exactly one field is set.
type cpuWaiter struct {
	task   *Task
	branch *Branch
}

func (w cpuWaiter) isTask() bool { return w.branch == nil }

func (w cpuWaiter) def() *definition {
	if w.isTask() {
		return w.task.Slot.def
	}
	return w.branch.def
}

// wasCancelled reports whether the task or branch has stopped waiting since it was queued.
func (w cpuWaiter) wasCancelled() bool {
	if w.isTask() {
		return !w.task.awaitsCPU
	}
	return !w.branch.awaitsCPU
}

// mayBeRefused reports whether the waiter is a task that loses nothing by returning to its definition's queue.
func (w cpuWaiter) mayBeRefused() bool {
	return w.isTask() && !slices.ContainsFunc(w.task.loans, loan.isQuota)
}

// exceedsDefinitionWindow reports whether the waiter's definition has a window, and its running handlers fill that
// window. If the waiter is a task, running branches are not counted. Otherwise one run with hundreds of parallel steps
// would keep all other runs of its workflow from starting.
func (w cpuWaiter) exceedsDefinitionWindow() bool {
	d := w.def()
	rivals := d.handlers
	if w.isTask() {
		rivals -= d.runningBranches
	}
	return d.hasWindow() && rivals >= d.window
}

// isQuota reports whether the loan is from a rate that needs more than a second to refill its burst, so that a wasted
// token matters. The refill takes interval * Burst.
func (l loan) isQuota() bool { return l.interval > time.Second/time.Duration(max(1, l.Burst)) }

// isMeasurementOverdue reports whether starts must pause because the measurement in flight has taken slowLag longer
// than the last measured lag. It is always false while fewer than minHandlers handlers run, because that many may
// always compute.
//
// A measurement waits in the run queue, so each handler that has begun to compute delays it by a time slice. Starts
// therefore pause after about a dozen such handlers for each core, however wide the windows are.
func (c *Core) isMeasurementOverdue() bool {
	cpu := &c.cpu
	mayAlwaysStart := cpu.handlers < cpu.minHandlers
	if !cpu.measuring || mayAlwaysStart {
		return false
	}
	inFlightFor := c.now.Sub(cpu.measuredAt)
	return inFlightFor > cpu.lag+slowLag
}

// lacksRation reports whether w must wait for the next measurement because its definition is rationed, and the ration
// is used up.
func (cpu *cpuControl) lacksRation(w cpuWaiter) bool {
	return cpu.isRationed(w.def()) && cpu.rationLeft <= 0
}

// hasCPU reports whether w may run code now.
func (c *Core) hasCPU(w cpuWaiter) bool {
	processHasRoom := c.cpu.handlers < c.cpu.window && !c.isMeasurementOverdue()
	return processHasRoom && !c.cpu.isHeldBackByDefinition(w)
}

// isHeldBackByDefinition reports whether w may not run for a reason that applies only to its own definition.
func (cpu *cpuControl) isHeldBackByDefinition(w cpuWaiter) bool {
	return w.exceedsDefinitionWindow() || cpu.lacksRation(w)
}

// countHandlers records that a handler of d has begun to run if n is 1, or has stopped if n is -1. If d is rationed, a
// start also uses up one of the ration's starts.
func (cpu *cpuControl) countHandlers(d *definition, n int) {
	d.handlers += n
	cpu.handlers += n
	cpu.peakHandlers = max(cpu.peakHandlers, cpu.handlers)
	cpu.hasChanged = true
	if n < 0 { // a handler has stopped
		d.endedHandlers++
		// Handlers that keep ending are brief. They bring the streak to 0, which frees d from the ration: see
		// isRationed.
		d.cpuBoundStreak /= 2
	} else if cpu.isRationed(d) {
		cpu.rationLeft--
	}
}

// beginHandler counts the task of m as running application code.
func (cpu *cpuControl) beginHandler(m *mailbox) {
	m.runsCode = true
	cpu.countHandlers(m.slot.def, 1)
}

// endHandler stops counting the task of m as running application code. It does nothing if the task is not counted.
func (cpu *cpuControl) endHandler(m *mailbox) {
	if m.runsCode {
		m.runsCode = false
		cpu.countHandlers(m.slot.def, -1)
	}
}

// AwaitCPU is called before [Core.Begin] and when a task resumes. It reports whether the task must wait for CPU. If so,
// Proceed or Refuse follows, normally from admitCPUWaiters. If not, the task counts as a running handler, unless it is
// exempt from the CPU control.
//
// After Proceed, a task that has not begun calls AwaitCPU again, because the tasks that were admitted with it may have
// filled the run queue meanwhile.
func (c *Core) AwaitCPU(t *Task) (waits bool) {
	cpu := &c.cpu
	runsNoCode := t.mailbox.state == housekeeping // That includes offers and recalls.
	isGivenUp := t.right == revoked || t.mailbox.state == stuck
	isExempt := cpu.isDisabled() || runsNoCode || isGivenUp
	// A task that calls again after Proceed already counts as a handler. It stays one unless a measurement is overdue.
	staysAdmitted := t.mailbox.runsCode && !c.isMeasurementOverdue()
	if isExempt || staysAdmitted {
		return false
	}
	cpu.endHandler(t.mailbox) // A task that has lost its admission stops counting as a handler.
	w := cpuWaiter{task: t}
	isFirstInLine := len(cpu.waiters) == 0
	if isFirstInLine && c.hasCPU(w) {
		cpu.beginHandler(t.mailbox)
		return false
	}
	t.awaitsCPU = true
	cpu.waiters = append(cpu.waiters, w)
	c.supervise(t) // This refuses the task at once if it must not run more code.
	return true
}

// endCPUWait answers a task that waits for CPU with Proceed or Refuse.
func (c *Core) endCPUWait(t *Task, answer Action) {
	t.awaitsCPU = false
	t.wasRefusedCPU = answer == Refuse // Finish then restores the mailbox's place in its queue.
	c.emit(Effect{Action: answer, Task: t})
}

// admitCPUWaiter lets w run, and counts it as a handler.
func (c *Core) admitCPUWaiter(w cpuWaiter) {
	if w.isTask() {
		c.cpu.beginHandler(w.task.mailbox)
		c.endCPUWait(w.task, Proceed)
		return
	}
	w.branch.awaitsCPU = false
	// An admitted task calls AwaitCPU again when it gets a core, and stops if a measurement is overdue. A branch has no
	// such second check, so fewer branches may be admitted at once. Each shrinks the process's window until the next
	// measurement sets it anew.
	const extraPlaces = 3
	c.cpu.window -= extraPlaces
	c.cpu.countBranch(w.branch, 1)
	c.emit(Effect{Action: AdmitBranch, Branch: w.branch})
}

// admitCPUWaiters admits the waiters in order, until the process's window is full or a measurement is overdue. A waiter
// that its own definition holds back must not block those of other definitions. It is refused if its definition's
// window is full and it loses nothing by that. Otherwise it is deferred until the next measurement.
func (c *Core) admitCPUWaiters() {
	cpu := &c.cpu
	for len(cpu.waiters) > 0 {
		w := cpu.waiters[0]
		switch {
		case w.wasCancelled(): // The waiter needs no answer, and is only removed.
		case c.hasCPU(w):
			c.admitCPUWaiter(w)
		case !cpu.isHeldBackByDefinition(w): // The process has no room, so no later waiter can run either.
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

// planMeasurement starts a measurement of the run queue if one is due. wake is the time at which Flush must run next.
// The result is wake, or the time of the next measurement if that is earlier and the CPU control is active.
//
// An inactive control does not wake the process just to measure. It does measure when the process is awake anyway, so
// that the load from other code is known before handlers start.
func (c *Core) planMeasurement(wake time.Time) time.Time {
	cpu := &c.cpu
	if cpu.isDisabled() || cpu.measuring {
		return wake
	}
	hasWaiters := len(cpu.waiters) > 0
	hasLimitedDefinition := len(cpu.limitedDefinitions) > 0
	ranManyHandlers := cpu.peakHandlers > cpu.minHandlers
	isActive := hasWaiters || hasLimitedDefinition || ranManyHandlers

	interval := longMeasureInterval
	isLoadChanging := isActive && cpu.hasChanged
	if isLoadChanging || slices.ContainsFunc(cpu.limitedDefinitions, (*definition).fillsWindow) {
		interval = shortMeasureInterval
	}
	dueAt := cpu.measuredAt.Add(interval)
	switch {
	// A measurement renews the windows and the ration, so it starts at once if anything waits for CPU.
	case hasWaiters || !dueAt.After(c.now):
		cpu.measuring = true
		cpu.measuredAt = c.now
		cpu.hasChanged = false
		c.emit(Effect{Action: MeasureRunQueue})
	case isActive && dueAt.Before(wake):
		return dueAt
	}
	return wake
}

// NegligibleRunQueue returns the length of the run queue up to which the driver need not measure the lag, because that
// many goroutines may compute without harm. It returns 0 while a definition has a window, because the lag then decides
// whether that window grows.
func (c *Core) NegligibleRunQueue() int {
	if len(c.cpu.limitedDefinitions) > 0 {
		return 0
	}
	return harmlessLoadFactor * c.cpu.minHandlers
}
