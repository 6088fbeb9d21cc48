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

// failure describes why an attempt failed, and whether to retry. Any server text in it has been scrubbed of
// credentials.
type failure struct {
	outcome      engine.Outcome
	reason       error
	err          error
	code         string // the SQLSTATE, if the server sent one
	retry        retryPolicy
	isServerFull bool // a limit of the server, role or database allows no further connection
	// mayBeTransientLock is true after a lock timeout if nothing shows that another transaction holds the lock: see
	// transient_lock.go.
	mayBeTransientLock bool
	// unconfirmed is true if the server's synchronous standby has not confirmed the commit.
	unconfirmed bool
	// overdue is true if the application's statements have missed their deadline: see [limits].
	overdue bool
	// inApplication is true if a statement of the application failed, or a trigger that it had deferred.
	inApplication bool
	inBoundary    bool // the failed statement belongs to a boundary: see isolate.go
	// inDescribe is true if the server refused a statement when it was asked for the types of its parameters.
	inDescribe bool
}

// retryPolicy says what [Engine.do] does after a failure that was not applied.
type retryPolicy uint8

const (
	noRetry           retryPolicy = iota
	retryAtOnce                   // another transaction conflicted: retry a few times, with almost no pause
	retryOnNewConn                // the connection or its prepared statements are unusable
	retryOnNewPrimary             // the server is no longer the primary: search for the new one, once
	retryWithBackoff              // the server is unavailable: retry with pauses until WithRetryTimeout passes
)

// Error lets a failure pass through code that returns plain errors, such as the checks of a new session.
func (f *failure) Error() string { return f.toError("connect").Error() }

func (f *failure) toError(op string) error {
	return &engine.Error{Op: op, Outcome: f.outcome, Reason: f.reason, Err: f.err}
}

// refused classifies the error with which the server answered the statement at index.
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
	case "26000", "42P05": // a pooler's session lacks our prepared statement, or already has its name
		f.reason, f.retry = engine.ErrUnavailable, retryOnNewConn
		return f
	case "25P03": // idle_in_transaction_session_timeout
		f.reason, f.retry = engine.ErrUnavailable, retryWithBackoff
		return f
	case "25006": // read-only transaction; after a failover, another server may accept the write
		f.reason, f.retry = engine.ErrReadOnly, retryOnNewPrimary
		return f
	case "53100", "53400": // disk full, a configured limit
		f.reason = engine.ErrFull
		return f
	case "57014": // statement_timeout, an administrator, or our own cancel request: see handleFailure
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
	case "54": // program limit exceeded
		f.reason = engine.ErrTooLarge
		return statement()
	}
	return statement()
}

// message returns the server's message with its SQLSTATE, and with the name of the constraint if there is one.
func message(e *pgconn.PgError) string {
	s := e.Message
	if e.ConstraintName != "" && !strings.Contains(s, e.ConstraintName) {
		s += ", constraint " + e.ConstraintName
	}
	return s + " (SQLSTATE " + e.Code + ")"
}

// unreachable classifies the error of an attempt to connect.
func unreachable(s *scrub.Scrubber, err error) *failure {
	f := &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, retry: retryWithBackoff, err: s.Error(err)}
	var pg *pgconn.PgError
	var known *failure
	switch {
	case errors.As(err, &known):
		return known
	case errors.Is(err, ErrForeignOwner):
		f.reason, f.retry = nil, noRetry
	case reasonOf(err) != engine.ErrUnavailable: // the peer does not speak PostgreSQL's protocol
		f.reason, f.retry = reasonOf(err), noRetry
	case isConnectionLost(err): // retry, even if that happened during authentication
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

// isConnectionLost reports whether the peer closed the connection or stopped responding. Neither is a refusal.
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

// isTLS reports whether err comes from the TLS handshake, or from a TLS requirement that the server does not meet.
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

// contextFailure returns the failure of a call whose context ended before the call had any effect.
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

// reasonOf returns the engine's error for an error that has made a connection unusable.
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
