package client

import (
	"cmp"
	"context"
	"net"
	"net/http"
	"net/url"
	"sync"
	"sync/atomic"
	"time"
)

// node is one HTTP address of the cluster.
type node struct {
	url        url.URL     // scheme, host, and path prefix without a slash at the end
	header     http.Header // sent with each request; never changed
	postHeader http.Header // the same for requests with a body
	slots      semaphore   // one for each connection that there may be

	isConfigured  bool  // its URL was given to Open
	mayBeBalancer bool  // it may stand for nodes that the client does not know
	gateway       *node // the same address as a gateway
	isGateway     bool  // it is a gateway

	isMember         atomic.Bool // it was listed, and has shown that it is of this cluster
	isForeign        atomic.Bool // it was listed, and has shown that it is not
	hasOtherStore    atomic.Bool // when it was last asked: see identity.go
	hasLeft          atomic.Bool // when it was last asked: see identity_members.go
	hasResponded     atomic.Bool // at least once
	isBeingContacted atomic.Bool // see [cluster.pursue]
	selfRedirects    atomic.Int64

	listedAs memberID // the member that last advertised this address; guarded by endpoints.mu

	lastVersion atomic.Pointer[version] // what the node said last

	mu        sync.Mutex
	failures  int       // in a row, to reach it
	downUntil time.Time // leave it alone until then
	fullUntil time.Time // its disk was full; prefer others until then
	pending   map[*pendingAttempt]struct{}

	lastRecheck  recheck // see rejection.go
	lastResponse time.Time
	silenceEnded time.Time // when it last answered after a long silence: see stale.go
}

// pendingAttempt is one attempt that is under way at a node.
type pendingAttempt struct {
	started time.Time
	cancel  context.CancelCauseFunc
}

// String returns the address, which holds no credentials.
func (n *node) String() string { return n.url.String() }

// hostPort returns the address to dial.
func (n *node) hostPort() string {
	defaultPort := "80"
	if n.url.Scheme == "https" {
		defaultPort = "443"
	}
	return net.JoinHostPort(n.url.Hostname(), cmp.Or(n.url.Port(), defaultPort))
}

// isOurs reports whether the address is known to lead to this cluster from here: see vetting.go.
func (n *node) isOurs() bool { return n.isConfigured || n.isMember.Load() }

// isSilent reports whether the last request got no answer.
func (n *node) isSilent() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.failures > 0
}

func (n *node) version() version {
	if v := n.lastVersion.Load(); v != nil {
		return *v
	}
	return version{}
}

// noteVersion stores the version that an answer names.
func (n *node) noteVersion(s string) {
	if s == "" {
		return
	}
	if v := parseVersion(s); v != n.version() {
		n.lastVersion.Store(&v)
	}
}

// noteResponse and noteSilence note whether the node can be reached.
func (n *node) noteResponse() {
	n.hasResponded.Store(true)
	n.mu.Lock()
	defer n.mu.Unlock()
	n.failures, n.downUntil = 0, time.Time{}
	now := time.Now()
	if now.Sub(n.lastResponse) >= longSilence {
		n.silenceEnded = now
	}
	n.lastResponse = now
}

func (n *node) noteSilence() {
	n.mu.Lock()
	n.failures++
	n.downUntil = time.Now().Add(downTime(n.failures))
	n.mu.Unlock()
}

// avoidUntil returns until when others are better asked.
func (n *node) avoidUntil() time.Time {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.fullUntil.After(n.downUntil) {
		return n.fullUntil
	}
	return n.downUntil
}

func (n *node) addPending(attempt *pendingAttempt) {
	n.mu.Lock()
	if n.pending == nil {
		n.pending = make(map[*pendingAttempt]struct{})
	}
	n.pending[attempt] = struct{}{}
	n.mu.Unlock()
}

func (n *node) removePending(attempt *pendingAttempt) {
	n.mu.Lock()
	delete(n.pending, attempt)
	n.mu.Unlock()
}

// hungAttempts returns the attempts that have been waiting for at least hangAfter.
func (n *node) hungAttempts() []*pendingAttempt {
	n.mu.Lock()
	defer n.mu.Unlock()
	var hung []*pendingAttempt
	for attempt := range n.pending {
		if time.Since(attempt.started) >= hangAfter {
			hung = append(hung, attempt)
		}
	}
	return hung
}
