package client

import (
	"context"
	"errors"

	"github.com/quorate/quorate/store/engine"
)

// leaderLookup is what a client asks a node to find the leader.
type leaderLookup func(ctx context.Context, n *node) lookupResult

// lookupResult is the answer to a question.
type lookupResult struct {
	from    *node
	leader  *node    // nil if the node knows none
	failure *failure // if leader is nil
}

// lookUpByQuery sends a node a query that only a leader answers; others name the leader in a
// redirect. It needs the permission for queries only.
func (c *cluster) lookUpByQuery(ctx context.Context, n *node) lookupResult {
	return c.followProbe(ctx, n, c.probeLeader(ctx, n))
}

// followProbe finds the way to the leader from f, the result of probeLeader at n.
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

// lookUpByList asks a node for the state of all nodes, and returns the leader if it can be
// reached. Unlike a redirect this does not wait for a hung leader.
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

// startLookup asks a node on a new goroutine. The question is not cancelled when the answer is no longer
// needed, which would cost the connection: it ends by its own time limit or with the cluster.
func (c *cluster) startLookup(n *node, ask leaderLookup, answers chan<- lookupResult, done <-chan struct{}) {
	if !c.beginWork() {
		return
	}
	go func() {
		defer c.endWork()
		f := ask(c.lifetime, n)
		select {
		case answers <- f:
		case <-done:
		case <-c.lifetime.Done():
		}
	}()
}

// lookUpAtAll asks all given nodes at once. It returns the first leader that one of them names, or else
// the failure that says most.
func (c *cluster) lookUpAtAll(ctx context.Context, nodes []*node, ask leaderLookup) lookupResult {
	answers, done := make(chan lookupResult), make(chan struct{})
	defer close(done)
	for _, n := range nodes {
		c.startLookup(n, ask, answers, done)
	}
	best := lookupResult{failure: &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: errors.New("no node to ask"), isTransient: true, noResponse: true}}
	for i := range nodes {
		select {
		case f := <-answers:
			if f.leader != nil {
				return f
			}
			// A permanent failure says more than silence, and an answer without a
			// leader says most.
			if i == 0 || informationRank(f.failure) > informationRank(best.failure) {
				best = f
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

func informationRank(f *failure) int {
	switch {
	case f.noResponse && f.isTransient:
		return 0
	case !f.isTransient:
		return 1
	}
	return 2
}
