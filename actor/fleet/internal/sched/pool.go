package sched

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// pool holds this process's permits of one limit and group. The permits of a rate are called starts.
type pool struct {
	permit.Key
	alarm
	keeping
	// running and interval are the numbers of the limit, as a setting may have changed them.
	running  int
	interval time.Duration

	gates    int      // that need it
	waiting  int      // mailboxes at these, for operators
	waiters  waitlist // heads that lack it
	asking   int      // waiters that keep their workers
	called   []*gate  // waiters whose turn is near
	coming   []*gate  // whose turn is near at another pool
	reserved []*gate  // whose heads are asking another pool, or insist
	woken    []*gate  // whose heads lacked it, and are ready since it has permits for them

	short      bool // the last grant did not cover its need at once
	crowded    bool // the wait may be so long that a start of another rate would expire
	combined   bool // the last head that needed it had other limits too
	amongRates bool // the last head that needed it had several rates
	secondary  bool // the last head that needed it had another bottleneck, so it holds no permit in stock

	asked  bool           // it is in Core.asks, or its ask is in flight
	ask    permit.Request // the last one
	askAt  time.Time
	listed bool // the ledger may have an account of it
	unsure bool

	// Of a limit on running handlers.
	held, share, used, peak int
	contended               bool
	lentAt                  time.Time
	lingerUntil             time.Time // see linger

	// Of a rate: starts are left of a block, of which the first is due at next.
	starts, taken int
	next, expires time.Time
	end           int64 // of the block in the ledger
	block         int   // counts the exchanges, each of which ends a block
	isTimed       bool  // the block was reserved early enough to fetch the starts of its heads' other rates
	// spares are starts that have outlived their block.
	spares     int
	spareUntil time.Time
	// freeAt is the time of the first start that nobody had reserved when the ledger was last read.
	freeAt time.Time
	// hold is for a head that insists, and will be back for the next block: see gate.hold.
	hold time.Duration
	// refusals counts how often other processes have come first since the last block.
	refusals int
}

// limits is the Core's state for limits over all processes.
type limits struct {
	gates    map[gateKey]*gate
	lastGate *gate
	pools    map[permit.Key]*pool
	alarms   deadlines[*pool]
	asks     []*pool // not sent yet
	inFlight []*pool
	pollAt   time.Time     // pools poll together
	askedAt  time.Time     // of the exchange in flight
	latency  time.Duration // of the slowest recent exchange
	tickets  uint64
	served   [4096]uint64 // see lastServed
}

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

func (p *pool) free(now time.Time) int { return max(0, p.unused(now)-len(p.reserved)) }

// unused returns the permits that are free or reserved.
func (p *pool) unused(now time.Time) int {
	if p.IsRate() {
		return p.dueBy(now, now)
	}
	return p.usable() - p.used
}

// usable returns how many permits for running handlers the process may use. A kept permit stays even if it is another
// process's turn, or it could always move on before the head has its other permits.
func (p *pool) usable() int {
	if p.keeper != nil {
		return min(p.held, max(p.share, 1))
	}
	return min(p.held, p.share)
}

func (p *pool) hasBlock(now time.Time) bool { return p.starts > 0 && now.Before(p.expires) }

// nextStart returns the earliest time at which a rate can have a start for this process.
func (p *pool) nextStart(now time.Time) time.Time {
	if p.hasBlock(now) && p.starts > len(p.reserved) {
		return p.next
	}
	return p.freeAt
}

// dueBy returns how many of the starts that the pool has now are due by a time.
func (p *pool) dueBy(now, by time.Time) int {
	if !p.hasBlock(now) {
		return p.sparesAt(now)
	}
	return p.sparesAt(now) + p.dueInBlock(by)
}

func (p *pool) dueInBlock(by time.Time) int {
	if by.Before(p.next) {
		return 0
	}
	return int(min(int64(p.starts), int64(by.Sub(p.next)/p.interval)+1))
}

