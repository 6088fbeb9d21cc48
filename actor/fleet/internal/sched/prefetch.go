package sched

import (
	"time"

	"github.com/quorate/quorate/store"
)

// A task holds a worker and its permits while it loads its execution. With a distant database, the workers would spend
// most of their time waiting for loads. The scheduler avoids that in three ways:
//
//   - The feed reports executions that are not stored yet, and their tasks skip the load.
//   - While a definition's handlers take less than slowRunTime, its first ready mailboxes are loaded up to a second
//     before they get a worker.
//   - At a reached concurrency limit, the first mailboxes at the gate are loaded before they get a permit.
//
// A prefetched state can become outdated, as a cached state can. An operator's change comes with a wake event, which
// discards the prefetch. If the task starts before that event arrives, its handler runs in vain and its commit fails.
// Three things keep that rare. A change by this process discards the prefetch at once. Nothing is kept for a mailbox
// that waits behind slow handlers. And the feed polls often for wake events, so that a busy process learns of a
// Terminate or Suspend within about 50 ms and three round trips.

// Prefetch is the load of an execution before its task starts. The load began after the task's events were stored, so
// the task can trust it even if it finds the execution missing or finished.
type Prefetch struct {
	Execution string
	// Await returns the result of the load. The driver sets it.
	Await func() (*store.Execution, error)

	began  time.Time
	size   int  // the expected size of the state
	atGate bool // the mailbox waits for a permit, and the prefetch does not expire
}

const (
	maxGatePrefetches = 256
	// prefetchLifetime is how long a prefetch may be used, unless it is for a mailbox at a gate.
	prefetchLifetime = time.Second
	// stallTime is how much longer than two round trips a response may take before it counts as stalled.
	stallTime = 50 * time.Millisecond
)

// notStoredPrefetch returns a prefetch that reports "not found" without a load. It serves all executions that an inbox
// read, begun at the given time, found not to be stored.
func notStoredPrefetch(began time.Time) *Prefetch {
	return &Prefetch{began: began, Await: func() (*store.Execution, error) { return nil, store.ErrNotFound }}
}

// isUsable reports whether a task that starts at the given time may use p. p may be nil.
func (p *Prefetch) isUsable(now time.Time) bool {
	return p != nil && (p.atGate || now.Sub(p.began) < prefetchLifetime)
}

// setPrefetch replaces the prefetch of m with p, which may be nil, and updates the counters.
func (c *Core) setPrefetch(m *mailbox, p *Prefetch) {
	c.countPrefetch(m.prefetch, -1)
	c.countPrefetch(p, 1)
	m.prefetch = p
}

// discardPrefetch drops the prefetch of m, if it has one.
func (c *Core) discardPrefetch(m *mailbox) { c.setPrefetch(m, nil) }

// countPrefetch adds p to the counters if n is 1, and removes it if n is -1. p may be nil.
func (c *Core) countPrefetch(p *Prefetch, n int) {
	if p == nil {
		return
	}
	c.prefetchBytes += n * p.size
	if p.atGate {
		c.gatePrefetches += n
	}
}

// hasRoomToPrefetch reports whether there is memory to prefetch another state of d. Small states always fit, because
// the number of prefetches is limited too.
func (c *Core) hasRoomToPrefetch(d *definition) bool {
	return d.stateSize <= itemOverhead || c.prefetchBytes < c.cfg.StageBytes
}

// recordLocalChange is called when this process has changed an execution outside a task. It keeps further code from
// starting on the old state. The change's wake event would do that too, but the feed keeps events in order, and may
// deliver it much later.
func (c *Core) recordLocalChange(definition, id string) {
	c.feed.MarkWritten(c.now, definition, id) // A read in flight must no longer report the execution as not stored.
	s := c.slots[store.Slot(definition, id)]
	if s == nil || s.mailboxes[id] == nil {
		return
	}
	m := s.mailboxes[id]
	c.discardPrefetch(m)
	if m.task != nil {
		// With this flag, supervise ends the task's wait for CPU or a worker with a refusal. A running handler
		// continues.
		m.task.hasUrgentEvent = true
		c.supervise(m.task)
	}
}

