package batcher

import (
	"time"

	"github.com/quorate/quorate/internal/base/overload"
)

// One timer enforces Config.Limit. Pending items are listed in the order of their acceptance, so
// only those at the front of that list can have run out of time.

// recheckInterval is the timer's period while items are pending beyond their original deadline.
// Each run has to visit all such items, so the timer cannot fire for every single deadline.
const recheckInterval = time.Second

// armExpiry makes sure that the timer fires by the deadline. No item's deadline is later than that of a
// new item, so a timer that is armed already fires early enough.
func (b *Batcher[T]) armExpiry(deadline time.Time) {
	if b.expiryArmed {
		return
	}
	b.expiryArmed = true
	d := time.Until(deadline)
	if b.expiryTimer == nil {
		b.expiryTimer = time.AfterFunc(d, b.expire)
	} else {
		b.expiryTimer.Reset(d)
	}
}

// hasExpired reports whether t's time limit has passed, after any extension that t is due.
func (b *Batcher[T]) hasExpired(t *Ticket[T], now time.Time) bool {
	if b.cfg.Limit == 0 {
		return false
	}
	b.extendLimit(t)
	return !t.Deadline().After(now)
}

// expire drops the queued items whose time limit has passed, and reports those in flight once.
func (b *Batcher[T]) expire() {
	var dropped, overdue []*Ticket[T]
	var next time.Time // when the timer has to fire again
	hasExtended := false

	b.mu.Lock()
	b.expiryArmed = false
	b.callbackRounds++
	now := time.Now()
	t := b.pending.head
	for t != nil && !t.deadline.After(now) {
		younger := t.links[byAge].next
		switch {
		case !b.hasExpired(t, now):
			hasExtended = true
		case t.state != inFlight:
			b.noteMiss(now)
			b.noteWait(t, now)
			b.drop(t)
			dropped = append(dropped, t)
		default:
			b.noteMiss(now)
			if isStuck := t.detached || b.lastAnswer.Sub(t.Deadline()) > overload.LongWait; isStuck {
				b.holdUpSuccessors(t)
			}
			if end := t.Deadline().Add(overload.Grace(b.cfg.Limit)); end.After(now) {
				next = earlier(next, end)
			} else if !t.overdue {
				t.overdue = true
				overdue = append(overdue, t)
			}
		}
		t = younger
	}
	switch {
	case hasExtended:
		next = earlier(now.Add(recheckInterval), b.lastAnswer.Add(b.cfg.Limit))
	case t != nil:
		next = earlier(next, t.deadline)
	}
	if !next.IsZero() {
		b.armExpiry(next)
	}
	b.startWorkers()
	b.mu.Unlock()
	b.reportExpired(dropped, overdue)
}

// earlier returns the earlier of two times. The first may be zero, which stands for never.
func earlier(a, b time.Time) time.Time {
	if a.IsZero() || b.Before(a) {
		return b
	}
	return a
}

// reportExpired calls Drop and Overdue. The caller has incremented callbackRounds, and holds no lock.
func (b *Batcher[T]) reportExpired(dropped, overdue []*Ticket[T]) {
	if b.cfg.Drop != nil {
		for _, t := range dropped {
			b.cfg.Drop(t, ErrExpired)
		}
	}
	if b.cfg.Overdue != nil {
		for _, t := range overdue {
			b.cfg.Overdue(t)
		}
	}
	b.endCallbackRound()
}

// endCallbackRound ends a round of calls to Drop or Overdue. So that Close waits for those calls, the round is
// counted in callbackRounds before its items stop being pending.
func (b *Batcher[T]) endCallbackRound() {
	b.mu.Lock()
	b.callbackRounds--
	b.checkIdle()
	b.mu.Unlock()
}
