package client

import (
	"context"
	"errors"

	"github.com/quorate/quorate/store/engine"
)

// leaderLookup asks one node which node leads.
type leaderLookup func(ctx context.Context, n *node) lookupResult

// lookupResult is the result of a [leaderLookup].
type lookupResult struct {
	from    *node    // the node that was asked
	leader  *node    // nil if the lookup failed
	failure *failure // why leader is nil
}

// lookUpByQuery sends n a query that only the leader serves. A follower names the leader in a redirect. This needs only
// the permission "query".
func (c *cluster) lookUpByQuery(ctx context.Context, n *node) lookupResult {
	return c.followProbe(ctx, n, c.probeLeader(ctx, n))
}

// followProbe turns f, the result of probeLeader at n, into a lookup's result. It follows a redirect.
func (c *cluster) followProbe(ctx context.Context, n *node, f *failure) lookupResult {
	switch {
	case f == nil:
		return lookupResult{from: n, leader: n}
	case f.redirect != "":
		leader, why := c.pathToLeader(ctx, n, f.redirect, "/db/query")
		return lookupResult{from: n, leader: leader, failure: why}
	}
	return lookupResult{from: n, failure: f}
}

// lookUpByList finds the leader in the list of nodes that n returns. Unlike a redirect, the list does not wait for a
// hung leader. Without the permission for the list, it falls back to lookUpByQuery.
func (c *cluster) lookUpByList(ctx context.Context, n *node) lookupResult {
	leader, f := c.listNodes(ctx, n)
	switch {
	case f != nil && f.reason == engine.ErrUnauthorized:
		return c.lookUpByQuery(ctx, n)
	case f == nil && leader == nil:
		f = &failure{outcome: engine.NotApplied, reason: engine.ErrNoLeader, err: errors.New("no reachable leader"), isTransient: true}
	}
	return lookupResult{from: n, leader: leader, failure: f}
}

// startLookup runs a lookup in the background, and delivers its result unless done is closed. A lookup that is no
// longer needed runs to its end, because cancelling it would close its connection.
func (c *cluster) startLookup(n *node, lookUp leaderLookup, results chan<- lookupResult, done <-chan struct{}) {
	if !c.beginWork() {
		return
	}
	go func() {
		defer c.endWork()
		result := lookUp(c.lifetime, n)
		select {
		case results <- result:
		case <-done:
		case <-c.lifetime.Done():
		}
	}()
}

// lookUpAtAll asks all given nodes concurrently. It returns the first leader that one of them names, or else the most
// informative failure.
func (c *cluster) lookUpAtAll(ctx context.Context, nodes []*node, lookUp leaderLookup) lookupResult {
	results, done := make(chan lookupResult), make(chan struct{})
	defer close(done)
	for _, n := range nodes {
		c.startLookup(n, lookUp, results, done)
	}
	best := lookupResult{failure: &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: errors.New("no node to ask"), isTransient: true, noResponse: true}}
	for i := range nodes {
		select {
		case result := <-results:
			if result.leader != nil {
				return result
			}
			if i == 0 || informationRank(result.failure) > informationRank(best.failure) {
				best = result
			}
		case <-c.lifetime.Done():
			best.failure = closedFailure()
			return best
		case <-ctx.Done():
			if i > 0 {
				return best
			}
			best.failure = &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: context.Cause(ctx), isTransient: true, noResponse: true}
			return best
		}
	}
	return best
}

// informationRank orders failures by how much they say about the cluster. An unreachable node says least, and a
// permanent failure says more. A transient error from a node, such as "no leader", says most.
func informationRank(f *failure) int {
	switch {
	case f.noResponse && f.isTransient:
		return 0
	case !f.isTransient:
		return 1
	}
	return 2
}
