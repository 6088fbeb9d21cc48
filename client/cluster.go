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

// maxHops is how many redirects one call follows. From the third on it pauses
// between them, since nodes may disagree for a moment.
const maxHops = 8

// cluster sends requests to the node that leads. It tracks the leader, follows
// redirects, and sends again what was surely not applied.
type cluster struct {
	nodes *endpoints
	pool  *pool
	lead  *leadership
	stats *counters
	log   *slog.Logger
	limit *rateLimit // nil: none

	refused  *heldup.RefusalLimit
	fullness failures.Fullness
	identity atomic.Pointer[identity] // nil while the store has shown none

	attemptTimeout  time.Duration
	isTimeoutStrict bool
	maxResponse     int64
	strongReads     bool

	search  singleflight.Group
	vetting slots           // one listed node at a time: see member.go
	pace    backoff.BackOff // belongs to the search for a leader
	waiting atomic.Int64    // callers that wait for a leader
	latest  atomic.Pointer[failure]

	base   context.Context // ends when the cluster is closed
	cancel context.CancelFunc

	mu     sync.Mutex
	closed bool
	busy   sync.WaitGroup // calls and goroutines under way
}

func newCluster(nodes *endpoints, o *options) *cluster {
	c := &cluster{
		nodes:           nodes,
		lead:            newLeadership(),
		stats:           new(counters),
		refused:         heldup.NewRefusalLimit(o.maxConns),
		vetting:         make(slots, 1),
		log:             o.logger,
		attemptTimeout:  o.attemptTimeout,
		isTimeoutStrict: o.isTimeoutStrict,
		maxResponse:     o.maxResponse,
		strongReads:     o.strongReads,
	}
	c.base, c.cancel = context.WithCancel(context.Background())
	c.pool = newPool(c.base, o, c.stats, c.dialChecked)
	if o.perSecond > 0 {
		c.limit = newRateLimit(o.perSecond, o.burst)
		// Calls pass the rate limit in order, so each waits for all parts of refused batches that are queued there.
		// Those parts may therefore take up only half a second's worth of requests.
		c.refused = heldup.NewRefusalLimit(int(min(float64(o.maxConns), o.perSecond/2)))
	}
	return c
}

// begin registers a call or goroutine. It reports false if the cluster is closed.
func (c *cluster) begin() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return false
	}
	c.busy.Add(1)
	return true
}

func (c *cluster) end() { c.busy.Done() }

// close ends all calls and waits for them. No connection and no goroutine is
// left.
func (c *cluster) close() {
	c.mu.Lock()
	c.closed = true
	c.mu.Unlock()
	c.cancel()
	c.busy.Wait()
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
	case <-c.base.Done():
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

	write  bool // has effects, so it is sent again only if surely not applied
	direct bool // a second copy would do harm, so it never goes through a gateway
	spread bool // any node may serve it
	probe  bool // one attempt, and not counted as a request
	urgent bool // exempt from the rate limit
	empty  bool // reads no data, so its answer cannot be stale
	exact  bool // returns rows to the application: see format.go
	whole  bool // results can be lost only after the whole list was applied

	// linear says that the query asks for the level linearizable, which servers
	// that are too old for it take for weak.
	linear bool
	// strong asks for the level strong in its place: see [failure.behind].
	strong bool
	// deadline makes the request say how long the caller waits.
	deadline bool

	limit     time.Duration // of one attempt; 0 means the default
	maxAnswer int64         // in bytes; 0 means the default

	// accept judges an answer with status 200. Nil accepts all.
	accept func(body []byte, v version) *failure

	full       []*node // that refused it because their disk was full
	rejectedBy []*node // see rejection.go
}

// reply is a complete answer.
type reply struct {
	buf    *buffer // the body; the caller releases it
	strong bool    // the level strong was asked for in place of linearizable
}

