package sched

import (
	"cmp"
	"math"
	"slices"

	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// Priorities is the number of priorities. A higher one is more urgent.
const Priorities = inboxrow.MaxPriority + 1

// fairness lets definitions take turns, and the executions of one, so that none waits behind the
// backlog of another.
type fairness struct {
	rotations [cleanupLevel + 1][]*definition // that had ready mailboxes when they were last looked at
	// wait is how far off the next turn of each priority is. The nearest goes first, and of equal ones the higher.
	turnDistance [Priorities]int
	// closedLast tells that the last turn was that of a mailbox which is closing.
	cleanupWentLast bool
}

// level returns the priority at which a mailbox without a task competes.
func (m *mailbox) level() int {
	if m.ending == Closing {
		return cleanupLevel
	}
	level := m.slot.def.Priority + int(m.priorityOffset)
	if m.priorityOffset != 0 {
		return level
	}
	if x := m.cache.State; x != nil {
		return min(max(level, x.Priority), Priorities-1)
	}
	return max(level, int(m.statePriority))
}

// lanesToJoin returns the lanes of a definition at a priority, and sees to it that they get turns.
func (f *fairness) readyQueueToJoin(d *definition, level int) *readyQueue {
	if d.readyQueues[level].len() == 0 && !slices.Contains(f.rotations[level], d) {
		f.rotations[level] = append(f.rotations[level], d)
	}
	return &d.readyQueues[level]
}

func (f *fairness) enqueue(m *mailbox) {
	q := f.readyQueueToJoin(m.slot.def, m.level())
	if m.gate == nil {
		q.ungated.pushRanked(m)
	} else {
		q.gated.pushRanked(m)
	}
}

func (f *fairness) enqueueResuming(m *mailbox) {
	q := f.readyQueueToJoin(m.slot.def, m.task.level)
	q.resuming = append(q.resuming, m)
}

func (*fairness) dequeueResuming(m *mailbox) {
	q := &m.slot.def.readyQueues[m.task.level]
	if q.resuming[0] == m { // as it mostly is, and then nothing has to move
		q.resuming[0] = nil
		q.resuming = q.resuming[1:]
		return
	}
	q.resuming = slices.DeleteFunc(q.resuming, func(other *mailbox) bool { return other == m })
}

// lanes are the mailboxes that wait for a worker. The head of a gate stands for many, so such heads get every other turn.
type readyQueue struct {
	// resuming go first. They are no list, since they are in that of the busy ones.
	resuming []*mailbox
	// soon are the first ones without a gate, which were loaded ahead if they need it. free are the rest.
	prefetched, ungated list
	gated               list
	ungatedWentLast     bool
}

func (q *readyQueue) len() int {
	return len(q.resuming) + q.prefetched.len + q.ungated.len + q.gated.len
}

func (q *readyQueue) next() *mailbox {
	if len(q.resuming) > 0 {
		return q.resuming[0]
	}
	ungated := cmp.Or(q.prefetched.first, q.ungated.first)
	if q.ungatedWentLast = !q.ungatedWentLast; q.ungatedWentLast {
		return cmp.Or(ungated, q.gated.first)
	}
	return cmp.Or(q.gated.first, ungated)
}

// pick returns the next mailbox to get a worker, or nil. Of the priorities that have one, each gets twice as
// many starts as the one below it.
func (c *Core) pickNextMailbox() *mailbox {
	best, bestAt, competingLevels := -1, 0, 0
	for level := Priorities - 1; level >= 0; level-- {
		at := c.firstStartable(level)
		if at < 0 {
			continue
		}
		competingLevels++
		if best < 0 || c.turnDistance[level] < c.turnDistance[best] {
			best, bestAt = level, at
		}
	}
	if at := c.firstStartable(cleanupLevel); at >= 0 && (best < 0 || !c.cleanupWentLast) {
		return c.takeTurn(cleanupLevel, at)
	}
	if best < 0 {
		return nil
	}
	// A start that passes nobody must not use up the turns by which a full definition divides its own workers.
	if competingLevels == 1 && c.hasFullDefinition() {
		return c.takeTurn(best, bestAt)
	}
	advance := c.turnDistance[best]
	for level := range c.turnDistance {
		c.turnDistance[level] = max(0, c.turnDistance[level]-advance) // a priority that rests saves no turns
	}
	c.turnDistance[best] = stride(best)
	return c.takeTurn(best, bestAt)
}

// hasFullQueue reports whether mailboxes wait at the concurrency of their definition.
func (c *Core) hasFullDefinition() bool {
	return slices.ContainsFunc(c.rotations[:], func(rotation []*definition) bool { return slices.ContainsFunc(rotation, (*definition).isFull) })
}

// nextAt returns where the first definition of a level is that can start a mailbox, or -1.
func (c *Core) firstStartable(level int) int {
	if len(c.rotations[level]) == 0 {
		return -1
	}
	c.rotations[level] = slices.DeleteFunc(c.rotations[level], func(d *definition) bool { return d.readyQueues[level].len() == 0 })
	return slices.IndexFunc(c.rotations[level], c.mayStart)
}

// takeTurn returns the next mailbox of that definition, which then goes last.
func (c *Core) takeTurn(level, at int) *mailbox {
	d := c.rotations[level][at]
	c.rotations[level] = append(slices.Delete(c.rotations[level], at, at+1), d)
	c.cleanupWentLast = level == cleanupLevel
	if !c.usesSharedQueue(d) {
		return d.readyQueues[level].next()
	}
	d.readyQueues[level].sort()
	m := d.readyQueues[level].next()
	if g := m.gate; g != nil {
		c.sortGate(g)
		return g.head
	}
	return m
}

// stride is how far a turn puts off the next one of its priority.
func stride(level int) int { return 1 << (Priorities - 1 - level) }

// returnTurn takes back a turn that a definition could not use.
func (f *fairness) returnTurn(d *definition, level int) {
	if level < Priorities {
		f.turnDistance[level] = max(0, f.turnDistance[level]-stride(level))
	}
	if at := slices.Index(f.rotations[level], d); at > 0 {
		f.rotations[level] = slices.Insert(slices.Delete(f.rotations[level], at, at+1), 0, d)
	}
}

func (c *Core) hasWorker(d *definition) bool {
	processHasRoom := d.OwnWorkers || c.busyWorkers < c.cfg.Workers
	return processHasRoom && !d.isFull()
}

// concurrency returns how many workers a definition may have at the moment, apart from the process's limit.
func (d *definition) maxWorkers() int {
	most := math.MaxInt
	if d.Workers > 0 {
		most = d.Workers
	}
	if d.window > 0 {
		most = min(most, d.window)
	}
	return most
}

// isFull reports whether the definition uses all the workers that it may have.
func (d *definition) isFull() bool { return d.busyWorkers() >= d.maxWorkers() }

func (d *definition) busyWorkers() int {
	return d.inState[requestingPermit] + d.inState[preparing] + d.inState[running]
}
