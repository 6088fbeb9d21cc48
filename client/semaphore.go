package client

import (
	"context"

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

func (s semaphore) release() { <-s }
