package coordination

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/store/engine"
)

// These are the package's errors. Test for them with errors.Is, because they are wrapped in an
// [*Error] that names the operation. A database failure also matches [engine.ErrNotApplied],
// [engine.ErrApplied] or [engine.ErrOutcomeUnknown].
var (
	// ErrNotHeld means that the lock or leadership has been released, or was never held.
	ErrNotHeld = errors.New("not held")
	// ErrLost means that the lease expired before its holder renewed or released it. It also
	// matches ErrNotHeld.
	ErrLost error = &kindError{"lost", []error{ErrNotHeld}}
	// ErrWouldBlock means that a non-blocking call found the lock taken.
	ErrWouldBlock = errors.New("would block")
	// ErrTimeout means that the lock was still taken at the context's deadline. It also matches
	// ErrWouldBlock and [context.DeadlineExceeded].
	ErrTimeout error = &kindError{"timed out", []error{ErrWouldBlock, context.DeadlineExceeded}}
	// ErrReentrant means that the same [Lock] or [RWLock] value already holds or awaits the lock,
	// or that the same [Election], [Runner] or [Slots] value is already running. Nothing was sent.
	ErrReentrant = errors.New("already in use by the same object")
	// ErrUpgrade means that the holder of a read lock asked for the write lock. Nothing was sent.
	ErrUpgrade = errors.New("a read lock cannot become a write lock")
	// ErrInvalidName means that a name breaks the package's rules: see [NameError]. Nothing was
	// sent.
	ErrInvalidName = errors.New("invalid name")
	// ErrInvalid means that an argument or option was rejected. Nothing was sent. The error is an
	// [*InvalidError] or a [*NameError].
	ErrInvalid = engine.ErrInvalid
	// ErrClosed means that the provider or its engine is closed.
	ErrClosed = engine.ErrClosed
)

// kindError is a sentinel that is a special case of others.
type kindError struct {
	text string
	of   []error
}

func (e *kindError) Error() string { return e.text }

func (e *kindError) Unwrap() []error { return e.of }

// Error wraps the cause of a failure with the operation and the name that it concerns.
type Error struct {
	// Op is the operation that failed, such as "acquire lock".
	Op string
	// Name is the name of the lock, election, schedule, cache or limiter.
	Name string
	// Err is the underlying error.
	Err error
}

// Error returns a message with the failed operation, the name of the lock or other object, and the
// cause.
func (e *Error) Error() string { return fmt.Sprintf("%s %q: %v", e.Op, e.Name, e.Err) }

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Err }

// InvalidError names the input that was refused, and why. It matches [ErrInvalid].
type InvalidError = engine.InvalidError

func invalid(field, reason string) error { return &InvalidError{Field: field, Reason: reason} }

// unsent returns the error for a request that was never sent.
func unsent(err error) error {
	return &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: err}
}

// asUnknownOutcome changes an error's outcome from not applied to unknown, and returns other errors unchanged. Use it
// if an earlier attempt got no response, because that attempt may have been applied whatever happened to the last one.
func asUnknownOutcome(err error) error {
	if engine.OutcomeOf(err) != engine.NotApplied {
		return err
	}
	if e, ok := err.(*Error); ok {
		return &Error{e.Op, e.Name, asUnknownOutcome(e.Err)}
	}
	unknown := &engine.Error{Op: "exec", Outcome: engine.Unknown, Err: err}
	if e, ok := errors.AsType[*engine.Error](err); ok {
		unknown.Op, unknown.Reason, unknown.Err = e.Op, e.Reason, e.Err
	}
	if errors.Is(unknown.Err, engine.ErrNotApplied) {
		unknown.Err = errors.New(unknown.Err.Error())
	}
	return unknown
}

// isTransient reports whether the same request may succeed later, because the database is temporarily unavailable or
// the outcome is unknown.
func isTransient(err error) bool {
	if err == nil || errors.Is(err, ErrClosed) || errors.Is(err, failure.ErrRowsMissing) {
		return false
	}
	return errors.Is(err, engine.ErrUnavailable) || engine.OutcomeOf(err) != engine.NotApplied
}
