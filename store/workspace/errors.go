package workspace

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// These are the package's errors. Test for them with errors.Is. If a write's error matches
// ErrOutcomeUnknown, the write may have been applied. After any other error, it was not.
var (
	// ErrDuplicate means that the log already has an event with the same id. The error is a
	// [*DuplicateError].
	ErrDuplicate = errors.New("already in the log")
	// ErrMismatch means that the log has an event with the same id but different content. The error
	// is a [*DuplicateError], and also matches ErrDuplicate.
	ErrMismatch = errors.New("the event in the log differs")
	// ErrConflict means that a transaction conflicted with other writes in every attempt. The error
	// is a [*ConflictError]. It occurs only on engines without interactive transactions, such as
	// rqlite.
	ErrConflict = store.ErrConflict
	// ErrErased means that [Store.Erase] has deleted the workspace since a subscription or consumer
	// began. Writes fail with it while the erasure has not finished.
	ErrErased = errors.New("the workspace was erased")
	// ErrInvalid means that the input was rejected before anything was sent. The error is an
	// [*engine.InvalidError].
	ErrInvalid = engine.ErrInvalid
	// ErrNested means that the call was made inside one of this store's transactions, where it
	// would deadlock.
	ErrNested = errors.New("called within a transaction")
	// ErrTxDone means that a transaction was used after its function had returned.
	ErrTxDone = errors.New("the transaction is over")
	// ErrOutcomeUnknown means that a write was sent, but no definite response arrived. The write
	// may have been applied, or may still be. The error is an [*UnknownError].
	ErrOutcomeUnknown = engine.ErrOutcomeUnknown
	// ErrUnavailable means that the database is unreachable or has no leader.
	ErrUnavailable = engine.ErrUnavailable
	// ErrClosed means that the store or its engine is closed.
	ErrClosed = engine.ErrClosed
)

// DuplicateError reports that an append added nothing, because an id is already in the log or was
// passed twice. It matches [ErrDuplicate], and also [ErrMismatch] if the stored event has different
// content.
type DuplicateError struct {
	// ID is the event's id.
	ID string
	// Envelope is the event in the log, with its position. Its Seq is 0 if the id was
	// given twice, in one call or one transaction.
	Envelope Envelope
	// Same reports whether all entries of the append are in the log with the same content, so that
	// you can treat the error as success. If only some are there, it is false, and the others were
	// not stored.
	Same bool

	isPartial bool // the stored events are the same, but other entries are new
}

// duplicateError compares the records of an append with the stored events that have their ids. It
// names the first event that differs, or else the first.
func duplicateError(records []record, found []stored) *DuplicateError {
	byID := make(map[string]*stored, len(found))
	for i := range found {
		byID[found[i].ID] = &found[i]
	}
	var first *stored
	for i := range records {
		e := byID[records[i].entry.ID]
		if e != nil && !e.same(&records[i]) {
			return &DuplicateError{ID: e.ID, Envelope: e.Envelope}
		}
		first = cmp.Or(first, e)
	}
	first = cmp.Or(first, &found[0])
	isWhole := len(byID) == len(records)
	return &DuplicateError{ID: first.ID, Envelope: first.Envelope, Same: isWhole, isPartial: !isWhole}
}

// Error returns a message with the duplicate event's id and, if it is stored, its position in the
// log.
func (e *DuplicateError) Error() string {
	switch {
	case e.Envelope.Seq == 0:
		return fmt.Sprintf("event %q: given twice", e.ID)
	case e.Same:
		return fmt.Sprintf("event %q: already in the log at %d", e.ID, e.Envelope.Seq)
	case e.isPartial:
		return fmt.Sprintf("event %q: already in the log at %d, so the new entries of the same append were not stored", e.ID, e.Envelope.Seq)
	}
	return fmt.Sprintf("event %q: already in the log at %d, with other content", e.ID, e.Envelope.Seq)
}

// Is reports whether target is ErrDuplicate. ErrMismatch also matches if the stored event has the
// same id but different content.
func (e *DuplicateError) Is(target error) bool {
	differs := !e.Same && !e.isPartial && e.Envelope.Seq > 0
	return target == ErrDuplicate || target == ErrMismatch && differs
}

// ConflictError reports that a transaction wrote nothing, because each of its attempts conflicted
// with another write: see [WithAttempts]. It matches [ErrConflict].
type ConflictError struct {
	// Ref is the workspace.
	Ref Ref
	// Attempts is the number of times that [Store.Transact] ran the transaction's function.
	Attempts int
}

// Error describes the conflict.
func (e *ConflictError) Error() string {
	return fmt.Sprintf("workspace %v: conflict: other writes came first %d times", e.Ref, e.Attempts)
}

// Is reports whether target is ErrConflict.
func (e *ConflictError) Is(target error) bool { return target == ErrConflict }

// UnknownError says that a write was sent and that its outcome could not be learned. It
// matches [ErrOutcomeUnknown] and whatever Err wraps.
//
// After an append, retry with the same entries: any that were stored are reported as duplicates.
// After a transaction, pass the Commit field to [Store.Resolve] to look up the outcome.
type UnknownError struct {
	// Commit identifies the transaction's commit. It is zero for other writes.
	Commit CommitRef
	// Ref is the workspace.
	Ref Ref
	// Err is the failure that prevented a definite response.
	Err error
}

// Error returns a message that identifies the workspace, and says why the write's outcome is
// unknown.
func (e *UnknownError) Error() string {
	return fmt.Sprintf("workspace %v: outcome of the write is unknown: %v", e.Ref, e.Err)
}

// Unwrap returns ErrOutcomeUnknown and the cause.
func (e *UnknownError) Unwrap() []error { return []error{ErrOutcomeUnknown, failure.Why(e.Err)} }

func errProtocol(op string, outcome engine.Outcome, text string) error {
	return &engine.Error{Op: op, Outcome: outcome, Reason: engine.ErrProtocol, Err: errors.New(text)}
}

func errResults(op string, outcome engine.Outcome) error {
	return errProtocol(op, outcome, "number of results differs from number of statements")
}
