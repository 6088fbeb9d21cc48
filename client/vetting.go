package client

import (
	"context"
	"net/http"
	"sync"
)

// A node advertises its own view of its address. For the client, that address may lead to another cluster, as localhost
// does behind a tunnel. So a discovered node is vetted before it gets any calls.
//
// rqlite has no cluster id, and two clusters that were started alike have the same node ids and addresses. But a strong
// read is an entry in the Raft log, and its response has the entry's index. The client therefore sends such reads
// alternately to one of our nodes and to the discovered node. If they share a log, the indexes rise.
//
// With separate logs, the indexes could rise only if both logs had nearly the same length and were being written to at
// that moment. Vetting itself writes to the logs, so the client vets one node at a time.

// needsVetting reports whether a listed node has yet to be vetted.
func (n *node) needsVetting() bool { return !n.isOurs() && !n.isForeign.Load() }

// vet reports whether a discovered node shares the Raft log of our cluster. It records the result in the node, unless a
// probe failed or only some of the nodes report an index.
func (c *cluster) vet(n *node) bool {
	select {
	case c.vetting <- struct{}{}:
		defer c.vetting.release()
	case <-c.lifetime.Done():
		return false
	}
	reference, last := c.referenceNode()
	if reference == nil {
		return false
	}
	if last == 0 { // Servers before 8.38.1 return no index, so their nodes cannot be vetted.
		n.isMember.Store(true)
		return true
	}
	isShared, isKnown := c.sharesLog(n, reference, last)
	switch {
	case isShared:
		n.isMember.Store(true)
	case isKnown && !n.isForeign.Swap(true):
		c.log.Warn("rqlite node advertises an address at which another cluster listens, so it is not used", "address", n.String())
	}
	return isShared
}

// sharesLog reports whether n has the same Raft log as reference, which has just returned the index last. That is not known
// if a probe fails, or if a node returns no index, as in the midst of an upgrade.
func (c *cluster) sharesLog(n, reference *node, last uint64) (isShared, isKnown bool) {
	for _, asked := range []*node{n, reference, n} {
		index, f := c.logIndex(asked)
		if f != nil || index == 0 {
			return false, false
		}
		if index <= last {
			return false, true
		}
		last = index
	}
	return true, true
}

// referenceNode returns the first of our nodes that answers a strong read, and the read's index.
func (c *cluster) referenceNode() (*node, uint64) {
	for _, n := range c.nodes.byPreference() {
		if index, f := c.logIndex(n); f == nil {
			return n, index
		}
	}
	return nil, 0
}

// logIndex adds a read to the log of a node's cluster, and returns its index. A follower forwards it.
func (c *cluster) logIndex(n *node) (uint64, *failure) {
	r, f := c.probe(c.lifetime, n, http.MethodPost, "/db/query", "level=strong&raft_index", trivialQuery)
	if f != nil {
		return 0, f
	}
	defer r.body.release()
	if _, f = readProbeResults(r.body.b, 1); f != nil {
		return 0, f
	}
	return logIndexIn(r.body.b), nil
}

// awaitVetting waits until the discovered nodes that respond have been vetted. Open waits for that, because vetting
// needs one of our nodes, and the configured ones could fail right after Open.
func (c *cluster) awaitVetting(ctx context.Context) {
	var all sync.WaitGroup
	for _, n := range c.nodes.all() {
		all.Go(func() {
			if n.needsVetting() {
				c.awaitContact(ctx, n)
			}
			if !n.needsVetting() || !n.hasResponded.Load() {
				return
			}
			// awaitContact waits only briefly, but a node that has responded is worth the time that vetting takes.
			select {
			case <-c.contact(n):
			case <-ctx.Done():
			}
		})
	}
	all.Wait()
}
