package client

import (
	"context"
	"time"

	"golang.org/x/sync/singleflight"
)

// awaitLeader returns the leader. If none is known it waits until one is found
// or ctx ends. However many callers wait, one search is under way.
func (c *cluster) awaitLeader(ctx context.Context) (*node, *failure) {
	for {
		n, wait := c.leader.acquire()
		if n != nil {
			return n, nil
		}
		if f := c.awaitChange(ctx, wait); f != nil {
			return nil, f
		}
	}
}

// awaitChange waits until it is worth asking for the leader again. It starts or joins a search if one is needed.
func (c *cluster) awaitChange(ctx context.Context, wait leaderWait) *failure {
	c.leaderWaiters.Add(1)
	defer c.leaderWaiters.Add(-1)
	var searchEnded <-chan singleflight.Result
	if wait.needsSearch {
		searchEnded = c.background.DoChan("leader", func() (any, error) { return c.searchLeader(), nil })
	}
	var trialExpired <-chan time.Time
	if wait.trialLeft > 0 {
		timer := time.NewTimer(wait.trialLeft)
		defer timer.Stop()
		trialExpired = timer.C
	}
	select {
	case result := <-searchEnded:
		return result.Val.(*failure)
	case <-wait.changed:
		return nil
	case <-trialExpired:
		return nil
	case <-ctx.Done():
		return unavailable(c.noLeaderError(ctx.Err()))
	case <-c.lifetime.Done():
		return closedFailure()
	}
}

// searchLeader asks the nodes, one after the other, until one knows the leader. It ends early when no
// call waits any more. Its value is a *failure if going on is useless. Only one runs at a time.
func (c *cluster) searchLeader() *failure {
	if !c.beginWork() {
		return closedFailure()
	}
	defer c.endWork()
	done := make(chan struct{})
	defer close(done)

	// The pauses go on growing over the searches until a request succeeds.
	first := time.Duration(0)
	if c.leader.losses() <= 1 || c.searchBackoff == nil {
		c.searchBackoff = searchPauses()
	} else {
		first = c.searchBackoff.NextBackOff()
	}
	tick := time.NewTimer(first)
	defer tick.Stop()

	s := &leaderSearch{c: c, done: done, results: make(chan lookupResult), pending: make(map[*node]bool), failures: make(map[*node]*failure)}
	for {
		select {
		case <-tick.C:
			if c.leaderWaiters.Load() == 0 {
				return nil
			}
			s.askNext(false)
			tick.Reset(c.searchBackoff.NextBackOff())
		case result := <-s.results:
			delete(s.pending, result.from)
			if result.leader != nil {
				c.setLeaderFailure(nil)
				c.leader.replace(nil, result.leader)
				return nil
			}
			s.failures[result.from] = result.failure
			c.setLeaderFailure(s.mostInformative(result.failure))
			if fatal := s.permanentFailure(); fatal != nil {
				return fatal
			}
			if result.failure.noResponse && len(s.failures) < len(c.nodes.ours()) {
				s.askNext(true) // the failure was quick, and others were not asked yet
			}
		case <-c.lifetime.Done():
			return closedFailure()
		}
	}
}

// leaderSearch is the state of one discovery.
type leaderSearch struct {
	c        *cluster
	done     <-chan struct{} // closed when the search is over
	results  chan lookupResult
	pending  map[*node]bool     // whose answer is outstanding
	failures map[*node]*failure // latest answers
}

// askNext asks the next node that has no question to answer. With fresh it must be one that has not
// answered in this search, if there is one.
func (s *leaderSearch) askNext(skipFailed bool) {
	for _, n := range s.c.nodes.byPreference() {
		if _, hasFailed := s.failures[n]; s.pending[n] || skipFailed && hasFailed {
			continue
		}
		s.pending[n] = true
		s.c.startLookup(n, s.c.lookUpByQuery, s.results, s.done)
		return
	}
}

// mostInformative returns latest, unless another node's answer says more: a node that is down must not
// hide that the others have no leader.
func (s *leaderSearch) mostInformative(latest *failure) *failure {
	for _, f := range s.failures {
		if informationRank(f) > informationRank(latest) {
			latest = f
		}
	}
	return latest
}

// permanentFailure returns a permanent failure if all nodes have answered and none of them gives hope.
func (s *leaderSearch) permanentFailure() *failure {
	var fatal *failure
	for _, n := range s.c.nodes.ours() {
		f, ok := s.failures[n]
		switch {
		case !ok:
			return nil
		case !f.isTransient:
			fatal = f
		case !f.noResponse:
			return nil
		}
	}
	return fatal
}
