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

const (
	// maxRedirects is how many redirects one call follows.
	maxRedirects = 8

	// immediateRedirects is how many of them are followed without a pause. More occur only while the nodes disagree
	// about the leader, and they need time to settle that.
	immediateRedirects = 2
)

// call describes one operation of the engine. It may take several attempts.
type call struct {
	op     string // the operation's name in errors
	method string
	path   string
	query  string // the URL's raw query string
	body   *buffer

	isWrite                bool // The call is resent only if it was certainly not applied.
	forbidsForwarding      bool // The write has no receipt, so it must not go through a gateway.
	allowsAnyNode          bool // A follower may serve the call.
	isProbe                bool // The request is neither counted in Stats.Requests nor watched for hanging.
	skipsRateLimit         bool
	wantsExactValues       bool // The rows go to the application. See format.go.
	lostResultsMeanApplied bool // If the server fails to encode the results, it has applied all statements.

	isLinearizable bool // The query must see all acknowledged writes. See proof.go.
	skipsProof     bool // The linearizable query is a poll or a ping.
	isBrief        bool // The linearizable query takes so little time that writes may wait for it.
	sendsDeadline  bool // The call is a read, and tells the server how long the caller will wait.

	attemptTimeout time.Duration // 0 means the default
	maxResponse    int64         // in bytes; 0 means the default

	// decode reads the body of a response with status 200, and returns the failure in it, if any. It may be nil.
	decode func(body []byte, v version) *failure

	fullNodes  []*node // the nodes that have failed this call with a full disk
	rejectedBy []*node // the nodes that have rejected this call, as described in rejection.go
}

// response is a complete HTTP response with status 200.
type response struct {
	body        *buffer // The caller must release it.
	connsBefore uint64  // how many connections the engine had opened before it sent the request
}

// do runs a call: it waits for the rate limit, and makes attempts until one succeeds or none may follow.
func (c *cluster) do(ctx context.Context, cl *call) (response, *engine.Error) {
	if !c.beginWork() {
		return response{}, closedFailure().toError(cl.op, cl.isWrite)
	}
	defer c.endWork()
	if f := c.awaitRateLimit(ctx, cl); f != nil {
		return response{}, f.toError(cl.op, cl.isWrite)
	}
	r, f := c.attemptWithRetries(ctx, cl)
	if f != nil {
		return response{}, f.toError(cl.op, cl.isWrite)
	}
	return r, nil
}

func (c *cluster) awaitRateLimit(ctx context.Context, cl *call) *failure {
	if c.rateLimit == nil || cl.skipsRateLimit {
		return nil
	}
	switch err := c.rateLimit.wait(ctx, c.lifetime.Done()); err {
	case nil:
		return nil
	case engine.ErrClosed:
		return closedFailure()
	default:
		return unavailable(fmt.Errorf("waiting for the rate limit: %w", err))
	}
}

// retryState is the history of one call's attempts.
type retryState struct {
	attempts    int
	redirects   int
	lastFailure *failure
	pauses      backoff.BackOff // created for the first pause, which most calls never need
}

// attemptWithRetries makes attempts until one succeeds, a failure is not retryable, or the call has to end.
func (c *cluster) attemptWithRetries(ctx context.Context, cl *call) (response, *failure) {
	var retries retryState
	for {
		n, f := c.acquireNode(ctx, cl, retries.lastFailure)
		if f != nil {
			return response{}, f
		}
		if retries.attempts > 0 {
			c.stats.retries.Add(1)
		}
		retries.attempts++
		r, f, needsRepeat := c.attempt(ctx, n, cl)
		switch {
		case needsRepeat:
			retries.lastFailure = cmp.Or(f, retries.lastFailure)
		case f == nil:
			return r, nil
		case f.isRetryable(cl.isWrite):
			retries.lastFailure = f
			if f := c.awaitRetry(ctx, n, &retries); f != nil {
				return response{}, f
			}
		default:
			if ctx.Err() != nil && retries.lastFailure != nil && f.outcome == engine.NotApplied {
				f.err = withLastFailure(ctx, retries.lastFailure)
			}
			if cl.isWrite && f.outcome == engine.Unknown {
				c.stats.unknown.Add(1)
			}
			return response{}, f
		}
	}
}

