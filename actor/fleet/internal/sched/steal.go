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
	slowRun       = 100 * time.Millisecond
	offerInterval = 200 * time.Millisecond
	offerSearch   = 4096 // mailboxes
	// An idle worker looks for offers this soon after the last look, if there probably are some or not.
	eagerLook, casualLook = 10 * time.Millisecond, 500 * time.Millisecond
)

// offering is a definition's part in it.
type offering struct {
	offers       []*mailbox // that may not be taken yet
	startedThen  int64      // its tasks at the last round of offers
	offersTimers bool
}

// hasPeers reports whether other processes may run the definition's handlers.
func (d *definition) hasPeers() bool {
	return d.slots < store.Slots && !d.OwnWorkers && d.guests != nil
}

// starved yields the definitions that have peers, and mailboxes that wait for a worker.
func (c *Core) starved(yield func(*definition) bool) {
	for _, turns := range c.turns {
		for _, d := range turns {
			if d.count[ready] > 0 && d.hasPeers() && !yield(d) {
				return
			}
		}
	}
}

// planOffers keeps a round of offers planned while mailboxes wait for workers.
func (c *Core) planOffers() {
	if !c.offerAt.IsZero() {
		return
	}
	for d := range c.starved {
		c.offerAt, d.startedThen = c.now.Add(offerInterval), d.started
	}
}

func (c *Core) makeOffers() {
	c.offerAt = time.Time{}
	for _, d := range slices.Collect(c.starved) {
		c.noteStall(d)
		if c.inLine(d) {
			c.line.stirred = true
		} else if c.isSlow(d) {
			c.offer(d)
		}
	}
}

// isSlow reports whether slow handlers have at least half of the workers that a definition waits for.
func (c *Core) isSlow(d *definition) bool {
	if d.isFull() {
		return 2*d.slowTasks(c.now) >= d.concurrency()
	}
	slow := 0
	for _, other := range c.definitions {
		if !other.OwnWorkers {
			slow += other.slowTasks(c.now)
		}
	}
	return 2*slow >= c.cfg.Workers
}

func (d *definition) slowTasks(now time.Time) (n int) {
	for m := d.busy.first; m != nil; m = m.next {
		if m.state == running && m.task.isSlow(now) {
			n++
		}
	}
	return n
}

func (t *Task) isSlow(now time.Time) bool { return !t.began.IsZero() && now.Sub(t.began) >= slowRun }

// offer tops up a definition's open offers. They go by its slots, so their sum over all processes, which
// each of them reads, hardly grows with the fleet.
func (c *Core) offer(d *definition) {
	d.pruneOffers()
	soon := int(d.started - d.startedThen) // as many get a worker here before the next round
	var ahead [closingLevel + 1]int        // the open offers of each level or above, since lower ones must not keep it out
	for _, m := range d.offers {
		for level := range m.level() + 1 {
			ahead[level]++
		}
	}
	var chosen []*mailbox
	for m := range d.lastWaiting(min(d.count[ready]+d.count[queued]-soon, offerSearch)) {
		hasRoom := ahead[m.level()]+len(chosen) < max(2, d.slots)
		if hasRoom && !m.slot.guest && m.mayBeOffered(m.events.Head()) {
			chosen = append(chosen, m)
		}
	}
	c.offerAll(d, chosen)
}

// pruneOffers forgets those that are taken.
func (d *definition) pruneOffers() {
	d.offers = slices.DeleteFunc(d.offers, func(m *mailbox) bool {
		head := m.events.Head()
		if m.state == errand {
			return false
		}
		headIsOffer := head != nil && head.Value.delegated && head.Value.crashes == 0
		return !headIsOffer || m.task != nil || m.state == blocked
	})
}

// offerAll delegates the first event of each mailbox.
func (c *Core) offerAll(d *definition, chosen []*mailbox) {
	for _, m := range chosen {
		m.events.Advance(c.now) // a timer may go first now
		if head := m.events.Head(); !head.Due(c.now) || !m.mayBeOffered(head) {
			continue
		}
		c.giveWay(m)
		t := c.newTask(m, 1)
		t.Offer = true
		c.launch(t, errand)
		m.offeredFor = m.events.Head().NotBefore
		d.offers = append(d.offers, m)
		c.expectOffers(d) // its row shows when it is taken
	}
}

// expectOffers polls often for them, unless the line's looks will do.
func (c *Core) expectOffers(d *definition) {
	if !c.inLine(d) {
		c.feed.ExpectDelegated(c.now)
	}
}

// lastWaiting yields up to n mailboxes that lack nothing but a worker, from the ends of the queues.
func (d *definition) lastWaiting(n int) iter.Seq[*mailbox] {
	return func(yield func(*mailbox) bool) {
		one := func(m *mailbox) bool { n--; return n >= 0 && yield(m) }
		all := func(l *list) bool {
			m := l.last
			for m != nil && one(m) {
				m = m.prev
			}
			return m == nil
		}
		for level := closingLevel; level >= 0 && all(&d.ready[level].free) && all(&d.ready[level].soon); level-- {
			for head := d.ready[level].gated.last; head != nil; head = head.prev {
				reached := slices.ContainsFunc(head.gate.pools, func(p *pool) bool { return p.short })
				if !reached && !(all(&head.gate.queue) && one(head)) {
					return
				}
			}
		}
	}
}

// isIdle reports whether a worker would be left for a definition if all of its mailboxes started.
func (c *Core) isIdle(d *definition) bool {
	waiting := d.count[ready] + d.count[queued]
	inFleet := d.OwnWorkers || c.workers+waiting < c.cfg.Workers
	return inFleet && d.workers()+waiting < d.concurrency()
}

// takes reports whether this process competes for a delegated event of another one's slot. An offer
// whose start is recorded has a thief, and if that dies the owner takes over.
func (c *Core) takes(d *definition, e *store.InboxEntry) bool {
	if !feed.IsOffer(e) {
		return true
	}
	return e.Crashes == 0 && (c.isIdle(d) || c.passesQueue(d, e))
}

// passesQueue reports whether an event is more urgent than some that wait for the same workers here.
func (c *Core) passesQueue(d *definition, e *store.InboxEntry) bool {
	level := record.PriorityOf(&e.Event).Or(d.Priority)
	if isCleanup(e) {
		level = closingLevel
	}
	for lower, turns := range c.turns[:level] {
		for _, other := range turns {
			sharesWorkers := other == d || !d.isFull() && !other.isFull()
			if sharesWorkers && other.ready[lower].len() > 0 {
				return true
			}
		}
	}
	return false
}

// lookForOffers follows the end of a task that suggests that others may have too much to do.
func (c *Core) lookForOffers(t *Task) {
	switch d := t.Slot.def; {
	case !d.hasPeers() || !c.isIdle(d) || c.inLine(d):
	case t.NeedsLock:
		c.feed.SweepDelegated(eagerLook)
	case t.isSlow(c.now):
		c.feed.SweepDelegated(casualLook)
	}
}
