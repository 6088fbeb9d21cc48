package sched

import (
	"iter"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// This file decides what an owner offers to the shared queue (shared_queue.go). The owner keeps the first few mailboxes
// of each of its queues on offer, and these are called the queue's front.
//
// Some events are not offered: those at a reached rate or a group's limit, and the few whose meaning an offer would
// change. They keep their position, and get the owner's first worker for which nothing older is waiting.

const (
	// maxFrontSearch is the maximum number of mailboxes that are examined in one queue.
	maxFrontSearch = 512
	// maxFronts limits a definition's open offers, in multiples of offersPerQueue. One queue may need several fronts,
	// because older events can arrive in front of those on offer. Each further queue adds one front, up to the number
	// of priorities.
	maxFronts = 4
	// topUpsPerRun is how many times, at least, an owner with a backlog checks what is left of its offers during a
	// typical handler's run.
	topUpsPerRun = 3
	// maxAgeError is how much older than its mailbox's position an offer may appear to other processes.
	maxAgeError = 100 * time.Millisecond
)

// staysWithOwner reports whether e must not be offered, because delegating it would change its meaning. There are two
// cases:
//
//   - A replaceable timer, once delegated, would no longer give way to the event that replaces it.
//   - An urgent row, once delegated, is no longer stored as urgent. Only replayed events, and events that end or retry
//     a workflow run, work correctly without that.
func (d *definition) staysWithOwner(e *store.InboxEntry) bool {
	isUrgent := e.At.Equal(inboxrow.UrgentAt)
	if !isUrgent || e.Replayed {
		return isReplaceableTimer(e)
	}
	// A request to cancel that names a call only withdraws that call, and does not end the run.
	endsRun := e.Event.Kind == record.CancelKind && record.WithdrawnCall(&e.Event) == ""
	retriesRun := e.Event.Kind == record.RetryKind
	worksWithoutUrgency := d.Workflow && (endsRun || retriesRun)
	return !worksWithoutUrgency
}

// isReplaceableTimer reports whether e is a timer that a later event can replace. Only the row of a timer has a name.
func isReplaceableTimer(e *store.InboxEntry) bool {
	return e.Name != "" && record.IsReplaceable(&e.Event)
}

// mayBeOffered reports whether firstEvent, the first event of the waiting mailbox m, may be offered to other processes.
// It may not if it is already delegated, may have crashed a process, cannot run until its execution is resumed or
// another program takes it, or would change its meaning by being delegated.
func (m *mailbox) mayBeOffered(firstEvent *item) bool {
	info := &firstEvent.Value
	reason := m.holdReasonFor(firstEvent.Seq)
	isHeld := reason == Suspended || reason == AwaitsOtherProgram
	mayHaveCrashed := info.crashScore > 0
	return !info.delegated && !mayHaveCrashed && !isHeld && !info.staysWithOwner
}

// isOpenOffer reports whether the event is delegated, and no process has started it. A process that steals an offer
// raises its crash score first.
func (info *eventInfo) isOpenOffer() bool { return info.delegated && info.crashScore == 0 }

// offerFronts tops up the offers of all definitions that use the shared queue.
func (c *Core) offerFronts() {
	for _, d := range c.sortedDefinitions {
		if c.usesSharedQueue(d) {
			c.offerFrontsOf(d)
		}
	}
	// This comes last, because starting an offer task changes the state of a mailbox, which sets the flag again.
	c.sharedQueue.offersAreStale = false
}

// offerFrontsOf offers the mailboxes that are missing from the front of each queue of d, as far as maxOpenOffers
// allows. If more mailboxes wait behind a front, it plans a poll, so that they can follow when the offers have been
// taken.
func (c *Core) offerFrontsOf(d *definition) {
	d.pruneOffers()
	var chosen []*mailbox
	var hasBacklog bool
	var queueCount int
	for queue := range c.shareableQueues(d) {
		candidates, hasMoreBehind := c.offerCandidates(d, queue)
		chosen = append(chosen, candidates...)
		hasBacklog = hasBacklog || hasMoreBehind
		queueCount++
	}
	room := max(0, c.maxOpenOffers(d, queueCount)-len(d.offers))
	chosen = chosen[:min(len(chosen), room)]
	c.startOfferTasks(d, chosen)
	if hasBacklog {
		hasNewOffers := len(chosen) > 0
		c.planTopUpPoll(d, hasNewOffers)
	}
}

// planTopUpPoll plans a poll for offers, from which this process learns how many of its offers of d have been taken and
// must be replaced.
func (c *Core) planTopUpPoll(d *definition, hasNewOffers bool) {
	if hasNewOffers {
		// Idle workers may take the new offers at once, and then need more, so the poll comes soon.
		c.feed.SweepDelegatedAt(c.now.Add(c.offerPollInterval(d)))
	} else {
		// A handler that returns here causes a poll too, but processes with more workers may take all offers long
		// before that.
		c.feed.SweepDelegated(c.typicalRunTime(d) / topUpsPerRun)
	}
}

// maxOpenOffers returns how many open offers d may have if it shares queueCount queues. It allows one offer for each
// owned slot, maxFronts fronts for the first queue, and one front for each further queue, up to the number of
// priorities. The limit matters because every process reads all open offers in each poll.
func (c *Core) maxOpenOffers(d *definition, queueCount int) int {
	furtherQueues := min(queueCount-1, Priorities)
	return d.ownedSlots + (maxFronts+furtherQueues)*c.offersPerQueue(d)
}

// offersPerQueue returns the length of a queue's front. That is a little more than the fleet takes from an owner
// between two of the owner's polls.
func (c *Core) offersPerQueue(d *definition) int { return c.maxConcurrent(d) + 2 }

// offerCandidates returns the mailboxes that must be offered so that the first offersPerQueue eligible mailboxes of a
// queue are on offer. Guests and mailboxes that may not be offered are passed over. hasMoreBehind is true if the search
// stopped before the end of the queue.
func (c *Core) offerCandidates(d *definition, queue iter.Seq[*mailbox]) (candidates []*mailbox, hasMoreBehind bool) {
	var seen, onOffer int
	var isBehindGuest bool
	for m := range queue {
		seen++
		if seen > maxFrontSearch || onOffer == c.offersPerQueue(d) {
			return candidates, true
		}
		firstEvent := m.events.Head()
		// An execution that has just had a turn moves to the back of this queue. Other processes see only its next
		// event's row, so to them it seems older. If a guest is ahead of it here, an offer would let it overtake that
		// guest there.
		seemsOlder := m.position.since-waitingSince(firstEvent) > maxAgeError.Microseconds()
		wouldOvertake := seemsOlder && isBehindGuest
		switch {
		case m.slot.isGuest:
			isBehindGuest = true
		case firstEvent.Value.isOpenOffer():
			onOffer++
		case m.mayBeOffered(firstEvent) && !wouldOvertake:
			candidates = append(candidates, m)
			onOffer++
		}
	}
	return candidates, false
}

// shareableQueues sorts and yields the queues of d whose mailboxes another process could start sooner. Each level has
// one queue of the mailboxes without limits. If d has groups, all gates of a level together form another queue.
// Otherwise each gate is a queue of its own.
func (c *Core) shareableQueues(d *definition) iter.Seq[iter.Seq[*mailbox]] {
	return func(yield func(iter.Seq[*mailbox]) bool) {
		for level := cleanupLevel; level >= 0; level-- {
			q := &d.readyQueues[level]
			q.sort()
			if q.ungated.len > 0 && !yield(q.ungated.all) {
				return
			}
			hasGroupedGates := d.Grouped && q.gated.len > 0
			if hasGroupedGates && !yield(mailboxesAtGates(q.gated.firstGates())) {
				return
			}
		}
		for _, g := range d.ungroupedGates {
			c.sortGate(g)
			if !yield(mailboxesAtGates([]*gate{g})) {
				return
			}
		}
	}
}

// firstGates returns the gates of the first maxFrontSearch mailboxes in a list of heads.
func (l *list) firstGates() (gates []*gate) {
	for m := l.first; m != nil && len(gates) < maxFrontSearch; m = m.next {
		gates = append(gates, m.gate)
	}
	return gates
}

// mailboxesAtGates yields the heads of the gates, and then the mailboxes behind each head, sorted by rank. It deletes
// two kinds of gate from the given slice first. At a gate that has reached a rate or a group's limit, another process
// could not start a mailbox either. The other kind has no head, or a head that is requesting its permit and so is about
// to start here.
func mailboxesAtGates(gates []*gate) iter.Seq[*mailbox] {
	stopsOtherProcesses := func(p *pool) bool { return p.limitReached && !p.isTotalConcurrency() }
	gates = slices.DeleteFunc(gates, func(g *gate) bool {
		hasWaitingHead := g.head != nil && g.head.state != requestingPermit
		return !hasWaitingHead || slices.ContainsFunc(g.pools, stopsOtherProcesses)
	})
	return func(yield func(*mailbox) bool) {
		for _, g := range gates {
			if !yield(g.head) {
				return
			}
		}
		for _, g := range gates {
			g.queue.sort()
			for m := range g.queue.all {
				if !yield(m) {
					return
				}
			}
		}
	}
}
