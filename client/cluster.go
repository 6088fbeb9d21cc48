package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cenkalti/backoff/v4"
	"golang.org/x/sync/singleflight"

	failures "github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/store/engine"
)

// maxRedirects is how many redirects one call follows. From the third on it pauses
// between them, since nodes may disagree for a moment.
const maxRedirects = 8

// cluster sends requests to the node that leads. It tracks the leader, follows
// redirects, and sends again what was surely not applied.
type cluster struct {
	nodes     *nodeSet
	pool      *pool
	leader    *leaderState
	stats     *counters
	log       *slog.Logger
	rateLimit *rateLimit // nil: none

	refusalLimit *heldup.RefusalLimit
	fullness     failures.Fullness
	identity     atomic.Pointer[identity] // nil while the store has shown none

	attemptTimeout  time.Duration
	isTimeoutStrict bool
	maxResponse     int64
	strongReads     bool

	background    singleflight.Group
	vetting       semaphore       // one listed node at a time: see member.go
	searchBackoff backoff.BackOff // belongs to the search for a leader
	leaderWaiters atomic.Int64    // callers that wait for a leader
	leaderFailure atomic.Pointer[failure]

	lifetime context.Context // ends when the cluster is closed
	cancel   context.CancelFunc

	mu      sync.Mutex
	closed  bool
	running sync.WaitGroup // calls and goroutines under way
}

func newCluster(nodes *nodeSet, o *options) *cluster {
	c := &cluster{
		nodes:           nodes,
		leader:          newLeaderState(),
		stats:           new(counters),
		refusalLimit:    heldup.NewRefusalLimit(o.maxConns),
		vetting:         make(semaphore, 1),
		log:             o.logger,
		attemptTimeout:  o.attemptTimeout,
		isTimeoutStrict: o.isTimeoutStrict,
		maxResponse:     o.maxResponse,
		strongReads:     o.strongReads,
	}
	c.lifetime, c.cancel = context.WithCancel(context.Background())
	c.pool = newPool(c.lifetime, o, c.stats, c.dialChecked)
	if o.perSecond > 0 {
		c.rateLimit = newRateLimit(o.perSecond, o.burst)
		// Calls pass the rate limit in order, so each waits for all parts of refused batches that are queued there.
		// Those parts may therefore take up only half a second's worth of requests.
		c.refusalLimit = heldup.NewRefusalLimit(int(min(float64(o.maxConns), o.perSecond/2)))
	}
	return c
}

// beginWork registers a call or goroutine. It reports false if the cluster is closed.
func (c *cluster) beginWork() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return false
	}
	c.running.Add(1)
	return true
}

func (c *cluster) endWork() { c.running.Done() }

// close ends all calls and waits for them. No connection and no goroutine is
// left.
func (c *cluster) close() {
	c.mu.Lock()
	c.closed = true
	c.mu.Unlock()
	c.cancel()
	c.running.Wait()
	c.pool.close()
}

// sleep waits for d. It reports false if ctx or the cluster ended before.
func (c *cluster) sleep(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
	case <-c.lifetime.Done():
	}
	return false
}

// call is one request. The cluster may send it many times.
type call struct {
	op     string
	method string
	path   string
	query  string // raw
	body   *buffer

	isWrite                bool // has effects, so it is sent again only if surely not applied
	forbidsForwarding      bool // a second copy would do harm, so it never goes through a gateway
	allowsAnyNode          bool // any node may serve it
	isProbe                bool // one attempt, and not counted as a request
	skipsRateLimit         bool // exempt from the rate limit
	readsNoData            bool // reads no data, so its answer cannot be stale
	wantsExactValues       bool // returns rows to the application: see format.go
	lostResultsMeanApplied bool // results can be lost only after the whole list was applied

	// isLinearizable says that the query asks for the level linearizable, which servers
	// that are too old for it take for weak.
	isLinearizable bool
	// needsStrong asks for the level strong in its place: see [failure.behind].
	needsStrong bool
	// sendsDeadline makes the request say how long the caller waits.
	sendsDeadline bool

	attemptTimeout time.Duration // of one attempt; 0 means the default
	maxResponse    int64         // in bytes; 0 means the default

	// decode judges an answer with status 200. Nil accepts all.
	decode func(body []byte, v version) *failure

	fullNodes  []*node // that refused it because their disk was full
	rejectedBy []*node // see rejection.go
}

// response is a complete answer.
type response struct {
	body      *buffer // the body; the caller releases it
	wasStrong bool    // the level strong was asked for in place of linearizable
}

