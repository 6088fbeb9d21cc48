package sched

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// A head with several limits needs all of its permits at the same moment, but tokens expire, and an idle concurrency
// permit is wasted. This file decides at which pool the head waits, and when its other permits are fetched.
//
//   - A head waits at its bottleneck. Among the limits that are reached, a total goes before a group's limit, and then
//     the slowest rate. If another of its limits is known to have no permit, the head waits there first.
//   - The process reserves the bottleneck's permits in advance, and chooses the group last. Shortly before a head's
//     turn, the head is "next up", and the process fetches its other permits if they are free. If they are not, the
//     next head gets the turn, and the first keeps its position.
//   - Nothing is fetched for a head that could not get a worker.

// permitLeadTime returns how long before a head's turn its other permits are fetched. It allows for a few exchanges, so
// that another head can step in if the first is refused, but is short enough that the fetched tokens do not expire.
func (c *Core) permitLeadTime() time.Duration {
	const least, exchanges = 30 * time.Millisecond, 5
	return min(max(exchanges*c.exchangeLatency, least), c.exchangeLatency+blockLifetime/2, time.Second)
}

// maxWaitAt returns how long a head that has its turn at another pool will wait for a token of p. It waits longer for a
// total, because its group's permit would otherwise go to less urgent work that does not need the total.
func (c *Core) maxWaitAt(p *pool) time.Duration {
	if p.Group == "" {
		return max(c.permitLeadTime()/3, permit.BlockDuration)
	}
	return c.permitLeadTime() / 3
}

// outranks reports whether p is a better pool to wait at than other. A total outranks a group's limit, because any
// group can use its permits. Otherwise the slower rate wins, because its tokens are harder to replace.
func (p *pool) outranks(other *pool) bool {
	if isTotal := p.Group == ""; isTotal != (other.Group == "") {
		return isTotal
	}
	return p.interval > other.interval
}

// bottleneck returns the highest-ranking pool of the gate among those with a long wait, or nil.
func (g *gate) bottleneck() (found *pool) {
	for _, p := range g.pools {
		if p.hasLongWait && (found == nil || p.outranks(found)) {
			found = p
		}
	}
	return found
}

// isSecondary reports whether the gate's bottleneck outranks p. The gate then takes permits of p only when it has its
// turn at the bottleneck.
func (g *gate) isSecondary(p *pool) bool {
	b := g.bottleneck()
	return b != nil && b.outranks(p)
}

// isExhausted reports whether p has no free permit and cannot expect one soon. For a rate, soon means within maxWaitAt.
// A pool that has merely not asked its ledger yet is not exhausted.
func (c *Core) isExhausted(p *pool) bool {
	switch {
	case p.free(c.now) > 0:
		return false
	// A concurrency limit is exhausted if it is reached, or if this process holds permits while another process lacks
	// some. The second condition is only an estimate: the ledger then grants no more than a fair share, which this
	// process may not have reached yet. It does not keep planConcurrencyUpdate from requesting more.
	case !p.IsRate():
		return p.limitReached || p.contended && p.held > 0
	}
	return p.earliestTokenTime(c.now).Sub(c.now) > c.maxWaitAt(p)
}

// choosePoolToWaitAt returns the pool, out of those that the head lacks, at which it should wait. An exhausted pool
// other than the bottleneck comes first, because the head could not use a turn at the bottleneck anyway. The bottleneck
// comes next. Otherwise the head first requests the permit that is cheapest to waste.
func (c *Core) choosePoolToWaitAt(g *gate, lacking []*pool) *pool {
	b := g.bottleneck()
	if i := slices.IndexFunc(lacking, func(p *pool) bool { return p != b && c.isExhausted(p) }); i >= 0 {
		return lacking[i]
	}
	if slices.Contains(lacking, b) {
		return b
	}
	// The cheapest permit has the shortest interval, which is 0 for a concurrency limit. Among equal intervals, the
	// last pool should win, because it is shared most widely. MinFunc returns the first, so the order is reversed.
	slices.Reverse(lacking)
	return slices.MinFunc(lacking, func(a, b *pool) int { return cmp.Compare(a.interval, b.interval) })
}

// moveToBottlenecks moves the heads that wait at the secondary rate p to their bottlenecks, once p could supply a token
// again. If they took that token first, it would expire while they wait at the bottleneck.
func (c *Core) moveToBottlenecks(p *pool) {
	if !p.IsRate() || p.hasBlock(c.now) || len(p.woken) > 0 || c.isExhausted(p) {
		return
	}
	for _, g := range slices.Collect(p.firstWaiters) {
		// A head that does not reserve ahead at p has a bottleneck that outranks p, and is not starving.
		if g.head.state == throttled && !g.reservesAhead(p) {
			c.waitAt(g, g.bottleneck(), throttled)
		}
	}
}

