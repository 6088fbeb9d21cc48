package client

import (
	"sync"
	"sync/atomic"
	"time"
)

// This is what follows a change of leader:
//
//  1. The client notices. Either an attempt fails ([cluster.handleFailure]), or it hangs and the other nodes name a new
//     leader ([cluster.watchHungNode]).
//  2. If a redirect or another node has named the new leader, it replaces the old one in leaderState. Otherwise the old
//     leader is dropped, and all calls wait for one shared search ([cluster.searchLeader]).
//  3. The failed call is retried if it is a read, or a write that was certainly not applied ([failure.isRetryable]). Any
//     other write ends with an unknown outcome, which the store resolves.
//  4. One call tries the new leader. Its success confirms the leader, releases the waiting calls, and refreshes the list
//     of nodes ([cluster.confirmLeader]).
//
// If the client cannot reach the new leader directly, a gateway takes the leader's place. See gateway.go.

// leaderState tracks which node the client believes to be the leader. The leader is unknown, unconfirmed or confirmed.
//
// An unconfirmed leader gets one call first, the trial, and the other calls follow once that has succeeded. So a node
// that wrongly claims to lead fails one call instead of all that are waiting.
type leaderState struct {
	confirmed atomic.Pointer[node] // equals node once that is confirmed; lets calls skip the lock

	mu            sync.Mutex
	node          *node         // nil if the leader is unknown
	trialStarted  time.Time     // zero if no trial is in progress
	changed       chan struct{} // closed and replaced by broadcast
	lastConfirmed *node         // kept during an outage, to recognise a change of leader
	lossCount     int           // how many leaders were dropped since one was last confirmed
}

// trialWait is how long other calls wait for a trial. After that, the next call becomes a trial too.
const trialWait = 100 * time.Millisecond

func newLeaderState() *leaderState { return &leaderState{changed: make(chan struct{})} }

// broadcast wakes all calls that wait for a change. The caller holds the lock.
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

// watch reports whether n is believed to lead, and returns a channel that is closed at the next change of state.
func (l *leaderState) watch(n *node) (leads bool, changed <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.node == n, l.changed
}

// confirm records that n has served a call as the leader, unless n has been replaced since. It reports whether n
// differs from the previous confirmed leader.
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

// drop makes the leader unknown, unless n has already been replaced. The next call then starts a search.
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

// replace makes n the unconfirmed leader, unless old has already been replaced. A nil old means that no leader was
// known.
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

// endTrial lets the next call try n, after a call has ended without showing whether n leads.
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