// recordNotStored is called when the last inbox read has found no stored execution for m. It gives m the prefetch
// c.notStored, so that the task skips its load. The finding can become outdated, so m gets the prefetch only if its
// task will probably start soon. Either a worker is free for it and the read's response was not delayed, or the
// definition's handlers have recently returned quickly.
func (c *Core) recordNotStored(m *mailbox) {
	d := m.slot.def
	needsOnlyWorker := m.state == ready && m.gate == nil
	processHasRoom := c.busyWorkers+d.inState[ready] <= c.cfg.Workers
	definitionHasRoom := d.busyWorkers()+d.inState[ready] <= d.maxWorkers()
	startsAtOnce := needsOnlyWorker && processHasRoom && definitionHasRoom
	// While a response was delayed, an operator may have stopped the execution. A task that started at once would run
	// before the wake event arrives.
	hasStalled := c.now.Sub(c.notStored.began) > 2*c.feed.RoundTrip()+stallTime
	switch {
	case startsAtOnce && !hasStalled:
		c.setPrefetch(m, c.notStored)
	case d.quickReturns.recent(c.now) > 0:
		c.setPrefetch(m, c.notStored)
		// Until the task starts, only a wake event can reveal an operator's change, so the feed polls for those often.
		c.feed.ExpectWakes(c.now.Add(prefetchLifetime))
	}
}

// needsPrefetch reports whether a new prefetch would save a load for a task of m that starts at c.now plus startsIn. It
// would not if m has a cached state, or a prefetch that is still usable then. Nor would it for a task that needs the
// execution's lock, which loads after taking the lock, or for a publisher, which loads nothing.
func (c *Core) needsPrefetch(m *mailbox, startsIn time.Duration) bool {
	loadsUnderLock := m.needsLock || m.slot.isGuest
	isPublisher := m.slot.def.OwnWorkers
	if m.hasCachedState() || loadsUnderLock || isPublisher {
		return false
	}
	return !m.prefetch.isUsable(c.now.Add(startsIn))
}

// beginPrefetch tells the driver to load the execution of m.
func (c *Core) beginPrefetch(m *mailbox, atGate bool) {
	c.setPrefetch(m, &Prefetch{Execution: m.id, began: c.now, size: m.slot.def.stateSize, atGate: atGate})
	c.emit(Effect{Action: StartPrefetch, Prefetch: m.prefetch})
}

// prefetchReady prefetches the first ready mailboxes of each definition at each level. It skips the definitions that
// use the shared queue. Their first events are offered to other processes, and a task for an offered event must load
// under the execution's lock.
func (c *Core) prefetchReady() {
	for level, rotation := range c.rotations {
		for _, d := range rotation {
			if !c.usesSharedQueue(d) {
				c.prefetchFront(d, &d.readyQueues[level])
			}
		}
	}
}

// prefetchFront prefetches the mailboxes that will soon get a worker from q, a ready queue of d. It moves them from
// q.ungated to q.prefetched, so that each is considered only once, and begins the loads that they need. It expects as
// many tasks to start soon as have recently returned quickly, so nothing is loaded where handlers are slow.
func (c *Core) prefetchFront(d *definition, q *readyQueue) {
	const atGate = false
	expectedStarts := min(d.quickReturns.recent(c.now), c.cfg.Commits)
	for q.prefetched.len < expectedStarts {
		if q.ungated.len == 0 || !c.hasRoomToPrefetch(d) {
			return
		}
		m := q.ungated.first
		m.unlink()
		q.prefetched.push(m)
		if c.needsPrefetch(m, quickReturnPeriod) {
			c.beginPrefetch(m, atGate)
			// Only a wake event can reveal a change after this load, so the feed polls for those often.
			c.feed.ExpectWakes(c.now.Add(prefetchLifetime))
		}
	}
}

// prefetchAtGate prefetches mailboxes at the front of the queue of g, if one of its concurrency limits is reached, so
// that a permit does not lie unused during a load. It is called for each task that starts at g. Each call begins up to
// two loads, so that the loads get ahead of the tasks.
func (c *Core) prefetchAtGate(g *gate) {
	const atGate = true
	loadsLeft := 2
	mailboxesLeft := g.prefetchDepth()
	for m := g.queue.first; m != nil; m = m.next {
		if mailboxesLeft <= 0 || loadsLeft == 0 {
			return
		}
		mailboxesLeft--
		if !c.needsPrefetch(m, quickReturnPeriod) {
			continue
		}
		if c.gatePrefetches >= maxGatePrefetches || !c.hasRoomToPrefetch(g.def) {
			return
		}
		loadsLeft--
		c.beginPrefetch(m, atGate)
	}
}

// prefetchDepth returns how many mailboxes at the front of the queue of g may be prefetched. It is 0 unless a
// concurrency limit of g is reached. Otherwise it is one mailbox for each permit that the process holds of that limit,
// up to half of maxGatePrefetches. If several limits are reached, the last one in g.pools decides.
func (g *gate) prefetchDepth() (depth int) {
	for _, p := range g.pools {
		isConcurrencyLimit := p.Running > 0
		if isConcurrencyLimit && p.limitReached {
			depth = min(p.held, maxGatePrefetches/2)
		}
	}
	return depth
}
