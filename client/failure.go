package client

import (
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// failure describes why an attempt failed, and whether the call can be retried.
type failure struct {
	// outcome is what became of a write. A read changes nothing, so toError ignores it
	// there.
	outcome engine.Outcome
	// reason is one of package engine's reasons, or nil.
	reason error
	// err is the cause. It may contain credentials until [cluster.nodeError] has removed them.
	err error
	// isTransient says that the same request may well succeed later, perhaps at
	// another node. A write is sent again only if it was surely not applied.
	isTransient bool
	// noResponse says that the node was not reached or did not answer, as opposed
	// to having answered with an error.
	noResponse bool
	// redirect is the address of the leader, if the node named one.
	redirect string
}

// unavailable returns the failure of a call that gives up before its next attempt.
func unavailable(err error) *failure {
	return &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: err}
}

func closedFailure() *failure {
	return &failure{outcome: engine.NotApplied, reason: engine.ErrClosed}
}

// isRetryable reports whether the client itself may send the request again.
func (f *failure) isRetryable(write bool) bool {
	return f.isTransient && (!write || f.outcome == engine.NotApplied)
}

// isApplyTimeout reports whether a linearizable read timed out while it waited for the leader to apply its log.
//
// That happens in an idle cluster after a change of members, because the server counts that log entry as applied only
// once another follows. A read with a proof adds such an entry.
func (f *failure) isApplyTimeout() bool {
	var e *ServerError
	return errors.As(f.err, &e) && strings.HasSuffix(e.Message, fsmTimeout)
}

const fsmTimeout = "timeout waiting for fsm"

// cause returns the failure as an error to wrap in an ErrUnavailable. It includes the reason, unless that would repeat
// ErrUnavailable.
func (f *failure) cause() error {
	if f.reason == nil || f.reason == engine.ErrUnavailable {
		return f.err
	}
	return fmt.Errorf("%w: %w", f.reason, f.err)
}

// toError turns the failure into the error for the caller.
func (f *failure) toError(op string, write bool) *engine.Error {
	e := &engine.Error{Op: op, Outcome: f.outcome, Reason: f.reason, Err: f.err}
	if !write {
		e.Outcome = engine.NotApplied
	}
	if e.Reason == engine.ErrNoLeader {
		e.Reason, e.Err = engine.ErrUnavailable, f.cause()
	}
	return e
}

// ServerError is an error message from rqlite or a proxy that concerns a whole request, rather than a mistake in one statement.
type ServerError struct {
	// Status is the HTTP status code. It is 200 if the error was in the body of an otherwise
	// successful response.
	Status int
	// Message is the server's text on one line, at most 1 KiB of it, without
	// credentials. It may be empty.
	Message string
}

// Error returns the server's message, with the HTTP status code if that is not 200.
func (e *ServerError) Error() string {
	switch {
	case e.Status == http.StatusOK:
		return "server: " + e.Message
	case e.Message == "":
		return fmt.Sprintf("server: status %d", e.Status)
	}
	return fmt.Sprintf("server: status %d: %s", e.Status, e.Message)
}
