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
	permitPollInterval = 100 * time.Millisecond
	permitPollPerPool  = 500 * time.Microsecond
	// ratePoll is how often a process that waits for a rate looks whether a start has become free early; less often if
	// there are many pools.
	ratePollInterval       = 3 * time.Second
	ratePollPerPool        = 2 * time.Millisecond
	maxRequestsPerExchange = 500
	heavyUseTokens         = 64
	// horizon is how far ahead a process may reserve starts before it has been refused.
	baseLookahead = 2*time.Second + permit.BlockDuration
	// maxLate is how long other rates may delay a start of a fast rate that is reached: see dropLate.
	maxTokenDelay = 130 * time.Millisecond
	// blockLife is how long after its last start was due a block can be used.
	blockLifetime = 300 * time.Millisecond
)

// nextAsk returns when a pool has to be tended again, and whether it asks then.
func (c *Core) planPoolUpdate(p *pool) (at time.Time, mustRequest bool) {
	wantsMore := p.waiters.len() > 0 || min(len(p.nextUpElsewhere), c.maxWorkersUnder(p)) > p.free(c.now)
	if !p.IsRate() {
		isClaimed := p.waiters.len()+len(p.nextUpElsewhere)+len(p.woken)+len(p.reserved) > 0 || c.now.Before(p.retainUntil)
		isDone := p.keepsNoStock() && !isClaimed
		hasSurplus := p.held > max(p.usable(), p.used) || isDone && p.held > p.used
		mayGetMore := wantsMore && !p.limitReached && len(p.woken) == 0 // more are of no use until those heads have a worker
		if !p.priorWriteUnknown && (hasSurplus || mayGetMore) {
			return c.now, true
		}
		return p.nextRequestAt, p.mayBeInLedger || wantsMore || p.used > 0
	}
	due := p.dueInBlock(c.now)
	switch {
	case p.tokens > 0 && !p.hasBlock(c.now): // Others may be waiting for the expired starts.
		return p.nextRequestAt, true
	case wantsMore && len(p.woken) > 0: // more starts are of no use until those heads have a worker
		return c.now.Add(permitPollInterval), false
	case wantsMore && p.hasBlock(c.now) && due < p.tokens:
		at = p.nextTokenAt.Add(time.Duration(due) * p.interval)
		if nextUpAt := at.Add(-c.permitLeadTime()); nextUpAt.After(c.now) {
			return nextUpAt, false
		}
		return later(at, c.now.Add(time.Millisecond)), false
	case wantsMore:
		return later(p.nextRequestAt, c.nextTokenRequestTime(p)), true
	case p.isInHeavyUse():
		return p.blockExpiresAt.Add(-blockLifetime / 2), true
	}
	return p.blockExpiresAt, p.tokens > 0
}

// keepsNoStock reports whether the pool returns a permit for running handlers as soon as no head claims it.
func (p *pool) keepsNoStock() bool { return p.isSecondary || p.contended && p.gateCount == 0 }

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// nextChance returns when a rate may give a block. That can be earlier than it last said: an operator may raise a named
// rate, and a process returns the start of a total that none of its groups can use.
func (c *Core) nextTokenRequestTime(p *pool) time.Time {
	at := p.firstUnreservedAt.Add(-c.lookahead(p))
	pollAt := p.nextRequestAt.Add(max(ratePollInterval, time.Duration(len(c.pools))*ratePollPerPool))
	mayComeEarly := p.Named || p.withOtherLimits && p.Group == ""
	if mayComeEarly && pollAt.Before(at) {
		at = pollAt
	}
	if p.tokens > 0 && p.blockExpiresAt.Before(at) {
		at = p.blockExpiresAt
	}
	return at
}

// reach returns how far ahead a pool may reserve starts. A process that was refused more often may reserve earlier, or
// the one nearest to the database would always win.
func (c *Core) lookahead(p *pool) time.Duration {
	for g := range p.waitersInOrder {
		if !g.reservesAhead(p) {
			continue
		}
		ahead := baseLookahead + time.Duration(p.refusals)*permit.BlockDuration
		if g.hasPinnedPermit() { // It goes before the other processes, since its kept permit is idle meanwhile.
			ahead += p.interval
		}
		return min(ahead, permit.MaxAhead)
	}
	return c.maxWaitAt(p)
}

