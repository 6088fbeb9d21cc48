package client

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// When a leader has no room for the rows of a write, the write is already in the Raft log. The followers apply it, but
// the leader does not, and serves outdated rows from then on. A store notices that only if it has seen a newer version.

// fullDiskAvoidance is how long a node whose disk was full is avoided.
const fullDiskAvoidance = 30 * time.Second

// noteFull records that the node's disk is full. It reports whether the node was not already being avoided for that.
func (n *node) noteFull() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	known := time.Now().Before(n.fullUntil)
	n.fullUntil = time.Now().Add(fullDiskAvoidance)
	return !known
}

// wasFull reports whether the node's disk was full recently.
func (n *node) wasFull() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return time.Now().Before(n.fullUntil)
}

// handleFullDisk handles a leader whose disk is full. There are two cases.
//
// If the leader cannot store the log entry, it steps down by itself, and the call is retried at the next leader. The
// call fails if it meets the same full node twice.
//
// If the leader has stored the log entry but cannot store the rows, it would keep leading without them. The client then
// asks it to step down.
func (c *cluster) handleFullDisk(n *node, cl *call, f *failure) {
	c.leader.drop(n)
	c.setLeaderFailure(f)
	f.isTransient = f.isTransient && !slices.Contains(cl.fullNodes, n)
	cl.fullNodes = append(cl.fullNodes, n)
	if !n.noteFull() {
		return
	}
	c.log.Warn("rqlite node has a full disk", "node", n.String())
	storedNoLogEntry := !cl.isWrite || f.outcome == engine.NotApplied
	if storedNoLogEntry || !c.beginWork() {
		return
	}
	go func() {
		defer c.endWork()
		ctx, cancel := context.WithTimeout(c.lifetime, 5*time.Second)
		defer cancel()
		// Without "redirect", a node that has already stepped down would forward this request to its successor.
		r, f := c.probe(ctx, n, http.MethodPost, "/leader", "wait&redirect", []byte("{}"))
		if f != nil {
			c.log.Warn("rqlite leader with a full disk did not step down; stop that node, and check that the user has the permission 'leader-ops'", "error", f.err)
			return
		}
		r.body.release()
	}()
}
