package feed

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// pollTiming holds the state from which pollDue decides when the live scan polls next.
type pollTiming struct {
	isListening bool       // the database sends notifications of new events
	demand      pollDemand // how urgently a poll has been requested
	// hasNextPage is true if the live scan is in the middle of a pass. It is separate from demand, because a demand
	// would outlast the pass and start another at once. That would repeat for as long as an open transaction keeps a
	// full page of rows above the watermark.
	hasNextPage     bool
	firstNotifiedAt time.Time     // the first notification since the latest poll
	heldSince       time.Time     // when ownSends.held last became non-empty
	lastPollAt      time.Time     // when the latest poll or peek ended
	lastNewEventAt  time.Time     // when a poll last found a new event
	lastSendAt      time.Time     // when this process last stored an event
	pollInterval    time.Duration // the pause between polls that nothing has requested; grows while they find nothing
	// debounce is the pause between a notification and its poll, which lets one poll serve several notifications. It
	// grows while the polls find only events that this process already knows, such as its own sends.
	debounce time.Duration
	// A process that sends many events would mostly read its own events back. Until busySendingUntil, a poll is
	// therefore replaced by a peek, which reads only the highest sequence number. Usually the responses to the
	// process's own sends then account for all numbers, and no row has to be read. countSends detects such periods.
	sendCount                        int
	sendCountSince, busySendingUntil time.Time
	// ownGapClosedAt is when a response to this process's own sends last released all held events. That happens when
	// its batches overtake each other.
	ownGapClosedAt time.Time
	peekedSeq      int64     // the highest sequence number that a peek has seen beyond the live scan
	retryAt        time.Time // after a failed read, no read begins before this time
	// singleCallSeq is the sequence number of a call from another process if the latest poll found nothing else, or 0.
	// Once that call is answered, the next notification is probably for the same caller's next call. Debouncing would
	// only delay that call, so it is skipped.
	singleCallSeq        int64
	isSingleCallAnswered bool

	expectWakesUntil time.Time // until this time, wake events are looked for at wakeInterval
	// PollEvery limits the pause between polls to cappedInterval until cappedUntil.
	cappedInterval time.Duration
	cappedUntil    time.Time
}

// pollDemand is how urgently the live scan must poll. A greater value is more urgent.
type pollDemand uint8

const (
	noPoll             pollDemand = iota // only the regular polls are needed
	pollSoon                             // there may be new events
	pollUnlessOwnSends                   // a peek saw rows up to peekedSeq, which may turn out to be this process's own sends
	pollAtOnce                           // a pass withheld rows, or an audit is needed
)

const (
	minPollInterval, maxPollInterval = 10 * time.Millisecond, 500 * time.Millisecond
	minDebounce, maxDebounce         = time.Millisecond, 16 * time.Millisecond

	listeningInterval   = 2 * time.Second       // between polls while notifications or glances work
	urgentSweepInterval = time.Second           // between passes of the urgent sweep while a backlog is behind
	retryInterval       = time.Second           // after a failed read
	wakeInterval        = 50 * time.Millisecond // between reads while wake events are expected
)

// Notify requests a poll soon, because there may be new events.
func (f *Feed) Notify(now time.Time) {
	if f.demand == noPoll {
		f.demand, f.firstNotifiedAt = pollSoon, now
	}
}

// ExpectWakes makes the Feed look frequently for wake events until the given time. The scheduler calls it when the
// application's code may start without a fresh load of its execution. Only a wake event would then reveal that an
// operator has stopped the execution.
func (f *Feed) ExpectWakes(until time.Time) { f.expectWakesUntil = until }

// PollEvery limits the pause between polls to interval until the given time. It has no effect while the database sends
// notifications.
func (f *Feed) PollEvery(interval time.Duration, until time.Time) {
	f.cappedInterval, f.cappedUntil = interval, until
}

