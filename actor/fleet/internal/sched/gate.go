package sched

import (
	"hash/crc32"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// The head of a gate takes all the permits that it needs at once, or none, and never one for which another gate
// already waits. At a reached limit on concurrency the next executions are loaded ahead: see prefetch.go.

// MaxLimits is how many limits can apply to one event.
const MaxLimits = 8

// Needs are the limits that apply to an event. Any two limits are always in the same order,
// so that processes do not wait for each other in a circle. Rates come last.
//
// Events that are cancelled with a job or another reusable execution need no permit, unless their slot moves to
// another process at that moment.
type Needs struct{ Keys []permit.Key }

func (n *Needs) equal(other *Needs) bool {
	if n == nil || other == nil {
		return n == other
	}
	return n == other || slices.Equal(n.Keys, other.Keys)
}

// gateKey names a gate. Definitions that share limits have gates of their own, since the head of one may lack a worker.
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

// gate queues the mailboxes whose first events have the same needs and priority. Only its head competes for
// workers and permits, so groups take turns however long their queues are.
type gate struct {
	def            *definition
	priorityOffset int8 // of its mailboxes
	needs          *Needs
	pools          []*pool
	head           *mailbox
	queue          list
	// ticket orders the heads of all gates by age.
	ticket uint64
	// served is the ticket of the last start of its groups. isNew tells that the head waits as a newcomer: see waitlist.
	lastStartTicket uint64
	isNewcomer      bool
	// startedAt is the time of its last start, in microseconds since 1970.
	lastStartAt int64
	// lacks is the pool that the head waits for, while the head's state is asking or throttled.
	blockedOn *pool
	// isCalled tells that the head's turn at that pool is near.
	isNextUp bool
	// woken tells that the pool has woken the head, and the head has not tried again yet.
	isWoken bool
	// reserved are the pools that keep a permit for the head while it is asking or insists.
	reserved []*pool
	// passed are the pools at which the head has had its turn. It does not yield to other waiters there again.
	hadTurnAt []*pool
	// hadTurnAt is the pool that has woken the head since it was last throttled, or nil.
	wokenBy *pool
	// setbacks counts the turns that the head could not use.
	setbacks int
}

// leads puts a mailbox at the gate of its needs, and reports whether the mailbox is the head there. A mailbox without
// needs has no gate, and always leads.
func (c *Core) joinGate(m *mailbox, needs *Needs) bool {
	if m.gate != nil && !m.gate.needs.equal(needs) {
		c.setState(m, unscheduled)
	}
	if needs == nil {
		return true
	}
	if m.gate == nil {
		if m.state == ready { // it moves to the other lane
			c.setState(m, unscheduled)
		}
		m.gate = c.gateOf(m.slot.def, m.priorityOffset, needs)
		m.gate.countMailboxes(1)
	}
	g := m.gate
	if g.head == nil && (g.queue.len == 0 || g.queue.first == m) {
		g.head, g.ticket = m, c.nextTicket()
	}
	return g.head == m
}

func (c *Core) nextTicket() uint64 {
	c.lastTicket++
	return c.lastTicket
}

func (c *Core) gateOf(d *definition, priorityOffset int8, needs *Needs) *gate {
	if g := c.lastGate; g != nil && g.def == d && g.priorityOffset == priorityOffset && g.needs.equal(needs) {
		return g
	}
	g := c.gates[needs.gateKey(d, priorityOffset)]
	if g == nil {
		g = &gate{def: d, priorityOffset: priorityOffset, needs: needs, lastStartTicket: *c.lastStartTicketOf(needs)}
		for _, key := range needs.Keys {
			g.pools = append(g.pools, c.poolOf(key))
		}
		g.register(1)
		c.gates[needs.gateKey(d, priorityOffset)] = g
		if !d.Grouped {
			d.ungroupedGates = append(d.ungroupedGates, g)
			slices.SortStableFunc(d.ungroupedGates, func(a, b *gate) int { return int(b.priorityOffset - a.priorityOffset) })
		}
	}
	c.lastGate = g
	return g
}

// lastServed returns where the ticket of a group's last start is kept while the group has no gate. If two groups share
// that place, one of them may wait for a regular turn although it has been idle.
func (c *Core) lastStartTicketOf(needs *Needs) *uint64 {
	var hash uint32
	for _, key := range needs.Keys {
		hash = crc32.Update(hash, crc32.IEEETable, []byte(key.Group))
	}
	return &c.lastStartTickets[hash%uint32(len(c.lastStartTickets))]
}

func (g *gate) level() int { return g.def.Priority + int(g.priorityOffset) }

func (g *gate) hasSeveralRates() bool {
	return len(g.pools) > 1 && g.pools[len(g.pools)-2].IsRate() // Rates come last.
}

// register notes at its limits that the gate was made, or with -1 that it is gone.
func (g *gate) register(n int) {
	for _, p := range g.pools {
		p.gateCount += n
		p.waiters.gateCounts[g.level()] += n
	}
}

// charge counts a start against the share of the gate's priority at all of its limits.
func (c *Core) chargeStart(g *gate) {
	g.lastStartTicket = c.nextTicket()
	for _, p := range g.pools {
		p.waiters.charge(g)
	}
}

// count notes mailboxes that come to the gate, or leave it.
func (g *gate) countMailboxes(n int) {
	for _, p := range g.pools {
		p.mailboxCount += n
	}
}

func (c *Core) leaveGate(m *mailbox) {
	c.setPrefetch(m, nil)
	g := m.gate
	g.countMailboxes(-1)
	m.gate = nil
	if g.head == m {
		g.head, g.wokenBy = nil, nil
		c.unreserve(g)
		g.hadTurnAt, g.setbacks, g.isNewcomer = g.hadTurnAt[:0], 0, false
	}
	switch {
	case g.head != nil:
	case g.queue.len > 0:
		c.deadlines.set(g.queue.first, c.now)
	default:
		delete(c.gates, g.needs.gateKey(g.def, g.priorityOffset))
		g.def.ungroupedGates = without(g.def.ungroupedGates, g)
		c.lastGate = nil
		remembered := c.lastStartTicketOf(g.needs)
		*remembered = max(*remembered, g.lastStartTicket)
		g.register(-1)
		for _, p := range g.pools {
			c.schedulePoolUpdate(p)
		}
	}
}

// admit returns how many events of a gate's head may start now, up to limit. If none may, the mailbox waits for one of
// the pools that have no permit for it.
func (c *Core) admitAtGate(m *mailbox, maxEvents int) int {
	g := m.gate
	if g.isWoken {
		c.clearWoken(g)
	}
	lacking := make([]*pool, 0, MaxLimits)
	for _, p := range g.pools {
		p.withOtherLimits, p.isSecondary = len(g.pools) > 1, g.isSecondary(p)
		p.withOtherRates = g.hasSeveralRates()
		c.dropLateTokens(p)
		free := p.free(c.now)
		if p.pinnedFor == g {
			free = min(free+1, p.unused(c.now))
		}
		// The heads that already wait for the pool go first. Otherwise a group whose own permit comes back together
		// with a shared permit would always take both.
		mustLetWaitersGo := free <= len(p.woken)+p.waiters.len() && !slices.Contains(g.hadTurnAt, p)
		if free <= 0 || mustLetWaitersGo {
			lacking = append(lacking, p)
		} else if p.IsRate() { // Later events of a batch may never run, so they take only the starts that nobody waits for.
			maxEvents = min(maxEvents, max(1, free-g.queue.len-p.waiters.len()))
		}
	}
	if len(lacking) == 0 {
		return maxEvents
	}
	p := c.choosePoolToWaitAt(g, lacking)
	// An asking head reserves permits, and two heads must not each reserve what the other waits for.
	othersGoFirst := len(p.reserved) > 0 && p.limitReached || len(p.woken) > 0 || p.free(c.now) > 0
	// A head whose start has expired must be able to ask for another, or it would lose its worker again and again.
	hasQueue := p.hasLongWait && p.waiters.len() > 0 && !slices.Contains(g.hadTurnAt, p)
	if othersGoFirst || hasQueue || c.isExhausted(p) {
		c.throttle(g, p)
		return 0
	}
	c.waitAt(g, p, requestingPermit)
	for _, other := range g.pools {
		if other.pinnedFor != g && !slices.Contains(lacking, other) {
			g.reserve(other)
		}
	}
	return 0
}

// waitAt makes the head wait for a pool, as asking or throttled.
func (c *Core) waitAt(g *gate, p *pool, s state) {
	c.setState(g.head, queuedAtGate)
	if p.pinnedFor == g { // The permit that it kept is gone.
		c.unreserveAt(g, p)
	}
	g.blockedOn = p
	c.setState(g.head, s)
	for _, p := range g.pools { // What it has not taken is for others.
		c.schedulePoolUpdate(p)
	}
}

// pass notes that the head has had its turn at a pool.
func (g *gate) recordTurnAt(p *pool) {
	if !slices.Contains(g.hadTurnAt, p) {
		g.hadTurnAt = append(g.hadTurnAt, p)
	}
}

// clearWoken notes that a woken head no longer claims a permit of the pool that woke it, so the pool can wake the next
// waiter.
func (c *Core) clearWoken(g *gate) {
	p := g.blockedOn
	g.isWoken, p.woken = false, without(p.woken, g)
	if p.waiters.len()+len(p.nextUpElsewhere) > 0 {
		c.schedulePoolUpdate(p)
	}
}

func (g *gate) reserve(p *pool) {
	g.recordTurnAt(p)
	p.reserved, g.reserved = append(p.reserved, g), append(g.reserved, p)
}

// lacksOnlyOne reports whether a waiting head has reserved all of its other permits.
func (g *gate) lacksOnlyOne() bool { return len(g.reserved) == len(g.pools)-1 }

// unreserve frees the permits that a head has reserved. Those that it insists on stay until it leaves the gate.
func (c *Core) unreserve(g *gate) {
	for _, p := range slices.Backward(g.reserved) {
		if p.pinnedFor != g || g.head == nil {
			c.unreserveAt(g, p)
		}
	}
}

func (c *Core) unreserveAt(g *gate, p *pool) {
	p.reserved, g.reserved = without(p.reserved, g), without(g.reserved, p)
	if p.pinnedFor == g {
		p.unpin(c.now)
	}
	c.schedulePoolUpdate(p)
}

func without[T comparable](all []T, one T) []T {
	return slices.DeleteFunc(all, func(other T) bool { return other == one })
}
