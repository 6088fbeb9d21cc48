package feed

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// pace decides when the next read begins.
type pollTiming struct {
	isListening bool // the database notifies of new events
	demand      pollDemand
	// hasNextPage tells that the last page of the live scan was full. It is no demand, which would outlast the pass and
	// begin another at once, for as long as an open writer keeps a page of rows above the watermark.
	hasNextPage     bool
	firstNotifiedAt time.Time // first, since the last poll
	heldSince       time.Time // see shortcut.held
	lastPollAt      time.Time
	lastNewEventAt  time.Time // of the last poll that found a new event
	lastSendAt      time.Time
	pollInterval    time.Duration // between polls that nothing asked for
	// settle is the pause between a notification and its poll. It grows while notifications are only
	// about this process's own events.
	debounce time.Duration
	// While the process sends much, a poll first peeks at the highest number. Most of the time the
	// responses to its own sends then account for it, and no row is read back.
	sendCount                        int
	sendCountSince, busySendingUntil time.Time
	// ownGapAt is when one of its own responses last closed a gap, as when its batches overtake each other.
	ownGapClosedAt time.Time
	peekedSeq      int64
	retryAt        time.Time // after a read failed
	// loneCall is the number of another process's call if the last poll found nothing else, or 0. Once that is
	// answered, a pause would probably gather nothing, and only keep its caller's next one waiting.
	singleCallSeq        int64
	isSingleCallAnswered bool

	expectWakesUntil time.Time // see ExpectWakes
	// See PollEvery.
	cappedInterval time.Duration
	cappedUntil    time.Time
}

// demand is how soon the live scan has to poll.
type pollDemand uint8

const (
	noPoll pollDemand = iota
	pollSoon
	pollUnlessOwnSends // there are rows up to pace.peekedAt, which may turn out to be this process's own
	pollAtOnce
)

const (
	minPollInterval, maxPollInterval = 10 * time.Millisecond, 500 * time.Millisecond
	minDebounce, maxDebounce         = time.Millisecond, 16 * time.Millisecond

	listeningInterval   = 2 * time.Second
	urgentSweepInterval = time.Second
	retryInterval       = time.Second
	wakeInterval        = 50 * time.Millisecond
)

// Notify tells that there may be new events.
func (f *Feed) Notify(now time.Time) {
	if f.demand == noPoll {
		f.demand, f.firstNotifiedAt = pollSoon, now
	}
}

// ExpectWakes looks often for wake events until a time. Code may start before then without a look at its execution, so
// only such an event would tell that an operator has stopped it.
func (f *Feed) ExpectWakes(until time.Time) { f.expectWakesUntil = until }

// PollEvery bounds the interval between polls until a time, if the database sends no notifications.
func (f *Feed) PollEvery(interval time.Duration, until time.Time) {
	f.cappedInterval, f.cappedUntil = interval, until
}

// noteLoneCall takes the rows of a poll, which began when top was the highest number known.
func (p *pollTiming) noteSingleCall(rows []store.InboxEntry, highestBefore int64) {
	p.singleCallSeq, p.isSingleCallAnswered = 0, false
	if len(rows) == 1 && rows[0].Seq > highestBefore && record.IsCall(&rows[0].Event) {
		p.singleCallSeq = rows[0].Seq
	}
}

// SetListening tells whether Notify is called for the events of other processes.
func (f *Feed) SetListening(listening bool) { f.isListening = listening }

func (p *pollTiming) adaptIntervals(now time.Time, foundNewEvent, mustPollAgain bool) {
	p.pollInterval, p.debounce = min(2*p.pollInterval, maxPollInterval), min(2*p.debounce, maxDebounce)
	if foundNewEvent {
		p.pollInterval, p.lastNewEventAt = minPollInterval, now
	}
	if foundNewEvent || now.Sub(p.lastPollAt) > 100*time.Millisecond {
		p.debounce = minDebounce
	}
	p.lastPollAt = now
	if mustPollAgain {
		p.demand = pollAtOnce
	}
}

func (f *Feed) countSends(now time.Time, n int) {
	const burstSize, burstTime, busyPeriod = 64, 5 * time.Millisecond, 250 * time.Millisecond
	f.lastSendAt = now
	f.sendCount += n
	if f.sendCount >= min(burstSize, f.Page) {
		if now.Sub(f.sendCountSince) < burstTime {
			f.busySendingUntil = now.Add(busyPeriod)
		}
		f.sendCount, f.sendCountSince = 0, now
	}
}

func (f *Feed) finishPeek(now time.Time, last int64) {
	f.lastPollAt, f.debounce, f.isSingleCallAnswered = now, min(2*f.debounce, maxDebounce), false
	if last > f.live.deliveredUpTo {
		f.demand, f.peekedSeq = max(f.demand, pollUnlessOwnSends), last
	} else {
		f.endPass()
	}
	f.advanceOverKnown(now)
}

func (f *Feed) pollDue(now time.Time) time.Time {
	afterDebounce := func(since time.Time) time.Time {
		if since.Before(f.lastPollAt) {
			since = f.lastPollAt
		}
		if now.Before(f.busySendingUntil) && now.Sub(f.ownGapClosedAt) < time.Second {
			return since.Add(3 * maxDebounce)
		}
		return since.Add(f.debounce)
	}
	switch {
	case f.demand == pollAtOnce, f.hasNextPage:
		return now
	case len(f.held) > 0 && !now.Before(f.busySendingUntil): // otherwise the gap is probably a batch of its own
		return now
	case len(f.held) > 0:
		return afterDebounce(f.heldSince)
	case f.isPollAwaited && f.demand <= pollSoon:
		return f.lastPollAt.Add(f.debounce)
	case f.demand == pollSoon && f.isSingleCallAnswered:
		return now
	case f.demand == pollSoon && f.firstNotifiedAt.Sub(f.lastPollAt) > 4*f.debounce && now.Sub(f.lastSendAt) > time.Second:
		return now // a pause would neither gather more events nor bring a response of its own
	case f.demand != noPoll:
		return afterDebounce(f.firstNotifiedAt)
	case f.isListening:
		return f.lastPollAt.Add(listeningInterval)
	case now.Before(f.expectWakesUntil):
		return f.lastPollAt.Add(min(f.pollInterval, wakeInterval))
	case now.Before(f.cappedUntil):
		return f.lastPollAt.Add(min(f.pollInterval, f.cappedInterval))
	case f.isGlancing && f.pollInterval >= f.GlancePause(now):
		return f.lastPollAt.Add(listeningInterval)
	}
	return f.lastPollAt.Add(f.pollInterval)
}
