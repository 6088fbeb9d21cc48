package client

import (
	"sync"
	"sync/atomic"
	"time"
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
