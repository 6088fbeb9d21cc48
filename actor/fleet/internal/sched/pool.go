package sched

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// pool holds this process's permits of one limit and group.
//
// A permit of a concurrency limit is lent to a task, and returns to the pool afterwards. The permits of a rate are
// called tokens, and are used up. The pool gets tokens from the ledger in blocks. A block's tokens fall due one
// interval apart, and expire soon after the last one is due.
type pool struct {
	permit.Key
	alarm
	pinnedPermit
	// maxRunning and interval are the limit's current numbers. They differ from those in Key if an operator has changed
	// the limit.
	maxRunning int
	interval   time.Duration

	gateCount         int      // the number of gates that need a permit from this pool
	mailboxCount      int      // the number of mailboxes at those gates, which is only reported to operators
	waiters           waitlist // the heads that are blocked on this pool
	waitersWithWorker int      // the number of waiters in the state requestingPermit
	// Shortly before a head's turn at one pool, its permits from the other pools are fetched: see bottleneck.go. nextUp
	// lists the gates whose turn at this pool is near. nextUpElsewhere lists the gates whose turn at another pool is
	// near, and that need a permit from this pool too.
	nextUp          []*gate
	nextUpElsewhere []*gate
	// reserved lists the gates for which one permit each is set aside while their heads wait for another pool: briefly,
	// or after repeated setbacks (starvation.go).
	reserved []*gate
	// woken lists the gates whose heads were blocked on this pool, have been made ready, and have not tried to start
	// yet. Each has a claim to one of the free permits.
	woken []*gate

	limitReached    bool // the last grant did not cover the need at once, or was the whole limit
	hasLongWait     bool // the wait may be so long that a token of another rate would expire
	withOtherLimits bool // the last head that tried to start had other limits too
	withOtherRates  bool // that head had several rates
	isSecondary     bool // that head had another bottleneck, so this pool keeps no stock

	hasRequest        bool // a request for this pool is unsent or in flight
	lastRequest       permit.Request
	nextRequestAt     time.Time // the earliest time for a routine request
	mayBeInLedger     bool      // the ledger may have an account for this process
	priorWriteUnknown bool      // the last request was not granted, and its write may still be applied

	// These fields are for a concurrency limit:
	//
	//   - held is the number of permits that the ledger has given to this process.
	//   - share is how many of them the process may keep using.
	//   - used is how many are lent to tasks, and peakUsed is the highest such number since the last request.
	held, share, used, peakUsed int
	contended                   bool      // another process lacks permits
	lentAt                      time.Time // when a permit was last lent
	retainUntil                 time.Time // until this time, an idle permit is kept for a head whose turn is near

	// The remaining fields are for a rate. tokens is the number of tokens left in the block, and the first of them is
	// due at nextTokenAt. tokensTaken counts the tokens that were taken since the last grant.
	tokens, tokensTaken         int
	nextTokenAt, blockExpiresAt time.Time
	blockEnd                    int64 // where the block ends in the ledger's timetable
	blockNumber                 int   // counts the exchanges, each of which ends a block
	dropsLateTokens             bool  // the block was reserved early enough to fetch its heads' other tokens in time
	// spareTokens have outlived their block, and can be used until sparesExpireAt.
	spareTokens    int
	sparesExpireAt time.Time
	// firstUnreservedAt is the time of the first token that no process had reserved when the ledger was last read.
	firstUnreservedAt time.Time
	// extraValidity is requested with the next block, for a starving head that will be back by then: see
	// gate.extraValidity.
	extraValidity time.Duration
	// refusals counts how often other processes have reserved the tokens first since this process last got a block.
	refusals int
}

// limitState is the Core's state for the limits that apply across processes.
type limitState struct {
	gates            map[gateKey]*gate
	lastGate         *gate // the last result of gateOf, or nil
	pools            map[permit.Key]*pool
	poolDeadlines    deadlineHeap[*pool] // the pools that need updatePool at a certain time
	unsentRequests   []*pool             // the pools that wait for the next exchange
	requestsInFlight []*pool             // the pools of the exchange in flight, or nil
	nextLedgerPollAt time.Time           // shared by the concurrency pools, so that they poll in one exchange
	exchangeBeganAt  time.Time           // when the last exchange began
	exchangeLatency  time.Duration       // the duration of the slowest recent exchange
	lastTicket       uint64
	lastStartTickets [4096]uint64 // the lastStartTicket of groups without a gate, by a hash of the groups
}

