package sched

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// pool holds this process's permits of one limit and group.
type pool struct {
	permit.Key
	alarm
	// running and interval are the numbers of the limit, as a setting may have changed them.
	running  int
	interval time.Duration

	gates    int      // that need it
	waiting  int      // mailboxes at these, for operators
	pins     int      // heads that wait for a later pool, and keep a permit of this one meanwhile
	reserved int      // by heads that are asking another pool
	waiters  waitlist // heads that lack it
	woken    []*gate  // whose heads lacked it, and are ready since it has permits for them
	short    bool     // the last grant was less than it needed, so waiting may take long

	asked  bool // it is in Core.asks, or its ask is in flight
	askAt  time.Time
	need   int  // of its last ask
	listed bool // the ledger may have an account of it
	unsure bool

	// used is the permits in use, of a limit on running handlers, or the starts taken from the last block.
	used int

	// Of a limit on running handlers.
	held, share, peak int
	contended         bool

	// Of a rate: starts are left of a block, of which the first is due at next.
	starts        int
	next, expires time.Time
	receipt       int64
	// spareUntil is how long one start more is left, which came back when the next block was asked for.
	spareUntil time.Time
	refusals   int // in a row
}

// limits is the Core's state for limits over all processes.
type limits struct {
	gates    map[gateKey]*gate
	lastGate *gate
	pools    map[permit.Key]*pool
	alarms   deadlines[*pool]
	asks     []*pool // not sent yet
	inFlight []*pool
	pollAt   time.Time // pools poll together

}

const (
	// permitPoll is how often a process reads the ledgers of permits that it holds or waits for; less
	// often if they are many.
	permitPoll    = 100 * time.Millisecond
	pollPerPool   = 500 * time.Microsecond
	maxAsks       = 500
	flowingStarts = 64
	// settingPoll is how often a process that waits for a named rate looks whether that was raised; less often if there
	// are many pools.
	settingPoll        = 3 * time.Second
	settingPollPerPool = 2 * time.Millisecond
	// blockLife is how long after its last start was due a block can be used.
	blockLife = 300 * time.Millisecond
)

func (c *Core) poolOf(key permit.Key) *pool {
	p := c.pools[key]
	if p == nil {
		c.made++
		p = &pool{Key: key, running: key.Running, interval: key.Interval, alarm: alarm{number: c.made}}
		c.pools[key] = p
	}
	return p
}

// touch has Flush tend a pool.
func (c *Core) touch(p *pool) { c.alarms.set(p, c.now) }

func (p *pool) free(now time.Time) (n int) {
	switch {
	case p.Running > 0:
		n = min(p.held, p.share) - p.used
	case now.Before(p.spareUntil):
		n = 1
	case !now.Before(p.next) && now.Before(p.expires):
		n = int(min(int64(p.starts), int64(now.Sub(p.next)/p.interval)+1))
	}
	return max(0, n-p.reserved)
}

// loan is what a task has of a pool.
type loan struct {
	*pool
	block int64 // the receipt of its starts
	spare bool
}

// lend takes the permits for a task of n events.
func (p *pool) lend(now time.Time, n int) loan {
	l := loan{p, p.receipt, now.Before(p.spareUntil)}
	switch {
	case p.Running > 0:
		p.used++
		p.peak = max(p.peak, p.used)
	case l.spare:
		p.spareUntil = time.Time{}
	default:
		p.take(n)
	}
	return l
}

func (p *pool) take(starts int) {
	p.used, p.starts, p.next = p.used+starts, p.starts-starts, p.next.Add(time.Duration(starts)*p.interval)
}

// giveBack returns a task's permits, and the starts of the handlers that it has not called.
func (c *Core) giveBack(t *Task, calls int) {
	for _, l := range t.loans {
		p, unused := l.pool, len(t.Events)-calls
		blockIsOver := p.asked || p.receipt != l.block || p.refusals > 0
		switch {
		case p.Running > 0:
			p.used--
		case unused <= 0 || c.pools[p.Key] != p:
			continue
		case l.spare || blockIsOver:
			p.spareUntil = c.now.Add(blockLife)
		default:
			p.take(-unused)
		}
		if p.waiters.len() > 0 || p.contended || p.heapAt == 0 {
			c.touch(p)
		}
	}
	t.loans = nil
}

// giveBackStarts is giveBack for the loans of rates alone.
func (c *Core) giveBackStarts(t *Task, calls int) {
	permits := slices.DeleteFunc(slices.Clone(t.loans), func(l loan) bool { return l.Running == 0 })
	t.loans = slices.DeleteFunc(t.loans, func(l loan) bool { return l.Running > 0 })
	c.giveBack(t, calls)
	t.loans = permits
}

// tend wakes waiters of a pool, and decides when it asks its ledger.
func (c *Core) tend(p *pool) {
	c.alarms.remove(p)
	c.wakeWaiters(p)
	if p.asked {
		return
	}
	switch at, ask := c.nextAsk(p); {
	case at.After(c.now):
		c.alarms.set(p, at)
	case ask:
		p.asked, c.asks = true, append(c.asks, p)
	case p.gates == 0:
		c.alarms.remove(p)
		delete(c.pools, p.Key)
	}
}

