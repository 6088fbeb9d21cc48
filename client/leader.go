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

// leadership is what the client believes about the leader. A new leader is on trial: one request,
// the pilot, goes first, and the others follow when it has succeeded. So a node that wrongly thinks
// that it leads costs one request, not all that wait.
type leadership struct {
	proven atomic.Pointer[node] // node, if it is proven; read without the lock

	mu      sync.Mutex
	node    *node // nil: unknown
	pilot   time.Time
	changed chan struct{} // closed and replaced when the above changes
	last    *node         // the last one that was proven
	streak  int           // leaders lost since a request last succeeded
}

// pilotTime is how long the others wait for a pilot at most. Then another goes.
const pilotTime = 100 * time.Millisecond

func newLeadership() *leadership { return &leadership{changed: make(chan struct{})} }

func (l *leadership) broadcast() {
	close(l.changed)
	l.changed = make(chan struct{})
}

// acquire returns the leader, or nil and what to wait for: a change, for at most the given time if
// it is positive. Unknown says that no leader is known.
func (l *leadership) acquire() (n *node, changed <-chan struct{}, atMost time.Duration, unknown bool) {
	if n := l.proven.Load(); n != nil {
		return n, nil, 0, false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.node == nil {
		return nil, l.changed, 0, true
	}
	if l.proven.Load() == l.node {
		return l.node, nil, 0, false
	}
	now := time.Now()
	if wait := l.pilot.Add(pilotTime).Sub(now); !l.pilot.IsZero() && wait > 0 {
		return nil, l.changed, wait, false
	}
	l.pilot = now
	return l.node, nil, 0, false
}

// current returns the node that is believed to lead, or nil.
func (l *leadership) current() *node {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.node
}

// follow reports whether n is believed to lead, and returns a channel that is closed when that
// changes.
func (l *leadership) follow(n *node) (leads bool, changed <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.node == n, l.changed
}

// confirm notes that n has answered as a leader does. It reports whether n is a
// new leader.
func (l *leadership) confirm(n *node) bool {
	if l.proven.Load() == n {
		return false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.node != n {
		return false
	}
	l.proven.Store(n)
	l.pilot, l.streak = time.Time{}, 0
	isNew := l.last != n
	l.last = n
	l.broadcast()
	return isNew
}

// drop notes that n does not lead or does not answer.
func (l *leadership) drop(n *node) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.node == n {
		l.node, l.pilot = nil, time.Time{}
		l.proven.Store(nil)
		l.streak++
		l.broadcast()
	}
}

// replace puts a new leader on trial in place of old, unless old was replaced already. Old may be
// nil.
func (l *leadership) replace(old, n *node) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.node != old || old == n {
		return
	}
	l.node, l.pilot = n, time.Time{}
	l.proven.Store(nil)
	l.broadcast()
}

// release notes that a request at n ended without showing whether n leads.
func (l *leadership) release(n *node) {
	if l.proven.Load() == n {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.node == n && !l.pilot.IsZero() {
		l.pilot = time.Time{}
		l.broadcast()
	}
}

func (l *leadership) losses() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.streak
}

// awaitLeader returns the leader. If none is known it waits until one is found
// or ctx ends. However many callers wait, one search is under way.
func (c *cluster) awaitLeader(ctx context.Context) (*node, *failure) {
	for {
		n, changed, atMost, unknown := c.lead.acquire()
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
	c.waiting.Add(1)
	defer c.waiting.Add(-1)
	var found <-chan singleflight.Result
	if search {
		found = c.search.DoChan("leader", c.discover)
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
		return nil, &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: c.trouble(ctx.Err())}
	case <-c.base.Done():
		return nil, closedFailure()
	}
	return nil, nil
}

func closedFailure() *failure {
	return &failure{outcome: engine.NotApplied, reason: engine.ErrClosed}
}

// question is what a client asks a node to find the leader.
type question func(ctx context.Context, n *node) finding

// finding is the answer to a question.
type finding struct {
	from   *node
	leader *node    // nil if the node knows none
	why    *failure // if leader is nil
}

