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
	pinnedPermit
	// running and interval are the numbers of the limit, as a setting may have changed them.
	maxRunning int
	interval   time.Duration

	gateCount         int      // that need it
	mailboxCount      int      // mailboxes at these, for operators
	waiters           waitlist // heads that lack it
	waitersWithWorker int      // waiters that keep their workers
	nextUp            []*gate  // waiters whose turn is near
	nextUpElsewhere   []*gate  // whose turn is near at another pool
	reserved          []*gate  // whose heads are asking another pool, or insist
	woken             []*gate  // whose heads lacked it, and are ready since it has permits for them

	limitReached    bool // the last grant did not cover its need at once
	hasLongWait     bool // the wait may be so long that a start of another rate would expire
	withOtherLimits bool // the last head that needed it had other limits too
	withOtherRates  bool // the last head that needed it had several rates
	isSecondary     bool // the last head that needed it had another bottleneck, so it holds no permit in stock

	hasRequest        bool           // it is in Core.asks, or its ask is in flight
	lastRequest       permit.Request // the last one
	nextRequestAt     time.Time
	mayBeInLedger     bool // the ledger may have an account of it
	priorWriteUnknown bool

	// Of a limit on running handlers.
	held, share, used, peakUsed int
	contended                   bool
	lentAt                      time.Time
	retainUntil                 time.Time // see linger

	// Of a rate: starts are left of a block, of which the first is due at next.
	tokens, tokensTaken         int
	nextTokenAt, blockExpiresAt time.Time
	blockEnd                    int64 // of the block in the ledger
	blockNumber                 int   // counts the exchanges, each of which ends a block
	dropsLateTokens             bool  // the block was reserved early enough to fetch the starts of its heads' other rates
	// spares are starts that have outlived their block.
	spareTokens    int
	sparesExpireAt time.Time
	// freeAt is the time of the first start that nobody had reserved when the ledger was last read.
	firstUnreservedAt time.Time
	// hold is for a head that insists, and will be back for the next block: see gate.hold.
	extraValidity time.Duration
	// refusals counts how often other processes have come first since the last block.
	refusals int
}

// limits is the Core's state for limits over all processes.
type limitState struct {
	gates            map[gateKey]*gate
	lastGate         *gate
	pools            map[permit.Key]*pool
	poolDeadlines    deadlineHeap[*pool]
	unsentRequests   []*pool // not sent yet
	requestsInFlight []*pool
	nextLedgerPollAt time.Time     // pools poll together
	exchangeBeganAt  time.Time     // of the exchange in flight
	exchangeLatency  time.Duration // of the slowest recent exchange
	lastTicket       uint64
	lastStartTickets [4096]uint64 // see lastServed
}

func (c *Core) poolOf(key permit.Key) *pool {
	p := c.pools[key]
	if p == nil {
		c.lastAlarmID++
		p = &pool{Key: key, maxRunning: key.Running, interval: key.Interval, alarm: alarm{id: c.lastAlarmID}}
		c.pools[key] = p
	}
	return p
}

// touch has Flush tend a pool.
func (c *Core) schedulePoolUpdate(p *pool) { c.poolDeadlines.set(p, c.now) }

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
	if p.pinnedFor != nil {
		return min(p.held, max(p.share, 1))
	}
	return min(p.held, p.share)
}

func (p *pool) hasBlock(now time.Time) bool { return p.tokens > 0 && now.Before(p.blockExpiresAt) }

// nextStart returns the earliest time at which a rate can have a start for this process.
func (p *pool) earliestTokenTime(now time.Time) time.Time {
	if p.hasBlock(now) && p.tokens > len(p.reserved) {
		return p.nextTokenAt
	}
	return p.firstUnreservedAt
}

// dueBy returns how many of the starts that the pool has now are due by a time.
func (p *pool) dueBy(now, by time.Time) int {
	if !p.hasBlock(now) {
		return p.sparesAt(now)
	}
	return p.sparesAt(now) + p.dueInBlock(by)
}

func (p *pool) dueInBlock(by time.Time) int {
	if by.Before(p.nextTokenAt) {
		return 0
	}
	return int(min(int64(p.tokens), int64(by.Sub(p.nextTokenAt)/p.interval)+1))
}

func (p *pool) sparesAt(now time.Time) int {
	if now.Before(p.sparesExpireAt) {
		return p.spareTokens
	}
	return 0
}

// loan is what a task has of a pool.
type loan struct {
	*pool
	blockNumber int
	usedSpare   bool
}

// lend takes the permits for a task of n events.
func (p *pool) lend(now time.Time, n int) loan {
	spares := min(n, p.sparesAt(now))
	if p.IsRate() {
		p.spareTokens -= spares
		p.takeTokens(n - spares)
	} else {
		p.used++
		p.peakUsed, p.lentAt = max(p.peakUsed, p.used), now
	}
	return loan{p, p.blockNumber, spares > 0}
}

