package rqlitetest

import (
	"bytes"
	"net/http"
	"strings"
	"time"
)

// Action is what a fault does to a request. Create one with a function such as [NoLeader] or [Reset], and pass it to
// [Cluster.Inject]. [Action.Before] and [Action.After] add delays to any action.
type Action struct {
	name   string
	early  bool          // acts before the body is read
	before time.Duration // waits before the request is served
	after  time.Duration // waits after, before the answer
	block  bool          // waits until the fault is removed, then serves
	skip   bool          // does not serve the request
	end    ending

	instead func(*Request) *Response // an answer in place of the true one; nil passes on
	serve   bool                     // serves the request although instead answers it
	edit    func(*Response)          // changes the true answer
	results func([]result) []result  // changes the results of the true answer
	fail    map[int]string           // statements that fail, by their index
	times   int                      // how often writes are applied; 0 stands for 1
	keep    int                      // bytes left of an answer that is cut
	repeat  func()                   // runs before the request is served once more; nil for once
}

// ending is how an exchange ends.
type ending uint8

const (
	endAnswer ending = iota
	endReset         // the connection is reset, nothing answered
	endClose         // the connection is closed, nothing answered
	endCut           // the answer stops in the middle and the connection closes
	endHang          // nothing more is heard until the fault is removed
)

// String returns the action's name, as it appears in the request log.
func (a Action) String() string { return a.name }

// Before returns a copy of the action that waits for d before the request is served, and so before a write is applied.
// The action continues even if the client gives up during the delay.
func (a Action) Before(d time.Duration) Action {
	a.before += d
	return a
}

// After returns a copy of the action that waits for d after the request is served, and so after a write is applied. The
// response, or the failure that replaces it, follows the delay.
func (a Action) After(d time.Duration) Action {
	a.after += d
	return a
}

// Slow serves a request normally, but with two delays: one before the request is served, and one between serving it and
// sending the response.
func Slow(before, after time.Duration) Action {
	return Action{name: "slow", before: before, after: after}
}

// Func calls f before a request is served. If f returns a response, that response is sent and the request is not
// served. If f returns nil, the request is served normally. f may block.
func Func(f func(*Request) *Response) Action { return Action{name: "func", instead: f} }

// Edit serves a request normally, and lets f modify the response before it is sent.
func Edit(f func(*Response)) Action { return Action{name: "edit", edit: f} }

// Respond sends a response with the given status, content type and body, and without rqlite's headers, as a proxy in
// front of the node would. The request is not served.
func Respond(status int, contentType, body string) Action {
	return Action{name: "respond", skip: true, instead: func(*Request) *Response {
		h := make(http.Header)
		if contentType != "" {
			h.Set("Content-Type", contentType)
		}
		return &Response{Status: status, Header: h, Body: []byte(body), foreign: true}
	}}
}

// HTML responds with status 200 and an HTML page, as a captive portal does. The request is not served.
func HTML() Action {
	a := Respond(http.StatusOK, "text/html; charset=utf-8", "<!DOCTYPE html><html><body><h1>Welcome</h1></body></html>\n")
	a.name = "html"
	return a
}

// HugeBody responds with status 200 and a JSON string of size bytes. The request is not served.
func HugeBody(size int) Action {
	return Action{name: "huge body", skip: true, instead: func(*Request) *Response {
		body := bytes.Repeat([]byte{'x'}, max(size, 2))
		body[0], body[len(body)-1] = '"', '"'
		return &Response{Header: jsonHeader(), Body: body}
	}}
}

// NoLeader responds like a node that knows of no leader. The body is "leader not found", and the status is 503, or 500
// if the request asks for a redirect. The request is not served.
func NoLeader() Action {
	return Action{name: "no leader", skip: true, instead: func(r *Request) *Response {
		if r.Has("redirect") {
			return textError(http.StatusInternalServerError, errLeaderNotFound.Error())
		}
		return textError(http.StatusServiceUnavailable, errLeaderNotFound.Error())
	}}
}

// RedirectTo responds with a 301 redirect to the same path and query under another base URL. That URL may belong to a
// node, or to a host outside the cluster. The redirect is sent even if the request did not ask for one. The request is
// not served.
func RedirectTo(base string) Action {
	return Action{name: "redirect", skip: true, instead: func(r *Request) *Response { return redirect(r, base) }}
}

// RedirectNext responds with a 301 redirect to the next node, so a client that follows redirects goes round in a loop.
// The request is not served.
func RedirectNext() Action {
	return Action{name: "redirect to the next node", skip: true, instead: func(r *Request) *Response {
		nodes := r.Node.cluster.nodes
		return redirect(r, nodes[(r.Node.number+1)%len(nodes)].URL())
	}}
}

// ErrorUnapplied responds with status 200 and text as the top-level error. The request is not served.
func ErrorUnapplied(text string) Action {
	return Action{name: "error, not applied", skip: true, instead: topLevel(text)}
}

// ErrorApplied serves the request, and then responds with status 200 and text as the top-level error.
func ErrorApplied(text string) Action {
	return Action{name: "error, applied", instead: topLevel(text), serve: true}
}