// discover asks the nodes, one after the other, until one knows the leader. It ends early when no
// call waits any more. Its value is a *failure if going on is useless. Only one runs at a time.
func (c *cluster) discover() (any, error) {
	if !c.begin() {
		return closedFailure(), nil
	}
	defer c.end()
	done := make(chan struct{})
	defer close(done)

	// The pauses go on growing over the searches until a request succeeds.
	first := time.Duration(0)
	if c.lead.losses() <= 1 || c.pace == nil {
		c.pace = searchPauses()
	} else {
		first = c.pace.NextBackOff()
	}
	tick := time.NewTimer(first)
	defer tick.Stop()

	s := &search{c: c, done: done, answers: make(chan finding), asked: make(map[*node]bool), last: make(map[*node]*failure)}
	for {
		select {
		case <-tick.C:
			if c.waiting.Load() == 0 {
				return nil, nil
			}
			s.ask(false)
			tick.Reset(c.pace.NextBackOff())
		case f := <-s.answers:
			delete(s.asked, f.from)
			if f.leader != nil {
				c.setTrouble(nil)
				c.lead.replace(nil, f.leader)
				return nil, nil
			}
			s.last[f.from] = f.why
			c.setTrouble(s.mostTelling(f.why))
			if fatal := s.hopeless(); fatal != nil {
				return fatal, nil
			}
			if f.why.noAnswer && len(s.last) < len(c.nodes.ours()) {
				s.ask(true) // the failure was quick, and others were not asked yet
			}
		case <-c.base.Done():
			return closedFailure(), nil
		}
	}
}

// search is the state of one discovery.
type search struct {
	c       *cluster
	done    <-chan struct{} // closed when the search is over
	answers chan finding
	asked   map[*node]bool     // whose answer is outstanding
	last    map[*node]*failure // latest answers
}

// ask asks the next node that has no question to answer. With fresh it must be one that has not
// answered in this search, if there is one.
func (s *search) ask(fresh bool) {
	for _, n := range s.c.nodes.next() {
		if _, answered := s.last[n]; s.asked[n] || fresh && answered {
			continue
		}
		s.asked[n] = true
		s.c.goAsk(n, s.c.askWhoLeads, s.answers, s.done)
		return
	}
}

// goAsk asks a node on a new goroutine. The question is not cancelled when the answer is no longer
// needed, which would cost the connection: it ends by its own time limit or with the cluster.
func (c *cluster) goAsk(n *node, ask question, answers chan<- finding, done <-chan struct{}) {
	if !c.begin() {
		return
	}
	go func() {
		defer c.end()
		f := ask(c.base, n)
		select {
		case answers <- f:
		case <-done:
		case <-c.base.Done():
		}
	}()
}

// mostTelling returns latest, unless another node's answer says more: a node that is down must not
// hide that the others have no leader.
func (s *search) mostTelling(latest *failure) *failure {
	for _, f := range s.last {
		if weight(f) > weight(latest) {
			latest = f
		}
	}
	return latest
}

// hopeless returns a permanent failure if all nodes have answered and none of them gives hope.
func (s *search) hopeless() *failure {
	var fatal *failure
	for _, n := range s.c.nodes.ours() {
		f, ok := s.last[n]
		switch {
		case !ok:
			return nil
		case !f.transient:
			fatal = f
		case !f.noAnswer:
			return nil
		}
	}
	return fatal
}

// askAll asks all given nodes at once. It returns the first leader that one of them names, or else
// the failure that says most.
func (c *cluster) askAll(ctx context.Context, nodes []*node, ask question) finding {
	answers, done := make(chan finding), make(chan struct{})
	defer close(done)
	for _, n := range nodes {
		c.goAsk(n, ask, answers, done)
	}
	best := finding{why: &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: errors.New("no node to ask"), transient: true, noAnswer: true}}
	for i := range nodes {
		select {
		case f := <-answers:
			if f.leader != nil {
				return f
			}
			// A permanent failure says more than silence, and an answer without a
			// leader says most.
			if i == 0 || weight(f.why) > weight(best.why) {
				best = f
			}
		case <-c.base.Done():
			best.why = closedFailure()
			return best
		case <-ctx.Done():
			if i > 0 {
				return best
			}
			best.why = &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: context.Cause(ctx), transient: true, noAnswer: true}
			return best
		}
	}
	return best
}

