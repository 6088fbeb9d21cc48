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

// leaderWait says what a call has to wait for before it can be sent to the leader.
type leaderWait struct {
	changed     <-chan struct{} // closed when the state changes
	trialLeft   time.Duration   // how much longer another call's trial may take, or 0 if there is no trial
	needsSearch bool            // No leader is known.
}

// acquire returns the node to which a call may be sent now, or nil and what the call has to wait for. If the node is
// unconfirmed, the call becomes its trial.
func (l *leaderState) acquire() (*node, leaderWait) {
	if n := l.confirmed.Load(); n != nil {
		return n, leaderWait{}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.node == nil {
		return nil, leaderWait{changed: l.changed, needsSearch: true}
	}
	if l.confirmed.Load() == l.node {
		return l.node, leaderWait{}
	}
	now := time.Now()
	if left := l.trialStarted.Add(trialWait).Sub(now); !l.trialStarted.IsZero() && left > 0 {
		return nil, leaderWait{changed: l.changed, trialLeft: left}
	}
	l.trialStarted = now
	return l.node, leaderWait{}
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