// do sends a request until there is a definite answer or ctx ends.
func (c *cluster) do(ctx context.Context, cl *call) (response, *engine.Error) {
	if !c.beginWork() {
		return response{}, closedFailure().toError(cl.op, cl.isWrite)
	}
	defer c.endWork()
	if c.rateLimit != nil && !cl.skipsRateLimit {
		if err := c.rateLimit.wait(ctx, c.lifetime.Done()); err != nil {
			if err == engine.ErrClosed {
				return response{}, closedFailure().toError(cl.op, cl.isWrite)
			}
			return response{}, &engine.Error{Op: cl.op, Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: fmt.Errorf("waiting for the rate limit: %w", err)}
		}
	}
	var (
		last     *failure
		pause    backoff.BackOff
		attempts int
		hops     int
	)
	for {
		n, f := c.chooseNode(ctx, cl)
		if f != nil {
			if last != nil && ctx.Err() != nil && !errors.Is(f.err, engine.ErrNoLeader) {
				f = &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: withLastFailure(ctx, last)}
			}
			return response{}, f.toError(cl.op, cl.isWrite)
		}
		if n.isGateway && cl.forbidsForwarding {
			c.leader.endTrial(n)
			return response{}, &engine.Error{Op: cl.op, Outcome: engine.NotApplied, Err: errNeedsReceipt}
		}
		if f, again := c.acquireSlot(ctx, n, cl); f != nil {
			if last != nil && ctx.Err() != nil {
				f.err = withLastFailure(ctx, last)
			}
			return response{}, f.toError(cl.op, cl.isWrite)
		} else if again {
			continue
		}
		if attempts > 0 {
			c.stats.retries.Add(1)
		}
		attempts++
		r, f, needsStrong := c.attempt(ctx, n, cl)
		if needsStrong {
			last = cmp.Or(f, last)
			continue
		}
		if f == nil {
			return r, nil
		}
		if !f.isRetryable(cl.isWrite) {
			if ctx.Err() != nil && last != nil && f.outcome == engine.NotApplied {
				f.err = withLastFailure(ctx, last)
			}
			if cl.isWrite && f.outcome == engine.Unknown {
				c.stats.unknown.Add(1)
			}
			return response{}, f.toError(cl.op, cl.isWrite)
		}
		last = f
		if f.redirect != "" {
			hops++
			if hops > maxRedirects {
				err := fmt.Errorf("%d redirects in a row, the last from node %s", hops, n)
				return response{}, &engine.Error{Op: cl.op, Outcome: engine.NotApplied, Reason: engine.ErrProtocol, Err: err}
			}
			if hops <= 2 {
				continue
			}
		}
		// The first retry goes at once: the search for a leader paces the calls that wait
		// for one.
		if attempts == 1 && f.redirect == "" {
			continue
		}
		if pause == nil {
			pause = retryPauses()
		}
		if !c.sleep(ctx, pause.NextBackOff()) {
			if c.lifetime.Err() != nil {
				return response{}, closedFailure().toError(cl.op, cl.isWrite)
			}
			return response{}, &engine.Error{Op: cl.op, Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: withLastFailure(ctx, last)}
		}
	}
}

// attempt makes one attempt in the slot that admit has taken, and notes what the answer says about
// the leader. Only then does it free the slot, so that no waiting call follows this one to a node
// that has refused it. It reports needsStrong if a linearizable read has to be repeated as a strong one.
func (c *cluster) attempt(ctx context.Context, n *node, cl *call) (r response, f *failure, needsStrong bool) {
	defer n.slots.release()
	sent := time.Now()
	r, f = c.roundTrip(ctx, n, cl)
	isAnswered := f == nil
	askedLinear := isAnswered && cl.isLinearizable && !r.wasStrong
	if askedLinear && n.version().before(linearizableSince) {
		// Only now is the node known to be too old.
		r.body.release()
		return response{}, nil, true
	}
	if isAnswered {
		f = c.decodeResponse(n, cl, r)
		if askedLinear && !cl.readsNoData && n.mayBeStale(sent, f) {
			f = cmp.Or(c.verifyLeader(ctx, n), f)
		}
		if f != nil {
			r.body.release()
		}
	}
	if f == nil {
		if !cl.allowsAnyNode {
			c.confirmLeader(n)
		}
		return r, nil, false
	}
	if cl.isLinearizable && !cl.needsStrong && f.isApplyTimeout() {
		cl.needsStrong = true
		return response{}, f, true
	}
	c.handleFailure(ctx, cl, n, f)
	return response{}, f, false
}

