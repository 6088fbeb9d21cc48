package permit

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// The ledger of a rate is a timetable, in which each start takes up one interval. Everything from [Ledger.Next] on is
// free, and so are the gaps before it.
//
// Work under several rates reserves the same time in all of their timetables. If it took them one after the other, the
// first start could expire before the last was due, and the timetables would fill with starts that nobody can use.

const (
	// block is for how long a process reserves starts at a time, and horizon how far ahead it may.
	block   = 100 * time.Millisecond
	horizon = 2 * time.Second
	// tolerance is how much of the past can still be used, so that the time of a request is not lost.
	tolerance = 50 * time.Millisecond
	// maxSkew is how far ahead another clock may be before what it wrote counts as wrong.
	maxSkew = time.Minute
	// maxGaps bounds the size of a ledger. Beyond it, the starts in the shortest gap are lost.
	maxGaps = 64
)

// Gap is a part of a timetable that was passed over or given back.
type Gap struct {
	From int64 `json:"from"`
	To   int64 `json:"to"`
}

// RateAsk is the part of an [Ask] that concerns one rate.
type RateAsk struct {
	Key
	// Refusals counts the asks that the rate has refused since the last that got any starts.
	Refusals int
	// Punctual asks for a start only if it is due soon, or by the time that the last rate has one.
	Punctual bool
	// Overtaken tells that the work has had its turn at this rate, and left it to others while it waited for another rate.
	Overtaken bool
	// Receipt is that of the last block.
	Receipt Receipt
	// Waiting is how many executions wait for the rate in the process.
	Waiting int
}

// Receipt says where a block ends in a timetable, and at which interval it was reserved.
type Receipt struct {
	End      int64
	Interval time.Duration
}

// RateGrant is the answer to a RateAsk.
type RateGrant struct {
	Receipt Receipt
	// Refused tells that the rate has no free start near enough to be reserved.
	Refused bool
	// Wait is the time until the process should ask the rate for more. It may have passed.
	Wait time.Duration
	// Limit has the numbers that the rate has gone by.
	Limit Limit
}

// BlockSize returns how many starts a block can have, if none have been taken for some time.
func (l *Limit) BlockSize(idle time.Duration) int {
	const most = 1 << 20
	saved := min(idle, l.savable()) / l.Interval
	return int(min(saved+1+block/l.Interval, most))
}

// savable returns how much of the past a rate can use.
func (l *Limit) savable() time.Duration {
	return max(time.Duration(l.Burst-1)*l.Interval, tolerance)
}

// HasStart reports whether a rate has a free start at a time.
func (l *Ledger) HasStart(at time.Time) bool {
	now := at.UnixNano()
	hasRoom := func(gap Gap) bool { return gap.From <= now && now+int64(l.Interval) <= gap.To }
	return l.Next <= now || slices.ContainsFunc(l.Gaps, hasRoom)
}

// rate is a timetable during an exchange.
type rate struct {
	*Ledger
	limit *Limit
	now   int64
}

func (r rate) interval() int64 { return int64(r.limit.Interval) }

// oldest returns the time of the oldest start that can still be used.
func (r rate) oldest() int64 { return r.now - int64(r.limit.savable()) }

// startFor returns the first free start that work can use which begins at a time or later, and how many are free in a row.
func (r rate) startFor(begin int64) (first, starts int64) {
	// Rounding down puts the starts for about the same time side by side, so that they leave few gaps.
	from := max(begin-begin%int64(tolerance)-int64(r.limit.savable()), r.oldest())
	for _, gap := range r.Gaps {
		first = max(gap.From, from)
		if starts = (gap.To - first) / r.interval(); starts > 0 {
			return first, starts
		}
	}
	return max(r.Next, from), math.MaxInt64
}

// wait returns the time until the first free start, which may have passed.
func (r rate) wait() time.Duration {
	first, _ := r.startFor(r.now)
	return time.Duration(first - r.now)
}

// take reserves a part of the timetable that is free.
func (r rate) take(from, to int64) {
	var gaps []Gap
	for _, gap := range r.Gaps {
		gaps = append(gaps, Gap{gap.From, min(gap.To, from)}, Gap{max(gap.From, to), gap.To})
	}
	r.setGaps(append(gaps, Gap{r.Next, from}))
	r.Next = max(r.Next, to)
}

// setGaps sorts and joins gaps, and keeps those that have room for a start.
func (r rate) setGaps(gaps []Gap) {
	slices.SortFunc(gaps, func(a, b Gap) int { return cmp.Compare(a.From, b.From) })
	r.Gaps = nil
	for _, gap := range gaps {
		last := len(r.Gaps) - 1
		switch {
		case gap.To-max(gap.From, r.oldest()) < r.interval():
		case last >= 0 && r.Gaps[last].To >= gap.From:
			r.Gaps[last].To = max(r.Gaps[last].To, gap.To)
		default:
			r.Gaps = append(r.Gaps, gap)
		}
	}
	if len(r.Gaps) > maxGaps {
		shortest := slices.MinFunc(r.Gaps, func(a, b Gap) int { return cmp.Compare(a.To-a.From, b.To-b.From) })
		r.Gaps = slices.DeleteFunc(r.Gaps, func(gap Gap) bool { return gap == shortest })
	}
}

