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
	const minLeadTime, maxLeadTime = 30 * time.Millisecond, time.Second
	const exchanges = 5
	neededForExchanges := max(exchanges*c.exchangeLatency, minLeadTime)
	safeFromExpiry := c.exchangeLatency + blockLifetime/2
	return min(neededForExchanges, safeFromExpiry, maxLeadTime)
}

// maxWaitAt returns how long a head that has its turn at another pool will wait for a token of p. It waits longer for a
// total, because its group's permit would otherwise go to less urgent work that does not need the total.
func (c *Core) maxWaitAt(p *pool) time.Duration {
	if p.isTotal() {
		return max(c.permitLeadTime()/3, permit.BlockDuration)
	}
	return c.permitLeadTime() / 3
}

// outranks reports whether p is a better pool to wait at than other. A total outranks a group's limit, because any
// group can use its permits. Otherwise the slower rate wins, because its tokens are harder to replace.
func (p *pool) outranks(other *pool) bool {
	if p.isTotal() != other.isTotal() {
		return p.isTotal()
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
	if p.free(c.now) > 0 {
		return false
	}
	if p.IsRate() {
		untilNextToken := p.earliestTokenTime(c.now).Sub(c.now)
		return untilNextToken > c.maxWaitAt(p)
	}
	// While another process lacks permits, the ledger grants no more than a fair share, and a process that holds any
	// permits may have its share already.
	mayHaveFullShare := p.contended && p.held > 0
	return p.limitReached || mayHaveFullShare
}

// choosePoolToWaitAt returns the pool at which the head of g should wait, out of those in lacking, which it may
// reorder. An exhausted pool other than the bottleneck comes first, because the head could not use a turn at the
// bottleneck anyway. The bottleneck comes next. Otherwise the head first requests the permit that is cheapest to waste.
func (c *Core) choosePoolToWaitAt(g *gate, lacking []*pool) *pool {
	bottleneck := g.bottleneck()
	for _, p := range lacking {
		if p != bottleneck && c.isExhausted(p) {
			return p
		}
	}
	if slices.Contains(lacking, bottleneck) {
		return bottleneck
	}
	// The cheapest permit has the shortest interval, which is 0 for a concurrency limit. Among equal intervals, the
	// most widely shared limit should win. That is the last one, because lacking is in the order of [Needs]. MinFunc
	// returns the first, so the order is reversed.
	slices.Reverse(lacking)
	return slices.MinFunc(lacking, func(a, b *pool) int { return cmp.Compare(a.interval, b.interval) })
}

// moveToBottlenecks makes the throttled heads for which the rate p is secondary wait at their bottlenecks instead, once
// the ledger could supply a token of p again. If they took that token first, it would expire while they wait at the
// bottleneck. Starving heads stay, and so do all heads while p has a block or has woken a head.
func (c *Core) moveToBottlenecks(p *pool) {
	if !p.IsRate() {
		return
	}
	isServingWaiters := p.hasBlock(c.now) || len(p.woken) > 0
	if isServingWaiters || c.isExhausted(p) {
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
		claimed := len(p.woken) + len(p.reserved)
		return p.dueBy(c.now, c.now.Add(c.permitLeadTime())) - claimed
	}
	meanRunTime := time.Duration(d.meanRunTime)
	// If no permit has been lent for this long, the running handlers are slower than usual, and the mean predicts
	// nothing.
	isOverdue := c.now.Sub(p.lentAt) > meanRunTime+c.permitLeadTime()
	if !d.meanRunTime.hasSamples() || isOverdue {
		return 0
	}
	runsPerPermit := float64(c.permitLeadTime()) / float64(max(meanRunTime, time.Millisecond))
	return int(math.Round(float64(p.usable()) * runsPerPermit))
}

// updateNextUp decides which waiters of p are next up, and unmarks the others. It goes through the waiters in order
// until it has found as many likely starts as p expects permits. The other pools of a marked head then fetch permits
// for it, so that it can start on time.
func (c *Core) updateNextUp(p *pool) {
	var nextUp []*gate
	// A waiter that another pool will stop does not count against the expected permits.
	likelyStarts := 0
	for g := range p.firstWaiters {
		if likelyStarts >= c.expectedPermits(p, g.def) {
			break
		}
		isBlockedElsewhere := c.hasOtherExhaustedPool(g, p)
		if !isBlockedElsewhere {
			likelyStarts++
		}
		// Another exhausted pool keeps a head from becoming next up, but a head that is next up already stays so.
		isEligible := g.isNextUp || !isBlockedElsewhere
		// Only a head with several limits has other permits to fetch, and it can use them only if its definition may
		// start a task.
		if isEligible && g.hasSeveralLimits() && c.mayStart(g.def) {
			nextUp = append(nextUp, g)
		}
	}
	for _, g := range slices.Clone(p.nextUp) {
		if !slices.Contains(nextUp, g) {
			c.unmarkNextUp(g)
		}
	}
	for _, g := range nextUp {
		c.markNextUp(g)
	}
}

// hasOtherExhaustedPool reports whether any pool of g apart from p is exhausted.
func (c *Core) hasOtherExhaustedPool(g *gate, p *pool) bool {
	return slices.ContainsFunc(g.pools, func(other *pool) bool { return other != p && c.isExhausted(other) })
}

// isSlowRate reports whether p allows less than one start per second, as a daily quota does. The ledger cannot always
// take an unused token back, so the tokens of such a rate are fetched only for a head whose turn has come.
func (p *pool) isSlowRate() bool { return p.interval > time.Second }

// safeBurstTokens returns how many tokens of a rate the process can count on getting at once. That is a small part of
// the burst that was left at the last exchange, or has built up since.
func (p *pool) safeBurstTokens(now time.Time) int {
	const parts = 16 // Other processes and groups fetch their parts at the same time.
	isBurstKnown := !p.firstUnreservedAt.IsZero()
	if !isBurstKnown {
		return 0
	}
	intervalsSinceUnreserved := int64(now.Sub(p.firstUnreservedAt) / p.interval)
	savedTokens := max(0, min(intervalsSinceUnreserved, int64(p.Burst)))
	return int(savedTokens) / parts
}

// markNextUp marks the waiting head of g as next up, in the pool that it waits for and in its other pools. It schedules
// an update of those other pools, so that they request a permit for the head. It skips those that are slow rates, which
// fetch nothing in advance.
func (c *Core) markNextUp(g *gate) {
	if g.isNextUp {
		return
	}
	g.isNextUp = true
	for _, p := range g.pools {
		if p == g.blockedOn {
			p.nextUp = append(p.nextUp, g)
		} else if !p.isSlowRate() {
			c.schedulePoolUpdate(p)
			p.nextUpElsewhere = append(p.nextUpElsewhere, g)
		}
	}
}

// unmarkNextUp undoes markNextUp. It schedules an update of the head's other pools, which may now have a permit to
// spare.
func (c *Core) unmarkNextUp(g *gate) {
	if !g.isNextUp {
		return
	}
	g.isNextUp = false
	for _, p := range g.pools {
		if p == g.blockedOn {
			p.nextUp = without(p.nextUp, g)
		} else {
			c.schedulePoolUpdate(p)
			p.nextUpElsewhere = without(p.nextUpElsewhere, g)
		}
	}
}

// gateDemand estimates how many permits of target the gate could use. That is one for each of its mailboxes, but no
// more than each of its other limits would let start, and at least 1.
func (c *Core) gateDemand(g *gate, target *pool) int {
	demand := 1 + g.queue.len // the head and the mailboxes behind it
	// The ledger cannot always take an unused token back. A gate that also depends on another rate therefore asks a
	// slow rate only for tokens that are saved up, and that its head and the free workers could use at once.
	if target.isSlowRate() && g.hasSeveralRates() {
		freeWorkers := min(c.cfg.Workers-c.busyWorkers, g.def.maxWorkers()-g.def.busyWorkers())
		demand = min(demand, target.safeBurstTokens(c.now), 1+freeWorkers)
	}
	for _, other := range g.pools {
		if other != target {
			demand = min(demand, c.startsAllowedBy(other, g, target))
		}
	}
	return max(1, demand)
}

// startsAllowedBy estimates how many mailboxes of g the pool p would let start. target is another pool of g, whose
// permits are about to be requested for those starts.
func (c *Core) startsAllowedBy(p *pool, g *gate, target *pool) int {
	mustQueueAtPool := p.hasLongWait && p.outranks(target)
	switch {
	// The gate gets only its share: the pool's supply divided by the heads that want it, rounded up.
	case mustQueueAtPool:
		rivals := max(1, p.waiters.len()+len(p.woken)+len(p.reserved))
		idlePermits := p.held - p.used
		supply := p.tokens + idlePermits // A rate has only tokens, and a concurrency limit only permits.
		// Short handlers use one concurrency permit several times, and need a token each time.
		if target.IsRate() && p.isConcurrencyLimit() {
			supply += c.expectedPermits(p, g.def)
		}
		return (supply + rivals - 1) / rivals
	// On average, half of a block is left when the gate has its turn. The rate allows more starts than that if its pool
	// has more tokens, or can count on a burst.
	case p.IsRate():
		tokensInHalfBlock := 1 + int(permit.BlockDuration/2/p.interval)
		return max(tokensInHalfBlock, p.tokens, p.safeBurstTokens(c.now))
	// The remaining cases are concurrency limits. The ledger can grant more permits only until the limit is reached.
	case p.limitReached:
		return p.free(c.now)
	default:
		return p.maxRunning - p.used
	}
}
