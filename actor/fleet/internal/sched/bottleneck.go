package sched

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// This file decides at which of its limits a head waits, and when it fetches its other permits. The package comment has
// the rules.

// lead returns how long before a head's turn its other permits are fetched. That leaves time for a few exchanges, so that
// another head can step in if the first is refused. The fetched starts must not expire meanwhile.
func (c *Core) permitLeadTime() time.Duration {
	const least, exchanges = 30 * time.Millisecond, 5
	return min(max(exchanges*c.exchangeLatency, least), c.exchangeLatency+blockLifetime/2, time.Second)
}

// moment returns how long a head that has its turn elsewhere waits for a start of a pool. It waits longer for a total,
// since its group's permit would otherwise go to less urgent work that does not need the total.
func (c *Core) maxWaitAt(p *pool) time.Duration {
	if p.Group == "" {
		return max(c.permitLeadTime()/3, permit.BlockDuration)
	}
	return c.permitLeadTime() / 3
}

// outranks reports whether a pool is a better place to queue than another. Any group can use a permit of a total, and a
// start of a slower rate is harder to replace.
func (p *pool) outranks(other *pool) bool {
	if isTotal := p.Group == ""; isTotal != (other.Group == "") {
		return isTotal
	}
	return p.interval > other.interval
}

// bottleneck returns the highest-ranking of the gate's pools that are crowded, or nil.
func (g *gate) bottleneck() (found *pool) {
	for _, p := range g.pools {
		if p.hasLongWait && (found == nil || p.outranks(found)) {
			found = p
		}
	}
	return found
}

// isSecondary reports whether the gate takes permits of a pool only when it has its turn at a bottleneck.
func (g *gate) isSecondary(p *pool) bool {
	b := g.bottleneck()
	return b != nil && b.outranks(p)
}

// isExhausted reports whether a pool is known to have no permit now or in a moment.
func (c *Core) isExhausted(p *pool) bool {
	switch {
	case p.free(c.now) > 0:
		return false
	case !p.IsRate():
		return p.limitReached || p.contended && p.held > 0
	}
	return p.earliestTokenTime(c.now).Sub(c.now) > c.maxWaitAt(p)
}

// waitingPlace chooses among the pools that a head lacks. A head does not queue at its bottleneck while another limit
// would stop it anyway. If no limit is reached, it asks first for the permit that is cheapest to waste.
func (c *Core) choosePoolToWaitAt(g *gate, lacking []*pool) *pool {
	b := g.bottleneck()
	if i := slices.IndexFunc(lacking, func(p *pool) bool { return p != b && c.isExhausted(p) }); i >= 0 {
		return lacking[i]
	}
	if slices.Contains(lacking, b) {
		return b
	}
	slices.Reverse(lacking) // Of equal limits, the last is shared most widely.
	return slices.MinFunc(lacking, func(a, b *pool) int { return cmp.Compare(a.interval, b.interval) })
}

// sendToBottlenecks moves on the heads that have waited for a secondary rate, once that has a start again. If they took
// the start first, it would expire while they queue.
func (c *Core) moveToBottlenecks(p *pool) {
	if !p.IsRate() || p.hasBlock(c.now) || len(p.woken) > 0 || c.isExhausted(p) {
		return
	}
	for _, g := range slices.Collect(p.firstWaiters) {
		if g.head.state == throttled && !g.reservesAhead(p) {
			c.waitAt(g, g.bottleneck(), throttled)
		}
	}
}

// expected returns how many permits a pool will probably have for its waiters within the lead. d is the definition of
// the first waiter.
func (c *Core) expectedPermits(p *pool, d *definition) int {
	if p.IsRate() {
		return p.dueBy(c.now, c.now.Add(c.permitLeadTime())) - len(p.woken) - len(p.reserved)
	}
	isOverdue := c.now.Sub(p.lentAt) > time.Duration(d.meanRunTime)+c.permitLeadTime() // The present handlers are slower than usual.
	if d.meanRunTime == 0 || isOverdue {
		return 0
	}
	runsPerLead := float64(c.permitLeadTime()) / float64(max(time.Duration(d.meanRunTime), time.Millisecond))
	return int(math.Round(float64(p.usable()) * runsPerLead))
}

