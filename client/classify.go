package client

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// errorRule classifies the error messages of rqlite that match a pattern.
type errorRule struct {
	match       func(text, pattern string) bool
	pattern     string
	outcome     engine.Outcome
	reason      error
	isTransient bool
}

func equals(text, pattern string) bool    { return text == pattern }
func hasPrefix(text, pattern string) bool { return strings.HasPrefix(text, pattern) }
func hasSuffix(text, pattern string) bool { return strings.HasSuffix(text, pattern) }

// hasPrefixAndNoSpace matches the error of a leader that cannot store a log entry because its disk is full. It
// steps down, and has sent nothing to the other nodes.
func hasPrefixAndNoSpace(text, pattern string) bool {
	return strings.HasPrefix(text, pattern) && strings.Contains(text, "no space left on device")
}

func findRule(rules []errorRule, text string) (errorRule, bool) {
	for _, r := range rules {
		if r.match(text, r.pattern) {
			return r, true
		}
	}
	return errorRule{}, false
}

// requestErrorRules classify the top-level error in a response with status 200. They were observed on rqlite 10 under
// faults. A message that is not listed leaves a write's outcome unknown. For forwarded requests, see
// [failure.adjustForForwarding].
var requestErrorRules = []errorRule{
	{equals, "not leader", engine.NotApplied, engine.ErrNoLeader, true},
	{equals, "leader not found", engine.NotApplied, engine.ErrNoLeader, true},
	{equals, "leadership transfer in progress", engine.NotApplied, engine.ErrNoLeader, true},
	{equals, "store not open", engine.NotApplied, engine.ErrUnavailable, true},
	{equals, "store not ready", engine.NotApplied, engine.ErrUnavailable, true},
	{equals, "timed out enqueuing operation", engine.NotApplied, engine.ErrUnavailable, true},
	{equals, "stale read", engine.NotApplied, engine.ErrUnavailable, true},
	{equals, "unauthorized", engine.NotApplied, engine.ErrUnauthorized, false},
	{equals, "cannot start a transaction within a transaction", engine.NotApplied, engine.ErrUnavailable, false},
	// A deferred foreign key fails when the transaction ends, so no statement
	// is to blame.
	{equals, "FOREIGN KEY constraint failed", engine.NotApplied, nil, false},
	{hasPrefix, "disallowed pragma", engine.NotApplied, nil, false},
	{hasPrefixAndNoSpace, "unable to store logs within log store", engine.NotApplied, engine.ErrFull, true},
	{hasPrefix, "unable to store logs within log store", engine.NotApplied, engine.ErrUnavailable, true},

	{equals, "leadership lost while committing log", engine.Unknown, engine.ErrUnavailable, true},
	{equals, "raft is already shutdown", engine.Unknown, engine.ErrUnavailable, true},
	{equals, "snapshot restored while committing log", engine.Unknown, engine.ErrUnavailable, true},
	{hasSuffix, fsmTimeout, engine.Unknown, engine.ErrUnavailable, true},
	{hasPrefix, "read protobuf length: ", engine.Unknown, engine.ErrUnavailable, true},
	{hasPrefix, "read tcp ", engine.Unknown, engine.ErrUnavailable, true},
	{hasPrefix, "write tcp ", engine.Unknown, engine.ErrUnavailable, true},
	{hasPrefix, "dial tcp ", engine.Unknown, engine.ErrUnavailable, true},
	// A read of several statements has run out of time. The failure of its commit hides the statement's "query timeout".
	{equals, "sql: transaction has already been committed or rolled back", engine.Unknown, engine.ErrUnavailable, false},
	{equals, "context deadline exceeded", engine.Unknown, engine.ErrUnavailable, false},
	// A statement of the list ended the transaction; what came after was applied.
	{equals, "cannot commit - no transaction is active", engine.Unknown, engine.ErrProtocol, false},
}

// classifyRequestError classifies the top-level error of a response with status 200.
func classifyRequestError(text string) *failure {
	f := &failure{err: &ServerError{Status: http.StatusOK, Message: text}}
	if r, ok := findRule(requestErrorRules, text); ok {
		f.outcome, f.reason, f.isTransient = r.outcome, r.reason, r.isTransient
	}
	return f
}

// nodeErrorRules are statement errors that are the node's fault, not the statement's. By then the
// statements are in the Raft log and the other nodes may apply them, so the outcome of a write is
// unknown.
var nodeErrorRules = []errorRule{
	{equals, "database or disk is full", engine.Unknown, engine.ErrFull, false},
	{hasPrefix, "disk I/O error", engine.Unknown, engine.ErrUnavailable, false},
	{equals, "attempt to write a readonly database", engine.Unknown, engine.ErrReadOnly, false},
	{hasPrefix, "database is locked", engine.Unknown, engine.ErrUnavailable, true},
	{hasPrefix, "database table is locked", engine.Unknown, engine.ErrUnavailable, true},
	{equals, "database disk image is malformed", engine.Unknown, engine.ErrUnavailable, false},
	{equals, "out of memory", engine.Unknown, engine.ErrUnavailable, false},
	{equals, "interrupted", engine.Unknown, engine.ErrUnavailable, true},
	{equals, "query timeout", engine.Unknown, engine.ErrUnavailable, false},
	{equals, "execute timeout", engine.Unknown, engine.ErrUnavailable, false},
}

// classifyStatement classifies the error of one statement. rollsBack says that the server rolls back the whole request
// when a statement fails. Otherwise the outcome of a write is unknown.
func classifyStatement(index int, text string, rollsBack bool) *failure {
	f := &failure{outcome: engine.NotApplied, err: &engine.StatementError{Index: index, Message: text}}
	if r, ok := findRule(nodeErrorRules, text); ok {
		f.outcome, f.reason, f.isTransient = r.outcome, r.reason, r.isTransient
		f.err = fmt.Errorf("statement %d: %w", index, &ServerError{Status: http.StatusOK, Message: text})
		return f
	}
	if !rollsBack {
		f.outcome = engine.Unknown
	}
	return f
}

