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
	pollUnlessOwnSends                   // a peek saw rows up to peekedSeq, which may be this process's own sends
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
		f.demand = pollSoon
		f.firstNotifiedAt = now
	}
}

// ExpectWakes makes the Feed look frequently for wake events until the given time. The scheduler calls it when the
// application's code may start without a fresh load of its execution. Only a wake event would then reveal that an
// operator has stopped the execution.
func (f *Feed) ExpectWakes(until time.Time) { f.expectWakesUntil = until }

func (p *pollTiming) expectsWakes(now time.Time) bool { return now.Before(p.expectWakesUntil) }

// PollEvery limits the pause between polls to interval until the given time. It has no effect while the database sends
// notifications, or while the limit of ExpectWakes applies instead.
func (f *Feed) PollEvery(interval time.Duration, until time.Time) {
	f.cappedInterval, f.cappedUntil = interval, until
}

// noteSingleCall remembers whether a poll has found nothing but one call from another process. Once that call is
// answered, the next poll skips the debounce, because the same caller is probably waiting again. rows are the poll's
// rows, and highestBefore is the highest sequence number that was known when it began.
func (p *pollTiming) noteSingleCall(rows []store.InboxEntry, highestBefore int64) {
	p.singleCallSeq = 0
	p.isSingleCallAnswered = false
	if len(rows) != 1 {
		return
	}
	only := &rows[0]
	isFromOtherProcess := only.Seq > highestBefore // the number of an own send would have been known
	if isFromOtherProcess && record.IsCall(&only.Event) {
		p.singleCallSeq = only.Seq
	}
}

// SetListening records whether the database's notifications work, so that Notify is called for other processes' events.
func (f *Feed) SetListening(listening bool) { f.isListening = listening }

// adaptIntervals records that a poll has ended, and sets the timing of the next one. Polls that find nothing new are
// wasted, so pollInterval and debounce double after each of them, and return to their minimum after a new event.
// debounce also returns to its minimum if polls are infrequent anyway. If mustPollAgain is true, the next poll is due
// at once, regardless of both.
func (p *pollTiming) adaptIntervals(now time.Time, foundNewEvent, mustPollAgain bool) {
	p.pollInterval = min(2*p.pollInterval, maxPollInterval)
	p.debounce = min(2*p.debounce, maxDebounce)
	if foundNewEvent {
		p.pollInterval = minPollInterval
		p.lastNewEventAt = now
	}
	arePollsInfrequent := now.Sub(p.lastPollAt) > 100*time.Millisecond
	if foundNewEvent || arePollsInfrequent {
		p.debounce = minDebounce
	}
	p.lastPollAt = now
	if mustPollAgain {
		p.demand = pollAtOnce
	}
}

// countSends records that this process has stored n events. If it stores burstSize events within burstTime, or a whole
// page if that is fewer, it counts as a busy sender for the following busyPeriod. A busy sender peeks instead of
// polling, to avoid reading its own events back.
func (f *Feed) countSends(now time.Time, n int) {
	const burstSize, burstTime, busyPeriod = 64, 5 * time.Millisecond, 250 * time.Millisecond
	f.lastSendAt = now
	f.sendCount += n
	if f.sendCount < min(burstSize, f.Page) {
		return
	}
	if now.Sub(f.sendCountSince) < burstTime {
		f.busySendingUntil = now.Add(busyPeriod)
	}
	f.sendCount = 0
	f.sendCountSince = now
}

// isBusySender reports whether this process has recently stored a burst of events.
func (p *pollTiming) isBusySender(now time.Time) bool { return now.Before(p.busySendingUntil) }

// finishPeek processes the result of a peek, which reads only the highest sequence number. If the live scan has already
// reached that number, the peek counts as a complete pass. Otherwise a poll follows, unless this process's own sends
// close the gap first.
func (f *Feed) finishPeek(now time.Time, highestSeq int64) {
	f.lastPollAt = now
	// A peek delivers no new event, so the next notification gets a longer debounce, as after an empty poll.
	f.debounce = min(2*f.debounce, maxDebounce)
	f.isSingleCallAnswered = false
	if highestSeq > f.live.deliveredUpTo {
		f.demand = max(f.demand, pollUnlessOwnSends)
		f.peekedSeq = highestSeq
	} else {
		f.endPass()
	}
	f.advanceOverKnown(now)
}

// pollDue returns when the live scan should poll next. The first case that matches applies.
func (f *Feed) pollDue(now time.Time) time.Time {
	switch {
	case f.demand == pollAtOnce, f.hasNextPage:
		return now
	// A sent event is held behind a gap. If this process is a busy sender, the gap is probably one of its own batches,
	// whose response is about to arrive. Otherwise only a poll can close the gap.
	case f.hasHeldSends():
		if f.isBusySender(now) {
			return f.debounceEnd(now, f.heldSince)
		}
		return now
	// A delayed event that has fallen due is waiting for a poll, so only the debounce delays that poll.
	case f.isPollAwaited && f.demand <= pollSoon:
		return f.lastPollAt.Add(f.debounce)
	case f.demand == pollSoon && f.isDebounceUseless(now):
		return now
	case f.demand != noPoll:
		return f.debounceEnd(now, f.firstNotifiedAt)
	}
	return f.lastPollAt.Add(f.regularPollPause(now))
}

// debounceEnd returns when to serve a request for a poll that was made at requestedAt. The wait starts at the request,
// or at the end of the latest poll if that is later.
func (p *pollTiming) debounceEnd(now, requestedAt time.Time) time.Time {
	start := requestedAt
	if start.Before(p.lastPollAt) {
		start = p.lastPollAt
	}
	// Responses to this process's own sends have recently released all held events without a poll. That is likely to
	// happen again, so the poll waits longer.
	if p.isBusySender(now) && now.Sub(p.ownGapClosedAt) < time.Second {
		return start.Add(3 * maxDebounce)
	}
	return start.Add(p.debounce)
}

// isDebounceUseless reports whether waiting after a notification would only delay its event.
func (p *pollTiming) isDebounceUseless(now time.Time) bool {
	// The notification is probably for the next call of the caller that was just answered, who is waiting again.
	if p.isSingleCallAnswered {
		return true
	}
	// Waiting helps only if further notifications can share the poll, or if the notification is for one of this
	// process's own sends, whose response may make the poll unnecessary.
	areNotificationsRare := p.firstNotifiedAt.Sub(p.lastPollAt) > 4*p.debounce
	return areNotificationsRare && now.Sub(p.lastSendAt) > time.Second
}

// regularPollPause returns the pause between two polls that nothing has requested.
func (f *Feed) regularPollPause(now time.Time) time.Duration {
	switch {
	case f.isListening:
		return listeningInterval
	case f.expectsWakes(now):
		return min(f.pollInterval, wakeInterval)
	case now.Before(f.cappedUntil):
		return min(f.pollInterval, f.cappedInterval)
	// A glance would find a new event sooner than the next poll, so glances replace the frequent polls.
	case f.isGlancing && f.pollInterval >= f.GlancePause(now):
		return listeningInterval
	}
	return f.pollInterval
}
