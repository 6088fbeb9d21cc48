package postgres

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"strings"
	"syscall"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/base/scrub"
	"github.com/quorate/quorate/store/engine"
)

// failure is why an attempt failed, and whether another one makes sense. Texts of the
// server in it are scrubbed.
type failure struct {
	outcome      engine.Outcome
	reason       error
	err          error
	code         string // the server's SQLSTATE, if it said one
	retry        retryPolicy
	isServerFull bool // a limit of the server, role or database allows no further connection
	// unknownLock tells that nothing points to another transaction as the holder of the lock that was waited for.
	mayBeTransientLock bool
	// unconfirmed tells that the server's synchronous standby has not answered.
	unconfirmed bool
	// overdue tells that the application's statements have missed their deadline: see limits.
	overdue bool
	// ofApplication tells that it is the failure of a statement of the application, or of a trigger that it has deferred.
	inApplication bool
	inBoundary    bool // it is that of a statement between two commits
	// undescribed tells that the server refused a statement when it was asked for the types of its parameters.
	inDescribe bool
}

// again says what to do after a failure that was not applied.
type retryPolicy uint8

const (
	noRetry           retryPolicy = iota
	retryAtOnce                   // another transaction was in the way: try again at once, a few times
	retryOnNewConn                // the connection or its statements were: take another one
	retryOnNewPrimary             // the server is no longer the primary: look for it, once
	retryWithBackoff              // the server cannot now: try again with pauses, until the time is up
)

// Error lets a failure to look at a new session pass as an error.
func (f *failure) Error() string { return f.toError("connect").Error() }

func (f *failure) toError(op string) error {
	return &engine.Error{Op: op, Outcome: f.outcome, Reason: f.reason, Err: f.err}
}

// refused builds the failure of statement index that the server answered with an
// error.
func refused(s *scrub.Scrubber, index int, e *pgconn.PgError) *failure {
	text := s.Text(message(e))
	f := &failure{outcome: engine.NotApplied, err: errors.New(text), code: e.Code}
	statement := func() *failure {
		f.err = &engine.StatementError{Index: index, Message: text}
		return f
	}
	class := ""
	if len(e.Code) == 5 {
		class = e.Code[:2]
	}
	switch e.Code {
	case "40001", "40P01": // serialization failure, deadlock
		f.reason, f.retry = engine.ErrUnavailable, retryAtOnce
		return f
	case "55P03": // lock_timeout
		f.reason, f.retry, f.mayBeTransientLock = engine.ErrLocked, retryWithBackoff, e.Where == ""
		return f
	case "26000", "42P05": // a pooler gave us a session without, or with, our prepared statement
		f.reason, f.retry = engine.ErrUnavailable, retryOnNewConn
		return f
	case "25P03": // idle_in_transaction_session_timeout
		f.reason, f.retry = engine.ErrUnavailable, retryWithBackoff
		return f
	case "25006": // read-only transaction; after a failover another server may do
		f.reason, f.retry = engine.ErrReadOnly, retryOnNewPrimary
		return f
	case "53100", "53400": // disk full, a configured limit
		f.reason = engine.ErrFull
		return f
	case "57014": // statement_timeout, an administrator, or our own request: see explain
		f.reason = engine.ErrInterrupted
		return f
	case "28000", "28P01":
		f.reason = engine.ErrUnauthorized
		return f
	case "42501": // no privilege for this table
		f.reason = engine.ErrUnauthorized
		return statement()
	case "3D000": // there is no such database
		return f
	case "0A000":
		if strings.Contains(e.Message, "cached plan") {
			f.reason, f.retry = engine.ErrUnavailable, retryOnNewConn
			return f
		}
	}
	switch class {
	case "08", "57", "58", "53": // connection, operator intervention, system error, resources
		f.reason, f.retry = engine.ErrUnavailable, retryWithBackoff
		return f
	case "54": // a limit of the program's
		f.reason = engine.ErrTooLarge
		return statement()
	}
	return statement()
}

// message is the server's text with what helps to find the cause, and its code.
func message(e *pgconn.PgError) string {
	s := e.Message
	if e.ConstraintName != "" && !strings.Contains(s, e.ConstraintName) {
		s += ", constraint " + e.ConstraintName
	}
	return s + " (SQLSTATE " + e.Code + ")"
}

