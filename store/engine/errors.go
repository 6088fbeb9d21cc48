package engine

import (
	"errors"
	"fmt"
	"strings"
)

// These are the three outcomes of a failure. Every error from [Engine.Exec] matches exactly one of
// them in errors.Is. Errors from [Engine.Query] always match [ErrNotApplied].
var (
	// ErrNotApplied means that the statements had no effect, and never will.
	ErrNotApplied = errors.New("not applied")
	// ErrApplied means that the statements took effect, but their results were lost.
	ErrApplied = errors.New("applied, results lost")
	// ErrOutcomeUnknown means that the statements may have taken effect, or may still do so.
	ErrOutcomeUnknown = errors.New("outcome unknown")
)

// These are the reasons for a failure. Test for them with errors.Is. A reason does not tell you
// whether the statements were applied: use [OutcomeOf] for that.
var (
	// ErrUnavailable means that the database is unreachable or has no leader, or that its file
	// stayed locked beyond the timeout. A later retry may succeed.
	ErrUnavailable = errors.New("database unavailable")
	// ErrNoLeader means that the cluster is reachable, but has no leader. The error also matches
	// ErrUnavailable.
	ErrNoLeader = errors.New("no leader")
	// ErrUnauthorized means that the database rejected the credentials, or denied permission.
	ErrUnauthorized = errors.New("unauthorized")
	// ErrInsecure means that the TLS connection could not be verified, or that the server does not
	// support TLS. Engines never fall back to plain text.
	ErrInsecure = errors.New("TLS failure")
	// ErrProtocol means that a response violated the database's protocol.
	ErrProtocol = errors.New("protocol violation")
	// ErrTooLarge means that a request or response exceeded a limit.
	ErrTooLarge = errors.New("too large")
	// ErrFull means that the database has run out of disk space or quota.
	ErrFull = errors.New("database full")
	// ErrReadOnly means that the database does not accept writes.
	ErrReadOnly = errors.New("database is read-only")
	// ErrLocked means that a statement timed out waiting for another transaction's lock. The error
	// also matches ErrUnavailable.
	ErrLocked error = transient("another transaction holds what this one needs")
	// ErrInterrupted means that the database cancelled a statement, because it timed out or at an
	// administrator's request. The error also matches ErrUnavailable.
	ErrInterrupted error = transient("the database broke off a statement")
	// ErrSchema means that the tables are unusable, for example because a newer release created
	// them.
	ErrSchema = errors.New("unusable schema")
	// ErrClosed means that the engine is closed.
	ErrClosed = errors.New("the store is closed")
)

// transient is a reason that matches ErrUnavailable too: trying again later may
// help.
type transient string

func (t transient) Error() string { return string(t) }

// Is reports whether target is ErrUnavailable.
func (transient) Is(target error) bool { return target == ErrUnavailable }

// HeldUp reports whether err means that a request was not applied because one of its statements
// took too long ([ErrLocked] or [ErrInterrupted]). You can then resend the request's other
// statements without the slow one, and they may succeed immediately.
func HeldUp(err error) bool {
	return OutcomeOf(err) == NotApplied && (errors.Is(err, ErrLocked) || errors.Is(err, ErrInterrupted))
}

// Outcome tells whether the statements of a failed request took effect.
type Outcome uint8

// These are the possible outcomes. Unknown is the zero value, so that an unclassified error is
// never mistaken for a definite one.
const (
	Unknown Outcome = iota
	NotApplied
	Applied
)

// String returns "not applied", "applied, results lost" or "outcome unknown".
func (o Outcome) String() string {
	switch o {
	case NotApplied:
		return ErrNotApplied.Error()
	case Applied:
		return ErrApplied.Error()
	}
	return ErrOutcomeUnknown.Error()
}

func (o Outcome) sentinel() error {
	switch o {
	case NotApplied:
		return ErrNotApplied
	case Applied:
		return ErrApplied
	}
	return ErrOutcomeUnknown
}

// Error is the error that engines return. It tells why an operation failed, and whether its
// statements took effect. In errors.Is, it matches Reason, Err and, depending on Outcome, one of
// [ErrNotApplied], [ErrApplied] and [ErrOutcomeUnknown]. It never contains credentials.
type Error struct {
	// Op is the operation that failed, such as "exec", "query", "define", "ping" or "connect".
	Op string
	// Outcome tells whether the statements took effect.
	Outcome Outcome
	// Reason is the category of the failure: one of this package's errors, such as [ErrUnavailable]
	// or [ErrFull], or nil.
	Reason error
	// Err is the underlying error, or nil.
	Err error
}

// Error describes the operation and the cause. It includes the outcome unless that is NotApplied.
func (e *Error) Error() string {
	var b strings.Builder
	b.WriteString(e.Op)
	if e.Reason != nil {
		b.WriteString(": ")
		b.WriteString(e.Reason.Error())
	}
	if e.Err != nil {
		b.WriteString(": ")
		b.WriteString(e.Err.Error())
	}
	if e.Outcome != NotApplied {
		b.WriteString(" (")
		b.WriteString(e.Outcome.String())
		b.WriteString(")")
	}
	return b.String()
}

// Unwrap returns the errors that e matches in errors.Is: the sentinel error for its Outcome, such
// as [ErrNotApplied], and its Reason and Err.
func (e *Error) Unwrap() []error {
	errs := make([]error, 0, 3)
	errs = append(errs, e.Outcome.sentinel())
	if e.Reason != nil {
		errs = append(errs, e.Reason)
	}
	if e.Err != nil {
		errs = append(errs, e.Err)
	}
	return errs
}

// OutcomeOf returns the outcome of the request that returned err. It returns Applied for nil, and
// Unknown for an error that no engine has classified.
func OutcomeOf(err error) Outcome {
	switch {
	case err == nil:
		return Applied
	case errors.Is(err, ErrOutcomeUnknown):
		return Unknown
	case errors.Is(err, ErrApplied):
		return Applied
	case errors.Is(err, ErrNotApplied):
		return NotApplied
	}
	return Unknown
}

// StatementError reports that the database rejected a statement, for example because of a
// constraint, a syntax error or a missing table. It is wrapped in an [*Error] with the outcome
// NotApplied.
type StatementError struct {
	// Index is the position of the rejected statement among those that the caller passed, counting
	// from 0.
	Index int
	// Message is the database's error message.
	Message string
	// Miscounted reports that the statement was valid, but did not change the number of rows in
	// [Statement.Expect].
	Miscounted bool
}

// Error returns a message that identifies the rejected statement and includes the database's error.
func (e *StatementError) Error() string {
	return fmt.Sprintf("statement %d: %s", e.Index, e.Message)
}