// flowing reports whether a rate is in heavy use and not reached. Its next block is then fetched early, at the
// risk that the rest of the present block expires.
func (p *pool) isInHeavyUse() bool {
	return !p.limitReached && !p.isSlowRate() && p.tokensTaken >= heavyUseTokens
}

// sendAsks begins an exchange with the ledgers, unless one is in flight.
func (c *Core) sendPermitRequests() {
	if len(c.unsentRequests) == 0 || c.requestsInFlight != nil {
		return
	}
	n := min(len(c.unsentRequests), maxRequestsPerExchange)
	c.requestsInFlight = slices.Clone(c.unsentRequests[:n])
	c.exchangeBeganAt = c.now
	c.unsentRequests = slices.Delete(c.unsentRequests, 0, n)
	requests := make([]permit.Request, n)
	for i, p := range c.requestsInFlight {
		p.lastRequest = permit.Request{Key: p.Key, PriorWriteUnknown: p.priorWriteUnknown, Waiting: p.mailboxCount}
		if p.IsRate() {
			c.fillTokenRequest(p, &p.lastRequest)
		} else {
			c.fillConcurrencyRequest(p, &p.lastRequest)
		}
		requests[i] = p.lastRequest
	}
	c.emit(Effect{Action: ExchangePermits, PermitRequests: requests})
}

// workersFor returns how many handlers under a pool can run in this process.
func (c *Core) maxWorkersUnder(p *pool) int {
	if d := c.definitions[p.Definition]; !p.Named && d.Workers > 0 {
		return min(c.cfg.Workers, d.Workers)
	}
	return c.cfg.Workers
}

// demandAt returns how many more permits of a pool the process could use.
func (c *Core) poolDemand(p *pool) (n int) {
	most := max(c.maxWorkersUnder(p), 2*p.tokensTaken)
	for g := range p.gatesToFetchFor {
		n += c.gateDemand(g, p)
		if n >= most {
			return most
		}
	}
	return n
}

// mostStarts returns how many starts of a reached rate the process can use in a row with its permits of a total.
func (c *Core) maxUsableTokens(p *pool) int {
	most := math.MaxInt
	g := p.firstWaiter()
	if g == nil || !p.limitReached {
		return most
	}
	for _, other := range g.pools {
		if other.isTotalConcurrency() && other.contended {
			most = min(most, max(1, other.unused(c.now)+c.expectedPermits(other, g.def)))
		}
	}
	return most
}

func (c *Core) fillTokenRequest(p *pool, req *permit.Request) {
	req.Lookahead = c.lookahead(p)
	if len(p.woken) == 0 {
		req.Need = min(c.poolDemand(p), c.maxUsableTokens(p))
	}
	// Other limits may prevent the use of starts in stock, which only a fast rate can afford.
	mayKeepStock := !p.withOtherLimits || p.interval < permit.BlockDuration && !p.isSecondary
	if req.Need > 0 && mayKeepStock || p.isInHeavyUse() {
		req.Desired = 4 * p.tokensTaken
	}
	if g := p.firstWaiter(); g != nil && p.mayPin(g, c.now) && !g.lacksOnlyOne() {
		req.ExtraValidity = max(p.extraValidity, g.extraValidity(p))
	}
	keep := 0 // for the time of the request
	if p.hasBlock(c.now) {
		keep = len(p.reserved) + len(p.nextUpElsewhere)
	}
	if p.isInHeavyUse() {
		keep = max(keep, p.tokensTaken/2)
	}
	keep = min(keep, p.tokens)
	req.Unused, req.UnusedInterval, req.End = time.Duration(p.tokens-keep)*p.interval, p.interval, p.blockEnd
	p.tokens, p.blockEnd = keep, p.blockEnd-int64(req.Unused)
}

func (c *Core) fillConcurrencyRequest(p *pool, req *permit.Request) {
	if p.keepsNoStock() {
		p.peakUsed = 0
	}
	if c.now.Before(p.retainUntil) {
		p.peakUsed = max(p.peakUsed, min(p.held, p.used+1))
	}
	req.Need = min(p.maxRunning, max(p.peakUsed, p.used+len(p.reserved)+c.poolDemand(p)))
	if !p.isSecondary {
		req.Desired = 2 * req.Need
	}
	if p.isSecondary || p.contended || req.Need == 0 {
		p.held = min(p.held, req.Need)
	}
	p.held = min(p.held, max(p.usable(), p.used))
	req.Keep, p.peakUsed = p.held, p.used
}

