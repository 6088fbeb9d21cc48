package permit

import "time"

const (
	// BlockDuration is for how long a process reserves starts at a time.
	BlockDuration = 100 * time.Millisecond
	// tolerance is how much of the past can still be used, so that the time of a request is not lost.
	minCatchUp = 50 * time.Millisecond
	// maxSkew is how far ahead another clock may be before what it wrote counts as wrong.
	maxSkew = time.Minute
	// MaxAhead bounds both [Ask.Lookahead] and [Ask.ExtraValidity], so that no reservation is mistaken for a wrong clock.
	MaxAhead = maxSkew / 3
)

// HasStart reports whether a rate has a free start at a time.
func (l *Ledger) HasStart(at time.Time) bool { return l.Next <= at.UnixNano() }

// reserve takes the next block of starts. Each start moves [Ledger.Next] by one interval.
func (l *Ledger) reserveTokens(request Request, at time.Time) (g Grant, changed bool) {
	previousNext, now, interval := l.Next, at.UnixNano(), int64(request.Interval)
	l.returnUnusedTokens(request, now)
	if request.Named && l.Interval > 0 { // After a new setting, the next start follows the last one at the new interval.
		l.Next += int64(request.Interval - l.Interval)
	}
	l.Interval = request.Interval
	if l.Next > now+interval+int64(maxSkew) { // A clock was wrong, or the limit was raised.
		l.Next = now + interval
	}
	maxCatchUp := max(int64(request.Burst-1)*interval, int64(minCatchUp))
	first := max(l.Next, now-maxCatchUp)
	g.Status, g.Wait = Granted, time.Duration(first-now)
	if g.Wait <= request.Lookahead {
		savedTokens := max(0, now-first) / interval
		needed := min(int64(request.Need), savedTokens+1+int64(BlockDuration)/interval)
		desired := min(int64(request.Desired), savedTokens/2)
		g.Permits = int(max(needed, desired))
	}
	if g.Permits > 0 {
		l.Next = first + int64(g.Permits)*interval + int64(request.ExtraValidity)
		g.End = l.Next
	}
	return g, g.Permits > 0 || l.Next != previousNext
}

// giveBack frees the unused end of a block. If later starts are reserved, it is lost, because their times would be given
// out twice. The starts of a burst have no times of their own, so they can be returned until the burst is used up.
func (l *Ledger) returnUnusedTokens(request Request, now int64) {
	isLast := l.Next == request.End
	isInBurst := request.Burst > 1 && l.Next <= now+int64(l.Interval)
	if request.UnusedInterval == l.Interval && (isLast || isInBurst) {
		l.Next -= int64(request.Unused)
	}
}
