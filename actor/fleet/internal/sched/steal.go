package sched

import (
	"iter"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/store"
)

// Work stealing lets an idle process help a busy one. If an owner has no free worker, and at least half of its workers
// run slow handlers, it offers a few events from the back of its queues by delegating them. Processes with an idle
// worker take these offers. Where workers are few and handlers take seconds, the shared queue replaces this: see
// shared_queue.go.
//
// The owner tops up its offers five times a second, and only as they are taken, so a fleet that is busy everywhere pays
// for few offers. A process that has just finished a slow handler polls for offers. A stolen event costs six more
// writes, and stealing moves at most a few hundred events a second.
//
// A busy process steals only an offer that is more urgent than some of its own waiting work. Otherwise urgent work
// would wait for the few workers of a small process, while a large process, which does not use the shared queue, works
// off its ordinary backlog.

const (
	// slowRunTime is the run time from which a handler counts as slow. Stealing quicker handlers is not worth the
	// requests.
	slowRunTime = 100 * time.Millisecond
	// offerInterval is the time between two rounds of offers.
	offerInterval = 200 * time.Millisecond
	// maxOfferSearch is the maximum number of a definition's mailboxes that are examined in one round.
	maxOfferSearch = 4096
	// These are the minimum times between two polls for offers by an idle worker. eagerPollGap applies if there
	// probably are offers, and casualPollGap otherwise.
	eagerPollGap, casualPollGap = 10 * time.Millisecond, 500 * time.Millisecond
)

// offerState is a definition's state for offering events to other processes.
type offerState struct {
	offers             []*mailbox // the mailboxes whose offers may still be open
	startedAtLastRound int64      // tasksStarted when the next round of offers was planned
}

// hasPeers reports whether the definition can share work with other processes. That takes a slot that this process does
// not own, as a sign that other processes may exist. A stopped definition and a publisher never share work.
func (d *definition) hasPeers() bool {
	ownsAllSlots := d.ownedSlots >= store.Slots
	isPublisher := d.OwnWorkers
	return !ownsAllSlots && d.isOpen() && !isPublisher
}

// definitionsLackingWorkers yields the definitions that have peers, and have mailboxes that wait for a worker. A
// definition that is in the rotations of several levels is yielded once for each.
func (c *Core) definitionsLackingWorkers(yield func(*definition) bool) {
	for _, rotation := range c.rotations {
		for _, d := range rotation {
			couldUseHelp := d.inState[ready] > 0 && d.hasPeers()
			if couldUseHelp && !yield(d) {
				return
			}
		}
	}
}

// planOffers plans the next round of offers, if none is planned and a definition with peers lacks workers.
func (c *Core) planOffers() {
	isAlreadyPlanned := !c.nextOffersAt.IsZero()
	if isAlreadyPlanned {
		return
	}
	for d := range c.definitionsLackingWorkers {
		c.nextOffersAt = c.now.Add(offerInterval)
		// offerFromBack counts the starts from now on, to predict which mailboxes will start here without help.
		d.startedAtLastRound = d.tasksStarted
	}
}

// makeOffers runs a round of offers for the definitions that lack workers. A definition that waits behind slow handlers
// offers the back of its queues. One in the shared queue offers their fronts instead, so makeOffers only sets
// offersAreStale, which makes Flush call offerFronts.
func (c *Core) makeOffers() {
	c.nextOffersAt = time.Time{} // planOffers plans the next round if one is needed.
	for _, d := range slices.Collect(c.definitionsLackingWorkers) {
		// Handlers that are still running may show that d now belongs in the shared queue.
		c.recordUnfinishedRunTime(d)
		if c.usesSharedQueue(d) {
			c.sharedQueue.offersAreStale = true
		} else if c.waitsBehindSlowHandlers(d) {
			c.offerFromBack(d)
		}
	}
}