// poolOf returns the pool of a limit and group, and creates it if necessary.
func (c *Core) poolOf(key permit.Key) *pool {
	p := c.pools[key]
	if p == nil {
		c.lastAlarmID++
		p = &pool{Key: key, maxRunning: key.Running, interval: key.Interval, alarm: alarm{id: c.lastAlarmID}}
		c.pools[key] = p
	}
	return p
}

// isConcurrencyLimit reports whether p is for a concurrency limit rather than a rate.
func (p *pool) isConcurrencyLimit() bool { return !p.IsRate() }

// isTotal reports whether p's limit covers all groups together.
func (p *pool) isTotal() bool { return p.Group == "" }

// isTotalConcurrency reports whether p is a concurrency limit that covers all groups together.
func (p *pool) isTotalConcurrency() bool { return p.isConcurrencyLimit() && p.isTotal() }

// schedulePoolUpdate makes Flush call updatePool for p before it picks the next mailbox.
func (c *Core) schedulePoolUpdate(p *pool) { c.poolDeadlines.set(p, c.now) }

// free returns the number of permits that can be used now and are not reserved. Woken heads may have a claim to some of
// them.
func (p *pool) free(now time.Time) int { return max(0, p.unused(now)-len(p.reserved)) }

// freeFor is like free, but includes a permit that is pinned for the head of g, which counts as reserved.
func (p *pool) freeFor(g *gate, now time.Time) int {
	if p.pinnedFor == g {
		return min(p.free(now)+1, p.unused(now))
	}
	return p.free(now)
}

// unused returns the number of permits that can be used now, including the reserved ones.
func (p *pool) unused(now time.Time) int {
	if p.IsRate() {
		return p.dueBy(now, now)
	}
	return p.usable() - p.used
}

// usable returns how many permits of a concurrency limit the process may use, including those in use. A pinned permit
// stays usable even if the process's share has dropped to 0. Without that exception, the permit could move to another
// process every time, before the starving head has its other permits.
func (p *pool) usable() int {
	if p.isPinned() {
		return min(p.held, max(p.share, 1))
	}
	return min(p.held, p.share)
}

// hasBlock reports whether the pool has a block with tokens left that has not expired.
func (p *pool) hasBlock(now time.Time) bool { return p.tokens > 0 && now.Before(p.blockExpiresAt) }

// earliestTokenTime returns the earliest time at which the rate can have an unreserved token for this process, from the
// current block or from the ledger.
func (p *pool) earliestTokenTime(now time.Time) time.Time {
	if p.hasBlock(now) && p.tokens > len(p.reserved) {
		return p.nextTokenAt
	}
	return p.firstUnreservedAt
}

// dueBy returns how many of the tokens that the pool has now are due by the cutoff, including spare tokens.
func (p *pool) dueBy(now, cutoff time.Time) int {
	if !p.hasBlock(now) {
		return p.sparesAt(now)
	}
	return p.sparesAt(now) + p.dueInBlock(cutoff)
}

// dueInBlock returns how many of the block's remaining tokens are due by the cutoff. It does not check whether the
// block has expired.
func (p *pool) dueInBlock(cutoff time.Time) int {
	if cutoff.Before(p.nextTokenAt) {
		return 0
	}
	// The next token is due, and one more for each whole interval since then.
	due := 1 + int64(cutoff.Sub(p.nextTokenAt)/p.interval)
	return int(min(due, int64(p.tokens)))
}

// sparesAt returns the number of spare tokens, or 0 if they have expired.
func (p *pool) sparesAt(now time.Time) int {
	if now.Before(p.sparesExpireAt) {
		return p.spareTokens
	}
	return 0
}

// loan records what a task has taken from one pool, so that returnPermits can give it back.
type loan struct {
	*pool
	blockNumber int  // the pool's blockNumber when the tokens were taken
	usedSpare   bool // at least one of the tokens was a spare
}

// lend takes the permits for a task of n events: one permit of a concurrency limit, or n tokens of a rate, spare tokens
// first.
func (p *pool) lend(now time.Time, n int) loan {
	spares := min(n, p.sparesAt(now))
	if p.IsRate() {
		p.spareTokens -= spares
		p.takeTokens(n - spares)
	} else {
		p.used++
		p.peakUsed = max(p.peakUsed, p.used)
		p.lentAt = now
	}
	return loan{pool: p, blockNumber: p.blockNumber, usedSpare: spares > 0}
}

