package sched

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// pool holds this process's permits of one limit on running handlers and group, or its starts under a set of rates.
type pool struct {
	// Key is one of its limits. It is a named one only if all are, since only then can several definitions use the pool.
	permit.Key
	name poolKey
	alarm
	// running is the limit on running handlers, as a setting may have changed it, and interval the time between the starts
	// of a block.
	running  int
	interval time.Duration

	gates    int      // that need it
	waiting  int      // mailboxes at these, for operators
	pins     int      // heads that wait for a later pool, and keep a permit of this one meanwhile
	reserved int      // by heads that are asking another pool, or insist
	waiters  waitlist // heads that lack it
	asking   int      // of these, which keep their workers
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
	// keepUntil is when the last start expires that was reserved for a head which also needs this pool. The process keeps
	// one permit until then. Otherwise the permit could always move to the next process before the start is due.
	keepUntil time.Time

	// Of rates: starts are left of a block, of which the first is due at next.
	starts        int
	next, expires time.Time
	block         int // counts the exchanges, each of which ends a block
	rates         []*timetable
	receipts      []permit.Receipt // for each rate
	// spareUntil is how long one start more is left, which came back when the next block was asked for.
	spareUntil time.Time
	// tries counts its asks since its last block. Other pools reset the refusals of a shared rate, so without this count a
	// pool might never reach far enough ahead to find a time that suits all of its rates.
	tries int
	// turns is the number of leading rates at which it has had its turn, and queuedAt the rate where it waits, if any.
	turns      int
	queuedAt   *timetable
	queueIndex int
	// allowance bounds the starts of its next ask, unless it is 0. onlyReturns tells that the ask is out of turn.
	allowance   int
	onlyReturns bool
}

// limits is the Core's state for limits over all processes.
type limits struct {
	gates     map[gateKey]*gate
	lastGate  *gate
	pools     map[poolKey]*pool
	alarms    deadlines[*pool]
	asks      []*pool // not sent yet
	inFlight  []*pool
	pollAt    time.Time     // pools poll together
	askedAt   time.Time     // of the exchange in flight
	latency   time.Duration // of the last exchange
	tickets   uint64
	insisting insistence

	timetables map[permit.Key]*timetable
	openings   deadlines[*timetable] // of those with a queue
	opened     []*timetable          // that have dealt a block for the next exchange, or for the one in flight
}

const (
	// permitPoll is how often a process reads the ledgers of permits that it holds or waits for; less
	// often if they are many.
	permitPoll    = 100 * time.Millisecond
	pollPerPool   = 500 * time.Microsecond
	maxAsks       = 500
	flowingStarts = 64
	// blockLife is how long after its last start was due a block can be used.
	blockLife = 300 * time.Millisecond
)

// poolKey names a pool by its limits.
type poolKey [MaxLimits]permit.Key

// poolKey returns the name of the pool for one of the limits. All rates have the same pool.
func (n *Needs) poolKey(limit permit.Key) (key poolKey) {
	if !limit.IsRate() {
		return poolKey{limit}
	}
	copy(key[:], n.Keys[slices.IndexFunc(n.Keys, permit.Key.IsRate):])
	return key
}

// poolsOf returns a pool for each limit on running handlers, and then one for all rates.
func (c *Core) poolsOf(needs *Needs) (pools []*pool) {
	for _, limit := range needs.Keys {
		pools = append(pools, c.poolOf(needs.poolKey(limit)))
	}
	return slices.Compact(pools)
}

func (c *Core) poolOf(key poolKey) *pool {
	if p := c.pools[key]; p != nil {
		return p
	}
	c.made++
	p := &pool{Key: key[0], name: key, running: key[0].Running, alarm: alarm{number: c.made}}
	for _, limit := range key {
		if limit.Limit == nil || !limit.IsRate() {
			break
		}
		if !limit.Named {
			p.Key = limit
		}
		t := c.timetableOf(limit)
		t.pools++
		p.rates = append(p.rates, t)
	}
	p.receipts = make([]permit.Receipt, len(p.rates))
	c.pools[key] = p
	return p
}

func (c *Core) dropPool(p *pool) {
	c.alarms.remove(p)
	delete(c.pools, p.name)
	for _, t := range p.rates {
		t.pools--
		if t.pools == 0 {
			c.openings.remove(t)
			delete(c.timetables, t.Key)
		}
	}
}

// touch has Flush tend a pool.
func (c *Core) touch(p *pool) { c.alarms.set(p, c.now) }

func (p *pool) free(now time.Time) int { return max(0, p.unused(now)-p.reserved) }

// unused returns the permits that are free or reserved.
func (p *pool) unused(now time.Time) (n int) {
	switch {
	case p.Running > 0:
		n = min(p.held, p.shareAt(now)) - p.used
	case now.Before(p.spareUntil):
		n = 1
	case !now.Before(p.next) && now.Before(p.expires):
		n = int(min(int64(p.starts), int64(now.Sub(p.next)/p.interval)+1))
	}
	return max(0, n)
}

// shareAt returns how many permits for running handlers the process may use.
func (p *pool) shareAt(now time.Time) int {
	if p.share == 0 && now.Before(p.keepUntil) {
		return 1
	}
	return p.share
}

// keep has the process keep a permit until a time or later.
func (p *pool) keep(until time.Time) {
	if p.keepUntil.Before(until) {
		p.keepUntil = until
	}
}

// loan is what a task has of a pool.
type loan struct {
	*pool
	block int
	spare bool
}

// lend takes the permits for a task of n events.
func (p *pool) lend(now time.Time, n int) loan {
	l := loan{p, p.block, now.Before(p.spareUntil)}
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
		blockIsOver := p.asked || p.block != l.block
		switch {
		case p.Running > 0:
			p.used--
		case unused <= 0 || c.pools[p.name] != p:
			continue
		case l.spare || blockIsOver:
			p.keepSpare(c.now)
		default:
			p.take(-unused)
		}
		if p.waiters.len() > 0 || p.contended || p.heapAt == 0 {
			c.touch(p)
		}
	}
	t.loans = nil
}

// keepSpare keeps a start that came back after its block. A process has at most one such start of each rate.
func (p *pool) keepSpare(now time.Time) {
	for _, t := range p.rates {
		if t.spareAt != nil {
			t.spareAt.spareUntil = time.Time{}
		}
		t.spareAt = p
	}
	p.spareUntil = now.Add(blockLife)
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
	// The pools whose permits an insisting head keeps are polled, so it needs no alarm of its own.
	if g := c.insisting.gate; g != nil && !c.insisting.until.After(c.now) {
		c.stopInsisting(g)
	}
	c.wakeWaiters(p)
	if p.asked {
		return
	}
	p.leaveQueue()
	switch at, ask := c.nextAsk(p); {
	case at.After(c.now):
		c.alarms.set(p, at)
	case ask && p.IsRate() && p.waiters.len() > 0:
		c.seekStarts(p)
	case ask:
		c.planAsk(p)
	case p.gates == 0:
		c.dropPool(p)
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
		m := p.waiters.first(p.woken)
		g, hasWorker := m.gate, m.state == asking
		c.enter(m, ready)
		if slices.ContainsFunc(p.rates, (*timetable).isShared) {
			g.hasStart = true
			g.def.unusedStarts++
		}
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