// giveBack frees the last starts of a block.
func (r rate) giveBack(starts int, receipt Receipt) {
	from := receipt.End - int64(starts)*int64(receipt.Interval)
	switch {
	case starts == 0:
	case r.Next == receipt.End:
		r.Next = from
		if last := len(r.Gaps) - 1; last >= 0 && r.Gaps[last].To >= from {
			r.Next, r.Gaps = r.Gaps[last].From, r.Gaps[:last]
		}
	case r.Next > receipt.End && r.Interval == receipt.Interval:
		r.setGaps(append(slices.Clone(r.Gaps), Gap{from, receipt.End}))
	}
}

// adjust fits the timetable to the limit and the clock of this process.
func (r rate) adjust() {
	if r.Interval > 0 && r.Interval != r.limit.Interval {
		r.Gaps = nil
		if r.limit.Named { // After a new setting, the next start follows the last one at the new interval.
			r.Next += int64(r.limit.Interval - r.Interval)
		}
	}
	r.Interval = r.limit.Interval
	if r.Next > r.now+r.interval()+int64(maxSkew) { // or the limit was raised
		r.Next, r.Gaps = r.now+r.interval(), nil
	}
	isDamaged := func(gap Gap) bool { return gap.From < 0 || gap.From >= gap.To || gap.To > r.Next }
	if slices.ContainsFunc(r.Gaps, isDamaged) {
		r.Gaps = nil
	}
}

// reach returns how far ahead an ask may reserve the rate with an index. Whoever was refused more often may reserve
// earlier, or the nearest process would always win.
func (a *Ask) reach(rates []rate, i, refusals int) time.Duration {
	n := time.Duration(min(refusals, int(maxSkew/block)))
	ahead := horizon + n*block
	switch {
	case a.Rates[i].Overtaken:
		ahead += rates[i].limit.Interval + block
	case a.Rates[i].Punctual && rates[i].limit.Interval > block: // the blocks of a fast rate are never far ahead
		// The first refusals earn little, and 15 earn enough to compete with asks that are not punctual.
		soon := a.Latency + tolerance + n*n*block/10
		if last := len(rates) - 1; i < last {
			soon += max(0, rates[last].wait())
		}
		ahead = min(ahead, soon)
	}
	return min(ahead, maxSkew/2)
}

// reserve takes the next block of starts that all rates of an ask allow.
func reserve(ask Ask, rates []rate) Grant {
	g := Grant{Status: Granted, Rates: make([]RateGrant, len(rates))}
	for i, r := range rates {
		r.giveBack(ask.Unused, ask.Rates[i].Receipt)
		r.adjust()
		g.Rates[i].Limit = *r.limit
	}
	var furthest time.Duration
	refused := false
	for i, r := range rates {
		refusals := ask.Rates[i].Refusals
		ahead := ask.reach(rates, i, refusals)
		if wait := r.wait(); wait > ahead {
			g.Rates[i].Refused, refused = true, true
			g.Rates[i].Wait = max(wait-ask.reach(rates, i, refusals+1), time.Millisecond)
		}
		furthest = max(furthest, ahead+horizon)
	}
	begin := firstCommon(rates)
	g.Wait = time.Duration(begin - rates[0].now)
	switch {
	case refused:
	case g.Wait > furthest: // Each rate has a start soon, but at another time.
		g.Pause = max(g.Wait-furthest, block)
	default:
		g.takeBlock(ask, rates, begin)
	}
	for i, r := range rates {
		if g.Rates[i].Refused {
			continue
		}
		early := r.limit.Interval
		if ask.Rates[i].Punctual { // an earlier ask would only be refused
			early = min(early, ask.reach(rates, i, 0))
		}
		g.Rates[i].Wait = r.wait() - early
	}
	return g
}

// firstCommon returns the first time, from now on, for which all rates have a start.
func firstCommon(rates []rate) int64 {
	begin := rates[0].now
	for {
		latest := begin
		for _, r := range rates {
			first, _ := r.startFor(begin)
			latest = max(latest, first)
		}
		if latest == begin {
			return begin
		}
		begin = latest
	}
}

// takeBlock reserves the same number of starts at each rate, for work that begins at a time.
func (g *Grant) takeBlock(ask Ask, rates []rate, begin int64) {
	starts := int64(math.MaxInt64)
	for _, r := range rates {
		first, inRow := r.startFor(begin)
		saved := (begin - first) / r.interval()
		needed := min(int64(ask.Need), saved+1+int64(block)/r.interval())
		wished := min(int64(ask.Wish), (r.now-first)/r.interval()/2)
		starts = min(starts, inRow, max(needed, wished))
	}
	if starts == 0 {
		return
	}
	var firstDue, lastDue int64
	for i, r := range rates {
		first, _ := r.startFor(begin)
		end := first + starts*r.interval()
		r.take(first, end)
		g.Rates[i].Receipt = Receipt{end, r.limit.Interval}
		firstDue, lastDue = max(firstDue, first), max(lastDue, end-r.interval())
	}
	// Starts that are spaced evenly between these two times are not early for any of the rates.
	g.Permits, g.Wait = int(starts), time.Duration(firstDue-rates[0].now)
	g.Interval = time.Duration(max(1, (lastDue-firstDue)/max(1, starts-1)))
}
