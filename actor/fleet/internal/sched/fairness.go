package sched

import (
	"cmp"
	"slices"
)

// Priorities is the number of priorities. A higher one is more urgent.
const Priorities = 5

// fairness lets definitions take turns, and the executions of one, so that none waits behind the
// backlog of another.
type fairness struct {
	turns [Priorities][]*definition // that had ready mailboxes when they were last looked at
	// wait is how far off the next turn of each priority is. The nearest goes first, and of equal ones the higher.
	wait [Priorities]int
}

func (f *fairness) enqueue(m *mailbox) {
	d := m.slot.def
	level := d.Priority
	if x := m.cache.State; x != nil {
		level = min(max(level, x.Priority), Priorities-1)
	}
	if d.ready[level].len() == 0 && !slices.Contains(f.turns[level], d) {
		f.turns[level] = append(f.turns[level], d)
	}
	if m.gate == nil {
		d.ready[level].free.push(m)
	} else {
		d.ready[level].gated.push(m)
	}
}

// lanes are ready mailboxes. The head of a gate stands for many, so such heads get every other turn.
type lanes struct {
	free, gated list
	gatedNext   bool
}

func (l *lanes) len() int { return l.free.len + l.gated.len }

func (l *lanes) next() *mailbox {
	if l.gatedNext = !l.gatedNext; l.gatedNext {
		return cmp.Or(l.free.first, l.gated.first)
	}
	return cmp.Or(l.gated.first, l.free.first)
}

// pick returns the next mailbox to start, or nil. Of the priorities that have one, each gets twice as
// many starts as the one below it.
func (c *Core) pick() *mailbox {
	if c.commits >= c.cfg.Commits {
		return nil
	}
	best, bestAt := -1, 0
	for level := Priorities - 1; level >= 0; level-- {
		c.turns[level] = slices.DeleteFunc(c.turns[level], func(d *definition) bool { return d.ready[level].len() == 0 })
		if at := slices.IndexFunc(c.turns[level], c.hasWorker); at >= 0 && (best < 0 || c.wait[level] < c.wait[best]) {
			best, bestAt = level, at
		}
	}
	if best < 0 {
		return nil
	}
	passed := c.wait[best]
	for level := range c.wait {
		c.wait[level] = max(0, c.wait[level]-passed) // a priority that rests saves no turns
	}
	c.wait[best] = 1 << (Priorities - 1 - best)
	d := c.turns[best][bestAt]
	c.turns[best] = append(slices.Delete(c.turns[best], bestAt, bestAt+1), d)
	return d.ready[best].next()
}

func (c *Core) hasWorker(d *definition) bool {
	inFleet := d.OwnWorkers || c.workers < c.cfg.Workers
	return inFleet && !d.isFull()
}

// isFull reports whether the definition uses all the workers that it may have.
func (d *definition) isFull() bool { return d.Workers > 0 && d.workers() >= d.Workers }

func (d *definition) workers() int { return d.count[asking] + d.count[preparing] + d.count[running] }