func topLevel(text string) func(*Request) *Response {
	return func(r *Request) *Response {
		e := envelope{err: text}
		body, _ := e.encode(encoding{pretty: r.Has("pretty")}) // holds nothing unencodable
		return &Response{Header: jsonHeader(), Body: body}
	}
}

// Unauthorized responds with status 401 and an empty body. The request is not served.
func Unauthorized() Action {
	return Action{name: "unauthorized", skip: true, instead: func(*Request) *Response {
		return &Response{Status: http.StatusUnauthorized, Header: http.Header{
			"Content-Type":     {jsonType},
			"Www-Authenticate": {`Basic realm="rqlite"`},
		}}
	}}
}

// FewerResults serves the request, and omits the last n results from the response.
func FewerResults(n int) Action {
	return Action{name: "fewer results", results: func(r []result) []result { return r[:max(0, len(r)-n)] }}
}

// MoreResults serves the request and adds n results that belong to no statement.
func MoreResults(n int) Action {
	return Action{name: "more results", results: func(r []result) []result {
		for range n {
			r = append(r, result{shape: shapeCounters, affected: 1})
		}
		return r
	}}
}

// FailStatement serves the request, except that the statement at the given index does not run, and fails with the error
// text. If the request is a transaction, that rolls back all of its statements.
func FailStatement(index int, text string) Action {
	return Action{name: "statement fails", fail: map[int]string{index: text}}
}

// LoseReturning serves the request, but omits the rows of statements with a RETURNING clause, as if no row had matched.
func LoseReturning() Action {
	return Action{name: "returning rows lost", results: func(r []result) []result {
		for i := range r {
			if r[i].shape == shapeRows {
				r[i].values = nil
			}
		}
		return r
	}}
}

// ApplyTwice applies a write twice, as when a follower forwards it to the leader again. The response has the results of
// the second application.
func ApplyTwice() Action { return Action{name: "applied twice", times: 2} }

// Repeat serves the request, calls between, and then serves the request again, as when a proxy has lost the first
// response. The client gets the second response. The function between may send requests of its own, and the repeated
// request sees their changes.
func Repeat(between func()) Action { return Action{name: "repeated", repeat: between} }

// Reset resets the connection before the request is served.
func Reset() Action { return Action{name: "reset", skip: true, end: endReset} }

// ResetUnread resets the connection before the request's body is read.
func ResetUnread() Action {
	return Action{name: "reset before the body", early: true, skip: true, end: endReset}
}

// ResetApplied serves the request, and then resets the connection without a response.
func ResetApplied() Action { return Action{name: "reset after applying", end: endReset} }

// CloseApplied serves the request, and then closes the connection cleanly without a response. The client sees an EOF.
func CloseApplied() Action { return Action{name: "closed after applying", end: endClose} }

// CutAnswer serves the request, sends only the first keep bytes of the response's body, and closes the connection. If
// keep is negative, it sends half of the body.
func CutAnswer(keep int) Action { return Action{name: "answer cut", end: endCut, keep: keep} }

// Hang neither serves the request nor responds. The connection is reset when the fault is removed or the cluster is
// closed.
func Hang() Action { return Action{name: "hang", skip: true, end: endHang} }

// HangApplied serves the request, but never responds. The connection is reset when the fault is removed or the cluster
// is closed.
func HangApplied() Action { return Action{name: "hang after applying", end: endHang} }

// Block holds a request until the fault is removed, and then serves it normally.
func Block() Action { return Action{name: "block", block: true} }

// These are the texts of the top-level errors that a client must expect. Use them with [ErrorUnapplied] and
// [ErrorApplied]. The first six, from TextNotLeader to TextStaleRead, mean that the responding node did not apply the
// write. After any of the others, the write may have been applied.
const (
	TextNotLeader         = "not leader"
	TextTransfer          = "leadership transfer in progress"
	TextStoreNotOpen      = "store not open"
	TextStoreNotReady     = "store not ready"
	TextEnqueueTimeout    = "timed out enqueuing operation"
	TextStaleRead         = "stale read"
	TextLeadershipLost    = "leadership lost while committing log"
	TextShutdown          = "raft is already shutdown"
	TextConnectionRefused = "dial tcp 127.0.0.1:4002: connect: connection refused"
	TextConnectionReset   = "read protobuf length: read tcp 127.0.0.1:40001->127.0.0.1:4002: read: connection reset by peer"
	TextForwardTimeout    = "read protobuf length: read tcp 127.0.0.1:40001->127.0.0.1:4002: i/o timeout"
	TextForwardEOF        = "read protobuf length: EOF"
)

const jsonType = "application/json; charset=utf-8"

func jsonHeader() http.Header { return http.Header{"Content-Type": {jsonType}} }

// textError is an error answered in plain text.
func textError(status int, text string) *Response {
	return &Response{Status: status, Header: http.Header{
		"Content-Type":           {"text/plain; charset=utf-8"},
		"X-Content-Type-Options": {"nosniff"},
	}, Body: []byte(text + "\n")}
}

func redirect(r *Request, base string) *Response {
	target := strings.TrimSuffix(base, "/") + r.Path
	if r.Query != "" {
		target += "?" + r.Query
	}
	h := jsonHeader()
	h.Set("Location", target)
	return &Response{Status: http.StatusMovedPermanently, Header: h}
}
