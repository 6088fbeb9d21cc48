package sched

import (
	"iter"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/store"
)

// Work stealing. An owner whose workers are all busy with slow handlers delegates a few events from the
// end of its queue, and processes with an idle worker take them. The owner offers more only as these are
// taken, so a fleet that is busy everywhere pays for few. Where workers are few and
// handlers take seconds, the line takes the place of this: see line.go.
//
// A busy process takes an offer that is more urgent than some of its own queue. Otherwise urgent work would wait for the
// few workers of a small process, while a large one, which is not in the line, works off its ordinary backlog.
//
// The owner offers as many events as it has slots, at least two, and tops them up five times a second. A process
// that has just finished a slow handler looks for offers at once. A stolen event takes six more writes.
const (
	// slowRun is how long a handler has to take for stealing to be worth its requests.
	slowRunTime    = 100 * time.Millisecond
	offerInterval  = 200 * time.Millisecond
	maxOfferSearch = 4096 // mailboxes
	// An idle worker looks for offers this soon after the last look, if there probably are some or not.
	eagerPollGap, casualPollGap = 10 * time.Millisecond, 500 * time.Millisecond
)

// offering is a definition's part in it.
type offerState struct {
	offers             []*mailbox // that may not be taken yet
	startedAtLastRound int64      // its tasks at the last round of offers
	offersTimers       bool
}

// hasPeers reports whether other processes may run the definition's handlers.
func (d *definition) hasPeers() bool {
	return d.ownedSlots < store.Slots && !d.OwnWorkers && d.guests != nil
}

// starved yields the definitions that have peers, and mailboxes that wait for a worker.
func (c *Core) definitionsLackingWorkers(yield func(*definition) bool) {
	for _, rotation := range c.rotations {
		for _, d := range rotation {
			if d.inState[ready] > 0 && d.hasPeers() && !yield(d) {
				return
			}
		}
	}
}

// planOffers keeps a round of offers planned while mailboxes wait for workers.
func (c *Core) planOffers() {
	if !c.nextOffersAt.IsZero() {
		return
	}
	for d := range c.definitionsLackingWorkers {
		c.nextOffersAt, d.startedAtLastRound = c.now.Add(offerInterval), d.tasksStarted
	}
}

func (c *Core) makeOffers() {
	c.nextOffersAt = time.Time{}
	for _, d := range slices.Collect(c.definitionsLackingWorkers) {
		c.recordUnfinishedRunTime(d)
		if c.usesSharedQueue(d) {
			c.sharedQueue.offersAreStale = true
		} else if c.waitsBehindSlowHandlers(d) {
			c.offerFromBack(d)
		}
	}
}

// isSlow reports whether slow handlers have at least half of the workers that a definition waits for.
func (c *Core) waitsBehindSlowHandlers(d *definition) bool {
	if d.isFull() {
		return 2*d.slowTaskCount(c.now) >= d.maxWorkers()
	}
	slow := 0
	for _, other := range c.definitions {
		if !other.OwnWorkers {
			slow += other.slowTaskCount(c.now)
		}
	}
	return 2*slow >= c.cfg.Workers
}

func (d *definition) slowTaskCount(now time.Time) (n int) {
	for m := d.withTask.first; m != nil; m = m.next {
		if m.state == running && m.task.isSlow(now) {
			n++
		}
	}
	return n
}

func (t *Task) isSlow(now time.Time) bool {
	return !t.began.IsZero() && now.Sub(t.began) >= slowRunTime
}

// offer tops up a definition's open offers. They go by its slots, so their sum over all processes, which
// each of them reads, hardly grows with the fleet.
func (c *Core) offerFromBack(d *definition) {
	d.pruneOffers()
	startingSoon := int(d.tasksStarted - d.startedAtLastRound) // as many get a worker here before the next round
	var offersAtOrAbove [cleanupLevel + 1]int                  // the open offers of each level or above, since lower ones must not keep it out
	for _, m := range d.offers {
		for level := range m.level() + 1 {
			offersAtOrAbove[level]++
		}
	}
	var chosen []*mailbox
	for m := range d.lastInQueues(min(d.inState[ready]+d.inState[queuedAtGate]-startingSoon, maxOfferSearch)) {
		hasRoom := offersAtOrAbove[m.level()]+len(chosen) < max(2, d.ownedSlots)
		if hasRoom && !m.slot.isGuest && m.mayBeOffered(m.events.Head()) {
			chosen = append(chosen, m)
		}
	}
	c.startOfferTasks(d, chosen)
}

