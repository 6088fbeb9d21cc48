package batcher

import (
	"cmp"
	"time"

	"github.com/quorate/quorate/internal/base/overload"
)

// This file applies the rule of package overload to the store's queues. A batcher without a
// policy, as users create it, keeps a strict limit and always sends the oldest items. All functions
// here run under the batcher's lock.

// minExtension saves the work of extending the limit of items that have hardly waited.
const minExtension = 100 * time.Millisecond

func (b *Batcher[T]) acceptedAt(t *Ticket[T]) time.Time { return t.deadline.Add(-b.cfg.Limit) }

// limitBegan returns when t's time limit last began.
func (b *Batcher[T]) limitBegan(t *Ticket[T]) time.Time { return t.Deadline().Add(-b.cfg.Limit) }

// waitsForTurn reports whether t is delayed only by the normal progress of the queue. Only such an item may have its
// time limit extended.
func (t *Ticket[T]) waitsForTurn() bool {
	isOnHold := t.state == blocked && t.links[byKey].prev == nil // Only bridge.Hold blocks the first item of a key.
	isQueued := t.state == ready || t.state == blocked || t.state == inFlight && t.countsAsQueued
	return isQueued && !isOnHold && !t.isBehindStuck && !t.overdue
}

// extendLimit restarts t's time limit at the database's last answer, so that waiting in a moving queue
// does not count. That applies only to the default limit, and only while t's caller still waits.
func (b *Batcher[T]) extendLimit(t *Ticket[T]) {
	if b.policy == nil || b.policy.IsStrict || !t.waitsForTurn() {
		return
	}
	t.extension = 0
	accepted := b.acceptedAt(t)
	if !b.lastAnswer.After(accepted) {
		return
	}
	waited := b.lastAnswer.Sub(accepted)
	if waited < minExtension || !b.policy.Caller(t.Item).Waits {
		return
	}
	if b.policy.MaxWait == nil || waited <= b.policy.MaxWait(t.Item) {
		t.extension = waited
	}
}

// holdUpSuccessors is called for an item in flight that is stuck, for example at a locked row. The
// items behind it keep their original limit. Otherwise each of them would wait for a whole limit in turn.
func (b *Batcher[T]) holdUpSuccessors(t *Ticket[T]) {
	if b.policy == nil {
		return
	}
	for s := b.newestByKey[t.Key]; s != nil && s.state == blocked && !s.isBehindStuck; s = s.links[byKey].prev {
		s.isBehindStuck = true
		s.extension = 0
	}
}

// noteMiss records that an item has run out of time. The queue then counts as overloaded for one time
// limit.
func (b *Batcher[T]) noteMiss(now time.Time) {
	if b.policy != nil {
		b.overloadedUntil = now.Add(b.cfg.Limit)
	}
}

func (b *Batcher[T]) isOverloaded(now time.Time) bool { return now.Before(b.overloadedUntil) }

// wantedUntil returns the time after which t's result is of no use.
func (b *Batcher[T]) wantedUntil(t *Ticket[T]) time.Time {
	if b.policy.ForReads {
		return earlier(b.policy.Caller(t.Item).Deadline, t.Deadline())
	}
	return t.Deadline()
}

// budget returns the total time that t has, from its acceptance on.
func (b *Batcher[T]) budget(t *Ticket[T]) time.Duration {
	return b.wantedUntil(t).Sub(b.acceptedAt(t))
}

// wouldExpireInFlight reports whether t would probably run out of time in flight.
func (b *Batcher[T]) wouldExpireInFlight(t *Ticket[T], now time.Time) bool {
	b.extendLimit(t)
	end := b.wantedUntil(t)
	budget := end.Sub(b.acceptedAt(t))
	return end.Sub(now) < b.classes[b.classOf(t)].pace.Needs(b.pending.len, budget)
}

// shouldDrop reports whether a queued item should be dropped instead of sent. An expired item always
// is. Under overload, so is a read whose callers have left, and a write that would expire in flight
// while the newest write would not.
func (b *Batcher[T]) shouldDrop(t *Ticket[T], now time.Time) bool {
	switch {
	case b.hasExpired(t, now):
		return true
	case !b.isOverloaded(now):
		return false
	case b.policy.ForReads:
		return !b.policy.Caller(t.Item).Waits
	}
	return b.wouldExpireInFlight(t, now) && !b.wouldExpireInFlight(b.pending.tail, now)
}

