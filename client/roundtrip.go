package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// roundTrip sends a request to a node once and reads the whole answer.
func (c *cluster) roundTrip(ctx context.Context, n *node, cl *call) (response, *failure) {
	limit := cl.attemptTimeout
	limit = cmp.Or(limit, c.attemptTimeout)
	actx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer context.AfterFunc(c.lifetime, func() { cancel(engine.ErrClosed) })()
	fl := &pendingAttempt{started: time.Now(), cancel: cancel}
	timeout := attemptTimer{limit: limit, isStrict: c.isTimeoutStrict || cl.isProbe}
	timeout.Timer = time.AfterFunc(limit, func() { cancel(errAttemptTimeout) })
	defer timeout.Stop()
	if !cl.isProbe {
		c.stats.requests.Add(1)
		n.addPending(fl)
		defer n.removePending(fl)
		defer time.AfterFunc(hangAfter, func() { c.startHangWatch(n) }).Stop()
	}

	var (
		own    *conn
		before int64
		fresh  bool
		got    bool
	)
	trace := &httptrace.ClientTrace{GotConn: func(info httptrace.GotConnInfo) {
		got, fresh = true, !info.Reused
		if own = connOf(info.Conn); own != nil {
			before = own.bytesOffered.Load()
		}
	}}
	strong := cl.isLinearizable && (c.strongReads || cl.needsStrong || n.version().before(linearizableSince))
	req := &http.Request{
		Method: cl.method,
		URL: &url.URL{
			Scheme: n.url.Scheme, Host: n.url.Host,
			Path: n.url.Path + cl.path, RawQuery: cl.rawQuery(ctx, strong, limit),
		},
		Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1,
		Header: n.header,
		Host:   n.url.Host,
	}
	if cl.isLinearizable && c.strongReads {
		// Every node runs the query to its end even if the caller has left, and applies no write meanwhile. With this
		// limit, a slow query fails instead of being sent again, and the writes behind it do not time out.
		req.URL.RawQuery += "&db_timeout=" + inMillis(limit/2)
	}
	if n.isGateway && strings.HasPrefix(cl.path, "/db/") {
		req.URL.RawQuery = withoutRedirect(req.URL.RawQuery)
	}
	var body *requestBody
	if cl.body != nil {
		// Without GetBody, and POST being no method to repeat, net/http never
		// sends the request again by itself.
		body = newRequestBody(cl.body)
		req.Body, req.ContentLength = timeout.extendedBy(body), int64(len(cl.body.b))
		req.Header = n.postHeader
	}
	resp, err := c.pool.http.RoundTrip(req.WithContext(httptrace.WithClientTrace(withNode(actx, n), trace)))
	if err != nil {
		// Only when no more of the request can follow is it certain how much was sent.
		if own != nil {
			own.Close()
		}
		bodyRead := got && (body == nil || body.wasFullyRead())
		written := own == nil || own.bytesOffered.Load() != before && !own.hasShortWrite.Load()
		sent := bodyRead && written
		return response{}, c.transportFailure(ctx, actx, n, cl, err, sent, fresh, time.Since(fl.started))
	}
	defer resp.Body.Close()
	n.noteVersion(resp.Header.Get("X-Rqlite-Version"))
	buf := newBuffer()
	if err := buf.readFrom(timeout.extendedBy(resp.Body), resp.ContentLength, cmp.Or(cl.maxResponse, c.maxResponse)); err != nil {
		if own != nil {
			own.Close()
		}
		f := classifyStatus(resp.StatusCode, resp.Header.Get("Location"), buf.b, false)
		buf.release()
		if f != nil && f.outcome == engine.NotApplied && resp.StatusCode < 500 {
			// The status alone says enough.
			f.err = c.nodeError(n, f.err)
			return response{}, f
		}
		return response{}, c.transportFailure(ctx, actx, n, cl, fmt.Errorf("reading the answer: %w", err), true, false, time.Since(fl.started))
	}
	n.noteResponse()
	if f := classifyStatus(resp.StatusCode, resp.Header.Get("Location"), buf.b, cl.lostResultsMeanApplied); f != nil {
		buf.release()
		f.err = c.nodeError(n, f.err)
		return response{}, f
	}
	return response{body: buf, wasStrong: strong}, nil
}

// rawQuery returns the query string of an attempt.
func (cl *call) rawQuery(ctx context.Context, strong bool, limit time.Duration) string {
	q := cl.query
	if cl.isLinearizable {
		if strong {
			q = "level=strong&noparse&" + q
		} else {
			q = "level=linearizable&" + q
		}
	}
	if !cl.sendsDeadline {
		return q
	}
	end, ok := ctx.Deadline()
	if !ok {
		return q
	}
	// A server should not go on after the caller has left. No such parameter is safe for a
	// write.
	left := min(limit, time.Until(end))
	q += "&timeout=" + inMillis(left)
	if !strong {
		// In a log entry, each node would time it by itself.
		q += "&db_timeout=" + inMillis(left)
	}
	if cl.isLinearizable && !strong {
		// If it waits in vain, there must be time for another read: see behind.
		q += "&linearizable_timeout=" + inMillis(min(left/2, time.Second))
	}
	return q
}

func inMillis(d time.Duration) string {
	return strconv.FormatInt(max(1, d.Milliseconds()), 10) + "ms"
}

// noResponse classifies an exchange that failed, and says why it was cut off if it
// was.
func (c *cluster) transportFailure(ctx, actx context.Context, n *node, cl *call, err error, sent, fresh bool, took time.Duration) *failure {
	hung := took >= hangAfter
	cause := context.Cause(actx)
	switch {
	case ctx.Err() != nil:
		// The caller's context has ended.
		f := classifyTransport(fmt.Errorf("node %s: %w", n, ctx.Err()), sent, false)
		f.isTransient = false
		if errors.Is(ctx.Err(), context.Canceled) {
			f.reason = nil
		}
		if hung && !cl.isProbe {
			c.pool.dropIdle()
		}
		return f
	case cause != nil:
		if cause == errAttemptTimeout {
			n.noteSilence()
			if !cl.isProbe {
				c.pool.dropIdle()
			}
		}
		return classifyTransport(fmt.Errorf("node %s: %w", n, cause), sent, false)
	}
	f := classifyTransport(err, sent, fresh)
	f.err = c.nodeError(n, f.err)
	if f.noResponse {
		n.noteSilence()
	}
	return f
}

// nodeError names the node and scrubs what err quotes of a server or of the network.
func (c *cluster) nodeError(n *node, err error) error {
	var (
		server  *ServerError
		refused *engine.StatementError
		value   *DecodeError
	)
	scrub := c.nodes.scrubber
	switch {
	case errors.As(err, &refused):
		refused.Message = scrub.Text(refused.Message)
		return err // the statement is to blame, not the node
	case errors.As(err, &server):
		server.Message = scrub.Text(server.Message)
	case errors.As(err, &value):
		value.Column = scrub.Text(value.Column)
	}
	return fmt.Errorf("node %s: %w", n, c.nodes.scrubber.Error(err))
}
