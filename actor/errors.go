package actor

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Errors that futures return. Test for them with [errors.Is].
var (
	// ErrPending means that the context of Await ended while the operation was still in progress. For a write,
	// the error also matches [store.ErrOutcomeUnknown], because the write may still be applied.
	ErrPending = errors.New("still pending")
	// ErrCancelled means that [Future.Cancel] withdrew the operation. A cancelled write was never sent.
	ErrCancelled = errors.New("cancelled")
)

// PanicError reports a panic in code that ran for an operation, such as an engine or the function passed to
// [Store.Update]. A PanicError is wrapped in another error, which tells whether the operation may have been applied.
type PanicError struct {
	// Value is what was passed to panic; nil if the goroutine was ended by
	// runtime.Goexit.
	Value any
	// Stack is the stack trace of a panic in an update function, a record's JSON method, a handler or a publisher.
	// It is nil for panics in other code.
	Stack []byte
}

// Error formats the panic's value.
func (e *PanicError) Error() string {
	if e.Value == nil {
		return "the goroutine was ended by runtime.Goexit"
	}
	return fmt.Sprintf("panic: %v", e.Value)
}

// All errors for an expired time limit match context.DeadlineExceeded.
var (
	errQueuedTooLong = fmt.Errorf("%w: the store's time limit passed while it was queued: %w", store.ErrUnavailable, context.DeadlineExceeded)
	errReadOverdue   = fmt.Errorf("%w: the store's time limit for a read passed: %w", store.ErrUnavailable, context.DeadlineExceeded)
	errUpdateOverdue = fmt.Errorf("the store's time limit for an update passed: %w", context.DeadlineExceeded)
	errWriteOverdue  = fmt.Errorf("the store's time limit for a write passed: %w", context.DeadlineExceeded)
)

// notApplied is the error of an operation that had no effect and never will.
func notApplied(op string, err error) error {
	return &engine.Error{Op: op, Outcome: engine.NotApplied, Err: inStoreTerms(err)}
}

// inStoreTerms replaces the batcher's errors with those that the store documents.
func inStoreTerms(err error) error {
	switch {
	case errors.Is(err, batcher.ErrFull):
		return store.ErrOverloaded
	case errors.Is(err, batcher.ErrClosed):
		return store.ErrClosed
	}
	return err
}

// troubleFunc returns the reason why operations are delayed, or nil if none is known.
type troubleFunc func() error

func troubleOf(eng engine.Engine) troubleFunc {
	if t, ok := eng.(engine.Troubled); ok {
		return t.Trouble
	}
	return noTrouble
}

func noTrouble() error { return nil }

// explain appends the reason for the delay to err, if one is known.
func (t troubleFunc) explain(err error) error {
	if why := t(); why != nil {
		return fmt.Errorf("%w; %w", err, why)
	}
	return err
}
