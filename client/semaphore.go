package client

import (
	"context"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store/engine"
)

// semaphore is a counting semaphore. A send takes a slot.
type semaphore chan struct{}

// acquire waits for a free slot. It fails if ctx ends or the engine is closed first.
func (s semaphore) acquire(ctx context.Context, closed <-chan struct{}) error {
	select {
	case s <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-closed:
		return engine.ErrClosed
	}
}

// tryAcquire takes a slot if one is free.
func (s semaphore) tryAcquire() bool {
	select {
	case s <- struct{}{}:
		return true
	default:
		return false
	}
}

func (s semaphore) release() { <-s }

// callQueues separates lease renewals from other calls in front of a scarce resource. Only the head of each queue waits
// for the resource. So the two kinds alternate, and a backlog of one kind does not delay the other.
type callQueues struct{ renewals, others semaphore }

func newCallQueues() callQueues {
	return callQueues{renewals: make(semaphore, 1), others: make(semaphore, 1)}
}

// of returns the queue for the call with this context. The call that holds the semaphore is the queue's head.
func (q callQueues) of(ctx context.Context) semaphore {
	if enginectx.Renewal.In(ctx) {
		return q.renewals
	}
	return q.others
}
