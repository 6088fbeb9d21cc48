package sched

import (
	"time"

	"github.com/quorate/quorate/store"
)

// A task holds a worker, and its permits, while it loads its execution. With a distant database they would mostly
// wait. So executions are loaded before their turn, in three ways: the feed tells which are not stored yet,
// the first ready mailboxes are loaded ahead, and so are the first ones at a limit that is reached.
//
// What was loaded ahead can be out of date, as a cached state can. An operator's change comes with a wake event, which
// discards it. If the task is faster than that, its handler runs in vain, and its commit loses. To keep that rare, a
// change by this process counts at once, the feed looks often for those of others, and nothing is kept for a mailbox
// that waits behind slow handlers.

// Prefetch is the load of an execution before its task starts. It began after the events of that task were accepted,
// so even a missing or finished execution counts.
type Prefetch struct {
	Execution string
	// Await is set by the driver.
	Await func() (*store.Execution, error)

	began  time.Time
	size   int  // that its state is expected to have
	atGate bool // it waits for a permit, however long that takes
}

const (
	maxGatePrefetches = 256
	// prefetchLife is how long the other ones may be used.
	prefetchLifetime = time.Second
	// stallTime is how much longer than two round trips a response may take before it counts as stalled.
	stallTime = 50 * time.Millisecond
)

// notStored returns what a read that began at a time has found out about all of its new executions.
func notStoredPrefetch(began time.Time) *Prefetch {
	return &Prefetch{began: began, Await: func() (*store.Execution, error) { return nil, store.ErrNotFound }}
}

// isUsable reports whether a task may start with it. p may be nil.
func (p *Prefetch) isUsable(now time.Time) bool {
	return p != nil && (p.atGate || now.Sub(p.began) < prefetchLifetime)
}

// setPrefetch replaces that of a mailbox. p may be nil.
func (c *Core) setPrefetch(m *mailbox, p *Prefetch) {
	c.countPrefetch(m.prefetch, -1)
	c.countPrefetch(p, 1)
	m.prefetch = p
}

func (c *Core) countPrefetch(p *Prefetch, n int) {
	if p == nil {
		return
	}
	c.prefetchBytes += n * p.size
	if p.atGate {
		c.gatePrefetches += n
	}
}

// hasRoomToPrefetch reports whether another state of a definition may be loaded ahead. The limits on their number are
// enough for small states.
func (c *Core) hasRoomToPrefetch(d *definition) bool {
	return d.stateSize <= itemOverhead || c.prefetchBytes < c.cfg.StageBytes
}

// changedHere tells that this process has changed an execution. The feed may deliver the wake event much later, since
// it keeps the order of events.
func (c *Core) recordLocalChange(definition, id string) {
	c.feed.MarkWritten(c.now, definition, id)
	s := c.slots[store.Slot(definition, id)]
	if s == nil || s.mailboxes[id] == nil {
		return
	}
	m := s.mailboxes[id]
	c.setPrefetch(m, nil)
	if m.task != nil {
		m.task.hasUrgentEvent = true
		c.supervise(m.task)
	}
}

// noteNotStored gives a mailbox what the last read has found out, unless its turn may be far off.
func (c *Core) recordNotStored(m *mailbox) {
	d := m.slot.def
	isNext := m.state == ready && m.gate == nil
	processHasRoom := c.busyWorkers+d.inState[ready] <= c.cfg.Workers
	definitionHasRoom := d.busyWorkers()+d.inState[ready] <= d.maxWorkers()
	// An operator may have stopped the execution during a stall, and the wake event would arrive after the start.
	hasStalled := c.now.Sub(c.notStored.began) > 2*c.feed.RoundTrip()+stallTime
	switch {
	case isNext && processHasRoom && definitionHasRoom && !hasStalled:
		c.setPrefetch(m, c.notStored)
	case d.quickReturns.recent(c.now) > 0:
		c.setPrefetch(m, c.notStored)
		c.feed.ExpectWakes(c.now.Add(prefetchLifetime))
	}
}

// needsPrefetch reports whether a mailbox's task would have to load, if it started after a while.
func (c *Core) needsPrefetch(m *mailbox, after time.Duration) bool {
	cannotUsePrefetch := m.cache.State != nil || m.needsLock || m.slot.isGuest || m.slot.def.OwnWorkers
	return !cannotUsePrefetch && !m.prefetch.isUsable(c.now.Add(after))
}

func (c *Core) beginPrefetch(m *mailbox, atGate bool) {
	c.setPrefetch(m, &Prefetch{Execution: m.id, began: c.now, size: m.slot.def.stateSize, atGate: atGate})
	c.emit(Effect{Action: StartPrefetch, Prefetch: m.prefetch})
}

// prefetchReady loads the mailboxes that will soon get a worker, going by how many have lately had one. So nothing
// is loaded long before its turn where handlers are slow.
func (c *Core) prefetchReady() {
	for level, rotation := range c.rotations {
		for _, d := range rotation {
			if c.usesSharedQueue(d) {
				continue
			}
			q := &d.readyQueues[level]
			soon := min(d.quickReturns.recent(c.now), c.cfg.Commits)
			for q.prefetched.len < soon && q.ungated.len > 0 && c.hasRoomToPrefetch(d) {
				m := q.ungated.first
				m.unlink()
				q.prefetched.push(m)
				if c.needsPrefetch(m, quickReturnPeriod) {
					c.beginPrefetch(m, false)
					c.feed.ExpectWakes(c.now.Add(prefetchLifetime))
				}
			}
		}
	}
}

// prefetchAtGate follows a start at a gate. It begins two loads, so that they get ahead of the starts, by up
// to as many as there are permits.
func (c *Core) prefetchAtGate(g *gate) {
	ahead := 0
	for _, p := range g.pools {
		if p.Running > 0 && p.limitReached {
			ahead = min(p.held, maxGatePrefetches/2)
		}
	}
	for m, loads := g.queue.first, 2; m != nil && ahead > 0 && loads > 0; m, ahead = m.next, ahead-1 {
		if !c.needsPrefetch(m, quickReturnPeriod) {
			continue
		}
		if c.gatePrefetches >= maxGatePrefetches || !c.hasRoomToPrefetch(g.def) {
			return
		}
		loads--
		c.beginPrefetch(m, true)
	}
}