// do sends a request until there is a definite answer or ctx ends.
func (c *cluster) do(ctx context.Context, cl *call) (reply, *engine.Error) {
	if !c.begin() {
		return reply{}, closedFailure().toError(cl.op, cl.write)
	}
	defer c.end()
	if c.limit != nil && !cl.urgent {
		if err := c.limit.wait(ctx, c.base.Done()); err != nil {
			if err == engine.ErrClosed {
				return reply{}, closedFailure().toError(cl.op, cl.write)
			}
			return reply{}, &engine.Error{Op: cl.op, Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: fmt.Errorf("waiting for the rate limit: %w", err)}
		}
	}
	var (
		last     *failure
		pause    backoff.BackOff
		attempts int
		hops     int
	)
	for {
		n, f := c.route(ctx, cl)
		if f != nil {
			if last != nil && ctx.Err() != nil && !errors.Is(f.err, engine.ErrNoLeader) {
				f = &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: gaveUp(ctx, last)}
			}
			return reply{}, f.toError(cl.op, cl.write)
		}
		if n.forwards && cl.direct {
			c.lead.release(n)
			return reply{}, &engine.Error{Op: cl.op, Outcome: engine.NotApplied, Err: errNeedsReceipt}
		}
		if f, again := c.admit(ctx, n, cl); f != nil {
			if last != nil && ctx.Err() != nil {
				f.err = gaveUp(ctx, last)
			}
			return reply{}, f.toError(cl.op, cl.write)
		} else if again {
			continue
		}
		if attempts > 0 {
			c.stats.retries.Add(1)
		}
		attempts++
		r, f, needsStrong := c.exchange(ctx, n, cl)
		if needsStrong {
			last = cmp.Or(f, last)
			continue
		}
		if f == nil {
			return r, nil
		}
		if !f.retryable(cl.write) {
			if ctx.Err() != nil && last != nil && f.outcome == engine.NotApplied {
				f.err = gaveUp(ctx, last)
			}
			if cl.write && f.outcome == engine.Unknown {
				c.stats.unknown.Add(1)
			}
			return reply{}, f.toError(cl.op, cl.write)
		}
		last = f
		if f.redirect != "" {
			hops++
			if hops > maxHops {
				err := fmt.Errorf("%d redirects in a row, the last from node %s", hops, n)
				return reply{}, &engine.Error{Op: cl.op, Outcome: engine.NotApplied, Reason: engine.ErrProtocol, Err: err}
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
			if c.base.Err() != nil {
				return reply{}, closedFailure().toError(cl.op, cl.write)
			}
			return reply{}, &engine.Error{Op: cl.op, Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: gaveUp(ctx, last)}
		}
	}
}

// exchange makes one attempt in the slot that admit has taken, and notes what the answer says about
// the leader. Only then does it free the slot, so that no waiting call follows this one to a node
// that has refused it. It reports needsStrong if a linearizable read has to be repeated as a strong one.
func (c *cluster) exchange(ctx context.Context, n *node, cl *call) (r reply, f *failure, needsStrong bool) {
	defer n.slots.release()
	sent := time.Now()
	r, f = c.attempt(ctx, n, cl)
	isAnswered := f == nil
	askedLinear := isAnswered && cl.linear && !r.strong
	if askedLinear && n.version().before(linearizableSince) {
		// Only now is the node known to be too old.
		r.buf.release()
		return reply{}, nil, true
	}
	if isAnswered {
		f = c.judge(n, cl, r)
		if askedLinear && !cl.empty && n.mayBeStale(sent, f) {
			f = cmp.Or(c.verifyLeader(ctx, n), f)
		}
		if f != nil {
			r.buf.release()
		}
	}
	if f == nil {
		if !cl.spread {
			c.confirm(n)
		}
		return r, nil, false
	}
	if cl.linear && !cl.strong && f.behind() {
		cl.strong = true
		return reply{}, f, true
	}
	c.learn(ctx, cl, n, f)
	return reply{}, f, false
}

// judge returns the failure that the call finds in an answer with status 200, if any.
func (c *cluster) judge(n *node, cl *call, r reply) *failure {
	if cl.accept == nil {
		return nil
	}
	f := cl.accept(r.buf.b, n.version())
	if f == nil {
		return nil
	}
	if n.forwards {
		f.forwarded()
	}
	f.err = c.explain(n, f.err)
	return f
}

// gaveUp says that the context ended, and what the last failure was.
func gaveUp(ctx context.Context, last *failure) error {
	return fmt.Errorf("%w; last failure: %w", ctx.Err(), last.cause())
}

// route chooses the node for an attempt.
func (c *cluster) route(ctx context.Context, cl *call) (*node, *failure) {
	if c.base.Err() != nil {
		return nil, closedFailure()
	}
	if err := ctx.Err(); err != nil {
		return nil, &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: err}
	}
	if cl.spread {
		return c.nodes.next()[0], nil
	}
	return c.awaitLeader(ctx)
}

