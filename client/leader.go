package client

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/singleflight"

	"github.com/quorate/quorate/store/engine"
)

// leaderState is what the client believes about the leader. A new leader is on trial: one request,
// the pilot, goes first, and the others follow when it has succeeded. So a node that wrongly thinks
// that it leads costs one request, not all that wait.
type leaderState struct {
	confirmed atomic.Pointer[node] // node, if it is proven; read without the lock

	mu            sync.Mutex
	node          *node // nil: unknown
	trialStarted  time.Time
	changed       chan struct{} // closed and replaced when the above changes
	lastConfirmed *node         // the last one that was proven
	lossCount     int           // leaders lost since a request last succeeded
}

// trialWait is how long the others wait for a pilot at most. Then another goes.
const trialWait = 100 * time.Millisecond

func newLeaderState() *leaderState { return &leaderState{changed: make(chan struct{})} }

func (l *leaderState) broadcast() {
	close(l.changed)
	l.changed = make(chan struct{})
}

// acquire returns the leader, or nil and what to wait for: a change, for at most the given time if
// it is positive. Unknown says that no leader is known.
func (l *leaderState) acquire() (n *node, changed <-chan struct{}, atMost time.Duration, unknown bool) {
	if n := l.confirmed.Load(); n != nil {
		return n, nil, 0, false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.node == nil {
		return nil, l.changed, 0, true
	}
	if l.confirmed.Load() == l.node {
		return l.node, nil, 0, false
	}
	now := time.Now()
	if wait := l.trialStarted.Add(trialWait).Sub(now); !l.trialStarted.IsZero() && wait > 0 {
		return nil, l.changed, wait, false
	}
	l.trialStarted = now
	return l.node, nil, 0, false
}

// current returns the node that is believed to lead, or nil.
func (l *leaderState) current() *node {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.node
}

// watch reports whether n is believed to lead, and returns a channel that is closed when that
// changes.
func (l *leaderState) watch(n *node) (leads bool, changed <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.node == n, l.changed
}

// confirm notes that n has answered as a leader does. It reports whether n is a
// new leader.
func (l *leaderState) confirm(n *node) bool {
	if l.confirmed.Load() == n {
		return false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.node != n {
		return false
	}
	l.confirmed.Store(n)
	l.trialStarted, l.lossCount = time.Time{}, 0
	isNew := l.lastConfirmed != n
	l.lastConfirmed = n
	l.broadcast()
	return isNew
}

// drop notes that n does not lead or does not answer.
func (l *leaderState) drop(n *node) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.node == n {
		l.node, l.trialStarted = nil, time.Time{}
		l.confirmed.Store(nil)
		l.lossCount++
		l.broadcast()
	}
}

// replace puts a new leader on trial in place of old, unless old was replaced already. Old may be
// nil.
func (l *leaderState) replace(old, n *node) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.node != old || old == n {
		return
	}
	l.node, l.trialStarted = n, time.Time{}
	l.confirmed.Store(nil)
	l.broadcast()
}

// endTrial notes that a request at n ended without showing whether n leads.
func (l *leaderState) endTrial(n *node) {
	if l.confirmed.Load() == n {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.node == n && !l.trialStarted.IsZero() {
		l.trialStarted = time.Time{}
		l.broadcast()
	}
}

func (l *leaderState) losses() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.lossCount
}

// awaitLeader returns the leader. If none is known it waits until one is found
// or ctx ends. However many callers wait, one search is under way.
func (c *cluster) awaitLeader(ctx context.Context) (*node, *failure) {
	for {
		n, changed, atMost, unknown := c.leader.acquire()
		if n != nil {
			return n, nil
		}
		n, f := c.awaitChange(ctx, changed, atMost, unknown)
		if f != nil {
			return n, f
		}
	}
}

func (c *cluster) awaitChange(ctx context.Context, changed <-chan struct{}, atMost time.Duration, search bool) (*node, *failure) {
	c.leaderWaiters.Add(1)
	defer c.leaderWaiters.Add(-1)
	var found <-chan singleflight.Result
	if search {
		found = c.background.DoChan("leader", c.searchLeader)
	}
	var limit <-chan time.Time
	if atMost > 0 {
		timer := time.NewTimer(atMost)
		defer timer.Stop()
		limit = timer.C
	}
	select {
	case r := <-found:
		var f *failure
		if r.Val != nil {
			f = r.Val.(*failure)
		}
		return nil, f
	case <-changed:
	case <-limit:
	case <-ctx.Done():
		return nil, &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: c.noLeaderError(ctx.Err())}
	case <-c.lifetime.Done():
		return nil, closedFailure()
	}
	return nil, nil
}

