package sched

import (
	"slices"
	"time"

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
	def   *definition
	raise int8
	keys  [MaxLimits]permit.Key
}

func (n *Needs) key(d *definition, raise int8) gateKey {
	k := gateKey{def: d, raise: raise}
	copy(k.keys[:], n.Keys)
	return k
}

// gate queues the mailboxes whose first events have the same needs and priority. Only its head competes for
// workers and permits, so groups take turns however long their queues are.
type gate struct {
	def   *definition
	raise int8 // of its mailboxes
	needs *Needs
	pools []*pool
	head  *mailbox
	queue list
	// ticket orders the heads of all gates by age.
	ticket uint64
	// rank orders the gates at a timetable. A start that is dealt puts the gate last, at dealtRank, once it is used.
	rank, dealtRank uint64
	// startedAt is the time of its last start, in microseconds since 1970.
	startedAt int64
	// lacks is the index of the pool that the head waits for, while the head's state is asking or throttled.
	lacks int
	// reserved are the pools that keep a permit for the head while it is asking or insists.
	reserved []*pool
	// woken tells that the pool at index lacks has woken the head, and the head has not tried again yet.
	woken bool
	// hasStart tells that the head was woken for a start of a shared rate, and waits for a worker.
	hasStart bool
	// passed is the number of leading pools at which the head has already waited for its turn. The head does not yield
	// to other waiters there again, even if it has to go back for an earlier permit that is gone.
	passed int
	// setbacks counts how often the head had to go back for an earlier permit.
	setbacks int
}

// leads puts a mailbox at the gate of its needs, and reports whether the mailbox is the head there. A mailbox without
// needs has no gate, and always leads.
func (c *Core) leads(m *mailbox, needs *Needs) bool {
	if m.gate != nil && !m.gate.needs.equal(needs) {
		c.enter(m, closed)
	}
	if needs == nil {
		return true
	}
	if m.gate == nil {
		if m.state == ready { // it moves to the other lane
			c.enter(m, closed)
		}
		m.gate = c.gateOf(m.slot.def, m.raise, needs)
		m.gate.count(1)
	}
	g := m.gate
	if g.head == nil && (g.queue.len == 0 || g.queue.first == m) {
		g.head, g.ticket = m, c.nextTicket()
	}
	return g.head == m
}

func (c *Core) nextTicket() uint64 {
	c.tickets++
	return c.tickets
}

func (c *Core) gateOf(d *definition, raise int8, needs *Needs) *gate {
	if g := c.lastGate; g != nil && g.def == d && g.raise == raise && g.needs.equal(needs) {
		return g
	}
	g := c.gates[needs.key(d, raise)]
	if g == nil {
		g = &gate{def: d, raise: raise, needs: needs, rank: c.nextTicket()}
		g.pools = c.poolsOf(needs)
		g.register(1)
		c.gates[needs.key(d, raise)] = g
		if !d.Grouped {
			d.commonGates = append(d.commonGates, g)
			slices.SortStableFunc(d.commonGates, func(a, b *gate) int { return int(b.raise - a.raise) })
		}
	}
	c.lastGate = g
	return g
}

func (g *gate) level() int { return g.def.Priority + int(g.raise) }

// register notes at its limits that the gate was made, or with -1 that it is gone.
func (g *gate) register(n int) {
	for _, p := range g.pools {
		p.gates += n
		p.waiters.gates[g.level()] += n
		for _, t := range p.rates {
			t.gates[g.level()] += n
		}
	}
}

// charge counts a start against the share of the gate's priority at all of its limits.
func (g *gate) charge() {
	level := g.level()
	g.rank = max(g.rank, g.dealtRank)
	for _, p := range g.pools {
		p.waiters.charge(level)
		p.waiters.dealt[level] = max(0, p.waiters.dealt[level]-1)
		for _, t := range p.rates {
			t.charge(level)
		}
	}
}

// count notes mailboxes that come to the gate, or leave it.
func (g *gate) count(n int) {
	for _, p := range g.pools {
		p.waiting += n
		for _, t := range p.rates {
			t.waiting += n
		}
	}
}

func (c *Core) leaveGate(m *mailbox) {
	c.setPrefetch(m, nil)
	g := m.gate
	g.count(-1)
	m.gate = nil
	if g.head == m {
		c.stopInsisting(g)
		g.head, g.passed, g.lacks, g.setbacks = nil, 0, 0, 0
	}
	switch {
	case g.head != nil:
	case g.queue.len > 0:
		c.deadlines.set(g.queue.first, c.now)
	default:
		delete(c.gates, g.needs.key(g.def, g.raise))
		g.def.commonGates = slices.DeleteFunc(g.def.commonGates, func(other *gate) bool { return other == g })
		c.lastGate = nil
		g.register(-1)
		for _, p := range g.pools {
			c.touch(p)
		}
	}
}

// admit returns how many events of a gate's head may start now, up to limit. If none may, the mailbox
// waits for the first pool that has no permit for it.
func (c *Core) admit(m *mailbox, limit int) int {
	g := m.gate
	c.unreserve(g)
	if g.woken {
		g.passLacked()
		c.clearWoken(g)
	}
	for i, p := range g.pools {
		free := p.free(c.now)
		// The heads that already wait for the pool go first. Otherwise a group whose own permit comes back together
		// with a shared permit would always take both.
		if free == 0 || i >= g.passed && free <= len(p.woken)+p.waiters.len() {
			g.lack(i)
			// An asking head reserves permits, and two heads must not each reserve what the other waits for.
			othersGoFirst := p.reserved > 0 || len(p.woken) > 0 || free > 0
			// A head whose start has expired must be able to ask for another, or it would lose its worker again and again.
			missedStart := p.IsRate() && i < g.passed && !p.expires.After(c.now) && !p.askAt.After(c.now)
			if p.short && !missedStart || othersGoFirst {
				c.throttleHead(m)
			} else {
				c.enter(m, asking)
				g.reserve(g.pools, c.now)
			}
			for _, p := range g.pools { // what it has not taken is for others
				c.touch(p)
			}
			return 0
		}
		// Later events of a batch may never run, so they take only the starts that nobody waits for.
		if p.IsRate() {
			limit = min(limit, max(1, free-g.queue.len-p.waiters.len()))
		}
	}
	return limit
}

// passLacked notes that the head has had its turn at the pool that it lacked.
func (g *gate) passLacked() { g.passed = max(g.passed, g.lacks+1) }

// clearWoken notes that a woken head no longer claims a permit of the pool that woke it, so the pool can wake the next
// waiter.
func (c *Core) clearWoken(g *gate) {
	p := g.pools[g.lacks]
	g.woken = false
	at := slices.Index(p.woken, g)
	p.woken = slices.Delete(p.woken, at, at+1)
	if p.waiters.len() > 0 {
		c.touch(p)
	}
}

func (g *gate) reserve(pools []*pool, now time.Time) {
	for _, p := range pools {
		if p.free(now) > 0 {
			p.reserved, g.reserved = p.reserved+1, append(g.reserved, p)
		}
	}
}

func (c *Core) unreserve(g *gate) {
	for _, p := range g.reserved {
		p.reserved--
		c.touch(p)
	}
	g.reserved = g.reserved[:0]
}

// demand is how many permits the gate could use of the pool that it lacks.
func (c *Core) demand(g *gate) int {
	n := 1 + g.queue.len
	for _, p := range g.pools[:g.lacks] {
		permitMovesOn := p.share == 0 && c.insisting.gate != g
		if permitMovesOn && g.pools[g.lacks].IsRate() {
			return 0
		}
		n = min(n, max(1, p.free(c.now)))
	}
	return n
}
