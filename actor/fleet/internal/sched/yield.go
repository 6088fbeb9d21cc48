package sched

import "time"

// A workflow commits before each step. With a distant database, that commit takes far longer than a quick step. The
// task therefore yields its worker during the commit, and competes for a worker again afterwards. It then goes before
// the mailboxes of its definition and level that have no task yet.
//
// Yielding puts more runs in progress than there are workers, which helps only while workers soon become free. So a
// definition may have only as many yielded tasks as it has had recent quick returns (quick_returns.go). A task that
// still gets no worker in time ends before its step, as a long turn does, and the run's event waits in the inbox.

const (
	// resumeTimeout is how long a task that has yielded waits for a worker.
	resumeTimeout = time.Second
	// yieldPause is how long a definition stops yielding after one of its tasks has reached resumeTimeout.
	yieldPause = time.Minute
)

// yieldState is a task's state for yielding its worker.
type yieldState struct {
	level          int       // the level at which the task competes for a worker
	keptBytes      int       // the memory that the task keeps while it has no worker
	stepsBeganAt   time.Time // when the task last resumed to run steps, or zero
	resumeDeadline time.Time // when a resuming task stops waiting for a worker
	hasUrgentEvent bool      // a wake event or a request to cancel has arrived, and must go before the next step
}

// Yield reports that a task will run no code until [Core.Resume], and keeps size bytes in memory meanwhile. The task
// stops counting as a handler in the CPU control. It also loses its worker if mayYield allows that. Yield ignores a
// task that is abandoned or not in the state running.
func (c *Core) Yield(t *Task, size int) {
	if t.right == revoked || t.mailbox.state != running {
		return
	}
	c.cpu.endHandler(t.mailbox)
	d := t.Slot.def
	// Steps that ended quickly raise the number of tasks that may yield.
	if !t.stepsBeganAt.IsZero() { // the task has run steps
		d.quickReturns.add(c.now, t.stepsBeganAt)
		t.stepsBeganAt = time.Time{}
	}
	if c.mayYield(t, size) {
		t.keptBytes = size
		c.setState(t.mailbox, yielded)
		c.supervise(t) // setState has cleared the task's deadline.
		// The task will continue without loading its execution again, so only a wake event can tell it that an operator
		// has stopped the run.
		c.feed.ExpectWakes(c.now.Add(resumeTimeout))
	}
}

// mayYield reports whether t should lose its worker while it keeps size bytes in memory. That is useful only if at
// least half of the workers are busy, and the definition's code returns quickly enough for t to get a worker back soon.
// The yielded tasks must also stay within their limits on number and memory.
func (c *Core) mayYield(t *Task, size int) bool {
	d := t.Slot.def
	// A definition's concurrency, its limits and an isolated run all apply to a whole turn, including its commits, so a
	// task that is subject to one of them keeps its worker.
	holdsPermits := len(t.loans) > 0
	if d.hasWorkerLimit() || holdsPermits || t.Isolated {
		return false
	}
	// A wake event or a request to cancel is waiting. A task that yielded now would be refused a worker afterwards.
	if t.hasUrgentEvent {
		return false
	}
	workersAreScarce := 2*c.busyWorkers >= c.cfg.Workers
	hasRoom := c.yieldedTasks < c.cfg.Commits && c.yieldedBytes+size <= c.cfg.StageBytes
	if !workersAreScarce || !hasRoom {
		return false
	}
	// A task of d has recently yielded, and got no worker back within resumeTimeout.
	if c.now.Before(d.yieldAgainAt) {
		return false
	}
	alreadyYielded := d.inState[yielded] + d.inState[resuming]
	return alreadyYielded < d.quickReturns.recent(c.now)
}

// Resume is called before a task runs code again after [Core.Yield]. It reports whether the task must wait for a worker
// or for CPU. If so, the effect Proceed or Refuse ends the wait.
func (c *Core) Resume(t *Task) (waits bool) {
	// A task that has kept its worker, or was abandoned, does not queue for a worker.
	if t.right == revoked || t.mailbox.state != yielded {
		t.stepsBeganAt = c.now
		return c.AwaitCPU(t)
	}
	t.resumeDeadline = c.now.Add(resumeTimeout)
	c.setState(t.mailbox, resuming) // This queues the task for a worker. resumeWithWorker continues from there.
	c.supervise(t)                  // This refuses the task at resumeDeadline, or at once if it must not run more code.
	return true
}

// resumeWithWorker gives a worker to a resuming task, and tells it to proceed. If the task must first wait for CPU,
// admitCPUWaiters answers it instead.
func (c *Core) resumeWithWorker(t *Task) {
	t.stepsBeganAt = c.now
	c.setState(t.mailbox, running)
	c.supervise(t)      // setState has cleared the task's deadline.
	if !c.AwaitCPU(t) { // it need not wait
		c.emit(Effect{Action: Proceed, Task: t})
	}
}

// mustNotRunCode reports whether a waiting task must end instead of running more code, even if a worker is free.
func (t *Task) mustNotRunCode() bool {
	return t.hasUrgentEvent || t.eventsCleared || t.isCancelled()
}

// refuseResume tells a resuming task to end without getting a worker.
func (c *Core) refuseResume(t *Task) {
	c.setState(t.mailbox, yielded) // This takes the task out of the queue for a worker.
	c.emit(Effect{Action: Refuse, Task: t})
}