// waitsBehindSlowHandlers reports whether slow handlers occupy at least half of the workers that d waits for. If d has
// reached its own maximum of workers, only those count. Otherwise all of the process's workers do.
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

// slowTaskCount returns the number of the definition's running tasks that are slow.
func (d *definition) slowTaskCount(now time.Time) (n int) {
	for m := d.withTask.first; m != nil; m = m.next {
		if m.state == running && m.task.isSlow(now) {
			n++
		}
	}
	return n
}

// isSlow reports whether the task began its handlers at least slowRunTime ago.
func (t *Task) isSlow(now time.Time) bool {
	hasBegun := !t.began.IsZero()
	return hasBegun && now.Sub(t.began) >= slowRunTime
}

// offerFromBack delegates events from the back of d's queues, so that idle processes can steal them.
//
// It tops up the open offers to one for each slot of d that this process owns, or to two if that is more. Every process
// reads all open offers, and a definition has a fixed number of slots, so this limit keeps that read small as the fleet
// grows.
func (c *Core) offerFromBack(d *definition) {
	d.pruneOffers()
	// As many mailboxes as started since the last round will probably start here before the next one, so they are not
	// offered.
	startingSoon := int(d.tasksStarted - d.startedAtLastRound)
	// Only offers of the same or a higher level count against a mailbox, so less urgent offers never keep it waiting.
	var offersAtOrAbove [cleanupLevel + 1]int
	for _, m := range d.offers {
		for level := range m.level() + 1 {
			offersAtOrAbove[level]++
		}
	}
	maxOffers := max(2, d.ownedSlots)
	toExamine := min(d.queuedCount()-startingSoon, maxOfferSearch)
	var chosen []*mailbox
	for m := range d.backOfQueues(toExamine) {
		hasRoom := offersAtOrAbove[m.level()]+len(chosen) < maxOffers
		if hasRoom && !m.slot.isGuest && m.mayBeOffered(m.events.Head()) {
			chosen = append(chosen, m)
		}
	}
	c.startOfferTasks(d, chosen)
}

// queuedCount returns the number of the definition's mailboxes that are ready, or queued behind the head of a gate.
func (d *definition) queuedCount() int { return d.inState[ready] + d.inState[queuedAtGate] }

// pruneOffers removes the mailboxes from d.offers whose offers are no longer open, because some process has taken the
// event or it cannot start now.
func (d *definition) pruneOffers() {
	d.offers = slices.DeleteFunc(d.offers, func(m *mailbox) bool {
		if m.state == housekeeping { // The offer may still be being written.
			return false
		}
		firstEvent := m.events.Head()
		isOnOffer := firstEvent != nil && firstEvent.Value.isOpenOffer()
		isWaitingToStart := m.task == nil && m.state != blocked
		return !isOnOffer || !isWaitingToStart
	})
}

// startOfferTasks starts a task for each chosen mailbox that delegates the mailbox's first event, and adds the mailbox
// to d.offers. It skips a mailbox whose first event can no longer be offered.
func (c *Core) startOfferTasks(d *definition, chosen []*mailbox) {
	for _, m := range chosen {
		// A timer may have fallen due and become the first event, so the checks are repeated.
		m.events.Advance(c.now)
		if firstEvent := m.events.Head(); !firstEvent.Due(c.now) || !m.mayBeOffered(firstEvent) {
			continue
		}
		// The task takes m out of its queue, which must not cost m's gate its turn.
		c.passGateTurnToNext(m)
		const maxEvents = 1
		t := c.newTask(m, maxEvents)
		t.Offer = true
		c.launch(t, housekeeping)
		// This keeps shouldRecall from taking the event back before some process has tried it.
		m.offeredNotBefore = m.events.Head().NotBefore
		d.offers = append(d.offers, m)
		c.expectOffers(d) // Only a poll tells this process that the offer has been taken.
	}
}