// unreachable builds the failure of an attempt to connect.
func unreachable(s *scrub.Scrubber, err error) *failure {
	f := &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, retry: retryWithBackoff, err: s.Error(err)}
	var pg *pgconn.PgError
	var known *failure
	switch {
	case errors.As(err, &known):
		return known
	case errors.Is(err, ErrForeignOwner):
		f.reason, f.retry = nil, noRetry
	case reasonOf(err) != engine.ErrUnavailable: // it does not speak as PostgreSQL does
		f.reason, f.retry = reasonOf(err), noRetry
	case isConnectionLost(err): // possibly in the middle of the authentication
	case isTLS(err):
		f.reason, f.retry = engine.ErrInsecure, noRetry
	case errors.Is(err, errUnsuitable):
		f.reason, f.retry = engine.ErrProtocol, noRetry
	case errors.Is(err, errStandby):
		f.reason, f.retry = engine.ErrReadOnly, noRetry
	case errors.As(err, &pg):
		r := refused(s, -1, pg)
		f.isServerFull = pg.Code == "53300"
		f.reason, f.retry, f.err = r.reason, r.retry, errors.New(s.Text(err.Error()))
		if class := pg.Code[:min(2, len(pg.Code))]; class == "28" {
			f.reason, f.retry = engine.ErrUnauthorized, noRetry
		}
		if final, reason := poolerRefusal(pg); final {
			f.reason, f.retry = reason, noRetry
		}
	case errors.Is(err, fs.ErrPermission):
		f.retry = noRetry
	case strings.Contains(err.Error(), "SASL") || strings.Contains(err.Error(), "SCRAM") || strings.Contains(err.Error(), "authentication") ||
		strings.Contains(err.Error(), "require_auth check failed"):
		f.reason, f.retry = engine.ErrUnauthorized, noRetry
	}
	return f
}

// Sockets on Windows have error numbers of their own, which do not match [syscall.ECONNRESET] and the like.
// No other system uses numbers this large.
const (
	windowsNetUnreachable  syscall.Errno = 10051
	windowsNetReset        syscall.Errno = 10052 // A keepalive probe has failed.
	windowsConnAborted     syscall.Errno = 10053
	windowsConnReset       syscall.Errno = 10054
	windowsTimedOut        syscall.Errno = 10060
	windowsHostUnreachable syscall.Errno = 10065
)

// broke reports whether the other side went away or fell silent, and so refused nothing.
func isConnectionLost(err error) bool {
	// A TLS alert is a net.OpError too, but of another operation.
	var op *net.OpError
	socketFailed := errors.As(err, &op) && (op.Op == "read" || op.Op == "write")
	if socketFailed || isDead(err) {
		return true
	}
	return errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, syscall.ECONNRESET) || errors.Is(err, syscall.EPIPE) ||
		errors.Is(err, windowsConnReset) || errors.Is(err, windowsConnAborted) ||
		errors.Is(err, context.DeadlineExceeded) || errors.Is(err, os.ErrDeadlineExceeded)
}

// isTLS reports whether a connection failed for reasons of trust.
func isTLS(err error) bool {
	var cert *tls.CertificateVerificationError
	var alert tls.AlertError
	var record tls.RecordHeaderError
	var authority x509.UnknownAuthorityError
	var host x509.HostnameError
	return errors.As(err, &cert) || errors.As(err, &alert) || errors.As(err, &record) || errors.As(err, &authority) || errors.As(err, &host) ||
		strings.Contains(err.Error(), "tls error") || strings.Contains(err.Error(), "tls: ") || strings.Contains(err.Error(), "server refused TLS") ||
		strings.Contains(err.Error(), "channel binding required") || strings.Contains(err.Error(), "sslcertmode check failed")
}

// ended builds the failure of a call whose context ended before it had any
// effect.
func contextFailure(ctx context.Context) *failure {
	return &failure{outcome: engine.NotApplied, err: retry.Ended(ctx)}
}

func closedFailure() *failure {
	return &failure{outcome: engine.NotApplied, reason: engine.ErrClosed}
}

var (
	errUnsuitable = errors.New("the server cannot be used")
	errStandby    = errors.New("the server is a standby")
	errLost       = errors.New("connection lost")
)

func unsuitable(format string, args ...any) error {
	return fmt.Errorf("%w: %s", errUnsuitable, fmt.Sprintf(format, args...))
}

// reasonOf says why a connection is of no more use.
func reasonOf(err error) error {
	var long *pgproto3.ExceededMaxBodyLenErr
	switch {
	case errors.Is(err, engine.ErrTooLarge), errors.As(err, &long):
		return engine.ErrTooLarge
	case errors.Is(err, engine.ErrProtocol):
		return engine.ErrProtocol
	}
	return engine.ErrUnavailable
}
