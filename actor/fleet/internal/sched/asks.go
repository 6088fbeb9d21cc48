package sched

import (
	"math"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

const (
	// permitPoll is how often a process reads the ledgers of permits that it holds or waits for; less
	// often if they are many.
	permitPoll  = 100 * time.Millisecond
	pollPerPool = 500 * time.Microsecond
	// ratePoll is how often a process that waits for a rate looks whether a start has become free early; less often if
	// there are many pools.
	ratePoll        = 3 * time.Second
	ratePollPerPool = 2 * time.Millisecond
	maxAsks         = 500
	flowingStarts   = 64
	// horizon is how far ahead a process may reserve starts before it has been refused.
	horizon = 2*time.Second + permit.BlockDuration
	// maxLate is how long other rates may delay a start of a fast rate that is reached: see dropLate.
	maxLate = 130 * time.Millisecond
	// blockLife is how long after its last start was due a block can be used.
	blockLife = 300 * time.Millisecond
)

// nextAsk returns when a pool has to be tended again, and whether it asks then.
func (c *Core) nextAsk(p *pool) (at time.Time, ask bool) {
	wants := p.waiters.len() > 0 || min(len(p.coming), c.workersFor(p)) > p.free(c.now)
	if !p.IsRate() {
		isClaimed := p.waiters.len()+len(p.coming)+len(p.woken)+len(p.reserved) > 0 || c.now.Before(p.lingerUntil)
		isDone := p.keepsNoStock() && !isClaimed
		surplus := p.held > max(p.usable(), p.used) || isDone && p.held > p.used
		mayGetMore := wants && !p.short && len(p.woken) == 0 // more are of no use until those heads have a worker
		if !p.unsure && (surplus || mayGetMore) {
			return c.now, true
		}
		return p.askAt, p.listed || wants || p.used > 0
	}
	due := p.dueInBlock(c.now)
	switch {
	case p.starts > 0 && !p.hasBlock(c.now): // Others may be waiting for the expired starts.
		return p.askAt, true
	case wants && len(p.woken) > 0: // more starts are of no use until those heads have a worker
		return c.now.Add(permitPoll), false
	case wants && p.hasBlock(c.now) && due < p.starts:
		at = p.next.Add(time.Duration(due) * p.interval)
		if callAt := at.Add(-c.lead()); callAt.After(c.now) {
			return callAt, false
		}
		return later(at, c.now.Add(time.Millisecond)), false
	case wants:
		return later(p.askAt, c.nextChance(p)), true
	case p.flowing():
		return p.expires.Add(-blockLife / 2), true
	}
	return p.expires, p.starts > 0
}

// keepsNoStock reports whether the pool returns a permit for running handlers as soon as no head claims it.
func (p *pool) keepsNoStock() bool { return p.secondary || p.contended && p.gates == 0 }

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// nextChance returns when a rate may give a block. That can be earlier than it last said: an operator may raise a named
// rate, and a process returns the start of a total that none of its groups can use.
func (c *Core) nextChance(p *pool) time.Time {
	at := p.freeAt.Add(-c.reach(p))
	pollAt := p.askAt.Add(max(ratePoll, time.Duration(len(c.pools))*ratePollPerPool))
	mayComeEarly := p.Named || p.combined && p.Group == ""
	if mayComeEarly && pollAt.Before(at) {
		at = pollAt
	}
	if p.starts > 0 && p.expires.Before(at) {
		at = p.expires
	}
	return at
}

// reach returns how far ahead a pool may reserve starts. A process that was refused more often may reserve earlier, or
// the one nearest to the database would always win.
func (c *Core) reach(p *pool) time.Duration {
	for g := range p.inTurn {
		if !g.reservesAhead(p) {
			continue
		}
		ahead := horizon + time.Duration(p.refusals)*permit.BlockDuration
		if g.isKeeping() { // It goes before the other processes, since its kept permit is idle meanwhile.
			ahead += p.interval
		}
		return min(ahead, permit.MaxAhead)
	}
	return c.moment(p)
}

// flowing reports whether a rate is in heavy use and not reached. Its next block is then fetched early, at the
// risk that the rest of the present block expires.
func (p *pool) flowing() bool { return !p.short && !p.isPrecious() && p.taken >= flowingStarts }

// sendAsks begins an exchange with the ledgers, unless one is in flight.
func (c *Core) sendAsks() {
	if len(c.asks) == 0 || c.inFlight != nil {
		return
	}
	n := min(len(c.asks), maxAsks)
	c.inFlight = slices.Clone(c.asks[:n])
	c.askedAt = c.now
	c.asks = slices.Delete(c.asks, 0, n)
	asks := make([]permit.Request, n)
	for i, p := range c.inFlight {
		p.ask = permit.Request{Key: p.Key, PriorWriteUnknown: p.unsure, Waiting: p.waiting}
		if p.IsRate() {
			c.askForStarts(p, &p.ask)
		} else {
			c.askForPermits(p, &p.ask)
		}
		asks[i] = p.ask
	}
	c.emit(Effect{Action: ExchangePermits, PermitRequests: asks})
}

// workersFor returns how many handlers under a pool can run in this process.
func (c *Core) workersFor(p *pool) int {
	if d := c.definitions[p.Definition]; !p.Named && d.Workers > 0 {
		return min(c.cfg.Workers, d.Workers)
	}
	return c.cfg.Workers
}

// demandAt returns how many more permits of a pool the process could use.
func (c *Core) demandAt(p *pool) (n int) {
	most := max(c.workersFor(p), 2*p.taken)
	for g := range p.claimants {
		n += c.demand(g, p)
		if n >= most {
			return most
		}
	}
	return n
}

// mostStarts returns how many starts of a reached rate the process can use in a row with its permits of a total.
func (c *Core) mostStarts(p *pool) int {
	most := math.MaxInt
	g := p.first()
	if g == nil || !p.short {
		return most
	}
	for _, other := range g.pools {
		if other.isCommonBound() && other.contended {
			most = min(most, max(1, other.unused(c.now)+c.expected(other, g.def)))
		}
	}
	return most
}

func (c *Core) askForStarts(p *pool, ask *permit.Request) {
	ask.Lookahead = c.reach(p)
	if len(p.woken) == 0 {
		ask.Need = min(c.demandAt(p), c.mostStarts(p))
	}
	// Other limits may prevent the use of starts in stock, which only a fast rate can afford.
	mayStock := !p.combined || p.interval < permit.BlockDuration && !p.secondary
	if ask.Need > 0 && mayStock || p.flowing() {
		ask.Desired = 4 * p.taken
	}
	if g := p.first(); g != nil && p.mayKeep(g, c.now) && !g.lacksOnlyOne() {
		ask.ExtraValidity = max(p.hold, g.hold(p))
	}
	keep := 0 // for the time of the request
	if p.hasBlock(c.now) {
		keep = len(p.reserved) + len(p.coming)
	}
	if p.flowing() {
		keep = max(keep, p.taken/2)
	}
	keep = min(keep, p.starts)
	ask.Unused, ask.UnusedInterval, ask.End = time.Duration(p.starts-keep)*p.interval, p.interval, p.end
	p.starts, p.end = keep, p.end-int64(ask.Unused)
}

func (c *Core) askForPermits(p *pool, ask *permit.Request) {
	if p.keepsNoStock() {
		p.peak = 0
	}
	if c.now.Before(p.lingerUntil) {
		p.peak = max(p.peak, min(p.held, p.used+1))
	}
	ask.Need = min(p.running, max(p.peak, p.used+len(p.reserved)+c.demandAt(p)))
	if !p.secondary {
		ask.Desired = 2 * ask.Need
	}
	if p.secondary || p.contended || ask.Need == 0 {
		p.held = min(p.held, ask.Need)
	}
	p.held = min(p.held, max(p.usable(), p.used))
	ask.Keep, p.peak = p.held, p.used
}

// PermitsExchanged takes the grants of an Exchange.
func (c *Core) PermitsExchanged(grants []permit.Grant) {
	took := c.now.Sub(c.askedAt)
	c.latency = max(took, c.latency-c.latency/4)
	if !c.pollAt.After(c.now) {
		c.pollAt = c.now.Add(max(permitPoll, time.Duration(len(c.pools))*pollPerPool))
	}
	for i, p := range c.inFlight {
		g := grants[i]
		p.asked, p.askAt, p.unsure = false, c.now, g.Status != permit.Granted
		switch {
		case g.Status == permit.Failed:
			p.askAt, p.listed, p.short = c.now.Add(choreRetry), true, true
			p.freeAt = p.askAt
		case g.Status == permit.Raced:
			p.listed = true // the write that came first may be a copy of its own
		case p.IsRate():
			c.takeStarts(p, g)
		default:
			c.takePermits(p, g)
		}
		p.block++
	}
	for _, p := range c.inFlight {
		c.tend(p)
		for _, g := range p.coming { // If the head was refused, the next one is called.
			c.touch(g.lacks)
		}
	}
	c.inFlight = nil
}

func (c *Core) takePermits(p *pool, g permit.Grant) {
	p.running, p.askAt = g.Running, c.pollAt
	p.held, p.share, p.contended = g.Permits, g.Share, g.Contended
	usable := min(p.held, p.share)
	p.listed = p.held+p.ask.Need > 0
	p.short = usable < p.ask.Need || usable >= p.running
	p.crowded = p.short
}

func (c *Core) takeStarts(p *pool, g permit.Grant) {
	hadChance := p.freeAt.Sub(c.askedAt) <= p.ask.Lookahead
	wasOvertaken := c.now.Add(g.Wait).Sub(p.freeAt) > p.interval/2
	if g.Interval != p.interval {
		p.interval, p.starts = g.Interval, 0
	}
	p.taken, p.freeAt = 0, c.now.Add(g.Wait)
	last := g.Wait + time.Duration(max(0, g.Permits-1))*p.interval
	p.short = last > 0 || g.Permits < p.ask.Need
	p.crowded = last > permit.BlockDuration || g.Permits < p.ask.Need
	switch {
	case g.Permits > 0:
		c.takeBlock(p, g, last)
	case hadChance && p.ask.Lookahead >= horizon:
		p.refusals++
	case !hadChance && p.ask.Lookahead < horizon && wasOvertaken: // Other processes reserve ahead, so a head that waits for a free start never sees one.
		for waiter := range p.front {
			waiter.setbacks++
		}
	}
}

// takeBlock stores a new block of starts, of which the last is due after the given time.
func (c *Core) takeBlock(p *pool, g permit.Grant, last time.Duration) {
	if p.hasBlock(c.now) {
		p.spares, p.spareUntil = p.starts, p.expires
	}
	life := blockLife
	if p.combined { // However slow the database is, a head must have the time to ask its other pools.
		life = max(life, 3*c.latency)
	}
	p.starts, p.next, p.end = g.Permits, c.now.Add(g.Wait), g.End
	p.expires = c.now.Add(max(last, 0) + life + p.ask.ExtraValidity)
	p.freeAt = c.now.Add(last + p.interval + p.ask.ExtraValidity)
	p.isTimed = p.amongRates && g.Wait > c.latency
	p.refusals, p.hold = 0, 0
}
