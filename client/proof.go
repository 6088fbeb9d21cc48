package client

import (
	"context"
	"time"
)

// rqlite's level linearizable can be stale. Its Raft library (hashicorp/raft 1.7.3) counts acknowledgements of messages
// that were sent before the read arrived, and a leader that resumes after a pause finds those in its sockets.
//
// So a read is proven by an entry of the Raft log. Either the read is that entry, or it follows a barrier: an empty entry
// that the same node has applied. "Reads on rqlite" in DESIGN.md has the argument.

// level is one of rqlite's consistency levels.
type level string

const (
	levelWeak         level = "weak"         // The node believes that it leads.
	levelLinearizable level = "linearizable" // It has also applied the entries of earlier terms, and awaits a heartbeat.
	levelStrong       level = "strong"       // The read is an entry of the log.
)

// readWay says how one attempt sends a linearizable read. With the zero value, the read has no proof.
type readWay struct {
	isInLog bool
	barrier barrier // zero unless the read follows one
}

// barrier describes an empty entry that a node has applied.
type barrier struct {
	sent        time.Time
	connsBefore uint64 // see [response]
}

// barrierLifetime is how long a barrier spares a read the heartbeat. A proxy in front of a node keeps its connections
// open while the node restarts, but by default a restarted node waits this long before it asks for votes.
const barrierLifetime = time.Second

// level returns the level that is safe on any connection.
func (w readWay) level() level {
	if w.isInLog {
		return levelStrong
	}
	return levelLinearizable
}

// isProvenOn reports whether conn leads to the process that has applied the barrier, so that the level weak is enough.
// A newer connection may lead to a restarted node, which can lead before it has replayed its log.
func (w readWay) isProvenOn(conn *conn) bool {
	return conn != nil && conn.serial <= w.barrier.connsBefore && time.Since(w.barrier.sent) < barrierLifetime
}

// prepareRead chooses how to send a call to n, and waits for a barrier if the call needs one. The caller holds one of the
// node's slots.
func (c *cluster) prepareRead(ctx context.Context, n *node, cl *call) (readWay, *failure) {
	switch {
	case !cl.isLinearizable:
		return readWay{}, nil
	case n.version().before(linearizableSince):
		return readWay{isInLog: true}, nil
	case cl.skipsProof:
		return readWay{}, nil
	case cl.isBrief, n.mayHideSeveralNodes():
		return readWay{isInLog: true}, nil
	}
	b, f := c.awaitBarrier(ctx, n)
	return readWay{barrier: b}, f
}

// mayHideSeveralNodes reports whether a barrier and its read could be served by different nodes.
func (n *node) mayHideSeveralNodes() bool { return n.isGateway || !n.isOneNode.Load() }

// preferOwnAddress switches to the address that the leader advertises, if calls reach the leader by an address that may be
// a load balancer. Queries then need not run in the log. contact.go decides when to leave a gateway.
func (c *cluster) preferOwnAddress(leader *node) {
	current := c.leader.current()
	isAmbiguous := current != nil && !current.isGateway && current.mayHideSeveralNodes()
	if isAmbiguous && leader.isOurs() && !leader.isSilent() && !leader.mayHideSeveralNodes() {
		c.leader.replace(current, leader)
	}
}

// awaitBarrier adds an empty entry to the log, and fails unless n commits it as the leader.
func (c *cluster) awaitBarrier(ctx context.Context, n *node) (barrier, *failure) {
	cl := newEmptyRead("query")
	defer cl.body.release()
	sent := time.Now()
	r, f := c.roundTrip(ctx, n, cl, readWay{isInLog: true})
	if f != nil {
		return barrier{}, f
	}
	defer r.body.release()
	return barrier{sent: sent, connsBefore: r.connsBefore}, c.decodeResponse(n, cl, r)
}