// awaitRetry waits until the next attempt is due, after an attempt on n has failed. It returns a failure if the call must end.
func (c *cluster) awaitRetry(ctx context.Context, n *node, retries *retryState) *failure {
	// The first retry needs no pause, because it has to wait for the search for a leader anyway.
	isImmediate := retries.attempts == 1
	if retries.lastFailure.redirect != "" {
		retries.redirects++
		isImmediate = retries.redirects <= immediateRedirects
	}
	if retries.redirects > maxRedirects {
		err := fmt.Errorf("%d redirects in a row, the last from node %s", retries.redirects, n)
		return &failure{outcome: engine.NotApplied, reason: engine.ErrProtocol, err: err}
	}
	if isImmediate {
		return nil
	}
	if retries.pauses == nil {
		retries.pauses = retryPauses()
	}
	if c.sleep(ctx, retries.pauses.NextBackOff()) {
		return nil
	}
	if c.lifetime.Err() != nil {
		return closedFailure()
	}
	return unavailable(withLastFailure(ctx, retries.lastFailure))
}

// acquireNode returns the node for the call's next attempt, and takes one of its connection slots. If ctx ends
// meanwhile, the error quotes last, the failure of the previous attempt.
func (c *cluster) acquireNode(ctx context.Context, cl *call, last *failure) (*node, *failure) {
	for {
		n, f := c.chooseNode(ctx, cl)
		if f != nil {
			// That the cluster has no leader explains more than the previous attempt does.
			if last != nil && ctx.Err() != nil && !errors.Is(f.err, engine.ErrNoLeader) {
				f = unavailable(withLastFailure(ctx, last))
			}
			return nil, f
		}
		if n.isGateway && cl.forbidsForwarding {
			c.leader.endTrial(n)
			return nil, &failure{outcome: engine.NotApplied, err: errNeedsReceipt}
		}
		hasSlot, f := c.acquireSlot(ctx, n, cl)
		if f != nil {
			if last != nil && ctx.Err() != nil {
				f.err = withLastFailure(ctx, last)
			}
			return nil, f
		}
		if hasSlot {
			return n, nil
		}
	}
}

// withLastFailure adds the previous attempt's failure to the context's error, which alone would not explain the delay.
func withLastFailure(ctx context.Context, last *failure) error {
	return fmt.Errorf("%w; last failure: %w", ctx.Err(), last.cause())
}

// chooseNode returns the node for the call's next attempt. It waits if the call needs the leader and none is known.
func (c *cluster) chooseNode(ctx context.Context, cl *call) (*node, *failure) {
	if c.lifetime.Err() != nil {
		return nil, closedFailure()
	}
	if err := ctx.Err(); err != nil {
		return nil, unavailable(err)
	}
	if cl.allowsAnyNode {
		return c.nodes.byPreference()[0], nil
	}
	return c.awaitLeader(ctx)
}

// acquireSlot waits for a free connection slot of n. It gives up without a failure if n stops being the leader, so
// that the waiting calls go to the new leader instead.
func (c *cluster) acquireSlot(ctx context.Context, n *node, cl *call) (hasSlot bool, _ *failure) {
	queue := n.queues.of(ctx)
	if isHead, f := c.acquireWhileLeader(ctx, n, cl, queue); !isHead {
		return false, f
	}
	defer queue.release()
	hasSlot, f := c.acquireWhileLeader(ctx, n, cl, n.slots)
	return hasSlot && c.keepSlotIfLeader(n, cl), f
}

// acquireWhileLeader waits for one of n's semaphores. It gives up without a failure if the call needs the leader and n
// no longer leads.
func (c *cluster) acquireWhileLeader(ctx context.Context, n *node, cl *call, s semaphore) (isAcquired bool, _ *failure) {
	if s.tryAcquire() {
		return true, nil
	}
	for {
		var leaderChanged <-chan struct{}
		if !cl.allowsAnyNode {
			var isLeader bool
			if isLeader, leaderChanged = c.leader.watch(n); !isLeader {
				return false, nil
			}
		}
		select {
		case s <- struct{}{}:
			return true, nil
		case <-leaderChanged:
		case <-ctx.Done():
			c.leader.endTrial(n)
			return false, unavailable(fmt.Errorf("waiting for a connection to node %s: %w", n, ctx.Err()))
		case <-c.lifetime.Done():
			return false, closedFailure()
		}
	}
}

// keepSlotIfLeader reports whether a call may use the slot that it has just taken. If the call needs the leader and n
// no longer leads, it releases the slot.
func (c *cluster) keepSlotIfLeader(n *node, cl *call) bool {
	if cl.allowsAnyNode || c.leader.confirmed.Load() == n || c.leader.current() == n {
		return true
	}
	n.slots.release()
	return false
}
