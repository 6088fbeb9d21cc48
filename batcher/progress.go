package batcher

import (
	"time"

	"github.com/quorate/quorate/internal/base/overload"
)

// The batcher does not see results, so the store tells it how requests fare, and asks how much time
// their items have left. overload.go has the decisions that follow.

// progress is what a batcher with a policy knows about the movement of its queue.
type progress struct {
	answered        time.Time        // when the database last answered a request
	movingSince     time.Time        // the first answer after the last long silence
	overloadedUntil time.Time        // one limit after an item last ran out of time
	backlog         overload.Backlog // the longest of about the last second
	backlogAt       time.Time
}

// noteWait records how long an item that leaves the queue has waited.
func (b *Batcher[T]) noteWait(t *Ticket[T], now time.Time) {
	if t.isHeldUp {
		return
	}
	delay := now.Sub(b.acceptedAt(t))
	if delay > b.backlog.Delay || now.After(b.backlogAt.Add(time.Second)) {
		b.backlog = overload.Backlog{Length: b.age.len, Delay: delay}
		b.backlogAt = now
	}
}

// SetPolicy turns on the rule of package overload. Call it before the first item. Config.Limit must be set.
func (h holder[T]) SetPolicy(p overload.Policy[T]) {
	b := h.b
	b.policy = &p
	for i := range b.classes {
		b.classes[i].pace = overload.NewPace(b.classes[i].maxItems, b.cfg.InFlight)
	}
}

// Answered records that the database has answered a request for a batch, or for detached items. It
// reports whether items have been waiting for long although the queue has kept moving.
func (h holder[T]) Answered(batch []*Ticket[T]) (isBackedUp bool) {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	if f := b.flightOf(batch); f != nil {
		f.request.WasAnswered = true
	}
	now := time.Now()
	if now.After(b.answered.Add(overload.LongWait)) {
		b.movingSince = now
	}
	b.answered = now
	return b.backlog.Delay > overload.LongWait && now.Sub(b.movingSince) > overload.LongWait
}

// HeldUp records that an item in flight has failed because of a lock or a slow statement.
func (h holder[T]) HeldUp(t *Ticket[T]) {
	h.b.mu.Lock()
	defer h.b.mu.Unlock()
	h.b.holdUpSuccessors(t)
}

// Missed records that a request has run out of time, or that the deadline of a read's caller has passed.
func (h holder[T]) Missed() {
	h.b.mu.Lock()
	defer h.b.mu.Unlock()
	h.b.noteMiss(time.Now())
}

// SetQueuedAside records whether items that have left the queue only wait for their turn, as if they were still queued.
func (h holder[T]) SetQueuedAside(items []*Ticket[T], isQueued bool) {
	h.b.mu.Lock()
	defer h.b.mu.Unlock()
	for _, t := range items {
		h.b.extend(t)
		t.isQueuedAside = isQueued
	}
}

// Deadlines returns the earliest and the latest deadline of items in flight.
func (h holder[T]) Deadlines(items []*Ticket[T]) (first, last time.Time) {
	h.b.mu.Lock()
	defer h.b.mu.Unlock()
	for _, t := range items {
		deadline := t.Deadline()
		first = earlier(first, deadline)
		if deadline.After(last) {
			last = deadline
		}
	}
	return first, last
}

// HasTime reports whether an item in flight has enough time left for another request.
func (h holder[T]) HasTime(t *Ticket[T]) bool {
	h.b.mu.Lock()
	defer h.b.mu.Unlock()
	return !h.b.isFutile(t, time.Now())
}

// MovedAt returns when the queue last moved while t waited in it, or waited for room. If t is nil,
// MovedAt returns when the queue last moved at all.
func (h holder[T]) MovedAt(t *Ticket[T]) time.Time {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	if t == nil || t.state == fresh || t.waitsForTurn() {
		return b.answered
	}
	return earlier(b.limitBegan(t), b.answered)
}

// Backlog returns nil unless the queue moves, and waiting in it takes a good part of the limit.
func (h holder[T]) Backlog() *overload.Backlog {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	isMoving := time.Since(b.answered) < min(overload.LongWait, b.cfg.Limit)
	isLong := b.backlog.Delay > min(overload.LongWait, b.cfg.Limit/6)
	if !isMoving || !isLong {
		return nil
	}
	return new(b.backlog)
}

// Depth returns the number of pending items and the age of the oldest.
func (h holder[T]) Depth() overload.Depth {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.age.head == nil {
		return overload.Depth{}
	}
	return overload.Depth{Length: b.age.len, Age: time.Since(b.acceptedAt(b.age.head))}
}
