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
	turns [closingLevel + 1][]*definition // that had ready mailboxes when they were last looked at
	// wait is how far off the next turn of each priority is. The nearest goes first, and of equal ones the higher.
	wait [Priorities]int
	// closedLast tells that the last turn was that of a mailbox which is closing.
	closedLast bool
}

// level returns the priority at which a mailbox without a task competes.
func (m *mailbox) level() int {
	if m.ending == Closing {
		return closingLevel
	}
	level := m.slot.def.Priority + int(m.raise)
	if m.raise != 0 {
		return level
	}
	if x := m.cache.State; x != nil {
		return min(max(level, x.Priority), Priorities-1)
	}
	return max(level, int(m.statePriority))
}

// lanesToJoin returns the lanes of a definition at a priority, and sees to it that they get turns.
func (f *fairness) lanesToJoin(d *definition, level int) *lanes {
	if d.ready[level].len() == 0 && !slices.Contains(f.turns[level], d) {
		f.turns[level] = append(f.turns[level], d)
	}
	return &d.ready[level]
}

func (f *fairness) enqueue(m *mailbox) {
	l := f.lanesToJoin(m.slot.def, m.level())
	if m.gate == nil {
		l.free.join(m)
	} else {
		l.gated.join(m)
	}
}

func (f *fairness) enqueueResuming(m *mailbox) {
	l := f.lanesToJoin(m.slot.def, m.task.level)
	l.resuming = append(l.resuming, m)
}

func (*fairness) dequeueResuming(m *mailbox) {
	l := &m.slot.def.ready[m.task.level]
	if l.resuming[0] == m { // as it mostly is, and then nothing has to move
		l.resuming[0] = nil
		l.resuming = l.resuming[1:]
		return
	}
	l.resuming = slices.DeleteFunc(l.resuming, func(other *mailbox) bool { return other == m })
}

// lanes are the mailboxes that wait for a worker. The head of a gate stands for many, so such heads get every other turn.
type lanes struct {
	// resuming go first. They are no list, since they are in that of the busy ones.
	resuming []*mailbox
	// soon are the first ones without a gate, which were loaded ahead if they need it. free are the rest.
	soon, free list
	gated      list
	gatedNext  bool
}

func (l *lanes) len() int { return len(l.resuming) + l.soon.len + l.free.len + l.gated.len }

func (l *lanes) next() *mailbox {
	if len(l.resuming) > 0 {
		return l.resuming[0]
	}
	ungated := cmp.Or(l.soon.first, l.free.first)
	if l.gatedNext = !l.gatedNext; l.gatedNext {
		return cmp.Or(ungated, l.gated.first)
	}
	return cmp.Or(l.gated.first, ungated)
}

// pick returns the next mailbox to get a worker, or nil. Of the priorities that have one, each gets twice as
// many starts as the one below it.
func (c *Core) pick() *mailbox {
	best, bestAt, rivals := -1, 0, 0
	for level := Priorities - 1; level >= 0; level-- {
		at := c.nextAt(level)
		if at < 0 {
			continue
		}
		rivals++
		if best < 0 || c.wait[level] < c.wait[best] {
			best, bestAt = level, at
		}
	}
	if at := c.nextAt(closingLevel); at >= 0 && (best < 0 || !c.closedLast) {
		return c.takeTurn(closingLevel, at)
	}
	if best < 0 {
		return nil
	}
	// A start that passes nobody must not use up the turns by which a full definition divides its own workers.
	if rivals == 1 && c.hasFullQueue() {
		return c.takeTurn(best, bestAt)
	}
	passed := c.wait[best]
	for level := range c.wait {
		c.wait[level] = max(0, c.wait[level]-passed) // a priority that rests saves no turns
	}
	c.wait[best] = stride(best)
	return c.takeTurn(best, bestAt)
}

// hasFullQueue reports whether mailboxes wait at the concurrency of their definition.
func (c *Core) hasFullQueue() bool {
	return slices.ContainsFunc(c.turns[:], func(turns []*definition) bool { return slices.ContainsFunc(turns, (*definition).isFull) })
}

// nextAt returns where the first definition of a level is that can start a mailbox, or -1.
func (c *Core) nextAt(level int) int {
	if len(c.turns[level]) == 0 {
		return -1
	}
	c.turns[level] = slices.DeleteFunc(c.turns[level], func(d *definition) bool { return d.ready[level].len() == 0 })
	return slices.IndexFunc(c.turns[level], c.mayStart)
}

// takeTurn returns the next mailbox of that definition, which then goes last.
func (c *Core) takeTurn(level, at int) *mailbox {
	d := c.turns[level][at]
	c.turns[level] = append(slices.Delete(c.turns[level], at, at+1), d)
	c.closedLast = level == closingLevel
	if !c.inLine(d) {
		return d.ready[level].next()
	}
	d.ready[level].sort()
	m := d.ready[level].next()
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
		f.wait[level] = max(0, f.wait[level]-stride(level))
	}
	if at := slices.Index(f.turns[level], d); at > 0 {
		f.turns[level] = slices.Insert(slices.Delete(f.turns[level], at, at+1), 0, d)
	}
}

func (c *Core) hasWorker(d *definition) bool {
	inFleet := d.OwnWorkers || c.workers < c.cfg.Workers
	return inFleet && !d.isFull()
}

// concurrency returns how many workers a definition may have at the moment, apart from the process's limit.
func (d *definition) concurrency() int {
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
func (d *definition) isFull() bool { return d.workers() >= d.concurrency() }

func (d *definition) workers() int { return d.count[asking] + d.count[preparing] + d.count[running] }
