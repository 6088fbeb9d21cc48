package client

import (
	"context"
	"net/http"
	"time"
)

// maxProbeResponse limits the size of the response to a probe, in bytes.
const maxProbeResponse = 1 << 20

var trivialQuery = []byte(`["SELECT 1"]`)

// probeTimeout returns the timeout of a probe. It grows with the node's consecutive failures, in case the network is
// only slow.
func probeTimeout(failures int) time.Duration {
	return time.Second << min(failures, 2)
}

// probe sends one request to one node, without retries.
func (c *cluster) probe(ctx context.Context, n *node, method, path, query string, body []byte) (response, *failure) {
	n.mu.Lock()
	failures := n.failures
	n.mu.Unlock()
	c.stats.probes.Add(1)
	cl := &call{op: "probe", method: method, path: path, query: query, attemptTimeout: probeTimeout(failures), maxResponse: maxProbeResponse, isProbe: true}
	if body != nil {
		cl.body = newBuffer()
		cl.body.b = append(cl.body.b, body...)
		defer cl.body.release()
	}
	return c.roundTrip(ctx, n, cl, readWay{})
}

// probeLeader returns nil if n serves a query that only the leader serves. A gateway does so by forwarding it.
func (c *cluster) probeLeader(ctx context.Context, n *node) *failure {
	r, f := c.probe(ctx, n, http.MethodPost, "/db/query", "level=weak&redirect", trivialQuery)
	if f != nil {
		return f
	}
	defer r.body.release()
	if _, f = readProbeResults(r.body.b, 1); f != nil {
		f.err = c.nodeError(n, f.err)
	}
	return f
}
