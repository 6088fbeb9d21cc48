package permit

import "time"

const (
	// BlockDuration is the length of time for which a process reserves tokens in one request.
	BlockDuration = 100 * time.Millisecond
	// minCatchUp is how old an unreserved token may be and still be granted, even without a burst. Otherwise the tokens
	// that pass during each request would be wasted.
	minCatchUp = 50 * time.Millisecond
	// maxSkew is how far in the future [Ledger.Next] may be before it is assumed to come from a wrong clock.
	maxSkew = time.Minute
	// MaxAhead is the maximum of both [Request.Lookahead] and [Request.ExtraValidity]. It ensures that no valid
	// reservation is mistaken for a wrong clock.
	MaxAhead = maxSkew / 3
)

// HasToken reports whether a rate has an unreserved token at the given time.
func (l *Ledger) HasToken(at time.Time) bool { return l.Next <= at.UnixNano() }

// reserveTokens applies a request for a rate. It takes back the tokens that the request returns, and reserves a new
// block if one can begin within the request's Lookahead. Each token advances [Ledger.Next] by one interval. It returns
// the grant, and whether the ledger must be written.
func (l *Ledger) reserveTokens(request Request, at time.Time) (grant Grant, changed bool) {
	now, interval := at.UnixNano(), int64(request.Interval) // The ledger counts in nanoseconds.
	previousNext := l.Next
	l.returnUnusedTokens(request, now)
	// Next lies one old interval after the last reserved token. If an operator has changed the rate, adding the
	// difference puts it one new interval after that token.
	hasEarlierInterval := l.Interval > 0
	if request.Named && hasEarlierInterval {
		l.Next += int64(request.Interval - l.Interval)
	}
	l.Interval = request.Interval
	// Next can be this far ahead only if a clock was wrong, or if the rate used to be much slower.
	if l.Next > now+interval+int64(maxSkew) {
		l.Next = now + interval
	}
	// Tokens from the recent past are still available, which is how a burst is saved up.
	maxCatchUp := max(int64(request.Burst-1)*interval, int64(minCatchUp))
	first := max(l.Next, now-maxCatchUp)
	grant.Status = Granted
	grant.Wait = time.Duration(first - now)
	if grant.Wait <= request.Lookahead {
		savedTokens := max(0, now-first) / interval
		grant.Permits = blockSize(request, savedTokens)
	}
	if grant.Permits > 0 {
		l.Next = first + int64(grant.Permits)*interval + int64(request.ExtraValidity)
		grant.End = l.Next
	}
	return grant, grant.Permits > 0 || l.Next != previousNext
}

// blockSize returns how many tokens to grant for a request. savedTokens is the number of unreserved tokens whose times
// have passed. The request's need is met from all of those, and from the tokens of the next BlockDuration. Tokens that
// are only desired as stock are limited to half of the saved ones, which leaves some for other processes.
func blockSize(request Request, savedTokens int64) int {
	upcomingTokens := 1 + int64(BlockDuration/request.Interval)
	needed := min(int64(request.Need), savedTokens+upcomingTokens)
	desired := min(int64(request.Desired), savedTokens/2)
	return int(max(needed, desired))
}

// returnUnusedTokens makes the unused end of the process's previous block available again, by moving [Ledger.Next]
// back. The tokens are wasted instead if the rate's interval has changed since they were reserved.
//
// They are also wasted if a later block has been reserved, because the times of that block would be given out twice. A
// burst is the exception: its tokens are not tied to particular times, so they can be returned until the burst is used
// up.
func (l *Ledger) returnUnusedTokens(request Request, now int64) {
	hasSameInterval := request.UnusedInterval == l.Interval
	isLastBlock := l.Next == request.End
	isInBurst := request.Burst > 1 && l.Next <= now+int64(l.Interval)
	if hasSameInterval && (isLastBlock || isInBurst) {
		l.Next -= int64(request.Unused)
	}
}
