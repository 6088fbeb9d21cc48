package sched

import (
	"hash/crc32"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// Limits apply across all processes. Each limit has a ledger in the database for each group (package permit), and a
// pool in each process with the permits that the process has taken from that ledger (pool.go). A concurrency limit
// bounds the running handlers, and a rate bounds their starts. A limit without groups is called a total.
//
// Mailboxes with the same limits and level queue at a gate. Only the gate's first mailbox, its head, competes for
// permits:
//
//  1. A head takes all of its permits at once, and never a permit for which another head already waits. Until then it
//     waits at one pool and holds nothing, so its other limits cause no requests.
//  2. bottleneck.go chooses that pool, and fetches the other permits shortly before the head's turn.
//  3. waitlist.go orders the heads that wait at one pool.
//  4. starvation.go makes two exceptions to the first rule, so that a head with several limits does not starve.

// MaxLimits is how many limits can apply to one event.
const MaxLimits = 8

// Needs lists the limits that apply to an event. Any two limits are always in the same order, so that processes do not
// wait for each other in a circle. Rates come last, and otherwise a more widely shared limit comes later.
//
// Events that are cancelled with a job or another reusable execution need no permit, unless their slot moves to another
// process at that moment.
type Needs struct{ Keys []permit.Key }

// equal reports whether both list the same limits and groups. Either may be nil.
func (n *Needs) equal(other *Needs) bool {
	if n == nil || other == nil {
		return n == other
	}
	return n == other || slices.Equal(n.Keys, other.Keys)
}

// gateKey identifies a gate. Definitions that share limits have separate gates, because the head of one definition may
// lack a worker, and must not hold up the others.
type gateKey struct {
	def            *definition
	priorityOffset int8
	keys           [MaxLimits]permit.Key
}

func (n *Needs) gateKey(d *definition, priorityOffset int8) gateKey {
	k := gateKey{def: d, priorityOffset: priorityOffset}
	copy(k.keys[:], n.Keys)
	return k
}

// gate queues the mailboxes of one definition whose first events have the same needs and level. Only its head competes
// for workers and permits, so groups take turns however long their queues are.
type gate struct {
	def            *definition
	priorityOffset int8 // the same as that of its mailboxes
	needs          *Needs
	pools          []*pool  // one for each of needs.Keys
	head           *mailbox // nil from when a head leaves until the next mailbox is updated
	queue          list     // the mailboxes behind the head
	// ticket is drawn when a mailbox becomes the head. It orders the heads of all gates by age.
	ticket uint64
	// lastStartTicket is the ticket that was drawn at the last start of the gate's groups. With it, waitlist decides
	// whether the head is a newcomer.
	lastStartTicket uint64
	isNewcomer      bool
	// lastStartAt is the time of the gate's last start, in microseconds since 1970, or 0.
	lastStartAt int64
	// blockedOn is the pool for which the head waits while it is requestingPermit or throttled. It stays set while the
	// head is woken.
	blockedOn *pool
	// isNextUp is true if the head's turn at blockedOn is near: see updateNextUp.
	isNextUp bool
	// isWoken is true if blockedOn has made the head ready, and the head has not tried to start yet.
	isWoken bool
	// reserved lists the pools that set a permit aside for the head, while it is requestingPermit or has a pinned
	// permit.
	reserved []*pool
	// hadTurnAt lists the pools at which the head has had its turn. It does not have to let their waiters go first
	// again.
	hadTurnAt []*pool
	// wokenBy is the pool that has woken the head since it was last throttled, or nil.
	wokenBy *pool
	// setbacks counts the turns that the head could not use: see starvation.go.
	setbacks int
}

// joinGate moves m to the gate for needs, unless it is there already. If the gate has no head and no mailbox is queued
// before m, m becomes the head. joinGate reports whether m may compete for a worker, which is true if m is the head, or
// has no needs and thus no gate. The caller then sets the state of m.
func (c *Core) joinGate(m *mailbox, needs *Needs) (mayCompete bool) {
	isAtWrongGate := m.gate != nil && !m.gate.needs.equal(needs)
	if isAtWrongGate {
		c.setState(m, unscheduled) // This makes m leave that gate.
	}
	if needs == nil {
		return true
	}
	if m.gate == nil {
		// A ready mailbox without a gate is in the ready queue's list of ungated mailboxes, and must leave that list.
		if m.state == ready {
			c.setState(m, unscheduled)
		}
		m.gate = c.gateOf(m.slot.def, m.priorityOffset, needs)
		m.gate.countMailboxes(1)
	}
	g := m.gate
	// A gate without a head promotes only the first mailbox of its queue, so that a new arrival cannot overtake it.
	isFirstInLine := g.queue.len == 0 || g.queue.first == m
	if g.head == nil && isFirstInLine {
		g.head = m
		g.ticket = c.nextTicket()
	}
	return g.head == m
}

// nextTicket returns a number that is higher than all earlier tickets.
func (c *Core) nextTicket() uint64 {
	c.lastTicket++
	return c.lastTicket
}

// gateOf returns the gate for the given needs, and creates it and its pools if necessary. Consecutive events often have
// the same gate, so the last result is checked first.
func (c *Core) gateOf(d *definition, priorityOffset int8, needs *Needs) *gate {
	if c.lastGate != nil && c.lastGate.matches(d, priorityOffset, needs) {
		return c.lastGate
	}
	g := c.gates[needs.gateKey(d, priorityOffset)]
	if g == nil {
		g = c.createGate(d, priorityOffset, needs)
	}
	c.lastGate = g
	return g
}

// matches reports whether g is the gate for the given definition, priority and needs.
func (g *gate) matches(d *definition, priorityOffset int8, needs *Needs) bool {
	return g.def == d && g.priorityOffset == priorityOffset && g.needs.equal(needs)
}

// createGate adds an empty gate, and those of its pools that do not exist yet.
func (c *Core) createGate(d *definition, priorityOffset int8, needs *Needs) *gate {
	g := &gate{def: d, priorityOffset: priorityOffset, needs: needs, lastStartTicket: *c.lastStartTicketOf(needs)}
	for _, key := range needs.Keys {
		g.pools = append(g.pools, c.poolOf(key))
	}
	g.countGate(1)
	c.gates[needs.gateKey(d, priorityOffset)] = g
	// shareableQueues goes through these gates in order, to find mailboxes that other processes could start.
	if !d.Grouped {
		d.ungroupedGates = append(d.ungroupedGates, g)
		highestLevelFirst := func(a, b *gate) int { return int(b.priorityOffset - a.priorityOffset) }
		slices.SortStableFunc(d.ungroupedGates, highestLevelFirst)
	}
	return g
}

// deleteGate undoes createGate for a gate without mailboxes. It schedules an update of the gate's pools, so that
// updatePool can delete those that nothing needs any more.
func (c *Core) deleteGate(g *gate) {
	delete(c.gates, g.needs.gateKey(g.def, g.priorityOffset))
	g.def.ungroupedGates = without(g.def.ungroupedGates, g)
	c.lastGate = nil // gateOf must not return the deleted gate.
	// The next gate of the same groups needs the ticket, to tell whether its head is a newcomer. Other gates may share
	// the entry, and the latest ticket counts.
	remembered := c.lastStartTicketOf(g.needs)
	*remembered = max(*remembered, g.lastStartTicket)
	g.countGate(-1)
	for _, p := range g.pools {
		c.schedulePoolUpdate(p)
	}
}

// lastStartTicketOf returns the entry of a hash table that remembers a group's lastStartTicket while the group has no
// gate. If two groups share an entry, one of them may not count as a newcomer although it has been idle.
func (c *Core) lastStartTicketOf(needs *Needs) *uint64 {
	var hash uint32
	for _, key := range needs.Keys {
		hash = crc32.Update(hash, crc32.IEEETable, []byte(key.Group))
	}
	return &c.lastStartTickets[hash%uint32(len(c.lastStartTickets))]
}

// level returns the level at which the gate's mailboxes compete.
func (g *gate) level() int { return g.def.Priority + int(g.priorityOffset) }

// hasSeveralLimits reports whether the gate's mailboxes need permits from more than one pool.
func (g *gate) hasSeveralLimits() bool { return len(g.pools) > 1 }

// hasSeveralRates reports whether at least two of the gate's limits are rates.
func (g *gate) hasSeveralRates() bool {
	// Rates come last, so the second to last pool decides.
	return g.hasSeveralLimits() && g.pools[len(g.pools)-2].IsRate()
}

// countGate adds the gate to the counters of its pools if n is 1, and removes it if n is -1.
func (g *gate) countGate(n int) {
	for _, p := range g.pools {
		p.gateCount += n
		p.waiters.gateCounts[g.level()] += n
	}
}

// chargeStart counts a start at g against the share of the gate's level in each of its pools. It also draws a ticket
// for the start, from which waitlist.push can tell how long the gate's groups have been idle.
func (c *Core) chargeStart(g *gate) {
	g.lastStartTicket = c.nextTicket()
	for _, p := range g.pools {
		p.waiters.charge(g)
	}
}

// countMailboxes adds n to the number of waiting mailboxes in each of the gate's pools.
func (g *gate) countMailboxes(n int) {
	for _, p := range g.pools {
		p.mailboxCount += n
	}
}

// leaveGate removes m from its gate. If m was the head, the next mailbox becomes the head in the same Flush. A gate
// without mailboxes is deleted.
func (c *Core) leaveGate(m *mailbox) {
	c.discardPrefetch(m) // A prefetch for a mailbox at a gate would never expire.
	g := m.gate
	g.countMailboxes(-1)
	m.gate = nil
	if g.head == m {
		c.clearHead(g)
	}
	if g.head != nil {
		return
	}
	if g.queue.len == 0 {
		c.deleteGate(g)
		return
	}
	// A deadline of now makes Flush update the first mailbox, which then becomes the head.
	c.deadlines.set(g.queue.first, c.now)
}

// clearHead leaves g without a head. It frees the head's reserved and pinned permits, and resets the fields that
// describe the head, so that the next head does not inherit its turns or setbacks.
func (c *Core) clearHead(g *gate) {
	g.head = nil
	g.wokenBy = nil
	c.unreserve(g)
	g.hadTurnAt = g.hadTurnAt[:0]
	g.setbacks = 0
	g.isNewcomer = false
}

// admitAtGate returns how many events of m, the head of its gate, may start now, up to maxEvents. If a pool has no
// permit for m, it makes m wait and returns 0. It takes no permits: the caller does that with takePermitsAt.
func (c *Core) admitAtGate(m *mailbox, maxEvents int) int {
	g := m.gate
	// A woken head uses its claim now. It either takes the permit, or leaves it to the next waiter.
	if g.isWoken {
		c.clearWoken(g)
	}
	lacking := make([]*pool, 0, MaxLimits)
	for _, p := range g.pools {
		p.recordLimitsOf(g)
		c.dropLateTokens(p) // Late tokens must not count as free.
		free := p.freeFor(g, c.now)
		// The heads that already wait for the pool go first. Otherwise a group whose own permit comes back together
		// with a shared permit would always take both.
		earlierHeads := len(p.woken) + p.waiters.len()
		mustLetWaitersGo := free <= earlierHeads && !g.hasHadTurnAt(p)
		if free <= 0 || mustLetWaitersGo {
			lacking = append(lacking, p)
		} else if p.IsRate() {
			// Later events of a batch may never run, so they take only tokens that nobody waits for.
			unwantedTokens := free - g.queue.len - p.waiters.len()
			maxEvents = min(maxEvents, max(1, unwantedTokens))
		}
	}
	if len(lacking) == 0 {
		return maxEvents
	}
	c.waitForPermit(g, lacking)
	return 0
}

// recordLimitsOf records how p relates to the other limits of g, whose head is trying to start. The pool's next
// requests depend on that, for example in whether they ask for permits in stock.
func (p *pool) recordLimitsOf(g *gate) {
	p.withOtherLimits = g.hasSeveralLimits()
	p.withOtherRates = g.hasSeveralRates()
	p.isSecondary = g.isSecondary(p)
}

// waitForPermit makes the head of g wait for one of the pools in lacking, which have no permit for it. If a request
// will probably bring the permit at once, the head keeps its worker and reserves a permit in each pool that has one for
// it. Otherwise it is throttled, which means that it waits without a worker.
func (c *Core) waitForPermit(g *gate, lacking []*pool) {
	p := c.choosePoolToWaitAt(g, lacking)
	if c.mustThrottle(g, p) {
		c.throttle(g, p)
		return
	}
	c.waitAt(g, p, requestingPermit)
	for _, other := range g.pools {
		isAlreadyReserved := other.pinnedFor == g // Pinning a permit reserves it too.
		if !isAlreadyReserved && !slices.Contains(lacking, other) {
			g.reserve(other)
		}
	}
}

// mustThrottle reports whether the head of g must give up its worker while it waits for p, because other heads go first
// or because p cannot expect a permit soon.
func (c *Core) mustThrottle(g *gate, p *pool) bool {
	// A head that keeps its worker reserves its other permits. If other heads have reserved the scarce permits of p,
	// two heads could then each hold what the other waits for.
	isReservedByOthers := p.limitReached && len(p.reserved) > 0
	// If p has free permits although this head lacks one, admitAtGate has left them to the waiters of p.
	isLeftToOthers := len(p.woken) > 0 || p.free(c.now) > 0
	othersGoFirst := isReservedByOthers || isLeftToOthers
	// A head that has had its turn at p does not queue again. Its token may have expired while it waited for a worker,
	// and that could repeat forever unless it keeps the worker while it requests another token.
	hasLongQueue := p.hasLongWait && p.waiters.len() > 0
	mustQueue := hasLongQueue && !g.hasHadTurnAt(p)
	return othersGoFirst || mustQueue || c.isExhausted(p)
}

// waitAt makes the head of g wait for p in state s, which is requestingPermit or throttled.
func (c *Core) waitAt(g *gate, p *pool, s state) {
	// The head may already wait for another pool. Passing through queuedAtGate removes it from that pool's waitlist and
	// counters, which must happen while blockedOn still names that pool.
	c.setState(g.head, queuedAtGate)
	// If p has a pin for the head, it has not given the head a usable permit, so it ends.
	if p.pinnedFor == g {
		c.unreserveAt(g, p)
	}
	g.blockedOn = p
	c.setState(g.head, s)
	// p must find a permit for its new waiter. The other pools can give the permits that the head has not taken to
	// other heads.
	for _, needed := range g.pools {
		c.schedulePoolUpdate(needed)
	}
}

// hasHadTurnAt reports whether the head has had its turn at p.
func (g *gate) hasHadTurnAt(p *pool) bool { return slices.Contains(g.hadTurnAt, p) }

// recordTurnAt records that the head has had its turn at p.
func (g *gate) recordTurnAt(p *pool) {
	if !g.hasHadTurnAt(p) {
		g.hadTurnAt = append(g.hadTurnAt, p)
	}
}

// clearWoken ends a woken head's claim to a permit of the pool that woke it, so that the pool can wake its next waiter.
func (c *Core) clearWoken(g *gate) {
	p := g.blockedOn
	g.isWoken = false
	p.woken = without(p.woken, g)
	isWantedByOthers := p.waiters.len() > 0 || len(p.nextUpElsewhere) > 0
	if isWantedByOthers {
		c.schedulePoolUpdate(p)
	}
}

// reserve sets a permit of p aside for the head. That counts as the head's turn at p, so the head need not let the
// waiters of p go first when it takes the permit.
func (g *gate) reserve(p *pool) {
	g.recordTurnAt(p)
	p.reserved = append(p.reserved, g)
	g.reserved = append(g.reserved, p)
}

// hasReservedOtherPermits reports whether a waiting head has reserved all of its other permits.
func (g *gate) hasReservedOtherPermits() bool { return len(g.reserved) == len(g.pools)-1 }

// unreserve frees the permits that are set aside for the head of g. It frees pinned permits only if the head has left
// the gate, because a pin is meant to last while the head waits for other pools.
func (c *Core) unreserve(g *gate) {
	// The loop runs backward, because unreserveAt removes p from g.reserved.
	for _, p := range slices.Backward(g.reserved) {
		staysPinned := p.pinnedFor == g && g.head != nil
		if !staysPinned {
			c.unreserveAt(g, p)
		}
	}
}

// unreserveAt frees the permit of p that is set aside for g, even if it is pinned. It schedules an update of p, which
// can give the permit to a waiter.
func (c *Core) unreserveAt(g *gate, p *pool) {
	p.reserved = without(p.reserved, g)
	g.reserved = without(g.reserved, p)
	if p.pinnedFor == g {
		p.unpin(c.now)
	}
	c.schedulePoolUpdate(p)
}

// without removes one from all, in place.
func without[T comparable](all []T, one T) []T {
	return slices.DeleteFunc(all, func(other T) bool { return other == one })
}