func (p *pool) sparesAt(now time.Time) int {
	if now.Before(p.spareUntil) {
		return p.spares
	}
	return 0
}

// loan is what a task has of a pool.
type loan struct {
	*pool
	block int
	spare bool
}

// lend takes the permits for a task of n events.
func (p *pool) lend(now time.Time, n int) loan {
	spares := min(n, p.sparesAt(now))
	if p.IsRate() {
		p.spares -= spares
		p.take(n - spares)
	} else {
		p.used++
		p.peak, p.lentAt = max(p.peak, p.used), now
	}
	return loan{p, p.block, spares > 0}
}

func (p *pool) take(starts int) {
	p.taken, p.starts, p.next = p.taken+starts, p.starts-starts, p.next.Add(time.Duration(starts)*p.interval)
}

// giveBack returns a task's permits, and the starts of the handlers that it has not called.
func (c *Core) giveBack(t *Task, calls int) {
	for _, l := range t.loans {
		p, unused := l.pool, len(t.Events)-calls
		blockIsOver := p.asked || p.block != l.block
		switch {
		case p.Running > 0:
			p.used--
		case unused <= 0 || c.pools[p.Key] != p:
			continue
		case l.spare || blockIsOver:
			p.spares, p.spareUntil = max(1, p.sparesAt(c.now)), c.now.Add(blockLife)
		default:
			p.take(-unused)
		}
		if p.waiters.len() > 0 || p.contended || p.secondary || p.heapAt == 0 {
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
	if p.keeper != nil && !c.now.Before(p.keptUntil) {
		c.unreserveAt(p.keeper, p)
	}
	c.dropLate(p)
	c.wakeWaiters(p)
	c.freeWorkers(p)
	if !p.asked {
		c.sendToBottlenecks(p)
	}
	c.callNext(p)
	isTouchedAgain := p.heapAt > 0
	if p.asked || isTouchedAgain {
		return
	}
	switch at, ask := c.nextAsk(p); {
	case at.After(c.now):
		c.alarms.set(p, at)
	case ask:
		p.asked, c.asks = true, append(c.asks, p)
	case p.gates == 0:
		delete(c.pools, p.Key)
	}
}

// dropLate gives up the starts of a timed block that other rates have delayed for too long. Used later, they would bunch
// up with those of the next processes.
func (c *Core) dropLate(p *pool) {
	if p.isTimed && p.hasBlock(c.now) {
		slack := max(maxLate, p.interval, 2*c.latency) + p.ask.ExtraValidity
		late := p.dueInBlock(c.now.Add(-slack))
		unclaimed := max(0, p.starts-len(p.reserved))
		p.take(min(late, unclaimed))
	}
}

// freeWorkers lets the heads that ask a pool wait without a worker, unless the answer is near.
func (c *Core) freeWorkers(p *pool) {
	if p.asking == 0 || p.asked {
		return
	}
	mustWait := c.isExhausted(p) || len(p.woken) > 0 // a woken head may need the worker
	for _, g := range slices.Collect(p.inTurn) {
		hasOnlyWorker := len(g.reserved) == 0 && p.short && p.hasBlock(c.now)
		if g.head.state == asking && (mustWait || hasOnlyWorker) {
			c.throttle(g, p)
		}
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
				c.clearWoken(g)
			}
		}
	}
	for p.free(c.now) > len(p.woken) && p.waiters.len() > 0 {
		g := p.first()
		m := g.head
		hasWorker := m.state == asking
		c.enter(m, ready)
		g.pass(p)
		if !hasWorker {
			g.hadTurnAt = p
			p.isTimed = p.isTimed && c.hasWorker(g.def) // Starts that wait for a worker are not dropped.
		}
		if !hasWorker && p.isCommonBound() && c.inLine(g.def) {
			c.look()
		}
		if p.Named && g.def.isFull() {
			continue
		}
		g.woken = true
		p.woken = append(p.woken, g)
		if hasWorker {
			c.start(m)
		}
	}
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