// pruneOffers forgets those that are taken.
func (d *definition) pruneOffers() {
	d.offers = slices.DeleteFunc(d.offers, func(m *mailbox) bool {
		head := m.events.Head()
		if m.state == housekeeping {
			return false
		}
		headIsOffer := head != nil && head.Value.delegated && head.Value.crashScore == 0
		return !headIsOffer || m.task != nil || m.state == blocked
	})
}

// offerAll delegates the first event of each mailbox.
func (c *Core) startOfferTasks(d *definition, chosen []*mailbox) {
	for _, m := range chosen {
		m.events.Advance(c.now) // a timer may go first now
		if head := m.events.Head(); !head.Due(c.now) || !m.mayBeOffered(head) {
			continue
		}
		c.swapHeadWithNext(m)
		t := c.newTask(m, 1)
		t.Offer = true
		c.launch(t, housekeeping)
		m.offeredNotBefore = m.events.Head().NotBefore
		d.offers = append(d.offers, m)
		c.expectOffers(d) // its row shows when it is taken
	}
}

// expectOffers polls often for them, unless the line's looks will do.
func (c *Core) expectOffers(d *definition) {
	if !c.usesSharedQueue(d) {
		c.feed.ExpectDelegated(c.now)
	}
}

// lastWaiting yields up to n mailboxes that lack nothing but a worker, from the ends of the queues.
func (d *definition) lastInQueues(n int) iter.Seq[*mailbox] {
	return func(yield func(*mailbox) bool) {
		yieldOne := func(m *mailbox) bool { n--; return n >= 0 && yield(m) }
		yieldBackward := func(l *list) bool {
			m := l.last
			for m != nil && yieldOne(m) {
				m = m.prev
			}
			return m == nil
		}
		for level := cleanupLevel; level >= 0 && yieldBackward(&d.readyQueues[level].ungated) && yieldBackward(&d.readyQueues[level].prefetched); level-- {
			for head := d.readyQueues[level].gated.last; head != nil; head = head.prev {
				reached := slices.ContainsFunc(head.gate.pools, func(p *pool) bool { return p.limitReached })
				if !reached && !(yieldBackward(&head.gate.queue) && yieldOne(head)) {
					return
				}
			}
		}
	}
}

// isIdle reports whether a worker would be left for a definition if all of its mailboxes started.
func (c *Core) hasSpareWorker(d *definition) bool {
	waiting := d.inState[ready] + d.inState[queuedAtGate]
	processHasRoom := d.OwnWorkers || c.busyWorkers+waiting < c.cfg.Workers
	return processHasRoom && d.busyWorkers()+waiting < d.maxWorkers()
}

// takes reports whether this process competes for a delegated event of another one's slot. An offer
// whose start is recorded has a thief, and if that dies the owner takes over.
func (c *Core) competesFor(d *definition, e *store.InboxEntry) bool {
	if !feed.IsOffer(e) {
		return true
	}
	return e.Crashes == 0 && (c.hasSpareWorker(d) || c.outranksWaitingWork(d, e))
}

// passesQueue reports whether an event is more urgent than some that wait for the same workers here.
func (c *Core) outranksWaitingWork(d *definition, e *store.InboxEntry) bool {
	level := record.PriorityOf(&e.Event).Or(d.Priority)
	if isCleanup(e) {
		level = cleanupLevel
	}
	for lower, rotation := range c.rotations[:level] {
		for _, other := range rotation {
			sharesWorkers := other == d || !d.isFull() && !other.isFull()
			if sharesWorkers && other.readyQueues[lower].len() > 0 {
				return true
			}
		}
	}
	return false
}

// lookForOffers follows the end of a task that suggests that others may have too much to do.
func (c *Core) pollOffersAfterTask(t *Task) {
	switch d := t.Slot.def; {
	case !d.hasPeers() || !c.hasSpareWorker(d) || c.usesSharedQueue(d):
	case t.NeedsLock:
		c.feed.SweepDelegated(eagerPollGap)
	case t.isSlow(c.now):
		c.feed.SweepDelegated(casualPollGap)
	}
}