// admit waits for a free connection to the node. It reports again if the node stops being the
// leader meanwhile, so that a node which has just refused one call does not get all those that wait
// here.
func (c *cluster) admit(ctx context.Context, n *node, cl *call) (f *failure, again bool) {
	select {
	case n.slots <- struct{}{}:
		return nil, c.yieldIfDeposed(n, cl)
	default:
	}
	var changed <-chan struct{}
	if !cl.spread {
		leads, ch := c.lead.follow(n)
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
			leads, ch := c.lead.follow(n)
			if !leads {
				return nil, true
			}
			changed = ch
		case <-ctx.Done():
			c.lead.release(n)
			return &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: fmt.Errorf("waiting for a connection to node %s: %w", n, ctx.Err())}, false
		case <-c.base.Done():
			return closedFailure(), false
		}
	}
}

// yieldIfDeposed gives back the slot that a call has just taken if n is no longer believed to lead,
// and reports whether it did.
func (c *cluster) yieldIfDeposed(n *node, cl *call) bool {
	if cl.spread || c.lead.proven.Load() == n || c.lead.current() == n {
		return false
	}
	n.slots.release()
	return true
}

// learn updates what the client knows of the leader after a failure.
func (c *cluster) learn(ctx context.Context, cl *call, n *node, f *failure) {
	switch {
	case f.isRejection():
		c.handleRejection(ctx, cl, n, f)
	case cl.spread:
		// The call was not sent to n as the leader.
	case f.redirect != "":
		leader, why := c.pathToLeader(ctx, n, f.redirect, cl.path)
		switch {
		case why != nil:
			c.lead.drop(n)
			*f = *why
		case leader == n:
			c.lead.drop(n)
		default:
			c.lead.replace(n, leader)
		}
	case ctx.Err() != nil && f.noAnswer:
		// The caller left, which says nothing about the node.
		c.lead.release(n)
	case f.reason == engine.ErrFull:
		c.avoidFull(n, cl, f)
	case f.transient:
		if n.forwards {
			c.pool.dropIdle() // a new connection may lead to another node
		}
		c.lead.drop(n)
		c.setTrouble(f)
	case f.reason == nil && !f.noAnswer:
		// It refused a statement, as only a leader does.
		c.confirm(n)
	default:
		c.lead.release(n)
	}
}

// confirm notes that n has answered as a leader does.
func (c *cluster) confirm(n *node) {
	if !c.lead.confirm(n) {
		return
	}
	if n.forwards {
		c.log.Info("rqlite leader is not reachable at its advertised address, requests are forwarded", "through", n.String())
	}
	if c.stats.leaderChanges.Add(1) == 1 {
		c.log.Debug("rqlite leader found", "node", n.String())
		return // Open is about to list the nodes
	}
	c.log.Info("rqlite has a new leader", "node", n.String())
	// Over the years all nodes of a cluster may be replaced.
	c.search.DoChan("refresh", func() (any, error) {
		if c.begin() {
			defer c.end()
			c.refresh(c.base, n)
		}
		return nil, nil
	})
}