// wakeWaiters makes a head ready for each free permit, and keeps that permit for it.
//
// A named pool keeps no permit for a head whose definition is full, since the other definitions would then wait for that
// definition's handlers. Such a head tries again when it gets a worker.
func (c *Core) wakeWaiters(p *pool) {
	if p.Named && p.waiters.len() > 0 {
		for _, g := range slices.Clone(p.woken) {
			if g.def.isFull() {
				g.passLacked()
				c.clearWoken(g)
			}
		}
	}
	for p.free(c.now) > len(p.woken) && p.waiters.len() > 0 {
		m := p.waiters.takeTurn()
		g, hasWorker := m.gate, m.state == asking
		c.enter(m, ready)
		if !hasWorker && p.isCommonBound() && c.inLine(g.def) {
			c.look()
		}
		if p.Named && g.def.isFull() {
			g.passLacked()
			continue
		}
		g.woken = true
		p.woken = append(p.woken, g)
		if hasWorker {
			c.start(m)
		}
	}
}

// nextAsk returns when a pool has to be tended again, and whether it asks then.
func (c *Core) nextAsk(p *pool) (at time.Time, ask bool) {
	waits := p.waiters.len() > 0
	if p.Running > 0 {
		idleWhileWanted := p.contended && p.gates == 0 && p.held > p.used
		surplus := p.held > max(p.share, p.used) || idleWhileWanted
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

// sendAsks begins an exchange with the ledgers, unless one is in flight.
func (c *Core) sendAsks() {
	if len(c.asks) == 0 || c.inFlight != nil {
		return
	}
	n := min(len(c.asks), maxAsks)
	c.inFlight = slices.Clone(c.asks[:n])
	c.asks = slices.Delete(c.asks, 0, n)
	asks := make([]permit.Ask, n)
	for i, p := range c.inFlight {
		asks[i] = c.askOf(p)
		p.need = asks[i].Need
	}
	c.emit(Effect{Action: Exchange, Asks: asks})
}

func (c *Core) askOf(p *pool) permit.Ask {
	ask := permit.Ask{Key: p.Key, Unsure: p.unsure, Refusals: p.refusals, Waiting: p.waiting}
	for m := range p.waiters.all {
		ask.Need += c.demand(m.gate)
	}
	workers := c.cfg.Workers
	if d := c.definitions[p.Definition]; !p.Named && d.Workers > 0 {
		workers = min(workers, d.Workers)
	}
	if p.IsRate() {
		keep := 0 // for the time of the request
		if p.flowing() {
			keep = min(p.starts, p.used/2)
		}
		if ask.Need > 0 || p.flowing() {
			ask.Need, ask.Wish = min(ask.Need, max(workers, 2*p.used)), 4*p.used
		}
		ask.Unused, ask.Receipt, p.starts = p.starts-keep, p.receipt, keep
		return ask
	}
	if p.contended && p.gates == 0 {
		p.peak = 0
	}
	ask.Need = min(p.running, max(p.peak, p.used+min(ask.Need+max(p.pins, p.reserved), workers)))
	ask.Wish = 2 * ask.Need
	if p.contended || ask.Need == 0 {
		p.held = min(p.held, ask.Need)
	}
	p.held = min(p.held, max(p.share, p.used))
	ask.Keep, p.peak = p.held, p.used
	return ask
}

// Exchanged takes the grants of an Exchange.
func (c *Core) Exchanged(grants []permit.Grant) {
	if !c.pollAt.After(c.now) {
		c.pollAt = c.now.Add(max(permitPoll, time.Duration(len(c.pools))*pollPerPool))
	}
	for i, p := range c.inFlight {
		g := grants[i]
		p.asked, p.askAt, p.unsure = false, c.now, g.Status != permit.Granted
		switch {
		case g.Status == permit.Failed:
			p.askAt, p.listed, p.short = c.now.Add(choreRetry), true, true
		case g.Status == permit.Raced:
			p.listed = true // the write that came first may be a copy of its own
		case p.Running > 0:
			p.running = cmp.Or(g.Setting.Running, p.running)
			p.held, p.share, p.contended, p.askAt = g.Permits, g.Share, g.Contended, c.pollAt
			usable := min(p.held, p.share)
			p.listed, p.short = p.held+p.need > 0, usable < p.need || usable >= p.running
		case g.Permits > 0:
			p.interval = cmp.Or(g.Setting.Interval, p.interval)
			p.starts, p.used, p.refusals, p.receipt, p.next = g.Permits, 0, 0, g.Receipt, c.now.Add(g.Wait)
			last := g.Wait + time.Duration(g.Permits-1)*p.interval
			p.expires, p.short = c.now.Add(max(last, 0)+blockLife), last > 0 || g.Permits < p.need
		default:
			c.refuse(p, g.Wait)
		}
		c.tend(p)
		for _, m := range slices.Collect(p.waiters.all) { // they keep their order
			if (p.short || len(p.woken) > 0) && m.state == asking { // a woken head may need its worker
				c.enter(m, throttled)
			} else {
				m.unlink()
				p.waiters.push(m)
			}
		}
	}
	c.inFlight = nil
}

// refuse notes that a rate has given no block, and that it has none before a wait.
func (c *Core) refuse(p *pool, wait time.Duration) {
	p.short, p.used = wait > 0, 0
	poll := max(settingPoll, time.Duration(len(c.pools))*settingPollPerPool)
	if p.Named && wait > poll {
		// Each refusal lets the next ask reserve further ahead, which a mere look at the setting has not earned.
		p.askAt, p.refusals = c.now.Add(poll), max(p.refusals, 1)
		return
	}
	p.askAt, p.refusals = c.now.Add(wait), p.refusals+1
}

// LosePermits tells that the lease of the permits has ended. Handlers that hold one are cancelled.
// The grants of an exchange in flight have to be reported as failed.
func (c *Core) LosePermits() {
	for _, p := range c.pools {
		p.held = 0
	}
	for _, d := range c.definitions {
		c.eachTask(d, func(t *Task) {
			if slices.ContainsFunc(t.loans, func(l loan) bool { return l.Running > 0 }) {
				t.stopAt = c.now
			}
		})
	}
}