// maxErrorBody is how much of a body is looked at to find out what a status means. It is
// more than an error ever quotes.
const maxErrorBody = 16 << 10

// lostResults begins the error of a server that could not encode its results, because of an infinite
// real, for example. By then the statements have been applied.
const lostResults = "json: error calling MarshalJSON"

// classifyStatus classifies a response by its HTTP status, and returns nil for 200. For lostResultsMeanApplied, see
// [call].
func classifyStatus(status int, location string, body []byte, lostResultsMeanApplied bool) *failure {
	if status == http.StatusOK {
		return nil
	}
	text := strings.TrimSpace(string(body[:min(len(body), maxErrorBody)]))
	f := &failure{outcome: engine.Unknown, err: &ServerError{Status: status, Message: text}}
	switch {
	case status == http.StatusUnauthorized, status == http.StatusForbidden, status == http.StatusProxyAuthRequired:
		f.outcome, f.reason = engine.NotApplied, engine.ErrUnauthorized
	case status == http.StatusMovedPermanently, status == http.StatusFound,
		status == http.StatusTemporaryRedirect, status == http.StatusPermanentRedirect:
		f.outcome = engine.NotApplied
		f.reason = engine.ErrNoLeader
		f.redirect = location
		f.isTransient = location != ""
		if location == "" {
			f.reason = engine.ErrProtocol
		}
	case status >= 300 && status < 400:
		f.outcome, f.reason = engine.NotApplied, engine.ErrProtocol
	case status == http.StatusBadRequest && strings.Contains(text, "HTTP request to an HTTPS server"):
		f.outcome, f.reason = engine.NotApplied, engine.ErrInsecure
	case status == http.StatusRequestTimeout, status == 499:
		// A server or proxy stopped waiting, perhaps for the response.
		f.reason, f.isTransient = engine.ErrUnavailable, true
	case status == http.StatusTooManyRequests:
		f.outcome = engine.NotApplied
		f.reason = engine.ErrUnavailable
		f.isTransient = true
	case status == http.StatusRequestEntityTooLarge, status == http.StatusRequestHeaderFieldsTooLarge,
		status == http.StatusRequestURITooLong:
		f.outcome, f.reason = engine.NotApplied, engine.ErrTooLarge
	case status >= 400 && status < 500:
		f.outcome, f.reason = engine.NotApplied, engine.ErrProtocol
	case text == "leader not found", text == "leader address: leader not found":
		// 503, or 500 when the request asks for a redirect.
		f.outcome = engine.NotApplied
		f.reason = engine.ErrNoLeader
		f.isTransient = true
	case status == http.StatusInternalServerError && strings.HasPrefix(text, "SQL rewrite"):
		f.outcome, f.reason = engine.NotApplied, engine.ErrProtocol
	case status == http.StatusInternalServerError && strings.HasPrefix(text, lostResults):
		f.reason = engine.ErrProtocol
		if lostResultsMeanApplied {
			f.outcome = engine.Applied
		}
	case status == http.StatusInternalServerError:
		// A follower also returns this status if its leader has just died, because it cannot ask the leader for the
		// address to redirect to. So a read is worth retrying.
		f.reason, f.isTransient = engine.ErrUnavailable, true
	case status == http.StatusBadGateway, status == http.StatusServiceUnavailable, status == http.StatusGatewayTimeout:
		f.reason, f.isTransient = engine.ErrUnavailable, true
	default:
		f.reason = engine.ErrProtocol
	}
	return f
}

// classifyTransport classifies a request that got no complete response. wasSent says that the server may have received
// the whole request.
func classifyTransport(err error, wasSent, isNewConn bool) *failure {
	f := &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: err, isTransient: true, noResponse: true}
	if wasSent {
		f.outcome = engine.Unknown
	}
	var dial *dialError
	switch {
	case errors.As(err, &dial):
		f.outcome = engine.NotApplied
		if dial.insecure {
			f.reason, f.isTransient = engine.ErrInsecure, false
		}
	case isTLSAlert(err) && isNewConn:
		// With TLS 1.3 a server's refusal of the client's certificate arrives
		// after the client has finished its handshake and sent the request.
		f.outcome = engine.NotApplied
		f.reason = engine.ErrInsecure
		f.isTransient = false
	case errors.Is(err, engine.ErrTooLarge):
		f.reason = engine.ErrTooLarge
		f.isTransient = false
		f.noResponse = false
	case errors.Is(err, engine.ErrClosed):
		f.reason, f.isTransient = engine.ErrClosed, false
	}
	return f
}

// isTLSAlert reports whether the peer ended the connection by a TLS alert.
func isTLSAlert(err error) bool {
	var op *net.OpError
	return errors.As(err, &op) && op.Op == "remote error"
}

// isHandshakeRefusal reports whether a TLS handshake failed because one side
// does not trust or understand the other, rather than because of the network.
func isHandshakeRefusal(err error) bool {
	if isTLSAlert(err) {
		return true
	}
	var op *net.OpError
	// crypto/tls reports this side's own refusal as a net.OpError too, with the operation "local error".
	isNetworkError := errors.As(err, &op) && op.Op != "local error"
	endedEarly := errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
	wasClosed := errors.Is(err, io.ErrClosedPipe) || errors.Is(err, net.ErrClosed)
	wasInterrupted := errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
	return !isNetworkError && !endedEarly && !wasClosed && !wasInterrupted
}
