package client

import (
	"context"
	"encoding/json"
	"net/http"
	"sync"
)

// A node advertises the address that it knows for itself. From here, that may be where another cluster listens.
// rqlite has no id for a cluster, and two that were started alike have the same names and addresses. But a strong
// read is an entry of the Raft log, and its answer has the entry's index. So a listed node and one of ours get such
// reads in turns. With one log, the indexes rise. With two, they could do so only if both had nearly the same length, and both
// were written to at that moment. That is why the client vets one node at a time.

// needsVetting reports whether a listed node has yet to be vetted.
func (n *node) needsVetting() bool { return !n.isOurs() && !n.isForeign.Load() }

// vet reports whether a listed node is of this cluster, and notes that if it is certain.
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
	if last == 0 { // servers before 8.38.1 name no index, and have to be believed
		n.isMember.Store(true)
		return true
	}
	for _, asked := range []*node{n, reference, n} {
		index, f := c.logIndex(asked)
		if f != nil {
			return false
		}
		if index <= last {
			if !n.isForeign.Swap(true) {
				c.log.Warn("rqlite node advertises an address at which another cluster listens, so it is not used", "address", n.String())
			}
			return false
		}
		last = index
	}
	n.isMember.Store(true)
	return true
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
	if _, f = readResults(r.body.b, 1, maxProbeResponse, true); f != nil {
		return 0, f
	}
	var parsed struct {
		Index uint64 `json:"raft_index"`
	}
	if err := json.Unmarshal(r.body.b, &parsed); err != nil {
		return 0, &failure{err: err}
	}
	return parsed.Index, nil
}

// awaitVetting waits until the listed nodes that answer are vetted. Later, no configured node may be left to do that.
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
			select {
			case <-c.contact(n):
			case <-ctx.Done():
			}
		})
	}
	all.Wait()
}