// takeTokens removes the next n tokens from the block. A negative n puts tokens back.
func (p *pool) takeTokens(n int) {
	p.tokensTaken += n
	p.tokens -= n
	p.nextTokenAt = p.nextTokenAt.Add(time.Duration(n) * p.interval)
}

// returnPermits gives back what a task has taken from its pools: all concurrency permits, and the tokens that it has
// not used. calls is the number of handler calls that the task has made. The task took one token of each rate for each
// event, and each call has used one.
func (c *Core) returnPermits(t *Task, calls int) {
	unusedTokens := len(t.Events) - calls
	for _, l := range t.loans {
		p := l.pool
		switch {
		case p.isConcurrencyLimit():
			p.used--
		// A rate's pool may have been deleted while the task ran, and its tokens are then lost.
		case unusedTokens > 0 && !c.isPoolDeleted(p):
			l.returnTokens(c.now, unusedTokens)
		default:
			continue // There is nothing to return.
		}
		// The pool is updated now if a head or another process may want the permits, or if it is secondary and thus
		// keeps no stock. Otherwise its planned update is early enough, if it has one.
		mayBeWanted := p.waiters.len() > 0 || p.contended
		if mayBeWanted || p.isSecondary || !p.hasDeadline() {
			c.schedulePoolUpdate(p)
		}
	}
	t.loans = nil
}

// isPoolDeleted reports whether updatePool has deleted p. Another pool may have been created for its key since.
func (c *Core) isPoolDeleted(p *pool) bool { return c.pools[p.Key] != p }

// returnTokens puts n unused tokens of the loan back into their block. That is not possible if the block is over, or if
// some of the loan's tokens were spares. In that case the pool only makes sure that it has at least one spare token,
// and renews the lifetime of its spares.
func (l loan) returnTokens(now time.Time, n int) {
	p := l.pool
	// A block ends with the pool's next request, which returns the rest of the block to the ledger.
	isBlockOver := p.hasRequest || p.blockNumber != l.blockNumber
	if isBlockOver || l.usedSpare {
		p.spareTokens = max(1, p.sparesAt(now))
		p.sparesExpireAt = now.Add(blockLifetime)
	} else {
		p.takeTokens(-n)
	}
}

// returnUnusedTokens is like returnPermits, but the task keeps its concurrency permits.
func (c *Core) returnUnusedTokens(t *Task, calls int) {
	concurrencyLoans := slices.DeleteFunc(slices.Clone(t.loans), loan.IsRate)
	rateLoans := slices.DeleteFunc(t.loans, loan.isConcurrencyLimit)
	// returnPermits gives back everything in t.loans, so it must see only the loans of rates.
	t.loans = rateLoans
	c.returnPermits(t, calls)
	t.loans = concurrencyLoans
}

// updatePool brings p up to date after a change or at its deadline. It ends an expired pin, drops late tokens, and
// gives the free permits to waiters. For the remaining waiters, it decides which keep their workers, which move to
// another pool, and which are next up. Then it plans the pool's next step.
func (c *Core) updatePool(p *pool) {
	c.poolDeadlines.remove(p)
	hasPinExpired := p.isPinned() && !c.now.Before(p.pinnedUntil)
	if hasPinExpired {
		c.unreserveAt(p.pinnedFor, p)
	}
	c.dropLateTokens(p)
	c.wakeWaiters(p)
	c.releaseWaitersWorkers(p)
	// A pending request may bring tokens for the waiters, so they stay until it is answered.
	if !p.hasRequest {
		c.moveToBottlenecks(p)
	}
	c.updateNextUp(p)
	// The answer to a request brings another update, and the calls above may have scheduled one too.
	if p.hasRequest || p.hasDeadline() {
		return
	}
	c.planNextStep(p)
}

// planNextStep sets the deadline for the next update of p, or queues its request to the ledger if that is due. A pool
// that needs neither is deleted, unless a gate still uses it.
func (c *Core) planNextStep(p *pool) {
	at, mustRequest := c.planPoolUpdate(p)
	switch {
	case at.After(c.now):
		c.poolDeadlines.set(p, at)
	case mustRequest:
		p.hasRequest = true
		c.unsentRequests = append(c.unsentRequests, p)
	case p.gateCount == 0:
		delete(c.pools, p.Key)
	}
}

