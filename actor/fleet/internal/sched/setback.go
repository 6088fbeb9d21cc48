package sched

import (
	"slices"
	"time"
)

// A throttled head holds no permit, so that other work can use it. When the head's turn comes at a later pool, an
// earlier permit may therefore be gone, and the head has to go back for it. If other work keeps both pools busy, that
// could repeat forever. After a few such setbacks the head insists: it keeps its earlier permits while it waits.

const (
	// maxSetbacks is how often a head of the highest priority at a pool goes back before it insists.
	maxSetbacks = 8
	// insistTime is how long a head may insist. It covers the time for which a rate is usually reserved ahead.
	insistTime = 3 * time.Second
	// insistRest bounds the time that permits stay idle. After a head has insisted, the next waits this many times as long.
	insistRest = 7
)

// insistence lets one head of a process insist at a time.
type insistence struct {
	gate         *gate
	since, until time.Time
	restUntil    time.Time
	// worst is the highest grievance since a head last insisted. The next to insist must have as high a one.
	worst int
}

// lack notes which pool the head has to wait for.
func (g *gate) lack(pool int) {
	if pool < g.lacks {
		g.setbacks++
	}
	g.lacks = pool
}

// sendBack lets the heads that wait for a pool of rates wait for an earlier pool instead, if they lack that one again.
// Otherwise the process would reserve starts that it cannot use.
//
// A permit that another head has reserved does not count as lacking, or two heads could send each other back forever.
func (c *Core) sendBack(p *pool) {
	for _, m := range slices.Collect(p.waiters.all) {
		g := m.gate
		lacked := slices.IndexFunc(g.pools[:g.lacks], func(earlier *pool) bool { return earlier.unused(c.now) == 0 })
		if lacked < 0 || len(g.reserved) > 0 {
			continue
		}
		c.enter(m, queued)
		g.lack(lacked)
		c.enter(m, throttled)
		for _, p := range g.pools {
			c.touch(p)
		}
	}
}

// throttleHead lets a head wait for the pool that it lacks, without a worker.
func (c *Core) throttleHead(m *mailbox) {
	c.enter(m, throttled)
	g := m.gate
	c.considerInsisting(g)
	if c.insisting.gate != g {
		return
	}
	g.reserve(g.pools[:g.lacks], c.now)
	for _, p := range g.reserved {
		p.keep(c.insisting.until)
	}
}

func (c *Core) considerInsisting(g *gate) {
	until := c.now.Add(insistTime)
	isFarOff := func(t *timetable) bool { return t.looks || t.opensAt.After(until) }
	if g.lacks == 0 || slices.ContainsFunc(g.pools[g.lacks].rates, isFarOff) {
		return
	}
	// Otherwise one head after another could keep a permit that is due to the next process.
	if slices.ContainsFunc(g.pools[:g.lacks], func(p *pool) bool { return p.share == 0 }) {
		return
	}
	grievance := g.setbacks / g.patience()
	c.insisting.worst = max(c.insisting.worst, grievance, 1)
	isTaken := c.insisting.gate != nil || c.insisting.restUntil.After(c.now)
	if grievance == c.insisting.worst && !isTaken {
		g.setbacks = 0
		c.insisting = insistence{gate: g, since: c.now, until: until}
	}
}

// patience returns after how many setbacks the head insists. Higher priorities are meant to overtake it more often.
func (g *gate) patience() int {
	for level := Priorities - 1; level > g.level(); level-- {
		if g.pools[0].waiters.gates[level] > 0 {
			return maxSetbacks << (level - g.level())
		}
	}
	return maxSetbacks
}

// stopInsisting frees the permits of a gate's head, if that insists.
func (c *Core) stopInsisting(g *gate) {
	if c.insisting.gate != g {
		return
	}
	c.unreserve(g)
	lasted := min(c.now.Sub(c.insisting.since), insistTime)
	c.insisting = insistence{restUntil: c.now.Add(insistRest * lasted)}
}
