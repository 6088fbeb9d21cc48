package sched

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// nextAsk returns when a pool has to be tended again, and whether it asks then.
func (c *Core) nextAsk(p *pool) (at time.Time, ask bool) {
	waits := p.waiters.len() > 0
	if p.Running > 0 {
		idleWhileWanted := p.contended && p.gates == 0 && p.held > p.used
		surplus := p.held > max(p.shareAt(c.now), p.used) || idleWhileWanted
		mayGetMore := waits && !p.short && len(p.woken) == 0 // more are of no use until those heads have a worker
		if !p.unsure && (surplus || mayGetMore) {
			return c.now, true
		}
		return p.askAt, p.listed || waits || p.used > 0
	}
	switch {
	case waits && p.short && len(p.woken) > 0: // more starts are of no use until those heads have a worker
		return c.now.Add(permitPoll), false
	case waits && p.starts > 0 && c.now.Before(p.expires):
		return c.now.Add(max(p.next.Sub(c.now), time.Millisecond)), false
	case waits:
		return p.askAt, true
	case p.flowing():
		return p.expires.Add(-blockLife / 2), true
	}
	return p.expires, p.starts > 0
}

// flowing reports whether a rate is in heavy use and not reached. Its next block is then fetched early.
func (p *pool) flowing() bool { return !p.short && p.used >= flowingStarts }

func (c *Core) planAsk(p *pool) { p.asked, c.asks = true, append(c.asks, p) }

// seekStarts lets a pool ask for its waiters when it has had its turn at all of its rates.
func (c *Core) seekStarts(p *pool) {
	if c.queueForStarts(p) {
		if p.starts > 0 { // they have expired, and others may be waiting for them
			p.leaveQueue()
			p.onlyReturns = true
			c.planAsk(p)
		}
		return
	}
	c.sendBack(p)
	if p.starts == 0 && c.demandAt(p) == 0 {
		c.freeWorkers(p)
		p.turns, p.allowance = 0, 0
		c.alarms.set(p, c.now.Add(permitPoll))
		return
	}
	c.planAsk(p)
}

// sendAsks begins an exchange with the ledgers, unless one is in flight.
func (c *Core) sendAsks() {
	if len(c.asks) == 0 || c.inFlight != nil {
		return
	}
	n := min(len(c.asks), maxAsks)
	c.inFlight = slices.Clone(c.asks[:n])
	c.askedAt = c.now
	c.asks = slices.Delete(c.asks, 0, n)
	asks := make([]permit.Ask, n)
	for i, p := range c.inFlight {
		asks[i] = c.askOf(p)
		p.need = asks[i].Need
	}
	c.emit(Effect{Action: Exchange, Asks: asks})
}

// demandAt returns how many permits of a pool its waiters could use.
func (c *Core) demandAt(p *pool) (n int) {
	for m := range p.waiters.all {
		n += c.demand(m.gate)
	}
	return n
}

// workersFor returns how many handlers under a pool can run in this process.
func (c *Core) workersFor(p *pool) int {
	if d := c.definitions[p.Definition]; !p.Named && d.Workers > 0 {
		return min(c.cfg.Workers, d.Workers)
	}
	return c.cfg.Workers
}

// mostStarts bounds the starts that a pool asks for.
func (c *Core) mostStarts(p *pool) int { return max(c.workersFor(p), 2*p.used) }

// isPunctualAt reports whether the pool should not reserve far ahead at one of its rates, because it also needs a limit
// that other pools share. At a total rate it would go before all who come meanwhile, and at a total of running handlers
// it might have no permit when the start is due.
func (p *pool) isPunctualAt(rate int) bool {
	if p.rates[rate].isShared() { // its rivals there do reserve ahead
		return false
	}
	if rate < len(p.rates)-1 {
		return true
	}
	isScarce := func(earlier *pool) bool { return earlier.short && earlier.gates > p.gates }
	for m := range p.waiters.all {
		if !slices.ContainsFunc(m.gate.pools[:m.gate.lacks], isScarce) {
			return false
		}
	}
	return p.waiters.len() > 0
}