// expectOffers makes the feed poll often for delegated events for a while. The shared queue plans its own polls, so it
// does not need this.
func (c *Core) expectOffers(d *definition) {
	if !c.usesSharedQueue(d) {
		c.feed.ExpectDelegated(c.now)
	}
}

// backOfQueues yields up to limit mailboxes that lack only a worker. It goes from the highest level to the lowest, and
// through each queue from the back. It skips the gates at which a limit is reached.
func (d *definition) backOfQueues(limit int) iter.Seq[*mailbox] {
	return func(yield func(*mailbox) bool) {
		remaining := limit
		// Like yield, these two functions report whether the iteration continues.
		yieldOne := func(m *mailbox) bool {
			if remaining <= 0 {
				return false
			}
			remaining--
			return yield(m)
		}
		yieldBackward := func(l *list) bool {
			for m := l.last; m != nil; m = m.prev {
				if !yieldOne(m) {
					return false
				}
			}
			return true
		}
		for level := cleanupLevel; level >= 0; level-- {
			q := &d.readyQueues[level]
			if !yieldBackward(&q.ungated) || !yieldBackward(&q.prefetched) {
				return
			}
			for head := q.gated.last; head != nil; head = head.prev {
				if slices.ContainsFunc(head.gate.pools, func(p *pool) bool { return p.limitReached }) {
					continue
				}
				if !yieldBackward(&head.gate.queue) || !yieldOne(head) {
					return
				}
			}
		}
	}
}

// hasSpareWorker reports whether a worker would still be free for d if all of its waiting mailboxes started.
func (c *Core) hasSpareWorker(d *definition) bool {
	waiting := d.queuedCount()
	processHasRoom := d.OwnWorkers || c.busyWorkers+waiting < c.cfg.Workers
	return processHasRoom && d.busyWorkers()+waiting < d.maxWorkers()
}

// competesFor reports whether this process should try to run e, a delegated event of another process's slot, outside
// the shared queue. It tries an offer only if it has a spare worker or less urgent work. It always tries an event that
// is not an offer, such as a retry or an event that another program could not handle, because the owner may be unable
// to run that.
func (c *Core) competesFor(d *definition, e *store.InboxEntry) bool {
	if !feed.IsOffer(e) {
		return true
	}
	// A process raises the crash score of an offer that it steals. If that process dies, the owner takes over.
	if e.Crashes != 0 { // it is already stolen
		return false
	}
	return c.hasSpareWorker(d) || c.outranksWaitingWork(d, e)
}

// outranksWaitingWork reports whether e is more urgent than some ready mailbox that waits for the same workers in this
// process.
func (c *Core) outranksWaitingWork(d *definition, e *store.InboxEntry) bool {
	level := record.PriorityOf(&e.Event).Or(d.Priority)
	if isCleanup(e) {
		level = cleanupLevel
	}
	for lower, rotation := range c.rotations[:level] {
		for _, other := range rotation {
			// A definition that has reached its own maximum of workers neither gains a worker from another definition
			// nor loses one to it.
			sharesWorkers := other == d || (!d.isFull() && !other.isFull())
			if sharesWorkers && other.readyQueues[lower].len() > 0 {
				return true
			}
		}
	}
	return false
}

// pollOffersAfterTask looks for more work to steal when the task t has finished and left a spare worker. It requests a
// poll for offers only if t is a sign that other processes have too much to do.
func (c *Core) pollOffersAfterTask(t *Task) {
	d := t.Slot.def
	canSteal := d.hasPeers() && c.hasSpareWorker(d)
	if !canSteal || c.usesSharedQueue(d) { // The shared queue plans its own polls.
		return
	}
	switch {
	// The task was probably stolen, so more offers are likely.
	case t.NeedsLock:
		c.feed.SweepDelegated(eagerPollGap)
	// Other processes run the same slow handlers, and may have offers.
	case t.isSlow(c.now):
		c.feed.SweepDelegated(casualPollGap)
	}
}