func weight(f *failure) int {
	switch {
	case f.noAnswer && f.transient:
		return 0
	case !f.transient:
		return 1
	}
	return 2
}

// askWhoLeads sends a node a query that only a leader answers; others name the leader in a
// redirect. It needs the permission for queries only.
func (c *cluster) askWhoLeads(ctx context.Context, n *node) finding {
	return c.followProbe(ctx, n, c.probeLeader(ctx, n))
}

// followProbe finds the way to the leader from f, the result of probeLeader at n.
func (c *cluster) followProbe(ctx context.Context, n *node, f *failure) finding {
	switch {
	case f == nil:
		return finding{from: n, leader: n}
	case f.redirect != "":
		leader, why := c.pathToLeader(ctx, n, f.redirect, "/db/query")
		return finding{from: n, leader: leader, why: why}
	}
	return finding{from: n, why: f}
}

// probeLeader returns nil if n answers as a leader does.
func (c *cluster) probeLeader(ctx context.Context, n *node) *failure {
	r, f := c.probe(ctx, n, http.MethodPost, "/db/query", "level=weak&redirect", leaderQuestion)
	if f != nil {
		return f
	}
	defer r.buf.release()
	if _, f = readResults(r.buf.b, 1, maxProbe, true); f != nil {
		f.err = c.explain(n, f.err)
	}
	return f
}

var leaderQuestion = []byte(`["SELECT 1"]`)

// resolveRedirect returns the node that a redirect names. If the node is not known, the one that sent
// the redirect is asked which nodes its cluster has.
func (c *cluster) resolveRedirect(ctx context.Context, from *node, location, path string) (*node, error) {
	c.stats.redirects.Add(1)
	n, err := c.nodes.redirected(from, location, path)
	if errors.Is(err, errUnlisted) && c.refresh(ctx, from) == nil {
		n, err = c.nodes.redirected(from, location, path)
	}
	if err != nil {
		return nil, fmt.Errorf("redirected: %w", err)
	}
	return n, nil
}

// askWhoLeadsNow asks a node for the state of all nodes, and returns the leader if it can be
// reached. Unlike a redirect this does not wait for a hung leader.
func (c *cluster) askWhoLeadsNow(ctx context.Context, n *node) finding {
	leader, f := c.list(ctx, n)
	switch {
	case f != nil && f.reason == engine.ErrUnauthorized:
		return c.askWhoLeads(ctx, n)
	case f == nil && leader == nil:
		f = &failure{outcome: engine.NotApplied, reason: engine.ErrNoLeader, err: errors.New("no reachable leader"), transient: true}
	}
	return finding{from: n, leader: leader, why: f}
}

// probeTimeout bounds a question to a node. It grows while a node is silent, for
// the sake of slow networks.
func probeTimeout(failures int) time.Duration {
	return time.Second << min(failures, 2)
}

// maxProbe bounds the answer to a question, in bytes.
const maxProbe = 1 << 20

// probe sends one request to one node, without retries.
func (c *cluster) probe(ctx context.Context, n *node, method, path, query string, body []byte) (reply, *failure) {
	n.mu.Lock()
	failures := n.failures
	n.mu.Unlock()
	c.stats.probes.Add(1)
	cl := &call{op: "probe", method: method, path: path, query: query, limit: probeTimeout(failures), maxAnswer: maxProbe, probe: true}
	if body != nil {
		cl.body = newBuffer()
		cl.body.b = append(cl.body.b, body...)
		defer cl.body.release()
	}
	return c.attempt(ctx, n, cl)
}

// trouble joins why a caller gave up with the latest reason for the missing leader.
func (c *cluster) trouble(why error) error {
	f := c.latest.Load()
	if f == nil {
		return fmt.Errorf("waiting for a leader: %w", why)
	}
	return fmt.Errorf("waiting for a leader: %w; %w", why, f.cause())
}

// setTrouble notes why there is no leader, or that there is one. The first trouble since a
// request succeeded is logged.
func (c *cluster) setTrouble(f *failure) {
	if c.latest.Swap(f) == nil && f != nil && c.lead.losses() <= 1 {
		c.log.Warn("rqlite leader lost, looking for one", "error", f.err)
	}
}