// decodeResponse returns the failure that the call finds in an answer with status 200, if any.
func (c *cluster) decodeResponse(n *node, cl *call, r response) *failure {
	if cl.decode == nil {
		return nil
	}
	f := cl.decode(r.body.b, n.version())
	if f == nil {
		return nil
	}
	if n.isGateway {
		f.adjustForForwarding()
	}
	f.err = c.nodeError(n, f.err)
	return f
}

// withLastFailure says that the context ended, and what the last failure was.
func withLastFailure(ctx context.Context, last *failure) error {
	return fmt.Errorf("%w; last failure: %w", ctx.Err(), last.cause())
}

// chooseNode chooses the node for an attempt.
func (c *cluster) chooseNode(ctx context.Context, cl *call) (*node, *failure) {
	if c.lifetime.Err() != nil {
		return nil, closedFailure()
	}
	if err := ctx.Err(); err != nil {
		return nil, &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: err}
	}
	if cl.allowsAnyNode {
		return c.nodes.byPreference()[0], nil
	}
	return c.awaitLeader(ctx)
}

// acquireSlot waits for a free connection to the node. It reports again if the node stops being the
// leader meanwhile, so that a node which has just refused one call does not get all those that wait
// here.
func (c *cluster) acquireSlot(ctx context.Context, n *node, cl *call) (f *failure, again bool) {
	select {
	case n.slots <- struct{}{}:
		return nil, c.yieldIfDeposed(n, cl)
	default:
	}
	var changed <-chan struct{}
	if !cl.allowsAnyNode {
		leads, ch := c.leader.watch(n)
		if !leads {
			return nil, true
		}
		changed = ch
	}
	for {
		select {
		case n.slots <- struct{}{}:
			return nil, c.yieldIfDeposed(n, cl)
		case <-changed:
			leads, ch := c.leader.watch(n)
			if !leads {
				return nil, true
			}
			changed = ch
		case <-ctx.Done():
			c.leader.endTrial(n)
			return &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: fmt.Errorf("waiting for a connection to node %s: %w", n, ctx.Err())}, false
		case <-c.lifetime.Done():
			return closedFailure(), false
		}
	}
}

// yieldIfDeposed gives back the slot that a call has just taken if n is no longer believed to lead,
// and reports whether it did.
func (c *cluster) yieldIfDeposed(n *node, cl *call) bool {
	if cl.allowsAnyNode || c.leader.confirmed.Load() == n || c.leader.current() == n {
		return false
	}
	n.slots.release()
	return true
}

// handleFailure updates what the client knows of the leader after a failure.
func (c *cluster) handleFailure(ctx context.Context, cl *call, n *node, f *failure) {
	switch {
	case f.isRejection():
		c.handleRejection(ctx, cl, n, f)
	case cl.allowsAnyNode:
		// The call was not sent to n as the leader.
	case f.redirect != "":
		leader, why := c.pathToLeader(ctx, n, f.redirect, cl.path)
		switch {
		case why != nil:
			c.leader.drop(n)
			*f = *why
		case leader == n:
			c.leader.drop(n)
		default:
			c.leader.replace(n, leader)
		}
	case ctx.Err() != nil && f.noResponse:
		// The caller left, which says nothing about the node.
		c.leader.endTrial(n)
	case f.reason == engine.ErrFull:
		c.handleFullDisk(n, cl, f)
	case f.isTransient:
		if n.isGateway {
			c.pool.dropIdle() // a new connection may lead to another node
		}
		c.leader.drop(n)
		c.setLeaderFailure(f)
	case f.reason == nil && !f.noResponse:
		// It refused a statement, as only a leader does.
		c.confirmLeader(n)
	default:
		c.leader.endTrial(n)
	}
}

// confirmLeader notes that n has answered as a leader does.
func (c *cluster) confirmLeader(n *node) {
	if !c.leader.confirm(n) {
		return
	}
	if n.isGateway {
		c.log.Info("rqlite leader is not reachable at its advertised address, requests are forwarded", "through", n.String())
	}
	if c.stats.leaderChanges.Add(1) == 1 {
		c.log.Debug("rqlite leader found", "node", n.String())
		return // Open is about to list the nodes
	}
	c.log.Info("rqlite has a new leader", "node", n.String())
	// Over the years all nodes of a cluster may be replaced.
	c.background.DoChan("refresh", func() (any, error) {
		if c.beginWork() {
			defer c.endWork()
			c.refreshNodes(c.lifetime, n)
		}
		return nil, nil
	})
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
