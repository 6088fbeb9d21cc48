package client

import (
	"context"

	"github.com/quorate/quorate/store/engine"
)

// attempt tries a call once on n, and updates the leader's state from the result. It reports needsRepeat if a
// linearizable read has to be repeated at once, in another way.
//
// The caller has taken a connection slot of n. attempt releases the slot only after the update, so that no waiting call
// is sent to a node that has just turned out not to lead.
func (c *cluster) attempt(ctx context.Context, n *node, cl *call) (r response, f *failure, needsRepeat bool) {
	defer n.slots.release()
	way, f := c.prepareRead(ctx, n, cl)
	if f == nil {
		r, f = c.roundTrip(ctx, n, cl, way)
	}
	if f == nil && cl.isLinearizable && !way.isInLog && n.version().before(linearizableSince) {
		// The response has revealed an old server, which treats the level linearizable as weak.
		r.body.release()
		return response{}, nil, true
	}
	if f == nil {
		if f = c.decodeResponse(n, cl, r); f != nil {
			r.body.release()
		}
	}
	if f == nil {
		if !cl.allowsAnyNode {
			c.confirmLeader(n)
		}
		return r, nil, false
	}
	if cl.skipsProof && f.isApplyTimeout() {
		cl.skipsProof = false
		return response{}, f, true
	}
	c.handleFailure(ctx, cl, n, f)
	return response{}, f, false
}

// decodeResponse passes the response's body to the call's decoder, and returns the failure that it reports, if any.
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

// handleFailure updates the leader's state after an attempt on n has failed. It may also change f, and so decide
// whether the call is retried.
func (c *cluster) handleFailure(ctx context.Context, cl *call, n *node, f *failure) {
	switch {
	case f.isRejection():
		c.handleRejection(ctx, cl, n, f)
	case cl.allowsAnyNode:
		// The call was not sent to n as the leader.
	case f.redirect != "":
		c.handleRedirect(ctx, cl, n, f)
	case ctx.Err() != nil && f.noResponse:
		// The caller left, which says nothing about the node.
		c.leader.endTrial(n)
	case f.reason == engine.ErrFull:
		c.handleFullDisk(n, cl, f)
	case f.isTransient:
		if n.isGateway {
			c.pool.dropIdle() // Behind a load balancer, a new connection may lead to another node.
		}
		c.leader.drop(n)
		c.setLeaderFailure(f)
	case f.reason == nil && !f.noResponse:
		// The node has run a statement and refused it, so it is the leader.
		c.confirmLeader(n)
	default:
		c.leader.endTrial(n)
	}
}

// confirmLeader records that n has served a call that only the leader can serve. It logs a change of leader.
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
	// A new leader often means that nodes were added or removed.
	c.startOnce("refresh", func() { c.refreshNodes(c.lifetime, n) })
}
