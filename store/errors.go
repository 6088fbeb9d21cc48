package store

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/quorate/quorate/store/engine"
)

// These are the store's errors. Test for them with errors.Is. If a write's error matches
// ErrOutcomeUnknown, the write may have been applied. After any other error, it was not.
var (
	// ErrConflict means that the execution has changed since it was loaded. The error is a
	// [*ConflictError].
	ErrConflict = errors.New("conflict")
	// ErrGone means that the execution is unchanged, but a timer or an inbox event that the commit
	// handles no longer exists, or that its [Commit.ProcessedEvent] is already recorded. The
	// error also matches ErrConflict.
	ErrGone = errors.New("already handled, or withdrawn")
	// ErrNotFound means that the execution does not exist. The error is a [*NotFoundError].
	ErrNotFound = errors.New("not found")
	// ErrInvalid means that the input was rejected, and nothing was written. The error is an
	// [*InvalidError].
	ErrInvalid = engine.ErrInvalid
	// ErrTooLarge means that the input exceeds a limit: see [Limits].
	ErrTooLarge = engine.ErrTooLarge
	// ErrOutcomeUnknown means that a write was sent, but no definite response arrived. The write
	// may have been applied, or may still be. For a commit, the error is an [*UnknownError], with
	// which [Store.Settle] or [Store.Resolve] can determine the outcome.
	ErrOutcomeUnknown = engine.ErrOutcomeUnknown
	// ErrUnavailable means that the database is unreachable or has no leader.
	ErrUnavailable = engine.ErrUnavailable
	// ErrOverloaded means that the queue of the asynchronous store (package actor) is full. Nothing
	// was sent.
	ErrOverloaded = errors.New("overloaded")
	// ErrClosed means that the store is closed. Nothing was written.
	ErrClosed = engine.ErrClosed
	// ErrSchema means that the tables are unusable, for example because a newer release created
	// them.
	ErrSchema = engine.ErrSchema
)

// NoVersion is the version that [ConflictError] and [UnknownError] report for a missing execution.
const NoVersion int64 = -1

// ConflictError reports that a commit wrote nothing because the stored execution was not in the
// expected state. It matches [ErrConflict].
type ConflictError struct {
	// ID is the execution's id.
	ID string
	// Expected is the version that the commit was based on, or 0 if it tried to create the
	// execution.
	Expected int64
	// Found is the stored version, or [NoVersion] if the execution does not exist.
	//
	// Found can equal Expected. For example, you build a commit on a pending commit that should
	// write version 5 (see [Write.Next]), but another writer stores its own version 5 first.
	Found int64

	token, definition string // of the row at version Found, if it was read
	isFleetWork       bool   // that row belongs to a job or workflow, and the commit would create a typed record
	mayHaveExpired    bool   // that row has an expiry, which nobody has compared with the clock
	gone              bool
}

// Error describes the conflict.
func (e *ConflictError) Error() string {
	switch {
	case e.gone:
		return fmt.Sprintf("execution %q: conflict: the commit's event or timer has already been handled, or was withdrawn", e.ID)
	case e.Found == NoVersion:
		return fmt.Sprintf("execution %q: conflict: expected version %d, found none", e.ID, e.Expected)
	case e.Expected == 0:
		return fmt.Sprintf("execution %q: conflict: expected none, found version %d", e.ID, e.Found)
	case e.Found == e.Expected:
		return fmt.Sprintf("execution %q: conflict: version %d is another commit's", e.ID, e.Found)
	}
	return fmt.Sprintf("execution %q: conflict: expected version %d, found %d", e.ID, e.Expected, e.Found)
}

// Is reports whether target is ErrConflict. It also matches ErrGone if a missing timer or event
// caused the conflict.
func (e *ConflictError) Is(target error) bool {
	return target == ErrConflict || e.gone && target == ErrGone
}

// NotFoundError reports that no execution has the given id. It matches [ErrNotFound]. ID is empty after a lookup by a key.
type NotFoundError struct{ ID string }

// Error returns a message with the id of the missing execution.
func (e *NotFoundError) Error() string {
	if e.ID == "" {
		return "record with this key: not found"
	}
	return fmt.Sprintf("execution %q: not found", e.ID)
}

// Is reports whether target is ErrNotFound.
func (e *NotFoundError) Is(target error) bool { return target == ErrNotFound }

// InvalidError describes input that was rejected without any effect. It matches [ErrInvalid],
// and also [ErrTooLarge] if a limit was exceeded.
type InvalidError = engine.InvalidError

// ErrInvalidData matches every [*InvalidDataError] in errors.Is.
var ErrInvalidData = errors.New("store: invalid data")

// InvalidDataError reports JSON that cannot be decoded as an [Execution], [Event], [Child],
// [Object] or [List].
type InvalidDataError struct {
	// ID identifies the invalid row or document. It is empty if there is no id.
	ID string
	// Reason says what is wrong and where. It never quotes the data.
	Reason string
}

// Error returns a message that says which data is invalid, and why.
func (e *InvalidDataError) Error() string {
	if e.ID == "" {
		return ErrInvalidData.Error() + ": " + e.Reason
	}
	return ErrInvalidData.Error() + " of " + strconv.Quote(e.ID) + ": " + e.Reason
}

// Unwrap returns [ErrInvalidData].
func (e *InvalidDataError) Unwrap() error { return ErrInvalidData }
