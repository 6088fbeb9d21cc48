package client

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// rqlite serves a linearizable read once a majority of the nodes has acknowledged a message from the leader. But its Raft
// library (hashicorp/raft 1.7.3) also counts acknowledgements of messages that were sent before the read arrived. A leader
// that resumes after a pause finds such acknowledgements in its sockets. It can then serve the reads that were waiting for
// it, although another node has been elected and has committed writes.
//
// The client cannot see a pause, only that a node has been silent. So when a read is answered after a silence, the client
// sends a second, empty read. By then the node has normally consumed the old acknowledgements, and needs new ones.
// This is a mitigation. Only a read that goes through the Raft log is certain: see [WithStrongReads].

// longSilence is the shortest silence during which a leader may have been replaced. By default, rqlite's followers wait
// twice as long before they start an election.
const longSilence = 500 * time.Millisecond

// mayBeStale reports whether the node's response to a linearizable read needs a confirmation. The read was sent at the given
// time, and f is its failure, if any.
func (n *node) mayBeStale(sent time.Time, f *failure) bool {
	if n.isGateway {
		return false // The confirmation could be served by a different node than the read.
	}
	if f != nil {
		// An error such as "no such table" describes the node's data, just as rows do.
		if _, isRefusal := errors.AsType[*engine.StatementError](f.err); !isRefusal {
			return false
		}
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.silenceEnded.After(sent)
}

// verifyLeader returns nil if a majority still accepts n as the leader. The caller holds one of the node's slots.
func (c *cluster) verifyLeader(ctx context.Context, n *node) *failure {
	cl := newEmptyRead("query")
	defer cl.body.release()
	r, f := c.roundTrip(ctx, n, cl)
	if f != nil {
		return f
	}
	defer r.body.release()
	return c.decodeResponse(n, cl, r)
}