// PermitsExchanged takes the grants of an Exchange.
func (c *Core) PermitsExchanged(grants []permit.Grant) {
	took := c.now.Sub(c.exchangeBeganAt)
	c.exchangeLatency = max(took, c.exchangeLatency-c.exchangeLatency/4)
	if !c.nextLedgerPollAt.After(c.now) {
		c.nextLedgerPollAt = c.now.Add(max(permitPollInterval, time.Duration(len(c.pools))*permitPollPerPool))
	}
	for i, p := range c.requestsInFlight {
		g := grants[i]
		p.hasRequest, p.nextRequestAt, p.priorWriteUnknown = false, c.now, g.Status != permit.Granted
		switch {
		case g.Status == permit.Failed:
			p.nextRequestAt, p.mayBeInLedger, p.limitReached = c.now.Add(retryInterval), true, true
			p.firstUnreservedAt = p.nextRequestAt
		case g.Status == permit.Raced:
			p.mayBeInLedger = true // the write that came first may be a copy of its own
		case p.IsRate():
			c.applyTokenGrant(p, g)
		default:
			c.applyConcurrencyGrant(p, g)
		}
		p.blockNumber++
	}
	for _, p := range c.requestsInFlight {
		c.updatePool(p)
		for _, g := range p.nextUpElsewhere { // If the head was refused, the next one is called.
			c.schedulePoolUpdate(g.blockedOn)
		}
	}
	c.requestsInFlight = nil
}

func (c *Core) applyConcurrencyGrant(p *pool, g permit.Grant) {
	p.maxRunning, p.nextRequestAt = g.Running, c.nextLedgerPollAt
	p.held, p.share, p.contended = g.Permits, g.Share, g.Contended
	usable := min(p.held, p.share)
	p.mayBeInLedger = p.held+p.lastRequest.Need > 0
	p.limitReached = usable < p.lastRequest.Need || usable >= p.maxRunning
	p.hasLongWait = p.limitReached
}

func (c *Core) applyTokenGrant(p *pool, g permit.Grant) {
	hadChance := p.firstUnreservedAt.Sub(c.exchangeBeganAt) <= p.lastRequest.Lookahead
	wasOvertaken := c.now.Add(g.Wait).Sub(p.firstUnreservedAt) > p.interval/2
	if g.Interval != p.interval {
		p.interval, p.tokens = g.Interval, 0
	}
	p.tokensTaken, p.firstUnreservedAt = 0, c.now.Add(g.Wait)
	untilLastToken := g.Wait + time.Duration(max(0, g.Permits-1))*p.interval
	p.limitReached = untilLastToken > 0 || g.Permits < p.lastRequest.Need
	p.hasLongWait = untilLastToken > permit.BlockDuration || g.Permits < p.lastRequest.Need
	switch {
	case g.Permits > 0:
		c.storeBlock(p, g, untilLastToken)
	case hadChance && p.lastRequest.Lookahead >= baseLookahead:
		p.refusals++
	case !hadChance && p.lastRequest.Lookahead < baseLookahead && wasOvertaken: // Other processes reserve ahead, so a head that waits for a free start never sees one.
		for waiter := range p.firstWaiters {
			waiter.setbacks++
		}
	}
}

// takeBlock stores a new block of starts, of which the last is due after the given time.
func (c *Core) storeBlock(p *pool, g permit.Grant, untilLastToken time.Duration) {
	if p.hasBlock(c.now) {
		p.spareTokens, p.sparesExpireAt = p.tokens, p.blockExpiresAt
	}
	lifetime := blockLifetime
	if p.withOtherLimits { // However slow the database is, a head must have the time to ask its other pools.
		lifetime = max(lifetime, 3*c.exchangeLatency)
	}
	p.tokens, p.nextTokenAt, p.blockEnd = g.Permits, c.now.Add(g.Wait), g.End
	p.blockExpiresAt = c.now.Add(max(untilLastToken, 0) + lifetime + p.lastRequest.ExtraValidity)
	p.firstUnreservedAt = c.now.Add(untilLastToken + p.interval + p.lastRequest.ExtraValidity)
	p.dropsLateTokens = p.withOtherRates && g.Wait > c.exchangeLatency
	p.refusals, p.extraValidity = 0, 0
}