// expectedPermits estimates how many permits p will have for its waiters within permitLeadTime. For a concurrency
// limit, that is the number of handlers that will return, judging by the mean run time of d, the waiter's definition.
func (c *Core) expectedPermits(p *pool, d *definition) int {
	if p.IsRate() {
		return p.dueBy(c.now, c.now.Add(c.permitLeadTime())) - len(p.woken) - len(p.reserved)
	}
	// If no permit has been lent for this long, the running handlers are slower than usual, and the mean predicts
	// nothing.
	isOverdue := c.now.Sub(p.lentAt) > time.Duration(d.meanRunTime)+c.permitLeadTime()
	if d.meanRunTime == 0 || isOverdue {
		return 0
	}
	runsPerLead := float64(c.permitLeadTime()) / float64(max(time.Duration(d.meanRunTime), time.Millisecond))
	return int(math.Round(float64(p.usable()) * runsPerLead))
}

// updateNextUp marks the first waiters of p as next up, as many as p expects permits for. Their other pools then fetch
// permits for them, so that they can start on time.
func (c *Core) updateNextUp(p *pool) {
	var nextUp []*gate
	// A waiter that another pool will stop does not count against the expected permits.
	likelyStarts := 0
	for g := range p.firstWaiters {
		if likelyStarts >= c.expectedPermits(p, g.def) {
			break
		}
		isBlockedElsewhere := slices.ContainsFunc(g.pools, func(other *pool) bool { return other != p && c.isExhausted(other) })
		if !isBlockedElsewhere {
			likelyStarts++
		}
		// Only a head with several limits has other permits to fetch, and it can use them only if its definition may
		// start a task. An exhausted pool keeps a head from becoming next up, but does not unmark it.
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

// isSlowRate reports whether p allows less than one start per second, as a daily quota does. Returning an unused token
// can fail, so the tokens of such a rate are fetched only for a head whose turn has come.
func (p *pool) isSlowRate() bool { return p.interval > time.Second }

// safeBurstTokens returns how many tokens of a rate the process can count on getting at once. That is a small part of
// the burst that was left at the last exchange, or has built up since.
func (p *pool) safeBurstTokens(now time.Time) int {
	const parts = 16 // Other processes and groups fetch their parts at the same time.
	if p.firstUnreservedAt.IsZero() {
		return 0
	}
	saved := int64(now.Sub(p.firstUnreservedAt) / p.interval)
	return int(max(0, min(saved, int64(p.Burst)))) / parts
}

// setNextUp marks or unmarks a waiting head as next up, in the pool that it waits for and in its other pools. Slow
// rates are not told, so they fetch nothing in advance.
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

// gateDemand estimates how many permits of target the gate could use. That is one for each of its mailboxes, but no
// more than each of its other limits would let start, and at least 1.
func (c *Core) gateDemand(g *gate, target *pool) int {
	n := 1 + g.queue.len
	// Returning an unused token can fail. A gate that also depends on another rate therefore asks a slow rate only for
	// tokens that are saved up, and that its head and the free workers could use at once.
	if target.isSlowRate() && g.hasSeveralRates() {
		freeWorkers := min(c.cfg.Workers-c.busyWorkers, g.def.maxWorkers()-g.def.busyWorkers())
		n = min(n, target.safeBurstTokens(c.now), 1+freeWorkers)
	}
	for _, other := range g.pools {
		switch {
		case other == target:
		// The gate gets only its share of the permits of a pool at which it has to queue: the pool's supply divided by
		// the heads that want it, rounded up.
		case other.hasLongWait && other.outranks(target):
			rivals := max(1, other.waiters.len()+len(other.woken)+len(other.reserved))
			supply := other.tokens + other.held - other.used
			// Short handlers use one concurrency permit several times, and need a token each time.
			if target.IsRate() && !other.IsRate() {
				supply += c.expectedPermits(other, g.def)
			}
			n = min(n, (supply+rivals-1)/rivals)
		// On average, half of a block is left when the gate has its turn. The other rate therefore allows the tokens of
		// half a BlockDuration, or more if its pool has more or can count on a burst.
		case other.IsRate():
			n = min(n, max(other.tokens, 1+int(permit.BlockDuration/2/other.interval), other.safeBurstTokens(c.now)))
		case other.limitReached:
			n = min(n, other.free(c.now))
		default:
			n = min(n, other.maxRunning-other.used)
		}
	}
	return max(1, n)
}