// noteSingleCall sets singleCallSeq from the rows of a poll. highestBefore is the highest sequence number that was
// known when the poll began, so a row above it is not one of this process's own sends.
func (p *pollTiming) noteSingleCall(rows []store.InboxEntry, highestBefore int64) {
	p.singleCallSeq, p.isSingleCallAnswered = 0, false
	if len(rows) == 1 && rows[0].Seq > highestBefore && record.IsCall(&rows[0].Event) {
		p.singleCallSeq = rows[0].Seq
	}
}

// SetListening records whether the database's notifications work, so that Notify is called for other processes' events.
func (f *Feed) SetListening(listening bool) { f.isListening = listening }

// adaptIntervals is called after each poll. It doubles pollInterval and debounce, or resets them if the poll found a
// new event. debounce is also reset if polls are infrequent anyway.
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

// countSends records that this process has stored n events. If it stores burstSize events within burstTime, it counts
// as a busy sender for the following busyPeriod.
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

// finishPeek processes the result of a peek, which found last as the highest sequence number. If the live scan has
// already reached that number, the peek counts as a complete pass. Otherwise a poll follows, unless this process's own
// sends close the gap first.
func (f *Feed) finishPeek(now time.Time, last int64) {
	f.lastPollAt, f.debounce, f.isSingleCallAnswered = now, min(2*f.debounce, maxDebounce), false
	if last > f.live.deliveredUpTo {
		f.demand, f.peekedSeq = max(f.demand, pollUnlessOwnSends), last
	} else {
		f.endPass()
	}
	f.advanceOverKnown(now)
}

// pollDue returns when the live scan should poll next. The first case that matches applies.
func (f *Feed) pollDue(now time.Time) time.Time {
	afterDebounce := func(since time.Time) time.Time {
		if since.Before(f.lastPollAt) {
			since = f.lastPollAt
		}
		// This process's own batches have recently closed a gap, so it is worth waiting longer for their responses.
		if now.Before(f.busySendingUntil) && now.Sub(f.ownGapClosedAt) < time.Second {
			return since.Add(3 * maxDebounce)
		}
		return since.Add(f.debounce)
	}
	switch {
	case f.demand == pollAtOnce, f.hasNextPage:
		return now
	// A sent event is held behind a gap. If this process is a busy sender, the gap is probably one of its own batches,
	// whose response is about to arrive. Otherwise only a poll can close the gap.
	case len(f.held) > 0 && !now.Before(f.busySendingUntil):
		return now
	case len(f.held) > 0:
		return afterDebounce(f.heldSince)
	// A delayed event that has fallen due is waiting for a poll, so only the debounce delays that poll.
	case f.isPollAwaited && f.demand <= pollSoon:
		return f.lastPollAt.Add(f.debounce)
	// The caller of a call that was just answered is probably waiting again: see singleCallSeq.
	case f.demand == pollSoon && f.isSingleCallAnswered:
		return now
	// Notifications are rare, and this process has not sent anything recently. Debouncing would neither gather more
	// events nor let a response to its own sends arrive.
	case f.demand == pollSoon && f.firstNotifiedAt.Sub(f.lastPollAt) > 4*f.debounce && now.Sub(f.lastSendAt) > time.Second:
		return now
	case f.demand != noPoll:
		return afterDebounce(f.firstNotifiedAt)
	// In the remaining cases nothing has requested a poll.
	case f.isListening:
		return f.lastPollAt.Add(listeningInterval)
	case now.Before(f.expectWakesUntil):
		return f.lastPollAt.Add(min(f.pollInterval, wakeInterval))
	case now.Before(f.cappedUntil):
		return f.lastPollAt.Add(min(f.pollInterval, f.cappedInterval))
	// A glance would find a new event sooner than the next poll, so glances replace the frequent polls.
	case f.isGlancing && f.pollInterval >= f.GlancePause(now):
		return f.lastPollAt.Add(listeningInterval)
	}
	return f.lastPollAt.Add(f.pollInterval)
}