func (c *Core) askForStarts(p *pool, demand int) permit.Ask {
	ask := permit.Ask{Key: p.Key, Latency: c.latency}
	for i, t := range p.rates {
		ask.Rates = append(ask.Rates, permit.RateAsk{
			Key:       t.Key,
			Refusals:  max(t.refusals, p.tries),
			Punctual:  p.isPunctualAt(i),
			Overtaken: i < p.turns-1 && t.isShared() && t.opensAt.After(c.now),
			Receipt:   p.receipts[i],
			Waiting:   t.waiting,
		})
	}
	keep := 0 // for the time of the request
	if p.flowing() {
		keep = min(p.starts, p.used/2)
	}
	if !p.onlyReturns && (demand > 0 || p.flowing()) {
		ask.Need, ask.Wish = min(demand, c.mostStarts(p), cmp.Or(p.allowance, demand)), 4*p.used
	}
	ask.Unused, p.starts = p.starts-keep, keep
	p.turns, p.allowance = 0, 0
	return ask
}

func (c *Core) askOf(p *pool) permit.Ask {
	ask := permit.Ask{Key: p.Key, Unsure: p.unsure, Waiting: p.waiting, Need: c.demandAt(p)}
	if p.IsRate() {
		return c.askForStarts(p, ask.Need)
	}
	workers := c.workersFor(p)
	if p.contended && p.gates == 0 {
		p.peak = 0
	}
	ask.Need = min(p.running, max(p.peak, p.used+min(ask.Need+max(p.pins, p.reserved), workers)))
	ask.Wish = 2 * ask.Need
	if p.contended || ask.Need == 0 {
		p.held = min(p.held, ask.Need)
	}
	p.held = min(p.held, max(p.shareAt(c.now), p.used))
	ask.Keep, p.peak = p.held, p.used
	return ask
}

// Exchanged takes the grants of an Exchange.
func (c *Core) Exchanged(grants []permit.Grant) {
	c.latency = c.now.Sub(c.askedAt)
	if !c.pollAt.After(c.now) {
		c.pollAt = c.now.Add(max(permitPoll, time.Duration(len(c.pools))*pollPerPool))
	}
	for i, p := range c.inFlight {
		p.countTry(grants[i])
	}
	c.updateTimetables(grants)
	for i, p := range c.inFlight {
		g := grants[i]
		p.asked, p.askAt, p.unsure = false, c.now, g.Status != permit.Granted
		switch {
		case g.Status == permit.Failed:
			p.askAt, p.listed, p.short = c.now.Add(choreRetry), true, true
		case g.Status == permit.Raced:
			p.listed = true // the write that came first may be a copy of its own
			if len(p.rates) > 1 {
				// All processes race for the ledger of a total rate. The freed workers let more tenants join the next exchange.
				c.freeWorkers(p)
			}
		case p.Running > 0:
			p.running = cmp.Or(g.Running, p.running)
			p.held, p.share, p.contended, p.askAt = g.Permits, g.Share, g.Contended, c.pollAt
			usable := min(p.held, p.share)
			p.listed, p.short = p.held+p.need > 0, usable < p.need || usable >= p.running
		case g.Permits > 0:
			c.takeBlock(p, g)
		default:
			p.short, p.used, p.askAt = g.Wait > 0 && !p.onlyReturns, 0, c.now.Add(g.Pause)
		}
		p.block++
		p.onlyReturns = false
		c.tend(p)
		if p.short || len(p.woken) > 0 { // a woken head may need its worker
			c.freeWorkers(p)
		}
	}
	c.inFlight = nil
	c.reopenTimetables()
}

// countTry updates the pool's tries. It has to be called before the timetables take the same grant.
func (p *pool) countTry(g permit.Grant) {
	onlyLooked := slices.ContainsFunc(p.rates, func(t *timetable) bool { return t.looks })
	switch {
	case g.Permits > 0:
		p.tries = 0
	case len(g.Rates) > 1 && p.need > 0 && !onlyLooked:
		p.tries++
	}
}

func (c *Core) takeBlock(p *pool, g permit.Grant) {
	p.starts, p.used, p.next, p.interval = g.Permits, 0, c.now.Add(g.Wait), g.Interval
	for i, r := range g.Rates {
		p.receipts[i] = r.Receipt
	}
	last := g.Wait + time.Duration(g.Permits-1)*p.interval
	p.expires, p.short = c.now.Add(max(last, 0)+blockLife), last > 0 || g.Permits < p.need
	for m := range p.waiters.all {
		for _, earlier := range m.gate.pools[:m.gate.lacks] {
			if earlier.share > 0 || c.insisting.gate == m.gate {
				earlier.keep(p.expires)
			}
		}
	}
}

// freeWorkers lets the heads that lack a pool wait without a worker.
func (c *Core) freeWorkers(p *pool) {
	if p.asking == 0 {
		return
	}
	for _, m := range slices.Collect(p.waiters.all) {
		if m.state == asking {
			c.throttleHead(m)
		}
	}
}
