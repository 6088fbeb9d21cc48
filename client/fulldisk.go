package client

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// A leader that cannot store the rows of a write has them in its log already. So the other nodes apply them, and it
// does not. Clients that have not met the full disk may still read an old state there; those that know a newer one
// notice.

// fullDiskAvoidance is how long a node whose disk was full is avoided.
const fullDiskAvoidance = 30 * time.Second

// noteFull notes that the disk of the node is full. It reports whether that is news.
func (n *node) noteFull() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	known := time.Now().Before(n.fullUntil)
	n.fullUntil = time.Now().Add(fullDiskAvoidance)
	return !known
}

// wasFull reports whether the node is avoided for that.
func (n *node) wasFull() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return time.Now().Before(n.fullUntil)
}

// handleFullDisk handles a leader whose disk is full. If it cannot store a log entry it steps down by
// itself, and the request may succeed at the next leader; if the same node leads again, no other has
// more room. If it cannot store the rows it goes on leading without them, so it is asked to step
// down.
func (c *cluster) handleFullDisk(n *node, cl *call, f *failure) {
	c.leader.drop(n)
	c.setLeaderFailure(f)
	f.isTransient = f.isTransient && !slices.Contains(cl.fullNodes, n)
	cl.fullNodes = append(cl.fullNodes, n)
	if !n.noteFull() {
		return
	}
	c.log.Warn("rqlite node has a full disk", "node", n.String())
	if !cl.isWrite || f.outcome == engine.NotApplied || !c.beginWork() {
		return
	}
	go func() {
		defer c.endWork()
		ctx, cancel := context.WithTimeout(c.lifetime, 5*time.Second)
		defer cancel()
		// With redirect a node that leads no more does not pass the request on to the next.
		r, f := c.probe(ctx, n, http.MethodPost, "/leader", "wait&redirect", []byte("{}"))
		if f != nil {
			c.log.Warn("rqlite leader with a full disk did not step down", "error", f.err)
			return
		}
		r.body.release()
	}()
}