// nextCandidate returns the item of a class to consider next. That is the oldest, unless it is a read
// that would be answered too late. Such a read stays queued, and is still sent if room is left.
func (b *Batcher[T]) nextCandidate(d *draft[T], c *class[T]) *Ticket[T] {
	oldest, newest := c.queue.head, c.queue.tail
	mayPassOver := b.isOverloaded(d.now) && b.policy.ForReads && !b.shouldDrop(oldest, d.now)
	if !mayPassOver || !b.wouldExpireInFlight(oldest, d.now) {
		return oldest
	}
	if !c.pace.CanFinish(b.pending.len, b.budget(oldest)) {
		return newest
	}
	// The database is fast enough for all pending reads. Serving the newest first would let older
	// ones expire, and so prolong the overload. The oldest read that is not late goes next.
	t := oldest
	if d.passedOver != nil {
		t = d.passedOver.links[byReadiness].next
	}
	for t != nil && b.wouldExpireInFlight(t, d.now) {
		d.passedOver = t
		t = t.links[byReadiness].next
	}
	return cmp.Or(t, newest)
}

// shouldPace reports whether the batch that begins with head may be smaller than configured. Small
// batches can cost throughput, so they must not be the reason for a first item to run out of time.
func (b *Batcher[T]) shouldPace(head *Ticket[T], now time.Time) bool {
	if b.policy == nil {
		return false
	}
	canWait := !b.policy.IsStrict && b.policy.Caller(head.Item).WaitsUntil(head.deadline)
	return canWait || b.isOverloaded(now)
}

// fullness returns the fraction of a full batch that a flight carries.
func (b *Batcher[T]) fullness(f *flight[T]) float64 {
	byItems := float64(len(f.batch)) / float64(b.classes[f.class].maxItems)
	byBytes := float64(f.bytes) / float64(b.cfg.MaxBytes)
	return min(1, max(byItems, byBytes))
}

// loadOf returns the number of flights of a class, and how many full batches they amount to.
func (b *Batcher[T]) loadOf(class int) (flights int, load float64) {
	for _, f := range b.flights {
		if f.class == class {
			load += b.fullness(f)
			flights++
		}
	}
	return flights, load
}

// recordRequestStart records what the pace needs to know about a flight that has just begun.
func (b *Batcher[T]) recordRequestStart(f *flight[T]) {
	pace := &b.classes[f.class].pace
	f.request = overload.Request{Start: f.start, Window: pace.Window(), Budget: b.flightBudget(f)}
	for _, other := range b.flights {
		if other.class != f.class {
			continue
		}
		f.request.Items += len(other.batch)
		f.request.Load += b.fullness(other)
		if pace.IsStale(other.start) {
			f.request.StaleLoad += b.fullness(other)
		}
	}
}

// flightBudget returns the time that the items of a flight have. Under overload it is their mean, so
// that a single caller with a very short or very long deadline does not decide for all.
func (b *Batcher[T]) flightBudget(f *flight[T]) time.Duration {
	if !b.isOverloaded(f.start) {
		return min(b.cfg.Limit, overload.MaxBudget)
	}
	var sum time.Duration
	for _, t := range f.batch {
		sum += min(b.budget(t), overload.MaxBudget)
	}
	return sum / time.Duration(len(f.batch))
}

// adjustPace reports a finished flight to its class's pace. The flight's items must no longer be
// pending.
func (b *Batcher[T]) adjustPace(f *flight[T]) {
	pace := &b.classes[f.class].pace
	// An outage says nothing about the speed of the database.
	if f.request.WasAnswered || b.policy.Trouble() == nil {
		f.request.Took = f.took
		f.request.IsPressed = f.isPaced && (b.isOverloaded(f.start) || b.holdsBurst())
		pace.Observe(f.request)
	}
	if b.pending.len == 0 {
		pace.Relax()
	}
}

// holdsBurst reports whether more than a full batch is queued, including items that wait for their key.
func (b *Batcher[T]) holdsBurst() bool {
	bytes := b.pending.bytes
	for _, f := range b.flights {
		bytes -= f.bytes
	}
	items := b.pending.len - b.flushingItems - b.detachedItems
	return items > b.cfg.MaxItems || bytes > b.cfg.MaxBytes
}
