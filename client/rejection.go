package client

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// A node that rejects the client does not redirect it either. If the leader restarts with a wrong certificate or
// password, only the other nodes can tell the client that one of them has taken over.
//
// The client keeps its leader while it asks them. Usually they reject the client too, or name the same leader, as when
// the user may only read. The call then fails without being resent, and other calls are not disturbed.

const (
	// recheckInterval is the shortest time between two rechecks of one node, however many calls it rejects.
	recheckInterval = time.Second

	// recheckWait is how long a recheck may delay the errors of rejected calls, in case another node hangs.
	recheckWait = 500 * time.Millisecond
)

// recheck is one round of asking the other nodes whether a node still leads.
type recheck struct {
	started time.Time
	done    chan struct{}
}

// isRejection reports whether the failure may mean that the address is misconfigured, or no longer serves rqlite.
func (f *failure) isRejection() bool {
	if f.reason == engine.ErrProtocol {
		_, isBadValue := errors.AsType[*DecodeError](f.err)
		return !isBadValue && f.outcome != engine.Applied
	}
	return f.reason == engine.ErrUnauthorized || f.reason == engine.ErrInsecure
}

// handleRejection looks for another leader after n has rejected a call. It marks f as transient if the call may succeed there.
func (c *cluster) handleRejection(ctx context.Context, cl *call, n *node, f *failure) {
	c.leader.endTrial(n)
	if slices.Contains(cl.rejectedBy, n) {
		return
	}
	cl.rejectedBy = append(cl.rejectedBy, n)
	cl.allowsAnyNode = false // The leader can also serve a call that any node may serve.
	if c.leader.current() == n {
		r := c.startRecheck(n)
		select {
		case <-r.done:
		case <-time.After(recheckWait - time.Since(r.started)):
		case <-ctx.Done():
		}
	}
	f.isTransient = !slices.Contains(cl.rejectedBy, c.leader.current())
}

// startRecheck starts a recheck of n in the background, or returns a recent one. It must be called during a call.
func (c *cluster) startRecheck(n *node) recheck {
	n.mu.Lock()
	defer n.mu.Unlock()
	if time.Since(n.lastRecheck.started) >= recheckInterval {
		done := make(chan struct{})
		n.lastRecheck = recheck{started: time.Now(), done: done}
		c.running.Go(func() {
			defer close(done)
			c.recheckLeader(n)
		})
	}
	return n.lastRecheck
}

// recheckLeader gives up n as the leader if the other nodes have elected another, or are doing so.
func (c *cluster) recheckLeader(n *node) {
	if n.isGateway {
		c.pool.dropIdle() // Behind a load balancer, a new connection may lead to another node.
	}
	found := c.lookUpAtAll(c.lifetime, c.nodes.others(n), c.lookUpByQuery)
	switch {
	case found.leader != nil:
		c.leader.replace(n, found.leader)
	case found.failure.isTransient && !found.failure.noResponse:
		c.leader.drop(n)
	}
}
