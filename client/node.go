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
	postHeader http.Header // replaces header in requests with a body
	slots      semaphore   // has a slot for each allowed connection; shared with the gateway
	abandoned  semaphore   // has a slot for each read that may keep its connection after its caller has left
	queues     callQueues  // the calls that wait for a slot

	isConfigured  bool  // The URL was passed to Open.
	mayBeBalancer bool  // The address may be a load balancer in front of unknown nodes.
	gateway       *node // the same address in the role of a gateway: see gateway.go
	isGateway     bool

	isMember         atomic.Bool  // Vetting has shown that the node belongs to our cluster.
	isForeign        atomic.Bool  // Vetting has shown that it belongs to another cluster.
	hasOtherStore    atomic.Bool  // The last checkStore failed, and that was logged.
	hasLeft          atomic.Bool  // The last checkMembers failed, and that was logged.
	isListBlocked    atomic.Bool  // The last checkMembers got no answer from rqlite.
	hasResponded     atomic.Bool  // The node has responded at least once.
	isBeingContacted atomic.Bool  // keepContacting is running.
	isOneNode        atomic.Bool  // The address is known to lead to a single node.
	selfRedirects    atomic.Int64 // how often the address has redirected to itself

	listedAs memberID // the member that last advertised this address; guarded by nodeSet.mu

	lastVersion atomic.Pointer[version] // from the latest response

	mu        sync.Mutex
	failures  int       // consecutive requests without a response
	downUntil time.Time // The node was unreachable, and is avoided until then.
	fullUntil time.Time // Its disk was full, and it is avoided until then.
	pending   map[*pendingAttempt]struct{}

	lastRecheck recheck // see rejection.go
}

// pendingAttempt is an attempt that is waiting for its response. hang.go cancels it if another node takes over.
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

// isOurs reports whether the address was configured, or has been vetted as a node of our cluster. See vetting.go.
func (n *node) isOurs() bool { return n.isConfigured || n.isMember.Load() }

// isSilent reports whether the last request got no response.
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

// noteVersion records the rqlite version from a response's header.
func (n *node) noteVersion(s string) {
	if s == "" {
		return
	}
	if v := parseVersion(s); v != n.version() {
		n.lastVersion.Store(&v)
	}
}

// noteResponse records that the node is reachable.
func (n *node) noteResponse() {
	n.hasResponded.Store(true)
	n.mu.Lock()
	defer n.mu.Unlock()
	n.failures, n.downUntil = 0, time.Time{}
}

// noteSilence records that a request got no response, so that other nodes are preferred for a while.
func (n *node) noteSilence() {
	n.mu.Lock()
	n.failures++
	n.downUntil = time.Now().Add(downTime(n.failures))
	n.mu.Unlock()
}

// avoidUntil returns the time until which other nodes are preferred, because this one was unreachable or full.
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