// dropLateTokens discards the unreserved tokens that are long overdue because their heads were waiting for other rates.
// If those tokens were used now, their starts would bunch up with those of the processes that reserved the following
// tokens. It applies only to a block that storeBlock has marked with p.dropsLateTokens.
func (c *Core) dropLateTokens(p *pool) {
	if p.dropsLateTokens && p.hasBlock(c.now) {
		// A token is late once it has been due for longer than slack.
		slack := max(maxTokenDelay, p.interval, 2*c.exchangeLatency) + p.lastRequest.ExtraValidity
		late := p.dueInBlock(c.now.Add(-slack))
		unclaimed := max(0, p.tokens-len(p.reserved))
		p.takeTokens(min(late, unclaimed))
	}
}

// releaseWaitersWorkers throttles the waiters of p that still keep a worker, unless they can expect a permit at once. A
// pending request may bring their permits, so it does nothing until that is answered.
func (c *Core) releaseWaitersWorkers(p *pool) {
	if p.waitersWithWorker == 0 || p.hasRequest {
		return
	}
	// No waiter keeps its worker if p expects no permit soon, or if a woken head goes first and may need that worker.
	mustWait := c.isExhausted(p) || len(p.woken) > 0
	for _, g := range slices.Collect(p.waitersInOrder) {
		// The limit is reached, so a waiter that has reserved no other permit gives up its worker while it waits for a
		// later token of the block.
		awaitsLaterToken := p.limitReached && p.hasBlock(c.now)
		mustGiveUpWorker := mustWait || (awaitsLaterToken && len(g.reserved) == 0)
		if g.head.state == requestingPermit && mustGiveUpWorker {
			c.throttle(g, p)
		}
	}
}

// wakeWaiters wakes one waiter of p for each free permit to which no woken head has a claim.
//
// Several definitions may share a named pool. There, a woken head whose definition has no free worker first loses its
// claim, because the waiters of other definitions would otherwise wait for that definition's handlers. The head stays
// ready, and tries again when it gets a worker.
func (c *Core) wakeWaiters(p *pool) {
	if p.Named && p.waiters.len() > 0 {
		for _, g := range slices.Clone(p.woken) {
			if g.def.isFull() {
				c.clearWoken(g)
			}
		}
	}
	for p.free(c.now) > len(p.woken) && p.waiters.len() > 0 {
		c.wakeHead(p.firstWaiter(), p)
	}
}

// wakeHead makes the head of g ready, because p has a permit for it. The head gets a claim to that permit, unless p is
// named and the head's definition has no free worker. A head that gets a claim and has kept its worker tries to start
// at once.
func (c *Core) wakeHead(g *gate, p *pool) {
	m := g.head
	hasKeptWorker := m.state == requestingPermit
	c.setState(m, ready)
	g.recordTurnAt(p)
	if !hasKeptWorker {
		g.wokenBy = p // If the head is now throttled at another pool, throttle counts a setback.
		// If the head has to wait for a worker, other rates are not what makes its token late, so the token is kept.
		p.dropsLateTokens = p.dropsLateTokens && c.hasWorker(g.def)
		// Another process may have offered an older event, which should get this permit.
		if p.isTotalConcurrency() && c.usesSharedQueue(g.def) {
			c.pollOffers()
		}
	}
	// A claim would make the other definitions of a named pool wait for the handlers of this full one.
	if p.Named && g.def.isFull() {
		return
	}
	g.isWoken = true
	p.woken = append(p.woken, g)
	if hasKeptWorker {
		c.startTask(m)
	}
}

// LosePermits reports that the lease on the process's permits has ended. Other processes may now take them, so the
// pools forget their concurrency permits, and the next Flush cancels the tasks that hold one. The driver must report
// the grants of an exchange in flight as failed.
func (c *Core) LosePermits() {
	for _, p := range c.pools {
		p.held = 0
	}
	for _, d := range c.definitions {
		c.updateTasks(d, func(t *Task) {
			// A task that has only used tokens holds nothing to lose.
			if slices.ContainsFunc(t.loans, loan.isConcurrencyLimit) {
				t.stopAt = c.now // Cancel the task now.
			}
		})
	}
}
