package sched

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// A head that has its turn at one pool may have to wait at another, and loses the first permit. If other work keeps both
// pools busy, that could repeat forever. After a few such setbacks the head insists: it reserves starts ahead at all of
// its rates, and keeps the permits that it gets for a limited time while it waits for the others.

const (
	// maxSetbacks is after how many setbacks a head of the highest priority at its pools insists.
	maxSetbacks = 8
	// keepTime is how long a head may keep a permit for running handlers. It covers the usual wait for a reserved start.
	maxPinTime = 3 * time.Second
	// keepRest bounds the time that permits stay idle. After a pool has kept one, it keeps none for this many times as long.
	pinCooldownFactor = 7
)

// keeping is the permit that a pool keeps for a head that insists.
type pinnedPermit struct {
	pinnedFor                *gate
	pinnedStarvation         int // of the last keeper
	pinnedSince, pinnedUntil time.Time
	cooldownUntil            time.Time
}

// mayKeep reports whether a permit can be kept for a head. A head that insists more than the last keeper need not wait
// for the rest to end, or others could always come before it.
func (pin *pinnedPermit) mayPin(g *gate, now time.Time) bool {
	return pin.pinnedFor == nil && (!now.Before(pin.cooldownUntil) || g.starvation() > pin.pinnedStarvation)
}

// insistence returns how many times the head has run out of patience. Higher priorities are meant to overtake it, so
// it is more patient beside them.
func (g *gate) starvation() int {
	for level := Priorities - 1; level > g.level(); level-- {
		if g.pools[0].waiters.gateCounts[level] > 0 {
			return g.setbacks / (maxSetbacks << (level - g.level()))
		}
	}
	return g.setbacks / maxSetbacks
}

// reservesAhead reports whether the head queues with other processes for future starts of a rate.
func (g *gate) reservesAhead(p *pool) bool { return !g.isSecondary(p) || g.starvation() > 0 }

// hold returns how much longer than usual the head's next start of a rate should stay valid. The rate gives out no other
// start for that time, so the limit is kept even if the head starts late. The time grows until the head succeeds. It
// grows first at the slowest rate, where it costs the fewest starts.
func (g *gate) extraValidity(p *pool) time.Duration {
	slowest, steps := permit.BlockDuration, g.starvation()
	for _, other := range g.pools {
		if other != p {
			slowest = max(slowest, other.interval)
		}
	}
	if slowest > p.interval {
		steps = max(0, steps-1)
	}
	step := 2 * min(slowest, p.interval, permit.MaxAhead)
	return min(time.Duration(steps)*step, permit.MaxAhead)
}

// setBack notes that a head has had its turn at one pool, and has to wait at another.
func (c *Core) recordSetback(g *gate, from, to *pool) {
	g.setbacks++
	isBackInTime := to.IsRate() && to.earliestTokenTime(c.now).Before(from.firstUnreservedAt)
	if isBackInTime {
		from.extraValidity = max(from.extraValidity, g.extraValidity(from))
	}
	c.retainIfTurnIsNear(from, to)
}

// throttle lets a head wait for a pool without a worker.
func (c *Core) throttle(g *gate, at *pool) {
	c.waitAt(g, at, throttled)
	if g.wokenBy != nil && g.wokenBy != at {
		c.recordSetback(g, g.wokenBy, at)
	}
	g.wokenBy = nil
	if g.starvation() == 0 {
		return
	}
	for _, p := range g.pools {
		until := c.now.Add(maxPinTime)
		if p.IsRate() {
			until = p.blockExpiresAt
		}
		if p != at && p.mayPin(g, c.now) && p.free(c.now) > 0 && at.earliestTokenTime(c.now).Before(until) {
			p.pinnedPermit = pinnedPermit{pinnedFor: g, pinnedStarvation: g.starvation(), pinnedSince: c.now, pinnedUntil: until}
			g.reserve(p)
		}
	}
}

// stopKeeping ends the keeping of a permit.
func (pin *pinnedPermit) unpin(now time.Time) {
	pin.pinnedFor, pin.cooldownUntil = nil, now.Add(pinCooldownFactor*now.Sub(pin.pinnedSince))
}

// isKeeping reports whether the head keeps a permit while it waits.
func (g *gate) hasPinnedPermit() bool { return g.head.state == throttled && len(g.reserved) > 0 }

// linger lets the process retain a permit for which it has queued with other processes, if the head will soon have its
// turn at the next pool. With few groups, their permits would otherwise spend most of the time moving between processes.
func (c *Core) retainIfTurnIsNear(p, next *pool) {
	const fewGroups = 3
	until := c.now.Add(time.Second)
	isNear := next.waiters.len() <= fewGroups*p.gateCount && next.firstUnreservedAt.Before(until)
	if p.contended && next.outranks(p) && isNear {
		p.retainUntil = until
	}
}
