package sched

// One workflow run can execute a hundred steps in parallel, so limiting the number of tasks would not protect the CPU.
// Each parallel step is therefore a branch, and the CPU control (cpu_window.go) counts the branches as handlers instead
// of their task.

// Branch is a goroutine that runs application code in parallel with other goroutines of the same task.
type Branch struct {
	// Admitted is closed by the driver when a branch that has waited may run.
	Admitted chan struct{}

	def       *definition
	awaitsCPU bool
}

// Fork adds a branch to a task, and reports whether the branch must wait, because there is no CPU for it or others are
// already waiting. If so, a later Flush emits AdmitBranch, unless [Core.Join] is called first.
func (c *Core) Fork(t *Task, b *Branch) (waits bool) {
	cpu := &c.cpu
	// The task's branches count as handlers in its place, so the task itself stops counting. An abandoned task has
	// stopped already. Its mailbox may have a new task by now, which endHandler would stop counting by mistake.
	if t.right != revoked {
		cpu.endHandler(t.mailbox)
	}
	b.def = t.Slot.def
	b.def.branches++
	w := cpuWaiter{branch: b}
	wouldOvertake := len(cpu.waiters) > 0
	if cpu.isDisabled() || !wouldOvertake && c.hasCPU(w) {
		cpu.countBranch(b, 1)
		return false
	}
	b.awaitsCPU = true
	cpu.waiters = append(cpu.waiters, w)
	return true
}

// Join removes a branch that has ended, or that gives up waiting for CPU.
func (c *Core) Join(b *Branch) {
	b.def.branches--
	if b.awaitsCPU {
		// The branch was never counted as a handler. admitCPUWaiters sees the cleared flag, and drops its waiter.
		b.awaitsCPU = false
	} else {
		c.cpu.countBranch(b, -1)
	}
}

// countBranch counts b as a running handler if n is 1, and stops counting it if n is -1.
func (cpu *cpuControl) countBranch(b *Branch, n int) {
	b.def.runningBranches += n
	cpu.countHandlers(b.def, n)
}
