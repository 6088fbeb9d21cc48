package sched

import (
	"iter"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// An owner keeps the first few mailboxes of each queue on offer to the line (line.go). What cannot be offered still keeps
// its place: it gets the owner's first worker that nothing older waits for.

const (
	// frontSearch bounds the mailboxes of a queue that are looked at.
	maxFrontSearch = 512
	// maxFronts is how many fronts of one queue may be on offer, as when older events have come before the first.
	// Each further queue adds one, up to the number of priorities.
	maxFronts = 4
	// topUpsPerRun is how often at least, while a typical handler runs, an owner with a backlog looks what is left of its front.
	topUpsPerRun = 3
	// turnSlack is how much older than its mailbox's place an offer may seem to others.
	maxAgeError = 100 * time.Millisecond
)

// staysWithOwner reports whether an offer would change what an event means. A delegated timer does not give way to the
// event that replaces it. A delegated row is no longer stored as urgent, which only replays and what ends or retries a run
// can do without.
func (d *definition) staysWithOwner(e *store.InboxEntry) bool {
	if !e.At.Equal(inboxrow.UrgentAt) || e.Replayed {
		return e.Name != "" && record.IsReplaceable(&e.Event)
	}
	ends := e.Event.Kind == record.CancelKind && record.WithdrawnCall(&e.Event) == ""
	endsOrRetries := ends || e.Event.Kind == record.RetryKind
	return !d.Workflow || !endsOrRetries
}

// goesByDueTime reports whether that decides how an event is handled, as with the timeouts of workflows. A job's start
// without it costs at most one more run of a unique job.
func (d *definition) dependsOnDueTime(e *store.InboxEntry) bool {
	startsJob := d.Job && e.Name == ""
	return e.At.After(inboxrow.DelegatedAt) && !startsJob
}

// AllowTimerOffers tells that all workers of a definition see the due time of a delegated event. Those of release 0.5 do not.
func (c *Core) AllowTimerOffers(definition string) { c.definitions[definition].offersTimers = true }

// mayBeOffered reports whether the first event of a waiting mailbox can run elsewhere, and is not delegated yet.
func (m *mailbox) mayBeOffered(head *item) bool {
	info := &head.Value
	isHeld := m.hold.seq == head.Seq && (m.hold.reason == Suspended || m.hold.reason == Delegated)
	stays := info.staysWithOwner || info.dependsOnDueTime && !m.slot.def.offersTimers
	return info.crashScore == 0 && !info.delegated && !isHeld && !stays
}

// offerFronts tops up the offers of all definitions in the line.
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
		room := max(0, d.ownedSlots+min(frontCount, maxFronts+Priorities)*c.offersPerQueue(d)-len(d.offers))
		chosen = chosen[:min(len(chosen), room)]
		c.startOfferTasks(d, chosen)
		if len(chosen) > 0 && hasMore { // idle workers would take them at once, and then need more
			c.feed.SweepDelegatedAt(c.now.Add(c.offerPollInterval(d)))
		} else if hasMore { // larger processes may use up the front long before a handler returns here
			c.feed.SweepDelegated(c.typicalRunTime(d) / topUpsPerRun)
		}
	}
	c.sharedQueue.offersAreStale = false
}

// frontLen is a little more than the fleet takes from an owner between two of its looks.
func (c *Core) offersPerQueue(d *definition) int { return c.maxConcurrent(d) + 2 }

// frontOf returns the mailboxes at the front of a queue that are not on offer yet, and whether more wait behind those.
func (c *Core) offerCandidates(d *definition, queue iter.Seq[*mailbox]) (front []*mailbox, more bool) {
	seen, onOffer, isBehindGuest := 0, 0, false
	for m := range queue {
		seen++
		if seen > maxFrontSearch || onOffer == c.offersPerQueue(d) {
			return front, true
		}
		head := m.events.Head()
		// Others cannot tell that the execution has just had a turn, and would let it go before those that wait for theirs.
		seemsOlder := m.position.since-waitingSince(head) > maxAgeError.Microseconds()
		switch {
		case m.slot.isGuest:
			isBehindGuest = true
		case head.Value.delegated && head.Value.crashScore == 0: // otherwise it is taken, and only waits here for a try of its lock
			onOffer++
		case m.mayBeOffered(head) && !(seemsOlder && isBehindGuest):
			front = append(front, m)
			onOffer++
		}
	}
	return front, false
}

// queues yields, each in order, the queues whose mailboxes another process could start sooner. That is not so at a rate
// which is reached, or at a group's limit.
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

// gates returns those of the first heads in a list.
func (l *list) firstGates() (gates []*gate) {
	for m := l.first; m != nil && len(gates) < maxFrontSearch; m = m.next {
		gates = append(gates, m.gate)
	}
	return gates
}

// atGates yields the heads of gates, and then their queues.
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
