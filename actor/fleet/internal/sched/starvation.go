package sched

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// A head that has its turn at one pool may have to wait at another, and then loses the first permit. This is a setback.
// If other work keeps both pools busy, setbacks could repeat forever. After several of them, the head counts as
// starving. It then reserves tokens ahead at all of its rates, and the permits that it gets are pinned for it while it
// waits for the others.
//
// A process may also retain a scarce permit for a head that is about to have its turn: see retainIfTurnIsNear. Both
// measures leave permits idle, so both are limited in time.

const (
	// maxSetbacks is the number of setbacks after which a head is starving, if no higher priority uses its pools.
	maxSetbacks = 8
	// maxPinTime is how long a concurrency permit may stay pinned. It covers the usual wait for a reserved token.
	maxPinTime = 3 * time.Second
	// pinCooldownFactor limits the time for which permits are idle. After a pool has pinned a permit, it pins none for
	// this many times as long.
	pinCooldownFactor = 7
)

// pinnedPermit describes the one permit that a pool may set aside for a starving head.
type pinnedPermit struct {
	pinnedFor                *gate // nil if no permit is pinned
	pinnedStarvation         int   // the starvation of the head for which a permit was last pinned
	pinnedSince, pinnedUntil time.Time
	cooldownUntil            time.Time
}

func (pin *pinnedPermit) isPinned() bool { return pin.pinnedFor != nil }

// mayPin reports whether the pool may pin a permit for the head of g. It pins only one permit at a time, and none
// during the cooldown after a pin. The cooldown does not apply to a head that is starving more than the head of the
// last pin was, because less starving heads could otherwise take every pin.
func (pin *pinnedPermit) mayPin(g *gate, now time.Time) bool {
	if pin.isPinned() {
		return false
	}
	isCoolingDown := now.Before(pin.cooldownUntil)
	return !isCoolingDown || g.starvation() > pin.pinnedStarvation
}

// starvation returns how badly the head is starving, or 0 if it is not. It grows by 1 for every maxSetbacks setbacks.
// Higher priorities are meant to overtake the head, so if they use its first pool, it takes twice as many setbacks for
// each priority of difference.
func (g *gate) starvation() int {
	for level := Priorities - 1; level > g.level(); level-- {
		usesFirstPool := g.pools[0].waiters.gateCounts[level] > 0
		if usesFirstPool {
			setbacksPerStep := maxSetbacks << (level - g.level())
			return g.setbacks / setbacksPerStep
		}
	}
	return g.setbacks / maxSetbacks
}

func (g *gate) isStarving() bool { return g.starvation() > 0 }

// reservesAhead reports whether the head competes with other processes for future tokens of the rate p. At a secondary
// rate, only a starving head does.
func (g *gate) reservesAhead(p *pool) bool { return !g.isSecondary(p) || g.isStarving() }

// extraValidity returns how much longer than usual the head's next token of the rate p should stay valid. The ledger
// gives out no other token for that time, so the limit holds even if the head starts late. The time grows with the
// head's starvation. It grows first at the slowest rate, where it wastes the fewest tokens.
func (g *gate) extraValidity(p *pool) time.Duration {
	slowestOther := permit.BlockDuration // the longest interval among the head's other limits, but at least this
	for _, other := range g.pools {
		if other != p {
			slowestOther = max(slowestOther, other.interval)
		}
	}
	steps := g.starvation()
	// If p is not the slowest limit, its validity begins to grow one step later.
	if slowestOther > p.interval {
		steps = max(0, steps-1)
	}
	validityPerStep := 2 * min(slowestOther, p.interval, permit.MaxAhead)
	return min(time.Duration(steps)*validityPerStep, permit.MaxAhead)
}

// recordSetback records that the head of g had its turn at turnPool, but must now wait at awaited. It also prepares
// turnPool for the head's return, by asking for a longer-lived token or by retaining a concurrency permit.
func (c *Core) recordSetback(g *gate, turnPool, awaited *pool) {
	g.setbacks++
	// If awaited has a token before turnPool has its next one, the head can be back in time for the latter. turnPool
	// then requests that token with the extra validity that the head needs.
	isBackInTime := awaited.IsRate() && awaited.earliestTokenTime(c.now).Before(turnPool.firstUnreservedAt)
	if isBackInTime {
		turnPool.extraValidity = max(turnPool.extraValidity, g.extraValidity(turnPool))
	}
	c.retainIfTurnIsNear(turnPool, awaited)
}

// throttle makes the head of g wait for the pool awaited, without a worker. If another pool had woken the head, that is
// a setback. A starving head has the free permits of its other pools pinned.
func (c *Core) throttle(g *gate, awaited *pool) {
	c.waitAt(g, awaited, throttled)
	if g.wokenBy != nil && g.wokenBy != awaited {
		c.recordSetback(g, g.wokenBy, awaited)
	}
	g.wokenBy = nil
	if g.isStarving() {
		c.pinOtherPermits(g, awaited)
	}
}

// pinOtherPermits pins and reserves a permit for the head of g in each of its pools other than awaited, the pool at
// which it waits. It skips a pool that has no free permit or may not pin one, or whose pin would expire too early.
func (c *Core) pinOtherPermits(g *gate, awaited *pool) {
	for _, p := range g.pools {
		if p == awaited {
			continue
		}
		canPin := p.mayPin(g, c.now) && p.free(c.now) > 0
		// A concurrency permit can stay pinned for maxPinTime, and a token until its block expires. The pin is useless
		// if awaited is a rate that cannot have a token by then.
		until := c.now.Add(maxPinTime)
		if p.IsRate() {
			until = p.blockExpiresAt
		}
		if canPin && awaited.earliestTokenTime(c.now).Before(until) {
			p.pinnedPermit = pinnedPermit{
				pinnedFor: g, pinnedStarvation: g.starvation(), pinnedSince: c.now, pinnedUntil: until,
			}
			g.reserve(p)
		}
	}
}

// unpin ends the pin and starts the cooldown.
func (pin *pinnedPermit) unpin(now time.Time) {
	pin.pinnedFor = nil
	pinDuration := now.Sub(pin.pinnedSince)
	pin.cooldownUntil = now.Add(pinCooldownFactor * pinDuration)
}

// hasPinnedPermit reports whether the head is throttled and has a permit pinned for it. The only permits that stay
// reserved for a throttled head are pinned ones.
func (g *gate) hasPinnedPermit() bool { return g.head.state == throttled && len(g.reserved) > 0 }

// retainIfTurnIsNear keeps an idle permit of p in this process for a second, although another process lacks one. It
// does so if a head that could not use the permit now waits at awaited, a pool that outranks p, and will soon have its
// turn there. With few groups, their permits would otherwise spend most of the time moving between processes.
func (c *Core) retainIfTurnIsNear(p, awaited *pool) {
	if !p.contended || !awaited.outranks(p) {
		return
	}
	const fewGroups = 3
	until := c.now.Add(time.Second)
	// The turn is near if only a few groups like that of p wait at awaited, and if awaited, in case it is a rate, has a
	// token within the second.
	hasFewWaiters := awaited.waiters.len() <= fewGroups*p.gateCount
	canHaveTokenInTime := awaited.firstUnreservedAt.Before(until)
	if hasFewWaiters && canHaveTokenInTime {
		p.retainUntil = until
	}
}