func (p *pool) takeTokens(n int) {
	p.tokensTaken, p.tokens, p.nextTokenAt = p.tokensTaken+n, p.tokens-n, p.nextTokenAt.Add(time.Duration(n)*p.interval)
}

// giveBack returns a task's permits, and the starts of the handlers that it has not called.
func (c *Core) returnPermits(t *Task, calls int) {
	for _, l := range t.loans {
		p, unused := l.pool, len(t.Events)-calls
		blockIsOver := p.hasRequest || p.blockNumber != l.blockNumber
		switch {
		case p.Running > 0:
			p.used--
		case unused <= 0 || c.pools[p.Key] != p:
			continue
		case l.usedSpare || blockIsOver:
			p.spareTokens, p.sparesExpireAt = max(1, p.sparesAt(c.now)), c.now.Add(blockLifetime)
		default:
			p.takeTokens(-unused)
		}
		if p.waiters.len() > 0 || p.contended || p.isSecondary || p.heapIndex == 0 {
			c.schedulePoolUpdate(p)
		}
	}
	t.loans = nil
}

// giveBackStarts is giveBack for the loans of rates alone.
func (c *Core) returnUnusedTokens(t *Task, calls int) {
	permits := slices.DeleteFunc(slices.Clone(t.loans), func(l loan) bool { return l.Running == 0 })
	t.loans = slices.DeleteFunc(t.loans, func(l loan) bool { return l.Running > 0 })
	c.returnPermits(t, calls)
	t.loans = permits
}

// tend wakes waiters of a pool, and decides when it asks its ledger.
func (c *Core) updatePool(p *pool) {
	c.poolDeadlines.remove(p)
	if p.pinnedFor != nil && !c.now.Before(p.pinnedUntil) {
		c.unreserveAt(p.pinnedFor, p)
	}
	c.dropLateTokens(p)
	c.wakeWaiters(p)
	c.releaseWaitersWorkers(p)
	if !p.hasRequest {
		c.moveToBottlenecks(p)
	}
	c.updateNextUp(p)
	isScheduledAgain := p.heapIndex > 0
	if p.hasRequest || isScheduledAgain {
		return
	}
	switch at, mustRequest := c.planPoolUpdate(p); {
	case at.After(c.now):
		c.poolDeadlines.set(p, at)
	case mustRequest:
		p.hasRequest, c.unsentRequests = true, append(c.unsentRequests, p)
	case p.gateCount == 0:
		delete(c.pools, p.Key)
	}
}

// dropLate gives up the starts of a timed block that other rates have delayed for too long. Used later, they would bunch
// up with those of the next processes.
func (c *Core) dropLateTokens(p *pool) {
	if p.dropsLateTokens && p.hasBlock(c.now) {
		slack := max(maxTokenDelay, p.interval, 2*c.exchangeLatency) + p.lastRequest.ExtraValidity
		late := p.dueInBlock(c.now.Add(-slack))
		unclaimed := max(0, p.tokens-len(p.reserved))
		p.takeTokens(min(late, unclaimed))
	}
}

// freeWorkers lets the heads that ask a pool wait without a worker, unless the answer is near.
func (c *Core) releaseWaitersWorkers(p *pool) {
	if p.waitersWithWorker == 0 || p.hasRequest {
		return
	}
	mustWait := c.isExhausted(p) || len(p.woken) > 0 // a woken head may need the worker
	for _, g := range slices.Collect(p.waitersInOrder) {
		hasOnlyWorker := len(g.reserved) == 0 && p.limitReached && p.hasBlock(c.now)
		if g.head.state == requestingPermit && (mustWait || hasOnlyWorker) {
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
		g := p.firstWaiter()
		m := g.head
		hasWorker := m.state == requestingPermit
		c.setState(m, ready)
		g.recordTurnAt(p)
		if !hasWorker {
			g.wokenBy = p
			p.dropsLateTokens = p.dropsLateTokens && c.hasWorker(g.def) // Starts that wait for a worker are not dropped.
		}
		if !hasWorker && p.isTotalConcurrency() && c.usesSharedQueue(g.def) {
			c.pollOffers()
		}
		if p.Named && g.def.isFull() {
			continue
		}
		g.isWoken = true
		p.woken = append(p.woken, g)
		if hasWorker {
			c.startTask(m)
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
		c.updateTasks(d, func(t *Task) {
			if slices.ContainsFunc(t.loans, func(l loan) bool { return l.Running > 0 }) {
				t.stopAt = c.now
			}
		})
	}
}