// callNext lets the heads whose turn at a pool is near fetch their other permits, so that they can start on time.
func (c *Core) updateNextUp(p *pool) {
	var nextUp []*gate
	likelyStarts := 0 // to start
	for g := range p.firstWaiters {
		if likelyStarts >= c.expectedPermits(p, g.def) {
			break
		}
		isBlockedElsewhere := slices.ContainsFunc(g.pools, func(other *pool) bool { return other != p && c.isExhausted(other) })
		if !isBlockedElsewhere {
			likelyStarts++
		}
		if len(g.pools) > 1 && c.mayStart(g.def) && (g.isNextUp || !isBlockedElsewhere) {
			nextUp = append(nextUp, g)
		}
	}
	for _, g := range slices.Clone(p.nextUp) {
		c.setNextUp(g, slices.Contains(nextUp, g))
	}
	for _, g := range nextUp {
		c.setNextUp(g, true)
	}
}

// isPrecious reports whether a rate is so slow, like a daily quota, that its starts are fetched only for a head whose turn
// has come. The return of an unused start can fail.
func (p *pool) isSlowRate() bool { return p.interval > time.Second }

// plentiful returns how many starts of a rate the process can count on getting at once. That is a small part of the burst
// that was left at the last exchange.
func (p *pool) safeBurstTokens(now time.Time) int {
	const parts = 16 // Other processes and groups fetch their parts at the same time.
	if p.firstUnreservedAt.IsZero() {
		return 0
	}
	saved := int64(now.Sub(p.firstUnreservedAt) / p.interval)
	return int(max(0, min(saved, int64(p.Burst)))) / parts
}

// setCalled notes whether the other pools of a waiting head have to fetch permits for it.
func (c *Core) setNextUp(g *gate, isNextUp bool) {
	if g.isNextUp == isNextUp {
		return
	}
	g.isNextUp = isNextUp
	for _, p := range g.pools {
		gates := &p.nextUp
		if p != g.blockedOn {
			if p.isSlowRate() && isNextUp {
				continue
			}
			gates = &p.nextUpElsewhere
			c.schedulePoolUpdate(p)
		}
		if isNextUp {
			*gates = append(*gates, g)
		} else {
			*gates = without(*gates, g)
		}
	}
}

// demand returns how many permits of a pool the gate could use, given its other limits.
func (c *Core) gateDemand(g *gate, target *pool) int {
	n := 1 + g.queue.len
	if target.isSlowRate() && g.hasSeveralRates() {
		freeWorkers := min(c.cfg.Workers-c.busyWorkers, g.def.maxWorkers()-g.def.busyWorkers())
		n = min(n, target.safeBurstTokens(c.now), 1+freeWorkers)
	}
	for _, other := range g.pools {
		switch {
		case other == target:
		case other.hasLongWait && other.outranks(target): // The gate gets only its share of these permits.
			rivals := max(1, other.waiters.len()+len(other.woken)+len(other.reserved))
			supply := other.tokens + other.held - other.used
			if target.IsRate() && !other.IsRate() { // Short handlers use a permit several times, and need a start each time.
				supply += c.expectedPermits(other, g.def)
			}
			n = min(n, (supply+rivals-1)/rivals)
		case other.IsRate(): // On average, half of a block is left when the gate has its turn.
			n = min(n, max(other.tokens, 1+int(permit.BlockDuration/2/other.interval), other.safeBurstTokens(c.now)))
		case other.limitReached:
			n = min(n, other.free(c.now))
		default:
			n = min(n, other.maxRunning-other.used)
		}
	}
	return max(1, n)
}
