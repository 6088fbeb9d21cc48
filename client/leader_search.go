package client

import (
	"context"
	"time"

	"golang.org/x/sync/singleflight"
)

// awaitLeader returns the leader. If none is known, it waits until one is found or ctx ends. All waiting calls share
// one search.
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

// searchLeader asks one node after another until one names the leader, and stores that in c.leader. It also stops when
// no call is waiting any more. It returns a failure only if further searching is useless. One search runs at a time.
func (c *cluster) searchLeader() *failure {
	if !c.beginWork() {
		return closedFailure()
	}
	defer c.endWork()
	done := make(chan struct{})
	defer close(done)

	// The backoff is reset only after a confirmed leader. Otherwise a node that claims to lead but fails every call
	// would cause a tight loop of searches.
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
			s.askNext(false /* skipFailed */)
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
				s.askNext(true /* skipFailed */) // This node is unreachable, so ask an untried one without a pause.
			}
		case <-c.lifetime.Done():
			return closedFailure()
		}
	}
}

// leaderSearch is the state of one run of [cluster.searchLeader].
type leaderSearch struct {
	c        *cluster
	done     <-chan struct{} // closed when the search is over
	results  chan lookupResult
	pending  map[*node]bool     // the nodes with a lookup in progress
	failures map[*node]*failure // the latest failure of each node
}

// askNext starts a lookup at the next node that has none pending. With skipFailed, it also skips the nodes that have
// already failed in this search.
func (s *leaderSearch) askNext(skipFailed bool) {
	for _, n := range s.c.nodes.byPreference() {
		isSkipped := skipFailed && s.failures[n] != nil
		if s.pending[n] || isSkipped {
			continue
		}
		s.pending[n] = true
		s.c.startLookup(n, s.c.lookUpByQuery, s.results, s.done)
		return
	}
}

// mostInformative returns the failure that best explains why there is no leader, and prefers latest in a tie. A node
// that is down must not hide that the others have no leader.
func (s *leaderSearch) mostInformative(latest *failure) *failure {
	for _, f := range s.failures {
		if informationRank(f) > informationRank(latest) {
			latest = f
		}
	}
	return latest
}

// permanentFailure returns a failure that waiting cannot cure, such as a wrong password. It returns nil until every
// node has either failed in such a way or is unreachable.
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
