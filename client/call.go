package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cenkalti/backoff/v4"

	"github.com/quorate/quorate/store/engine"
)

// maxRedirects is how many redirects one call follows. From the third on it pauses
// between them, since nodes may disagree for a moment.
const maxRedirects = 8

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