// rawQuery returns the query string of an attempt.
func (cl *call) rawQuery(ctx context.Context, strong bool, limit time.Duration) string {
	q := cl.query
	if cl.linear {
		if strong {
			q = "level=strong&noparse&" + q
		} else {
			q = "level=linearizable&" + q
		}
	}
	if !cl.deadline {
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
	if cl.linear && !strong {
		// If it waits in vain, there must be time for another read: see behind.
		q += "&linearizable_timeout=" + inMillis(min(left/2, time.Second))
	}
	return q
}

func inMillis(d time.Duration) string {
	return strconv.FormatInt(max(1, d.Milliseconds()), 10) + "ms"
}

// attempt sends a request to a node once and reads the whole answer.
func (c *cluster) attempt(ctx context.Context, n *node, cl *call) (reply, *failure) {
	limit := cl.limit
	limit = cmp.Or(limit, c.attemptTimeout)
	actx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer context.AfterFunc(c.base, func() { cancel(engine.ErrClosed) })()
	fl := &flight{since: time.Now(), cancel: cancel}
	timeout := attemptTimer{limit: limit, isStrict: c.isTimeoutStrict || cl.probe}
	timeout.Timer = time.AfterFunc(limit, func() { cancel(errAttemptTimeout) })
	defer timeout.Stop()
	if !cl.probe {
		c.stats.requests.Add(1)
		n.enter(fl)
		defer n.leave(fl)
		defer time.AfterFunc(hangAfter, func() { c.suspect(n) }).Stop()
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
			before = own.offered.Load()
		}
	}}
	strong := cl.linear && (c.strongReads || cl.strong || n.version().before(linearizableSince))
	req := &http.Request{
		Method: cl.method,
		URL: &url.URL{
			Scheme: n.base.Scheme, Host: n.base.Host,
			Path: n.base.Path + cl.path, RawQuery: cl.rawQuery(ctx, strong, limit),
		},
		Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1,
		Header: n.header,
		Host:   n.base.Host,
	}
	if cl.linear && c.strongReads {
		// Every node runs the query to its end even if the caller has left, and applies no write meanwhile. With this
		// limit, a slow query fails instead of being sent again, and the writes behind it do not time out.
		req.URL.RawQuery += "&db_timeout=" + inMillis(limit/2)
	}
	if n.forwards && strings.HasPrefix(cl.path, "/db/") {
		req.URL.RawQuery = withoutRedirect(req.URL.RawQuery)
	}
	var body *requestBody
	if cl.body != nil {
		// Without GetBody, and POST being no method to repeat, net/http never
		// sends the request again by itself.
		body = newRequestBody(cl.body)
		req.Body, req.ContentLength = timeout.extendedBy(body), int64(len(cl.body.b))
		req.Header = n.post
	}
	resp, err := c.pool.http.RoundTrip(req.WithContext(httptrace.WithClientTrace(withNode(actx, n), trace)))
	if err != nil {
		// Only when no more of the request can follow is it certain how much was sent.
		if own != nil {
			own.Close()
		}
		bodyRead := got && (body == nil || body.complete())
		written := own == nil || own.offered.Load() != before && !own.cut.Load()
		sent := bodyRead && written
		return reply{}, c.noAnswer(ctx, actx, n, cl, err, sent, fresh, time.Since(fl.since))
	}
	defer resp.Body.Close()
	n.noteVersion(resp.Header.Get("X-Rqlite-Version"))
	buf := newBuffer()
	if err := buf.readFrom(timeout.extendedBy(resp.Body), resp.ContentLength, cmp.Or(cl.maxAnswer, c.maxResponse)); err != nil {
		if own != nil {
			own.Close()
		}
		f := classifyStatus(resp.StatusCode, resp.Header.Get("Location"), buf.b, false)
		buf.release()
		if f != nil && f.outcome == engine.NotApplied && resp.StatusCode < 500 {
			// The status alone says enough.
			f.err = c.explain(n, f.err)
			return reply{}, f
		}
		return reply{}, c.noAnswer(ctx, actx, n, cl, fmt.Errorf("reading the answer: %w", err), true, false, time.Since(fl.since))
	}
	n.noteAnswer()
	if f := classifyStatus(resp.StatusCode, resp.Header.Get("Location"), buf.b, cl.whole); f != nil {
		buf.release()
		f.err = c.explain(n, f.err)
		return reply{}, f
	}
	return reply{buf: buf, strong: strong}, nil
}

// noAnswer classifies an exchange that failed, and says why it was cut off if it
// was.
func (c *cluster) noAnswer(ctx, actx context.Context, n *node, cl *call, err error, sent, fresh bool, took time.Duration) *failure {
	hung := took >= hangAfter
	cause := context.Cause(actx)
	switch {
	case ctx.Err() != nil:
		// The caller's context has ended.
		f := classifyTransport(fmt.Errorf("node %s: %w", n, ctx.Err()), sent, false)
		f.transient = false
		if errors.Is(ctx.Err(), context.Canceled) {
			f.reason = nil
		}
		if hung && !cl.probe {
			c.pool.dropIdle()
		}
		return f
	case cause != nil:
		if cause == errAttemptTimeout {
			n.noteSilence()
			if !cl.probe {
				c.pool.dropIdle()
			}
		}
		return classifyTransport(fmt.Errorf("node %s: %w", n, cause), sent, false)
	}
	f := classifyTransport(err, sent, fresh)
	f.err = c.explain(n, f.err)
	if f.noAnswer {
		n.noteSilence()
	}
	return f
}

// explain names the node and scrubs what err quotes of a server or of the network.
func (c *cluster) explain(n *node, err error) error {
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
