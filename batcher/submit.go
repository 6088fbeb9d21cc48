package batcher

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
)

// Submit adds t to the queue, and returns without waiting for the flush. If the queue is full, it
// blocks until there is room or ctx ends.
//
// The error is [ErrClosed] or [ErrWithdrawn], or matches the context's error and cause. After an
// error, the item is passed to neither Flush nor Drop.
func (b *Batcher[T]) Submit(ctx context.Context, t *Ticket[T]) error {
	if ctx.Err() != nil {
		return notAdmitted(ctx)
	}
	b.mu.Lock()
	if b.closed {
		b.mu.Unlock()
		return ErrClosed
	}
	if b.admission.tryAcquire(t.Size, b.sizeClassOf(t)) {
		return b.insert(t)
	}
	w := b.admission.enqueue(t.Size, b.sizeClassOf(t))
	b.mu.Unlock()
	select {
	case <-w.decided:
		b.mu.Lock()
	case <-ctx.Done():
		b.mu.Lock()
		if !w.isDecided { // Otherwise the decision came at the same moment, and it stands.
			b.admission.abandon(w)
			b.stats.Rejected++
			b.mu.Unlock()
			return notAdmitted(ctx)
		}
	}
	if w.refused {
		b.mu.Unlock()
		return ErrClosed
	}
	if b.closed {
		// Room was granted just before Close. Close does not wait for this caller, so the item must be
		// refused.
		b.admission.release(t.Size, b.sizeClassOf(t))
		b.mu.Unlock()
		return ErrClosed
	}
	return b.insert(t)
}

func notAdmitted(ctx context.Context) error {
	return fmt.Errorf("batcher: not admitted: %w", retry.Ended(ctx))
}

// TrySubmit is like [Batcher.Submit], but never blocks. It returns [ErrFull] if the queue is full.
func (b *Batcher[T]) TrySubmit(t *Ticket[T]) error {
	b.mu.Lock()
	if b.closed {
		b.mu.Unlock()
		return ErrClosed
	}
	if !b.admission.tryAcquire(t.Size, b.sizeClassOf(t)) {
		b.stats.Rejected++
		b.mu.Unlock()
		return ErrFull
	}
	return b.insert(t)
}

// insert queues an admitted item. It is called with the lock held and releases
// it.
func (b *Batcher[T]) insert(t *Ticket[T]) error {
	if t.state != fresh || t.Size < 0 {
		withdrawn := t.state == withdrawnEarly
		b.admission.release(t.Size, b.sizeClassOf(t))
		b.mu.Unlock()
		switch {
		case withdrawn:
			return ErrWithdrawn
		case t.Size < 0:
			panic("batcher: ticket of negative size")
		}
		panic("batcher: ticket submitted twice")
	}
	b.addPending(t)
	if t.Key == "" {
		b.makeReady(t)
	} else if last := b.newestByKey[t.Key]; last == nil {
		b.newestByKey[t.Key] = t
		b.makeReady(t)
	} else {
		t.state = blocked
		t.links[byKey].prev, last.links[byKey].next = last, t
		b.newestByKey[t.Key] = t
	}
	b.wakeGatherers()
	b.startWorkers()
	b.mu.Unlock()
	return nil
}

// addPending makes an admitted item pending, and begins its time limit.
func (b *Batcher[T]) addPending(t *Ticket[T]) {
	b.pending.push(t)
	if b.cfg.Limit > 0 {
		t.deadline = time.Now().Add(b.cfg.Limit)
		b.armExpiry(t.deadline)
	}
}

func (b *Batcher[T]) makeReady(t *Ticket[T]) {
	t.state = ready
	b.classes[b.classOf(t)].queue.push(t)
}

// Withdraw removes t from the queue, and passes it to Drop with err. It returns true if t will
// never be flushed, even if t had been dropped earlier. It returns false if t has already been
// passed to Flush.
//
// If t has not entered the queue yet, for example because [Batcher.Submit] is waiting for room,
// Withdraw returns true and does not call Drop. The submission is not interrupted, but fails with
// [ErrWithdrawn] once there is room.
func (b *Batcher[T]) Withdraw(t *Ticket[T], err error) bool {
	if b.withdraw(t, err) {
		return true
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if t.state == fresh {
		t.state = withdrawnEarly
	}
	return t.state == dropped || t.state == withdrawnEarly
}

// withdraw drops t if it is queued, and reports whether it was.
func (b *Batcher[T]) withdraw(t *Ticket[T], err error) bool {
	b.mu.Lock()
	if t.state != ready && t.state != blocked {
		b.mu.Unlock()
		return false
	}
	b.callbackRounds++
	b.drop(t)
	b.startWorkers()
	b.mu.Unlock()
	if b.cfg.Drop != nil {
		b.cfg.Drop(t, err)
	}
	b.endCallbackRound()
	return true
}

// drop removes an item that will never be flushed. The caller calls Drop.
func (b *Batcher[T]) drop(t *Ticket[T]) {
	b.remove(t)
	t.state = dropped
	b.stats.Dropped++
}

// remove ends the pending state of a flushed or dropped item. It releases the item's room, and makes
// the next item of its key ready.
func (b *Batcher[T]) remove(t *Ticket[T]) {
	if t.state == ready {
		b.classes[b.classOf(t)].queue.remove(t)
	}
	if t.Key != "" {
		switch prev, next := t.unlink(byKey); {
		case next == nil && prev == nil:
			delete(b.newestByKey, t.Key)
		case next == nil:
			b.newestByKey[t.Key] = prev
		case prev == nil && next.state == blocked:
			b.makeReady(next)
		}
	}
	b.pending.remove(t)
	t.state = flushed
	b.admission.release(t.Size, b.sizeClassOf(t))
	b.checkIdle()
}
