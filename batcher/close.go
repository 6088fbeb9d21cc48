package batcher

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/grace"
	"github.com/quorate/quorate/internal/base/retry"
)

// CloseError reports that [Batcher.Close] gave up while items were still pending. It
// matches the context's error and cause.
type CloseError struct {
	// Unsent is the number of queued items that were dropped with ErrClosed.
	Unsent int
	// InFlight is the number of items whose flush had not returned.
	InFlight int
	// Err wraps the context's error and cause.
	Err error
}

// Error reports how many items were pending, and why Close gave up.
func (e *CloseError) Error() string {
	return fmt.Sprintf("closed with %d items unsent and %d in flight: %v", e.Unsent, e.InFlight, e.Err)
}

// Unwrap returns Err.
func (e *CloseError) Unwrap() error { return e.Err }

// Close stops accepting items, and waits until all pending items have been flushed or dropped and
// all calls to Drop and Overdue have returned. Callers that are blocked in Submit get [ErrClosed].
//
// If ctx ends first, Close gives up: it drops the queued items with ErrClosed, cancels the context
// of the running flushes, and waits for them to return. It returns a [*CloseError] if any item was
// still pending. If ctx has ended before the call, Close waits for up to 10 s before it gives up.
// Repeated and concurrent calls wait in the same way.
func (b *Batcher[T]) Close(ctx context.Context) error {
	ctx, cancel := grace.ForClose(ctx, grace.Period)
	defer cancel()
	b.mu.Lock()
	b.closed = true
	b.admission.refuseWaiters()
	b.wakeGatherers()
	b.startWorkers() // Closing ends the reservation for small items, so a large batch may start now.
	idle := b.whenIdle()
	b.mu.Unlock()

	select {
	case <-idle:
		b.stopWorkers()
		return nil
	case <-ctx.Done():
	}

	b.mu.Lock()
	b.callbackRounds++
	var unsent []*Ticket[T]
	for t := b.pending.head; t != nil; t = t.links[byAge].next {
		if t.state != inFlight {
			unsent = append(unsent, t)
		}
	}
	// Dropping the newest first keeps blocked items from becoming ready.
	for i := len(unsent) - 1; i >= 0; i-- {
		b.drop(unsent[i])
	}
	left := &CloseError{Unsent: len(unsent), InFlight: b.flushingItems + b.detachedItems, Err: retry.Ended(ctx)}
	b.mu.Unlock()

	b.abort(ErrClosed)
	if b.cfg.Drop != nil {
		for _, t := range unsent {
			b.cfg.Drop(t, ErrClosed)
		}
	}
	b.endCallbackRound()
	<-idle
	b.stopWorkers()
	if left.Unsent == 0 && left.InFlight == 0 {
		return nil
	}
	return left
}

// whenIdle returns a channel that is closed when nothing is pending. It is
// called with the lock held, after closed was set.
func (b *Batcher[T]) whenIdle() <-chan struct{} {
	if b.idle == nil {
		b.idle = make(chan struct{})
	}
	idle := b.idle
	b.checkIdle()
	return idle
}

// checkIdle wakes the calls that wait for the batcher to be idle, if it is.
func (b *Batcher[T]) checkIdle() {
	if b.idle != nil && b.pending.len == 0 && b.callbackRounds == 0 {
		close(b.idle)
		b.idle = nil
	}
}

func (b *Batcher[T]) stopWorkers() {
	b.abort(ErrClosed)
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.hasQuit {
		b.hasQuit = true
		close(b.quit)
	}
	for _, t := range []*time.Timer{b.expiryTimer, b.gateTimer} {
		if t != nil {
			t.Stop()
		}
	}
}
