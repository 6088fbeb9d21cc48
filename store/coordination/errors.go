package coordination

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/store/engine"
)

// Errors of this package, for errors.Is. They come inside an [*Error], which names the
// operation. A failure of the database also matches [engine.ErrNotApplied],
// [engine.ErrApplied] or [engine.ErrOutcomeUnknown].
var (
	// ErrNotHeld: it was released before, or never held.
	ErrNotHeld = errors.New("not held")
	// ErrLost: the lease ended before the holder renewed or released it. It matches
	// ErrNotHeld too.
	ErrLost error = &kindError{"lost", []error{ErrNotHeld}}
	// ErrWouldBlock: another holds it, and the call does not wait.
	ErrWouldBlock = errors.New("would block")
	// ErrTimeout: another held it until the context's deadline. It matches ErrWouldBlock
	// and [context.DeadlineExceeded] too.
	ErrTimeout error = &kindError{"timed out", []error{ErrWouldBlock, context.DeadlineExceeded}}
	// ErrReentrant: the same object holds it already, or waits for it. Nothing was sent.
	ErrReentrant = errors.New("already in use by the same object")
	// ErrUpgrade: a read lock cannot become a write lock. Nothing was sent.
	ErrUpgrade = errors.New("a read lock cannot become a write lock")
	// ErrInvalidName: see [NameError]. Nothing was sent.
	ErrInvalidName = errors.New("invalid name")
	// ErrInvalid: an argument or option was refused. Nothing was sent. The error is an
	// [*InvalidError] or a [*NameError].
	ErrInvalid = engine.ErrInvalid
	// ErrClosed: the provider, or its engine, is closed.
	ErrClosed = engine.ErrClosed
)

// kindError is a sentinel that is a special case of others.
type kindError struct {
	text string
	of   []error
}

func (e *kindError) Error() string { return e.text }

func (e *kindError) Unwrap() []error { return e.of }

// Error names the operation that failed, and its object. It matches all that Err does.
type Error struct {
	// Op is what was being done, such as "acquire lock".
	Op string
	// Name is the name of the lock, election, schedule, cache or limiter.
	Name string
	// Err is why it failed.
	Err error
}

// Error returns the operation, the name and the cause.
func (e *Error) Error() string { return fmt.Sprintf("%s %q: %v", e.Op, e.Name, e.Err) }

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Err }

// InvalidError names the input that was refused, and why. It matches [ErrInvalid].
type InvalidError = engine.InvalidError

func invalid(field, reason string) error { return &InvalidError{Field: field, Reason: reason} }

// unsent is the failure of a request that was never sent.
func unsent(err error) error {
	return &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: err}
}

// doubtful returns the failure of a request that was sent before without an answer: then the
// outcome is unknown, whatever the last attempt met.
func doubtful(err error) error {
	if engine.OutcomeOf(err) != engine.NotApplied {
		return err
	}
	if e, ok := err.(*Error); ok {
		return &Error{e.Op, e.Name, doubtful(e.Err)}
	}
	said := &engine.Error{Op: "exec", Outcome: engine.Unknown, Err: err}
	if e, ok := errors.AsType[*engine.Error](err); ok {
		said.Op, said.Reason, said.Err = e.Op, e.Reason, e.Err
	}
	if errors.Is(said.Err, engine.ErrNotApplied) {
		said.Err = errors.New(said.Err.Error())
	}
	return said
}

// passing reports whether the same request may succeed later: the database is
// unavailable for now, or the outcome is unknown.
func passing(err error) bool {
	if err == nil || errors.Is(err, ErrClosed) {
		return false
	}
	return errors.Is(err, engine.ErrUnavailable) || engine.OutcomeOf(err) != engine.NotApplied
}
