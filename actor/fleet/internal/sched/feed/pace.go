package feed

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// pace decides when the next read begins.
type pace struct {
	listening bool // the database notifies of new events
	demand    demand
	// hasNextPage tells that the last page of the live scan was full. It is no demand, which would outlast the pass and
	// begin another at once, for as long as an open writer keeps a page of rows above the watermark.
	hasNextPage bool
	notified    time.Time // first, since the last poll
	heldSince   time.Time // see shortcut.held
	lastPoll    time.Time
	lastNews    time.Time // of the last poll that found a new event
	lastSend    time.Time
	interval    time.Duration // between polls that nothing asked for
	// settle is the pause between a notification and its poll. It grows while notifications are only
	// about this process's own events.
	settle time.Duration
	// While the process sends much, a poll first peeks at the highest number. Most of the time the
	// responses to its own sends then account for it, and no row is read back.
	sends                      int
	countedSince, sendingUntil time.Time
	// ownGapAt is when one of its own responses last closed a gap, as when its batches overtake each other.
	ownGapAt time.Time
	peekedAt int64
	retryAt  time.Time // after a read failed
	// loneCall is the number of another process's call if the last poll found nothing else, or 0. Once that is
	// answered, a pause would probably gather nothing, and only keep its caller's next one waiting.
	loneCall int64
	answered bool

	wakesUntil time.Time // see ExpectWakes
	// See PollEvery.
	briskInterval time.Duration
	briskUntil    time.Time
}

// demand is how soon the live scan has to poll.
type demand uint8

const (
	none demand = iota
	soon
	unlessOwn // there are rows up to pace.peekedAt, which may turn out to be this process's own
	atOnce
)

const (
	minInterval, maxInterval = 10 * time.Millisecond, 500 * time.Millisecond
	minSettle, maxSettle     = time.Millisecond, 16 * time.Millisecond

	listeningInterval = 2 * time.Second
	urgentInterval    = time.Second
	retryInterval     = time.Second
	wakeInterval      = 50 * time.Millisecond
)

// Notify tells that there may be new events.
func (f *Feed) Notify(now time.Time) {
	if f.demand == none {
		f.demand, f.notified = soon, now
	}
}

// ExpectWakes looks often for wake events until a time. Code may start before then without a look at its execution, so
// only such an event would tell that an operator has stopped it.
func (f *Feed) ExpectWakes(until time.Time) { f.wakesUntil = until }

// PollEvery bounds the interval between polls until a time, if the database sends no notifications.
func (f *Feed) PollEvery(interval time.Duration, until time.Time) {
	f.briskInterval, f.briskUntil = interval, until
}

// noteLoneCall takes the rows of a poll, which began when top was the highest number known.
func (p *pace) noteLoneCall(rows []store.InboxEntry, top int64) {
	p.loneCall, p.answered = 0, false
	if len(rows) == 1 && rows[0].Seq > top && record.IsCall(&rows[0].Event) {
		p.loneCall = rows[0].Seq
	}
}

// SetListening tells whether Notify is called for the events of other processes.
func (f *Feed) SetListening(listening bool) { f.listening = listening }

func (p *pace) polled(now time.Time, news, more bool) {
	p.interval, p.settle = min(2*p.interval, maxInterval), min(2*p.settle, maxSettle)
	if news {
		p.interval, p.lastNews = minInterval, now
	}
	if news || now.Sub(p.lastPoll) > 100*time.Millisecond {
		p.settle = minSettle
	}
	p.lastPoll = now
	if more {
		p.demand = atOnce
	}
}

func (f *Feed) countSends(now time.Time, n int) {
	const many, within, window = 64, 5 * time.Millisecond, 250 * time.Millisecond
	f.lastSend = now
	f.sends += n
	if f.sends >= min(many, f.Page) {
		if now.Sub(f.countedSince) < within {
			f.sendingUntil = now.Add(window)
		}
		f.sends, f.countedSince = 0, now
	}
}

func (f *Feed) peeked(now time.Time, last int64) {
	f.lastPoll, f.settle, f.answered = now, min(2*f.settle, maxSettle), false
	if last > f.live.done {
		f.demand, f.peekedAt = max(f.demand, unlessOwn), last
	} else {
		f.endPass()
	}
	f.advance(now)
}

