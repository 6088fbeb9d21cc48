package sched

import "time"

// A workflow commits before each step. With a distant database that takes far longer than a quick step, so the turn
// gives its worker to others meanwhile, and then competes for one again. It goes before those of its definition that
// have not begun.
//
// That puts more runs under way than there are workers, which is of use only while workers soon come free. So a
// definition yields no more of them than its turnover. A turn that still gets none in time ends before its step, as a
// long one does, and its run waits in the inbox.

const (
	// resumePatience is how long a turn waits for a worker.
	resumeTimeout = time.Second
	// yieldPause is how long a definition keeps its workers after one has waited in vain.
	yieldPause = time.Minute
)

// yielding is a task's part in it.
type yieldState struct {
	level          int       // the priority at which it competes
	keptBytes      int       // of what it keeps in memory while it has no worker
	stepsBeganAt   time.Time // when its last steps began, or zero
	resumeDeadline time.Time // while it is resuming
	hasUrgentEvent bool      // a wake event or a request to cancel has come, which its next step must not overtake
}

// Yield tells that a task runs no code until [Core.Resume], and keeps so many bytes. It may lose its worker.
func (c *Core) Yield(t *Task, size int) {
	if t.right == revoked || t.mailbox.state != running {
		return
	}
	c.cpu.endHandler(t.mailbox)
	d := t.Slot.def
	if !t.stepsBeganAt.IsZero() {
		d.quickReturns.add(c.now, t.stepsBeganAt)
		t.stepsBeganAt = time.Time{}
	}
	if c.mayYield(t, size) {
		t.keptBytes = size
		c.setState(t.mailbox, yielded)
		c.supervise(t)
		c.feed.ExpectWakes(c.now.Add(resumeTimeout))
	}
}

func (c *Core) mayYield(t *Task, size int) bool {
	d := t.Slot.def
	// A definition's own bound and its limits count whole turns, and a trial watches one.
	countsWholeTurn := d.Workers > 0 || len(t.loans) > 0 || t.Isolated
	workersAreScarce := 2*c.busyWorkers >= c.cfg.Workers
	hasRoom := c.yieldedTasks < c.cfg.Commits && c.yieldedBytes+size <= c.cfg.StageBytes
	if countsWholeTurn || t.hasUrgentEvent || !workersAreScarce || !hasRoom {
		return false
	}
	return !c.now.Before(d.yieldAgainAt) && d.inState[yielded]+d.inState[resuming] < d.quickReturns.recent(c.now)
}

// Resume reports whether a task has to wait before it runs code again. If so, Proceed or Refuse follows.
func (c *Core) Resume(t *Task) (waits bool) {
	if t.right == revoked || t.mailbox.state != yielded {
		t.stepsBeganAt = c.now
		return c.AwaitCPU(t)
	}
	t.resumeDeadline = c.now.Add(resumeTimeout)
	c.setState(t.mailbox, resuming)
	c.supervise(t)
	return true
}

// proceed gives a resuming task a worker.
func (c *Core) resumeWithWorker(t *Task) {
	t.stepsBeganAt = c.now
	c.setState(t.mailbox, running)
	c.supervise(t)
	if !c.AwaitCPU(t) {
		c.emit(Effect{Action: Proceed, Task: t})
	}
}

// mustStayIdle reports whether a resuming task is to start no step, whatever workers there are.
func (t *Task) mustNotRunCode() bool {
	isCancelled := !t.abandonAt.IsZero()
	return t.hasUrgentEvent || t.eventsCleared || isCancelled
}

// denyWorker lets a resuming task end without a worker.
func (c *Core) refuseResume(t *Task) {
	c.setState(t.mailbox, yielded)
	c.emit(Effect{Action: Refuse, Task: t})
}