func closedFailure() *failure {
	return &failure{outcome: engine.NotApplied, reason: engine.ErrClosed}
}

// leaderLookup is what a client asks a node to find the leader.
type leaderLookup func(ctx context.Context, n *node) lookupResult

// lookupResult is the answer to a question.
type lookupResult struct {
	from    *node
	leader  *node    // nil if the node knows none
	failure *failure // if leader is nil
}

// searchLeader asks the nodes, one after the other, until one knows the leader. It ends early when no
// call waits any more. Its value is a *failure if going on is useless. Only one runs at a time.
func (c *cluster) searchLeader() (any, error) {
	if !c.beginWork() {
		return closedFailure(), nil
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
				return nil, nil
			}
			s.askNext(false)
			tick.Reset(c.searchBackoff.NextBackOff())
		case f := <-s.results:
			delete(s.pending, f.from)
			if f.leader != nil {
				c.setLeaderFailure(nil)
				c.leader.replace(nil, f.leader)
				return nil, nil
			}
			s.failures[f.from] = f.failure
			c.setLeaderFailure(s.mostInformative(f.failure))
			if fatal := s.permanentFailure(); fatal != nil {
				return fatal, nil
			}
			if f.failure.noResponse && len(s.failures) < len(c.nodes.ours()) {
				s.askNext(true) // the failure was quick, and others were not asked yet
			}
		case <-c.lifetime.Done():
			return closedFailure(), nil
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
func (s *leaderSearch) askNext(fresh bool) {
	for _, n := range s.c.nodes.byPreference() {
		if _, answered := s.failures[n]; s.pending[n] || fresh && answered {
			continue
		}
		s.pending[n] = true
		s.c.startLookup(n, s.c.lookUpByQuery, s.results, s.done)
		return
	}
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

// probeLeader returns nil if n answers as a leader does.
func (c *cluster) probeLeader(ctx context.Context, n *node) *failure {
	r, f := c.probe(ctx, n, http.MethodPost, "/db/query", "level=weak&redirect", trivialQuery)
	if f != nil {
		return f
	}
	defer r.body.release()
	if _, f = readResults(r.body.b, 1, maxProbeResponse, true); f != nil {
		f.err = c.nodeError(n, f.err)
	}
	return f
}

var trivialQuery = []byte(`["SELECT 1"]`)

// resolveRedirect returns the node that a redirect names. If the node is not known, the one that sent
// the redirect is asked which nodes its cluster has.
func (c *cluster) resolveRedirect(ctx context.Context, from *node, location, path string) (*node, error) {
	c.stats.redirects.Add(1)
	n, err := c.nodes.redirectTarget(from, location, path)
	if errors.Is(err, errUnlisted) && c.refreshNodes(ctx, from) == nil {
		n, err = c.nodes.redirectTarget(from, location, path)
	}
	if err != nil {
		return nil, fmt.Errorf("redirected: %w", err)
	}
	return n, nil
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

// probeTimeout bounds a question to a node. It grows while a node is silent, for
// the sake of slow networks.
func probeTimeout(failures int) time.Duration {
	return time.Second << min(failures, 2)
}

// maxProbeResponse bounds the answer to a question, in bytes.
const maxProbeResponse = 1 << 20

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
	return c.roundTrip(ctx, n, cl)
}

// noLeaderError joins why a caller gave up with the latest reason for the missing leader.
func (c *cluster) noLeaderError(why error) error {
	f := c.leaderFailure.Load()
	if f == nil {
		return fmt.Errorf("waiting for a leader: %w", why)
	}
	return fmt.Errorf("waiting for a leader: %w; %w", why, f.cause())
}

// setLeaderFailure notes why there is no leader, or that there is one. The first trouble since a
// request succeeded is logged.
func (c *cluster) setLeaderFailure(f *failure) {
	if c.leaderFailure.Swap(f) == nil && f != nil && c.leader.losses() <= 1 {
		c.log.Warn("rqlite leader lost, looking for one", "error", f.err)
	}
}