func (f *Feed) pollDue(now time.Time) time.Time {
	settled := func(since time.Time) time.Time {
		if since.Before(f.lastPoll) {
			since = f.lastPoll
		}
		if now.Before(f.sendingUntil) && now.Sub(f.ownGapAt) < time.Second {
			return since.Add(3 * maxSettle)
		}
		return since.Add(f.settle)
	}
	switch {
	case f.demand == atOnce, f.hasNextPage:
		return now
	case len(f.held) > 0 && !now.Before(f.sendingUntil): // otherwise the gap is probably a batch of its own
		return now
	case len(f.held) > 0:
		return settled(f.heldSince)
	case f.awaited && f.demand <= soon:
		return f.lastPoll.Add(f.settle)
	case f.demand == soon && f.answered:
		return now
	case f.demand == soon && f.notified.Sub(f.lastPoll) > 4*f.settle && now.Sub(f.lastSend) > time.Second:
		return now // a pause would neither gather more events nor bring a response of its own
	case f.demand != none:
		return settled(f.notified)
	case f.listening:
		return f.lastPoll.Add(listeningInterval)
	case now.Before(f.wakesUntil):
		return f.lastPoll.Add(min(f.interval, wakeInterval))
	case now.Before(f.briskUntil):
		return f.lastPoll.Add(min(f.interval, f.briskInterval))
	case f.glancing && f.interval >= f.GlancePause(now):
		return f.lastPoll.Add(listeningInterval)
	}
	return f.lastPoll.Add(f.interval)
}

// NextRead returns the read to perform now. If there is none, it returns when to ask again, at the
// latest. Scans and sweeps that are due take turns. All backlogs share one turn, or a new event
// would wait for a read of each definition that is behind.
func (f *Feed) NextRead(now time.Time) (*Read, time.Time) {
	wake := now.Add(f.Horizon)
	if f.reading != nil {
		return nil, wake
	}
	if now.Before(f.retryAt) {
		return nil, f.retryAt
	}
	var nextScan *scan
	var nextSweep *sweep
	oldest := f.reads + 1
	consider := func(due time.Time, served int64, s *scan, w *sweep) {
		if !due.After(now) && served < oldest {
			oldest, nextScan, nextSweep = served, s, w
		} else if due.After(now) && due.Before(wake) {
			wake = due
		}
	}
	if len(f.live.slots) > 0 {
		consider(f.pollDue(now), f.live.served, &f.live, nil)
	}
	var backlog *scan // that has waited longest for a read
	behind := false
	for _, b := range f.backlogs {
		// Live slots may keep a definition busy for ever, so its backlogs get up to half of its work.
		room := f.sink.Room(b.definition)
		hasTurn := b.eager || f.sink.Started(b.definition)-b.started >= int64(2*(f.Page-b.missing)*len(f.backlogs))
		plenty := room == Plenty || room == Busy && hasTurn
		if plenty && (backlog == nil || b.served < backlog.served) {
			backlog = b
		}
		behind = behind || !plenty || b.served > 0
	}
	if backlog != nil {
		consider(backlog.start, f.backlogsServed, backlog, nil)
	}
	consider(f.ahead.due(now, f.Horizon/2), f.ahead.served, nil, &f.ahead)
	if now.Before(f.expecting) {
		consider(f.urgent.due(now, delegatedInterval+f.pause()), f.urgent.served, nil, &f.urgent)
	}
	if !f.wanted.IsZero() {
		consider(f.wanted, f.urgent.served, nil, &f.urgent)
	}
	if behind {
		consider(f.urgent.due(now, urgentInterval), f.urgent.served, nil, &f.urgent)
	}
	isIdle := nextScan == nil && nextSweep == nil // so that a backlog is read no slower
	if behind && isIdle && now.Before(f.wakesUntil) {
		consider(f.urgent.due(now, wakeInterval+f.pause()), f.urgent.served, nil, &f.urgent)
	}
	if due, isNeeded := f.expressDue(now); isNeeded {
		consider(due, f.express.served, nil, nil)
	}
	if oldest > f.reads {
		return nil, wake
	}
	f.reads++
	switch {
	case nextScan != nil:
		f.reading = f.scanRead(now, nextScan)
	case nextSweep != nil:
		f.reading = f.sweepRead(now, nextSweep)
	default:
		f.reading = f.expressRead(now)
	}
	f.reading.top, f.reading.began = f.top, now
	return f.reading, wake
}
