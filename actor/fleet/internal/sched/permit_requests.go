package sched

import (
	"math"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// This file decides when a pool sends a request to its ledger and what it asks for, and applies the grant. The requests
// of many pools travel together in one exchange, and only one exchange is in flight at a time.

const (
	// permitPollInterval is how often a process reads the ledgers of concurrency permits that it holds or waits for.
	// With many pools, the interval is permitPollPerPool for each pool instead.
	permitPollInterval = 100 * time.Millisecond
	permitPollPerPool  = 500 * time.Microsecond
	// ratePollInterval is how often a process that waits for a rate checks whether a token has become free early. With
	// many pools, the interval is ratePollPerPool for each pool instead.
	ratePollInterval       = 3 * time.Second
	ratePollPerPool        = 2 * time.Millisecond
	maxRequestsPerExchange = 500
	// heavyUseTokens is the number of tokens taken since the last grant from which a rate is in heavy use.
	heavyUseTokens = 64
	// baseLookahead is how far in the future a process may reserve tokens, before any refusals extend that.
	baseLookahead = 2*time.Second + permit.BlockDuration
	// maxTokenDelay is how long other rates may delay a token of a fast rate that is reached: see dropLateTokens.
	maxTokenDelay = 130 * time.Millisecond
	// blockLifetime is how long a block stays usable after its last token was due.
	blockLifetime = 300 * time.Millisecond
)

// These are the values of mustRequest, the second result of planPoolUpdate.
const withRequest, withoutRequest = true, false

// planPoolUpdate returns when p needs its next update, and whether it must send a request to its ledger at that time.
// The time may have passed already.
func (c *Core) planPoolUpdate(p *pool) (at time.Time, mustRequest bool) {
	wantsMore := p.waiters.len() > 0 || c.lacksPermitsForNextUp(p)
	if p.IsRate() {
		return c.planRateUpdate(p, wantsMore)
	}
	return c.planConcurrencyUpdate(p, wantsMore)
}

// lacksPermitsForNextUp reports whether p has too few free permits for the heads that are next up at another pool. They
// count only as far as this process has workers for them.
func (c *Core) lacksPermitsForNextUp(p *pool) bool {
	return min(len(p.nextUpElsewhere), c.maxWorkersUnder(p)) > p.free(c.now)
}

// planConcurrencyUpdate returns when the pool of a concurrency limit needs its next update, and whether it must send a
// request then. wantsMore is true if heads wait for its permits, or soon will.
//
// The pool normally sends a request at once if it has permits to return, or if it can expect to get and use more.
// Otherwise it polls the ledger for as long as it may have an account there, or uses or wants permits.
func (c *Core) planConcurrencyUpdate(p *pool, wantsMore bool) (at time.Time, mustRequest bool) {
	claims := p.waiters.len() + len(p.nextUpElsewhere) + len(p.woken) + len(p.reserved)
	isClaimed := claims > 0 || c.now.Before(p.retainUntil)
	returnsIdlePermits := p.keepsNoStock() && !isClaimed
	hasIdlePermits := p.held > p.used
	exceedsShare := p.held > p.usable()
	hasSurplus := hasIdlePermits && (exceedsShare || returnsIdlePermits)
	// More permits are of no use until the woken heads have a worker.
	mayGetMore := wantsMore && !p.limitReached && len(p.woken) == 0
	// After a request that was not granted, the next one waits for nextRequestAt, so that a failure is not retried at
	// once.
	if !p.priorWriteUnknown && (hasSurplus || mayGetMore) {
		return c.now, withRequest
	}
	keepsPolling := p.mayBeInLedger || wantsMore || p.used > 0
	return p.nextRequestAt, keepsPolling
}

// planRateUpdate returns when the pool of a rate needs its next update, and whether it must send a request then.
// wantsMore is true if heads wait for its tokens, or soon will. Such a pool uses up its block before it requests the
// next one. Any other pool waits until its block expires, unless the rate is in heavy use.
func (c *Core) planRateUpdate(p *pool, wantsMore bool) (at time.Time, mustRequest bool) {
	dueTokens := p.dueInBlock(c.now)
	hasTokensLeft := p.tokens > 0
	hasFutureTokens := p.hasBlock(c.now) && dueTokens < p.tokens
	switch {
	// The block has expired. Its tokens are returned, because other processes may be waiting for them.
	case hasTokensLeft && !p.hasBlock(c.now):
		return p.nextRequestAt, withRequest
	// More tokens are of no use until the woken heads have a worker.
	case wantsMore && len(p.woken) > 0:
		return c.now.Add(permitPollInterval), withoutRequest
	// The pool is updated in time to mark a head as next up, and again when the next token is due.
	case wantsMore && hasFutureTokens:
		nextDueAt := p.nextTokenAt.Add(time.Duration(dueTokens) * p.interval)
		if nextUpAt := nextDueAt.Add(-c.permitLeadTime()); nextUpAt.After(c.now) {
			return nextUpAt, withoutRequest
		}
		return later(nextDueAt, c.now.Add(time.Millisecond)), withoutRequest
	// No further token of the block will fall due, so the next block is requested as soon as that can succeed.
	case wantsMore:
		return later(p.nextRequestAt, c.nextTokenRequestTime(p)), withRequest
	// Nobody waits yet, but the next block is fetched before this one expires.
	case p.isInHeavyUse():
		return p.blockExpiresAt.Add(-blockLifetime / 2), withRequest
	// The pool needs nothing more. It returns the tokens that are left when the block expires.
	case hasTokensLeft:
		return p.blockExpiresAt, withRequest
	}
	return p.blockExpiresAt, withoutRequest
}

// keepsNoStock reports whether the pool returns a concurrency permit to the ledger as soon as no head claims it.
// That is so if its heads wait mainly for another limit, or if no gate needs it while another process lacks permits.
func (p *pool) keepsNoStock() bool {
	isNeededOnlyElsewhere := p.contended && p.gateCount == 0
	return p.isSecondary || isNeededOnlyElsewhere
}

// later returns the later of two times.
func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// nextTokenRequestTime returns when a request for a block of p could next succeed. That is normally when the first
// unreserved token comes within the lookahead. Some rates are polled before then, because tokens can become free early:
// an operator may raise a named rate, and a process returns a total's token if none of its groups can use it.
func (c *Core) nextTokenRequestTime(p *pool) time.Time {
	at := p.firstUnreservedAt.Add(-c.lookahead(p))
	pollInterval := max(ratePollInterval, time.Duration(len(c.pools))*ratePollPerPool)
	// For a rate, nextRequestAt is the time of the last answer, or of the retry if the request failed.
	pollAt := p.nextRequestAt.Add(pollInterval)
	mayComeEarly := p.Named || (p.isTotal() && p.withOtherLimits)
	if mayComeEarly && pollAt.Before(at) {
		at = pollAt
	}
	// Tokens that are left are returned when their block expires, which also takes a request.
	if p.tokens > 0 && p.blockExpiresAt.Before(at) {
		at = p.blockExpiresAt
	}
	return at
}

// lookahead returns how far in the future the next block of the rate p may begin. If no waiter competes for future
// tokens (see reservesAhead), that is only as long as a head would wait for one. Otherwise it is much longer, and grows
// each time that another process has reserved the tokens first. Without that growth, the process nearest to the
// database would always win.
func (c *Core) lookahead(p *pool) time.Duration {
	for g := range p.waitersInOrder {
		if !g.reservesAhead(p) {
			continue
		}
		ahead := baseLookahead + time.Duration(p.refusals)*permit.BlockDuration
		// A pinned permit is idle while its head waits. The head therefore looks one token further ahead, to reserve
		// before the other processes do.
		if g.hasPinnedPermit() {
			ahead += p.interval
		}
		return min(ahead, permit.MaxAhead)
	}
	return c.maxWaitAt(p)
}

// isInHeavyUse reports whether a rate hands out many tokens without being reached. A slow rate never counts.
// planRateUpdate fetches the next block of such a rate early, at the risk that the rest of the current block expires.
func (p *pool) isInHeavyUse() bool {
	return !p.limitReached && !p.isSlowRate() && p.tokensTaken >= heavyUseTokens
}

// sendPermitRequests starts an exchange for the pools that have an unsent request, unless an exchange is in flight. The
// requests are filled in only now, so that they reflect the current demand.
func (c *Core) sendPermitRequests() {
	isExchangeInFlight := c.requestsInFlight != nil
	if isExchangeInFlight || len(c.unsentRequests) == 0 {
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

// maxWorkersUnder returns how many handlers that need p could run at once in this process. A named limit may serve
// several definitions, so only the process's limit applies to it.
func (c *Core) maxWorkersUnder(p *pool) int {
	if d := c.definitions[p.Definition]; !p.Named && d.hasWorkerLimit() {
		return min(c.cfg.Workers, d.Workers)
	}
	return c.cfg.Workers
}

// poolDemand estimates how many more permits of p the process could use. It sums the demand of the gates, up to the
// number of workers. A rate can need more than that, because one worker uses many tokens, so its demand may reach twice
// the tokens taken since the last grant.
func (c *Core) poolDemand(p *pool) (demand int) {
	maxDemand := max(c.maxWorkersUnder(p), 2*p.tokensTaken)
	for g := range p.gatesToFetchFor {
		demand += c.gateDemand(g, p)
		if demand >= maxDemand {
			return maxDemand
		}
	}
	return demand
}

// maxUsableTokens bounds the request for tokens of the rate p, so that they do not expire while their heads wait for a
// concurrency permit. There is a bound if p is reached, and its first waiter also needs a total concurrency limit for
// which processes compete. It is the number of permits that this limit will soon have, but at least 1. Without a bound,
// the result is math.MaxInt.
func (c *Core) maxUsableTokens(p *pool) int {
	most := math.MaxInt
	g := p.firstWaiter()
	if g == nil || !p.limitReached {
		return most
	}
	for _, other := range g.pools {
		if other.isTotalConcurrency() && other.contended {
			permitsSoon := other.unused(c.now) + c.expectedPermits(other, g.def)
			most = min(most, max(1, permitsSoon))
		}
	}
	return most
}

// fillTokenRequest fills in the request for the next block of a rate. The request also returns the tokens of the
// current block that the pool will not need, and they are removed from the pool now.
func (c *Core) fillTokenRequest(p *pool, req *permit.Request) {
	req.Lookahead = c.lookahead(p)
	// More tokens are of no use until the woken heads have a worker.
	if len(p.woken) == 0 {
		req.Need = min(c.poolDemand(p), c.maxUsableTokens(p))
	}
	// Other limits may prevent the use of tokens that are fetched in stock, and only a fast rate can afford that waste.
	canAffordWaste := p.interval < permit.BlockDuration && !p.isSecondary
	mayKeepStock := !p.withOtherLimits || canAffordWaste
	wantsStock := (req.Need > 0 && mayKeepStock) || p.isInHeavyUse()
	if wantsStock {
		req.Desired = 4 * p.tokensTaken
	}
	req.ExtraValidity = p.extraValidityToRequest(c.now)
	p.giveUpSurplusTokens(req, c.now)
}

// extraValidityToRequest returns how much longer than usual the next block of p should stay valid. A starving head may
// need that time, because its token stays pinned while it waits for its other permits. The result is 0 unless the first
// waiter still lacks other permits, and p may pin a token for it.
func (p *pool) extraValidityToRequest(now time.Time) time.Duration {
	g := p.firstWaiter()
	mayNeedPin := g != nil && p.mayPin(g, now) && !g.hasReservedOtherPermits()
	if !mayNeedPin {
		return 0
	}
	// p.extraValidity is for a starving head that waits at another pool now, but will be back for this block.
	return max(p.extraValidity, g.extraValidity(p))
}

// giveUpSurplusTokens cuts the tokens that the pool does not keep off the end of its block, and enters them in req,
// which returns them to the ledger.
func (p *pool) giveUpSurplusTokens(req *permit.Request, now time.Time) {
	keep := p.tokensToKeep(now)
	req.Unused = time.Duration(p.tokens-keep) * p.interval
	req.UnusedInterval = p.interval
	req.End = p.blockEnd
	p.tokens = keep
	p.blockEnd -= int64(req.Unused)
}

// tokensToKeep returns how many tokens of its block the pool keeps for use while a request is in flight. That is one
// for each head that has a reservation or is next up at another pool. A rate in heavy use keeps at least half as many
// as were taken since the last grant.
func (p *pool) tokensToKeep(now time.Time) int {
	keep := 0
	if p.hasBlock(now) {
		keep = len(p.reserved) + len(p.nextUpElsewhere)
	}
	if p.isInHeavyUse() {
		keep = max(keep, p.tokensTaken/2)
	}
	return min(keep, p.tokens)
}

// fillConcurrencyRequest fills in the request for a concurrency limit. The pool gives up its surplus permits now,
// before the request is sent, so that the limit holds even if the response is lost.
func (c *Core) fillConcurrencyRequest(p *pool, req *permit.Request) {
	// The pool asks for at least as many permits as it has recently used at once, unless it keeps no stock.
	minNeed := p.peakUsed
	if p.keepsNoStock() {
		minNeed = 0
	}
	// One idle permit counts as needed while it is retained for a head whose turn at another pool is near.
	if c.now.Before(p.retainUntil) {
		minNeed = max(minNeed, min(p.held, p.used+1))
	}
	currentNeed := p.used + len(p.reserved) + c.poolDemand(p)
	mostNeeded := max(p.maxRunning, p.used) // More are in use if the limit has been lowered.
	req.Need = min(mostNeeded, max(minNeed, currentNeed))
	// A stock lets further handlers start without a request. A secondary pool keeps none.
	if !p.isSecondary {
		req.Desired = 2 * req.Need
	}
	p.giveUpSurplusPermits(req.Need)
	req.Keep = p.held
	p.peakUsed = p.used // The peak is measured anew for the next request.
}

// giveUpSurplusPermits reduces the permits that a concurrency pool holds. need is how many the process can use now. The
// pool keeps more than that only while it needs some, is not secondary, and no other process lacks permits.
func (p *pool) giveUpSurplusPermits(need int) {
	mayKeepExtraPermits := need > 0 && !p.isSecondary && !p.contended
	if !mayKeepExtraPermits {
		p.held = min(p.held, need)
	}
	// Permits beyond the process's share are returned in any case, except for those that tasks are still using.
	p.held = min(p.held, max(p.usable(), p.used))
}

// PermitsExchanged takes the result of ExchangePermits: one grant for each request, in the same order. It applies the
// grants and updates their pools, which wakes the heads that now have a permit.
func (c *Core) PermitsExchanged(grants []permit.Grant) {
	took := c.now.Sub(c.exchangeBeganAt)
	// The estimate rises to a slower exchange at once, and falls by at most a quarter with each quicker one.
	c.exchangeLatency = max(took, c.exchangeLatency-c.exchangeLatency/4)
	// All concurrency pools poll at the same time, so that they share an exchange. That time moves once it has passed.
	if !c.nextLedgerPollAt.After(c.now) {
		c.nextLedgerPollAt = c.now.Add(max(permitPollInterval, time.Duration(len(c.pools))*permitPollPerPool))
	}
	for i, p := range c.requestsInFlight {
		c.applyGrant(p, grants[i])
	}
	// The pools are updated only after all grants are applied, because a woken head may need permits from several.
	for _, p := range c.requestsInFlight {
		c.updatePool(p)
		// p may have got no permit for a head that is next up at another pool. That pool must then choose another head.
		for _, g := range p.nextUpElsewhere {
			c.schedulePoolUpdate(g.blockedOn)
		}
	}
	c.requestsInFlight = nil
}

// applyGrant updates p from the answer to its request.
func (c *Core) applyGrant(p *pool, grant permit.Grant) {
	p.hasRequest = false
	p.nextRequestAt = c.now
	p.priorWriteUnknown = grant.Status != permit.Granted
	switch {
	// The write may have been applied. Until the retry, the pool behaves as if its limit were reached, so that its
	// waiters give up their workers.
	case grant.Status == permit.Failed:
		p.mayBeInLedger = true
		p.limitReached = true
		p.nextRequestAt = c.now.Add(retryInterval)
		p.firstUnreservedAt = p.nextRequestAt
	// The write that won the race may have been a repeated copy of this process's own, and have given it an account.
	case grant.Status == permit.Raced:
		p.mayBeInLedger = true
	case p.IsRate():
		c.applyTokenGrant(p, grant)
	default:
		c.applyConcurrencyGrant(p, grant)
	}
	p.blockNumber++ // Tokens that were lent before this answer can no longer be put back: see returnTokens.
}

// applyConcurrencyGrant updates a concurrency pool from the ledger's answer.
func (c *Core) applyConcurrencyGrant(p *pool, grant permit.Grant) {
	p.nextRequestAt = c.nextLedgerPollAt
	p.maxRunning = grant.Running
	p.held, p.share, p.contended = grant.Permits, grant.Share, grant.Contended
	// The ledger keeps an account for a process that holds or needs permits.
	p.mayBeInLedger = p.held+p.lastRequest.Need > 0
	usable := min(p.held, p.share)
	gotTooFew := usable < p.lastRequest.Need
	hasWholeLimit := usable >= p.maxRunning
	p.limitReached = gotTooFew || hasWholeLimit
	p.hasLongWait = p.limitReached // The next permit comes only when a handler returns, which can take any time.
}

// applyTokenGrant updates a rate's pool from the ledger's answer, and stores the new block if there is one. If other
// processes have reserved the tokens first, it counts a refusal for the pool or a setback for its waiters. Both make
// later requests reserve further ahead, so that this process eventually wins.
func (c *Core) applyTokenGrant(p *pool, grant permit.Grant) {
	firstTokenAt := c.now.Add(grant.Wait)
	// p.firstUnreservedAt still holds the token that this request hoped for. These two say whether the request could
	// have reserved that token, and whether another process has taken it since.
	wasWithinLookahead := p.firstUnreservedAt.Sub(c.exchangeBeganAt) <= p.lastRequest.Lookahead
	wentToOtherProcess := firstTokenAt.Sub(p.firstUnreservedAt) > p.interval/2
	// An operator has changed the rate. The tokens of the old block were timed for the old interval, and are dropped.
	if grant.Interval != p.interval {
		p.interval = grant.Interval
		p.tokens = 0
	}
	p.tokensTaken = 0
	p.firstUnreservedAt = firstTokenAt
	untilLastToken := grant.Wait + time.Duration(max(0, grant.Permits-1))*p.interval
	gotTooFew := grant.Permits < p.lastRequest.Need
	// The rate is also reached if the process has to wait for some of its tokens.
	p.limitReached = gotTooFew || untilLastToken > 0
	p.hasLongWait = gotTooFew || untilLastToken > permit.BlockDuration
	triedToReserveAhead := p.lastRequest.Lookahead >= baseLookahead
	switch {
	case grant.Permits > 0:
		c.storeBlock(p, grant, untilLastToken)
	// Another process was faster. Each such refusal extends the pool's lookahead.
	case triedToReserveAhead && wasWithinLookahead:
		p.refusals++
	// Another process has reserved the token before it came within this pool's short lookahead, and could do so every
	// time. After enough setbacks, the waiters are starving and reserve ahead too.
	case !triedToReserveAhead && !wasWithinLookahead && wentToOtherProcess:
		for waiter := range p.firstWaiters {
			waiter.setbacks++
		}
	}
}

// storeBlock replaces the pool's block with the granted one, whose last token is due after untilLastToken. The tokens
// left in the old block become spares, unless that block has expired.
func (c *Core) storeBlock(p *pool, grant permit.Grant, untilLastToken time.Duration) {
	if p.hasBlock(c.now) {
		p.spareTokens, p.sparesExpireAt = p.tokens, p.blockExpiresAt
	}
	lifetime := blockLifetime
	// However slow the database is, a head must have time to request its other permits before the block expires.
	if p.withOtherLimits {
		lifetime = max(lifetime, 3*c.exchangeLatency)
	}
	p.tokens = grant.Permits
	p.nextTokenAt = c.now.Add(grant.Wait)
	p.blockEnd = grant.End
	p.blockExpiresAt = c.now.Add(max(untilLastToken, 0) + lifetime + p.lastRequest.ExtraValidity)
	p.firstUnreservedAt = c.now.Add(untilLastToken + p.interval + p.lastRequest.ExtraValidity)
	// Heads with several rates are expected to use this block on time only if they can fetch their other tokens before
	// it begins. Otherwise its tokens are bound to be late, and dropLateTokens must leave them alone.
	hasTimeToFetchOtherTokens := grant.Wait > c.exchangeLatency
	p.dropsLateTokens = p.withOtherRates && hasTimeToFetchOtherTokens
	p.refusals, p.extraValidity = 0, 0 // Both applied only to the request for this block.
}
