package client

import (
	"cmp"
	"context"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// attempt makes one attempt in the slot that admit has taken, and notes what the answer says about
// the leader. Only then does it free the slot, so that no waiting call follows this one to a node
// that has refused it. It reports needsStrong if a linearizable read has to be repeated as a strong one.
func (c *cluster) attempt(ctx context.Context, n *node, cl *call) (r response, f *failure, needsStrong bool) {
	defer n.slots.release()
	sent := time.Now()
	r, f = c.roundTrip(ctx, n, cl)
	hasResponse := f == nil
	wasLinearizable := hasResponse && cl.isLinearizable && !r.wasStrong
	if wasLinearizable && n.version().before(linearizableSince) {
		// Only now is the node known to be too old.
		r.body.release()
		return response{}, nil, true
	}
	if hasResponse {
		f = c.decodeResponse(n, cl, r)
		if wasLinearizable && !cl.readsNoData && n.mayBeStale(sent, f) {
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

// handleFailure updates what the client knows of the leader after a failure.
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
	// A new leader often means that nodes were added or removed.
	c.startOnce("refresh", func() { c.refreshNodes(c.lifetime, n) })
}
