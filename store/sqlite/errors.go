package sqlite

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"syscall"
	"time"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/store/engine"
)

// errBusy replaces SQLite's "database is locked", which does not say how long the wait
// was.
type errBusy struct{ waited time.Duration }

func (e *errBusy) Error() string {
	return fmt.Sprintf("another connection kept the database file locked for %v", e.waited.Round(time.Millisecond))
}

// isBusy reports whether err says that another connection is in the way, so that
// trying again may work. PROTOCOL is SQLite's answer when it lost the race for a read
// lock too often.
func isBusy(err error) bool {
	switch codeOf(err) {
	case sqlite3.BUSY, sqlite3.LOCKED, sqlite3.PROTOCOL:
		return true
	}
	return false
}

// codeOf returns the primary result code of err, or 0 if SQLite did not make it.
func codeOf(err error) sqlite3.ErrorCode {
	if code, ok := errors.AsType[sqlite3.ErrorCode](err); ok {
		return code
	}
	return 0
}

// reasonOf returns the reason, or nil, of a failure that SQLite reported, and whether
// the statement itself is at fault.
func reasonOf(err error) (reason error, ofStatement bool) {
	switch codeOf(err) {
	case sqlite3.ERROR, sqlite3.CONSTRAINT, sqlite3.MISMATCH, sqlite3.RANGE, sqlite3.AUTH, sqlite3.MISUSE, sqlite3.SCHEMA, sqlite3.ABORT:
		return nil, true
	case sqlite3.TOOBIG:
		return engine.ErrTooLarge, true
	case sqlite3.FULL:
		return engine.ErrFull, false
	case sqlite3.READONLY, sqlite3.PERM:
		return engine.ErrReadOnly, false
	case sqlite3.NOTADB, sqlite3.CORRUPT:
		return engine.ErrProtocol, false
	case sqlite3.IOERR, sqlite3.CANTOPEN:
		switch {
		case isFull(err), errors.Is(err, sqlite3.IOERR_SHMSIZE):
			return engine.ErrFull, false
		case errors.Is(err, fs.ErrPermission), errors.Is(err, syscall.EROFS):
			return engine.ErrReadOnly, false
		}
	}
	return engine.ErrUnavailable, false
}

// message returns SQLite's text without the library's prefix.
func message(err error) string {
	return strings.TrimPrefix(err.Error(), "sqlite3: ")
}

// failure builds the error of statement index (negative: of the transaction around the
// statements) that failed with err. Nothing was applied.
func failure(op string, index int, err error) *engine.Error {
	fail := &engine.Error{Op: op, Outcome: engine.NotApplied, Err: err}
	var own refusal
	var large *errResponse
	switch {
	case err == errMiscounted:
		fail.Err = &engine.StatementError{Index: index, Message: err.Error(), Miscounted: true}
	case errors.As(err, &own):
		fail.Err = &engine.StatementError{Index: max(index, 0), Message: string(own)}
	case errors.As(err, &large):
		fail.Reason = engine.ErrTooLarge
	case errors.Is(err, ErrMoved):
		fail.Reason = engine.ErrUnavailable
	default:
		reason, ofStatement := reasonOf(err)
		fail.Reason = reason
		if ofStatement && index >= 0 {
			fail.Err = &engine.StatementError{Index: index, Message: withCure(message(err))}
		}
	}
	return fail
}

// errMiscounted says that a statement changed another number of rows than it had to.
var errMiscounted = errors.New("the statement changed another number of rows than expected")

// errResponse says that the rows of one call exceed WithMaxResponse.
type errResponse struct{ limit int64 }

func (e *errResponse) Error() string {
	return fmt.Sprintf("the rows take more than %d bytes", e.limit)
}

// busy builds the error of an operation that waited for a locked file for too long.
func (e *Engine) busy(op string, waited time.Duration) *engine.Error {
	var err error = &errBusy{waited}
	if e.info != nil && lockedByOtherDriver(e.info) {
		err = fmt.Errorf("%w: %w", err, errOtherDriver)
	}
	return &engine.Error{Op: op, Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: err}
}

// readOnly builds the error of a write to a database that was opened for reading only.
func readOnly(op string) *engine.Error {
	return &engine.Error{Op: op, Outcome: engine.NotApplied, Reason: engine.ErrReadOnly}
}

// closed builds the error of an operation on a closed engine.
func closed(op string) *engine.Error {
	return &engine.Error{Op: op, Outcome: engine.NotApplied, Reason: engine.ErrClosed}
}

// ended builds the error of an operation whose context ended before it had any effect.
func ended(op string, ctx context.Context) *engine.Error {
	return &engine.Error{Op: op, Outcome: engine.NotApplied, Err: ctx.Err()}
}

// errPanic is a panic of the SQLite library, caught before it could leave a lock behind.
// The library panics when a connection's memory is exhausted.
type errPanic struct{ value any }

func (e *errPanic) outOfMemory() bool {
	err, ok := e.value.(error)
	return ok && strings.Contains(err.Error(), "out of memory")
}

func (e *errPanic) Error() string {
	if e.outOfMemory() {
		return "SQLite needs more memory than a connection may have"
	}
	return fmt.Sprintf("sqlite panicked: %v", e.value)
}

// panicked builds the error of an operation that ended in a panic.
func panicked(op string, outcome engine.Outcome, value any) *engine.Error {
	err := &errPanic{value}
	reason := engine.ErrUnavailable
	if err.outOfMemory() {
		reason = engine.ErrTooLarge
	}
	return &engine.Error{Op: op, Outcome: outcome, Reason: reason, Err: err}
}
