package sched

import (
	"cmp"
	"math/bits"
	"slices"
)

// Priorities is the number of priorities. A higher one is more urgent.
const Priorities = 5

// fairness lets definitions take turns, and the executions of one, so that none waits behind the
// backlog of another.
type fairness struct {
	turns  [Priorities][]*definition // that had ready mailboxes when they were last looked at
	picked uint64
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

// pick returns the next mailbox to start, or nil. It looks at the highest priority first. Every
// fourth time it begins with the next lower one, every sixteenth with the one below that, and so on, so
// that none starves.
func (c *Core) pick() *mailbox {
	if c.commits >= c.cfg.Commits {
		return nil
	}
	first := min(bits.TrailingZeros64(c.picked+1)/2, Priorities-1)
	for i := range Priorities {
		level := Priorities - 1 - (first+i)%Priorities
		turns := slices.DeleteFunc(c.turns[level], func(d *definition) bool { return d.ready[level].len() == 0 })
		c.turns[level] = turns
		if at := slices.IndexFunc(turns, c.hasWorker); at >= 0 {
			d := turns[at]
			c.turns[level] = append(slices.Delete(turns, at, at+1), d)
			c.picked++
			return d.ready[level].next()
		}
	}
	return nil
}

func (c *Core) hasWorker(d *definition) bool {
	return (d.OwnWorkers || c.workers < c.cfg.Workers) && (d.Workers == 0 || d.workers() < d.Workers)
}

func (d *definition) workers() int { return d.count[asking] + d.count[preparing] + d.count[running] }
