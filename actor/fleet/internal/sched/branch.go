package sched

// One run of a workflow can execute a hundred steps in parallel, so counting tasks would not protect the cores. Each such
// step therefore counts as a handler in the rules of window.go, in place of its task.

// Branch is a goroutine that runs the application's code beside others of the same task.
type Branch struct {
	// Admitted is closed by the driver when a branch that has waited may run.
	Admitted chan struct{}

	def       *definition
	awaitsCPU bool
}

// Fork adds a branch to a task. It reports whether the branch has to wait. If so, Admit follows, unless [Core.Join] comes
// first.
func (c *Core) Fork(t *Task, b *Branch) (waits bool) {
	cpu := &c.cpu
	if t.right != revoked {
		cpu.endHandler(t.mailbox)
	}
	b.def = t.Slot.def
	b.def.branches++
	w := cpuWaiter{branch: b}
	if cpu.minHandlers == 0 || len(cpu.waiters) == 0 && c.hasCPU(w) {
		cpu.countBranch(b, 1)
		return false
	}
	b.awaitsCPU = true
	cpu.waiters = append(cpu.waiters, w)
	return true
}

// Join removes a branch that has ended, or no longer wants to run.
func (c *Core) Join(b *Branch) {
	b.def.branches--
	if b.awaitsCPU {
		b.awaitsCPU = false
	} else {
		c.cpu.countBranch(b, -1)
	}
}

// countBranch notes that a branch begins to run, or with -1 that it has ended.
func (cpu *cpuControl) countBranch(b *Branch, n int) {
	b.def.runningBranches += n
	cpu.countHandlers(b.def, n)
}
