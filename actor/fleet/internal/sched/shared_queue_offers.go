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
	if !e.At.Equal(inboxrow.UrgentAt) || e.Replayed {
		// The row is not urgent, or was replayed, so only the first case can apply. A row with a name is a timer.
		return e.Name != "" && record.IsReplaceable(&e.Event)
	}
	// The row is urgent. A request to cancel that names a call only withdraws that call, and does not end the run.
	ends := e.Event.Kind == record.CancelKind && record.WithdrawnCall(&e.Event) == ""
	endsOrRetries := ends || e.Event.Kind == record.RetryKind
	return !d.Workflow || !endsOrRetries
}

// dependsOnDueTime reports whether the handling of e depends on its due time, as with a workflow's timeout. A job's
// start event does not count, because losing its due time costs at most one more run of a unique job.
func (d *definition) dependsOnDueTime(e *store.InboxEntry) bool {
	startsJob := d.Job && e.Name == ""
	return e.At.After(inboxrow.DelegatedAt) && !startsJob
}

// AllowTimerOffers reports that all processes that run a definition can see the due time of a delegated event, so that
// events which depend on it may be offered. Processes of release 0.5 cannot see it.
func (c *Core) AllowTimerOffers(definition string) { c.definitions[definition].offersTimers = true }

// mayBeOffered reports whether head, the first event of the waiting mailbox m, can run in another process and is not
// delegated yet.
func (m *mailbox) mayBeOffered(head *item) bool {
	info := &head.Value
	isHeld := m.hold.seq == head.Seq && (m.hold.reason == Suspended || m.hold.reason == Delegated)
	stays := info.staysWithOwner || info.dependsOnDueTime && !m.slot.def.offersTimers
	return info.crashScore == 0 && !info.delegated && !isHeld && !stays
}

// offerFronts tops up the offers of all definitions that use the shared queue. If more mailboxes wait behind the
// offers, it plans a poll to learn when the offers have been taken.
func (c *Core) offerFronts() {
	for _, d := range c.sortedDefinitions {
		if !c.usesSharedQueue(d) {
			continue
		}
		d.pruneOffers()
		var chosen []*mailbox
		hasMore, frontCount := false, maxFronts-1
		for queue := range c.shareableQueues(d) {
			front, more := c.offerCandidates(d, queue)
			chosen, hasMore = append(chosen, front...), hasMore || more
			frontCount++
		}
		// The definition may have one open offer for each owned slot, plus frontCount fronts. frontCount began at
		// maxFronts-1, so it is maxFronts for one queue, and one more for each further queue. room is the part of that
		// allowance that the open offers have not used.
		room := max(0, d.ownedSlots+min(frontCount, maxFronts+Priorities)*c.offersPerQueue(d)-len(d.offers))
		chosen = chosen[:min(len(chosen), room)]
		c.startOfferTasks(d, chosen)
		// Idle workers may take new offers at once, and then need more, so the poll comes soon. Even without new
		// offers, larger processes may use up the front long before a handler returns here.
		if len(chosen) > 0 && hasMore {
			c.feed.SweepDelegatedAt(c.now.Add(c.offerPollInterval(d)))
		} else if hasMore {
			c.feed.SweepDelegated(c.typicalRunTime(d) / topUpsPerRun)
		}
	}
	c.sharedQueue.offersAreStale = false
}

// offersPerQueue returns the length of a queue's front. That is a little more than the fleet takes from an owner
// between two of the owner's polls.
func (c *Core) offersPerQueue(d *definition) int { return c.maxConcurrent(d) + 2 }

// offerCandidates returns the mailboxes that must be offered to fill the front of a queue. It also reports whether more
// mailboxes wait behind the front.
func (c *Core) offerCandidates(d *definition, queue iter.Seq[*mailbox]) (front []*mailbox, more bool) {
	seen, onOffer, isBehindGuest := 0, 0, false
	for m := range queue {
		seen++
		if seen > maxFrontSearch || onOffer == c.offersPerQueue(d) {
			return front, true
		}
		head := m.events.Head()
		// Other processes cannot see that an execution has just had a turn. They would let its next event overtake
		// their own waiting events, so it is not offered while a guest is ahead of it.
		seemsOlder := m.position.since-waitingSince(head) > maxAgeError.Microseconds()
		switch {
		case m.slot.isGuest:
			isBehindGuest = true
		// A delegated event with a crash score has been started elsewhere, and is no longer an open offer.
		case head.Value.delegated && head.Value.crashScore == 0:
			onOffer++
		case m.mayBeOffered(head) && !(seemsOlder && isBehindGuest):
			front = append(front, m)
			onOffer++
		}
	}
	return front, false
}

// shareableQueues yields the queues of d whose mailboxes another process could start sooner, each sorted by rank.
func (c *Core) shareableQueues(d *definition) iter.Seq[iter.Seq[*mailbox]] {
	return func(yield func(iter.Seq[*mailbox]) bool) {
		for level := cleanupLevel; level >= 0; level-- {
			q := &d.readyQueues[level]
			q.sort()
			if q.ungated.len > 0 && !yield(q.ungated.all) {
				return
			}
			if d.Grouped && q.gated.len > 0 && !yield(mailboxesAtGates(q.gated.firstGates())) {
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

// mailboxesAtGates yields the heads of the gates, and then the mailboxes in their queues. It skips a gate at a reached
// rate or a reached limit of a group, because another process could not start its mailboxes either. It also skips a
// gate whose head is missing or about to start.
func mailboxesAtGates(gates []*gate) iter.Seq[*mailbox] {
	gates = slices.DeleteFunc(gates, func(g *gate) bool {
		isReached := slices.ContainsFunc(g.pools, func(p *pool) bool { return p.limitReached && !p.isTotalConcurrency() })
		return isReached || g.head == nil || g.head.state == requestingPermit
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
