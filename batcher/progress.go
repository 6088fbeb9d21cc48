package batcher

import (
	"time"

	"github.com/quorate/quorate/internal/base/overload"
)

// The batcher does not see results, so the store tells it how requests fare, and asks how much time
// their items have left. overload.go has the decisions that follow.

// progress is what a batcher with a policy knows about the movement of its queue.
type progress struct {
	lastAnswer      time.Time        // when the database last answered a request
	movingSince     time.Time        // the first answer after the last long silence
	overloadedUntil time.Time        // one limit after an item last ran out of time
	backlog         overload.Backlog // the longest wait seen in about the last second
	backlogAt       time.Time        // when backlog was recorded
}

// noteWait records how long an item that leaves the queue has waited.
func (b *Batcher[T]) noteWait(t *Ticket[T], now time.Time) {
	if t.isBehindStuck {
		return
	}
	delay := now.Sub(b.acceptedAt(t))
	if delay > b.backlog.Delay || now.After(b.backlogAt.Add(time.Second)) {
		b.backlog = overload.Backlog{Length: b.pending.len, Delay: delay}
		b.backlogAt = now
	}
}

// SetPolicy turns on the rule of package overload. Call it before the first item. Config.Limit must be set.
func (h bridge[T]) SetPolicy(p overload.Policy[T]) {
	b := h.b
	b.policy = &p
	for i := range b.classes {
		b.classes[i].pace = overload.NewPace(b.classes[i].maxItems, b.cfg.InFlight)
	}
}

// Answered records that the database has answered a request for a batch, or for detached items. It
// reports whether items have been waiting for long although the queue has kept moving.
func (h bridge[T]) Answered(batch []*Ticket[T]) (isBackedUp bool) {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	if f := b.flightOf(batch); f != nil {
		f.request.WasAnswered = true
	}
	now := time.Now()
	if now.After(b.lastAnswer.Add(overload.LongWait)) {
		b.movingSince = now
	}
	b.lastAnswer = now
	return b.backlog.Delay > overload.LongWait && now.Sub(b.movingSince) > overload.LongWait
}

// HeldUp records that an item in flight has failed because of a lock or a slow statement.
func (h bridge[T]) HeldUp(t *Ticket[T]) {
	h.b.mu.Lock()
	defer h.b.mu.Unlock()
	h.b.holdUpSuccessors(t)
}

// Missed records that a request has run out of time, or that the deadline of a read's caller has passed.
func (h bridge[T]) Missed() {
	h.b.mu.Lock()
	defer h.b.mu.Unlock()
	h.b.noteMiss(time.Now())
}

// CountAsQueued records whether items in flight are only waiting for their turn, as the parts of a
// split batch do. Their time limit is then extended like that of queued items.
func (h bridge[T]) CountAsQueued(items []*Ticket[T], isQueued bool) {
	h.b.mu.Lock()
	defer h.b.mu.Unlock()
	for _, t := range items {
		h.b.extendLimit(t)
		t.countsAsQueued = isQueued
	}
}

// Deadlines returns the earliest and the latest deadline of items in flight.
func (h bridge[T]) Deadlines(items []*Ticket[T]) (first, last time.Time) {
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
func (h bridge[T]) HasTime(t *Ticket[T]) bool {
	h.b.mu.Lock()
	defer h.b.mu.Unlock()
	return !h.b.shouldDrop(t, time.Now())
}

// MovedAt returns when the queue last moved while t waited in it, or waited for room. If t is nil,
// MovedAt returns when the queue last moved at all.
func (h bridge[T]) MovedAt(t *Ticket[T]) time.Time {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	if t == nil || t.state == fresh || t.waitsForTurn() {
		return b.lastAnswer
	}
	return earlier(b.limitBegan(t), b.lastAnswer)
}

// Backlog returns nil unless the queue moves, and waiting in it takes a good part of the limit.
func (h bridge[T]) Backlog() *overload.Backlog {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	isMoving := time.Since(b.lastAnswer) < min(overload.LongWait, b.cfg.Limit)
	isLong := b.backlog.Delay > min(overload.LongWait, b.cfg.Limit/6)
	if !isMoving || !isLong {
		return nil
	}
	return new(b.backlog)
}

// Depth returns the number of pending items and the age of the oldest.
func (h bridge[T]) Depth() overload.Depth {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.pending.head == nil {
		return overload.Depth{}
	}
	return overload.Depth{Length: b.pending.len, Age: time.Since(b.acceptedAt(b.pending.head))}
}
