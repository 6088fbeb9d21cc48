package rqlitetest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

// Node is one node of a [Cluster]. All methods are safe for concurrent use.
type Node struct {
	cluster  *Cluster
	number   int
	id       string
	addr     string // of the HTTP API, host:port
	raftAddr string

	frozen   holdSlot // the process is stopped: all its traffic waits
	deaf     holdSlot // new connections are never established
	mute     atomic.Bool
	accepted atomic.Int64

	connMu sync.Mutex
	conns  map[*serverConn]struct{}

	serverMu sync.Mutex // orders start and halt
	server   *http.Server
	serving  chan struct{} // closed when the server has ended

	// The rest is guarded by the cluster's mu.
	auth       credentials
	up         bool
	paused     bool
	isolated   bool
	stale      bool          // was replaced as leader and has not noticed
	stopped    chan struct{} // closed while the node is down
	leads      bool          // takes itself for the leader
	view       *Node         // the leader it knows of
	term       uint64
	strongTerm uint64    // the last term it led in which a strong read went through
	contact    time.Time // when it last heard of the leader; zero while in touch
	copy       *replica  // nil while it is up to date
}

type credentials struct {
	on             bool
	user, password string
}

// ID returns the node's name, such as "node1".
func (n *Node) ID() string { return n.id }

// Addr returns the address of the node's HTTP API, as host:port. A restart does not change it.
func (n *Node) Addr() string { return n.addr }

// RaftAddr returns the address by which the other nodes identify this node. Nothing listens on that address.
func (n *Node) RaftAddr() string { return n.raftAddr }

// URL returns the base URL of the HTTP API.
func (n *Node) URL() string {
	if n.cluster.tls != nil {
		return "https://" + n.addr
	}
	return "http://" + n.addr
}

// String returns the node's ID.
func (n *Node) String() string { return n.id }

// IsLeader reports whether the node considers itself the leader. It may already have been replaced.
func (n *Node) IsLeader() bool {
	n.cluster.mu.Lock()
	defer n.cluster.mu.Unlock()
	return n.leads
}

// Accepted returns the number of connections the node has accepted so far.
func (n *Node) Accepted() int { return int(n.accepted.Load()) }

// OpenConns returns the number of connections open now.
func (n *Node) OpenConns() int {
	n.connMu.Lock()
	defer n.connMu.Unlock()
	return len(n.conns)
}

// SetAuth changes the credentials of this node only. While a follower and the leader have different credentials, the
// leader rejects the requests that the follower forwards.
func (n *Node) SetAuth(user, password string) {
	n.cluster.mu.Lock()
	defer n.cluster.mu.Unlock()
	n.auth = credentials{on: true, user: user, password: password}
}

func (n *Node) authorized(user, password string) bool {
	n.cluster.mu.Lock()
	defer n.cluster.mu.Unlock()
	return !n.auth.on || n.auth.user == user && n.auth.password == password
}

// Stop stops the node as if its process were killed. Its connections are reset, and new connections are refused. If the
// node is the leader and a majority remains, it is replaced after the election timeout. A write that is in progress may
// or may not be committed.
func (n *Node) Stop() {
	c := n.cluster
	c.mu.Lock()
	if !n.up {
		c.mu.Unlock()
		return
	}
	n.up, n.paused, n.leads, n.stale = false, false, false, false
	close(n.stopped)
	n.dropCopy()
	c.reconcile()
	c.mu.Unlock()
	n.halt()
}

// Restart starts a stopped node, or stops and starts a running one. The node keeps its address, and returns as a
// follower that is up to date and connected to the other nodes. Its earlier connections no longer work. On loopback,
// Restart panics if another process has taken the address in the meantime.
func (n *Node) Restart() {
	n.Stop()
	select {
	case <-n.cluster.done:
		return
	default:
	}
	if err := n.listen(); err != nil {
		panic(fmt.Sprintf("rqlitetest: restarting %s: %v", n.id, err))
	}
	c := n.cluster
	c.mu.Lock()
	defer c.mu.Unlock()
	n.strongTerm = 0
	c.reconcile()
}

// Pause suspends the node as SIGSTOP would. Its connections stay open and new ones are accepted, but it reads and
// answers nothing until [Node.Resume] is called. If the node is the leader and a majority remains, it is replaced after
// the election timeout.
func (n *Node) Pause() {
	c := n.cluster
	c.mu.Lock()
	defer c.mu.Unlock()
	if !n.up || n.paused {
		return
	}
	n.paused = true
	n.frozen.put()
	if n.leads && n.copy == nil {
		n.copy = &replica{keep: -1} // its state stays as it is
		n.copy.automatic = true
	}
	c.reconcile()
}

// Resume lets a paused node continue, and brings it up to date. If another leader was elected in the meantime, the node
// becomes a follower.
func (n *Node) Resume() { n.ResumeStale(0) }

// ResumeStale is like [Node.Resume], except that a replaced leader still considers itself the leader for the duration
// window. During that time, it serves weak reads from the state that it had when it was paused. It does the same with
// linearizable reads, as a real node can that takes acknowledgements from before its pause for new ones. Strong reads
// fail, and so do writes, with "leadership lost while committing log".
func (n *Node) ResumeStale(window time.Duration) {
	c := n.cluster
	c.mu.Lock()
	defer c.mu.Unlock()
	if !n.paused {
		return
	}
	n.paused = false
	if n.leads && c.leader != n && window > 0 {
		n.stale = true
		stopped := n.stopped
		time.AfterFunc(window, func() {
			c.mu.Lock()
			defer c.mu.Unlock()
			if n.stale && n.stopped == stopped {
				n.stale = false
				n.catchUp()
				c.reconcile()
			}
		})
	} else {
		n.catchUp()
	}
	c.reconcile()
	n.frozen.take()
}

// Isolate cuts the node off from the other nodes until [Node.Rejoin] is called. Clients can still reach it. An isolated
// leader considers itself the leader until its [LeaderLease] expires.
func (n *Node) Isolate() {
	c := n.cluster
	c.mu.Lock()
	defer c.mu.Unlock()
	if n.isolated || !n.up {
		return
	}
	n.isolated = true
	n.contact = time.Now()
	if n.copy == nil {
		n.copy = &replica{keep: -1, automatic: true}
	}
	if n.leads {
		term := n.term
		time.AfterFunc(c.opts.leaderLease, func() {
			c.mu.Lock()
			defer c.mu.Unlock()
			if n.isolated && n.leads && n.term == term {
				n.leads, n.view = false, nil
				c.bump()
			}
		})
	}
	c.reconcile()
}

// Rejoin ends [Node.Isolate]. The node catches up immediately.
func (n *Node) Rejoin() {
	c := n.cluster
	c.mu.Lock()
	defer c.mu.Unlock()
	if !n.isolated {
		return
	}
	n.isolated = false
	n.catchUp()
	c.reconcile()
}

// Silence stalls the connections that are currently open. The node neither reads nor answers requests on them, and
// responses in progress are not delivered. New connections work normally. No bytes are lost: [Node.Heal] delivers them.
func (n *Node) Silence() {
	n.connMu.Lock()
	defer n.connMu.Unlock()
	for c := range n.conns {
		c.silent.put()
	}
}

// BlackHole is like [Node.Silence], but also stalls all new connections. The node accepts them, and never responds.
func (n *Node) BlackHole() {
	n.mute.Store(true)
	n.Silence()
}

// DropDials makes [Cluster.DialContext] hang for new connections to the node, as if a firewall dropped the packets.
// Open connections continue to work. [Node.Heal] ends the fault.
func (n *Node) DropDials() { n.deaf.put() }

// Heal ends [Node.Silence], [Node.BlackHole] and [Node.DropDials].
func (n *Node) Heal() {
	n.mute.Store(false)
	n.deaf.take()
	n.connMu.Lock()
	defer n.connMu.Unlock()
	for c := range n.conns {
		c.silent.take()
	}
}

// CloseIdle closes the node's idle connections, as a server with an idle timeout does. It returns the number of
// connections closed.
func (n *Node) CloseIdle() int {
	var idle []*serverConn
	n.connMu.Lock()
	for c := range n.conns {
		if c.idle.Load() {
			idle = append(idle, c)
		}
	}
	n.connMu.Unlock()
	for _, c := range idle {
		c.Close()
	}
	return len(idle)
}

// DoomIdle marks the connections that are currently idle, and returns their number. Each of them closes when its next
// request arrives, without reading that request. This simulates the race between a client's write and the server's idle
// timeout.
func (n *Node) DoomIdle() int {
	n.connMu.Lock()
	defer n.connMu.Unlock()
	count := 0
	for c := range n.conns {
		if c.idle.Load() {
			c.doomed.Store(true)
			count++
		}
	}
	return count
}

// ResetConns resets all open connections.
func (n *Node) ResetConns() {
	for _, c := range n.openConns() {
		c.reset()
	}
}

func (n *Node) openConns() []*serverConn {
	n.connMu.Lock()
	defer n.connMu.Unlock()
	list := make([]*serverConn, 0, len(n.conns))
	for c := range n.conns {
		list = append(list, c)
	}
	return list
}

func (n *Node) adopt(c *serverConn) {
	n.accepted.Add(1)
	c.idle.Store(true)
	n.connMu.Lock()
	defer n.connMu.Unlock()
	if n.mute.Load() {
		c.silent.put()
	}
	n.conns[c] = struct{}{}
}

func (n *Node) forget(c *serverConn) {
	n.connMu.Lock()
	defer n.connMu.Unlock()
	delete(n.conns, c)
}

type connKey struct{}

// listen opens the node's address and serves it.
func (n *Node) listen() error {
	n.serverMu.Lock()
	defer n.serverMu.Unlock()
	if n.server != nil {
		return nil // restarted meanwhile
	}
	var (
		l   net.Listener
		err error
	)
	if c := n.cluster; c.memory != nil {
		l, err = c.memory.listen(n.addr)
	} else {
		addr := n.addr
		addr = cmp.Or(addr, "127.0.0.1:0")
		if l, err = net.Listen("tcp", addr); err == nil && n.addr == "" {
			n.addr = l.Addr().String()
			n.raftAddr = fmt.Sprintf("127.0.0.1:%d", 1+n.number)
		}
	}
	if err != nil {
		return fmt.Errorf("listening for %s: %w", n.id, err)
	}
	n.server = &http.Server{
		Handler:   http.HandlerFunc(n.serveHTTP),
		ErrorLog:  log.New(io.Discard, "", 0),
		TLSConfig: n.cluster.tls.server(),
		ConnContext: func(ctx context.Context, c net.Conn) context.Context {
			return context.WithValue(ctx, connKey{}, asServerConn(c))
		},
		ConnState: func(c net.Conn, s http.ConnState) {
			if sc := asServerConn(c); sc != nil {
				sc.idle.Store(s == http.StateIdle)
			}
			switch s { // the server waits half a second where it has not read a whole request
			case http.StateNew:
				n.cluster.work.Add(1)
			case http.StateClosed, http.StateHijacked:
				n.cluster.work.Done()
			}
		},
	}
	n.serving = make(chan struct{})
	srv, serving := n.server, n.serving
	n.cluster.work.Go(func() {
		defer close(serving)
		tracked := &trackingListener{Listener: l, node: n}
		if n.cluster.tls != nil {
			_ = srv.ServeTLS(tracked, "", "") // always http.ErrServerClosed or the listener's end
		} else {
			_ = srv.Serve(tracked)
		}
	})
	c := n.cluster
	c.mu.Lock()
	n.up, n.paused, n.isolated, n.stale, n.leads, n.view = true, false, false, false, false, nil
	n.stopped = make(chan struct{})
	c.mu.Unlock()
	return nil
}

// halt resets all connections and ends the server.
func (n *Node) halt() {
	n.serverMu.Lock()
	defer n.serverMu.Unlock()
	if n.server == nil {
		return
	}
	for _, c := range n.openConns() {
		c.reset()
	}
	if err := n.server.Close(); err != nil && !errors.Is(err, net.ErrClosed) {
		n.cluster.log.note(n, "closing the server: "+err.Error())
	}
	<-n.serving
	for _, c := range n.openConns() { // accepted while the server closed
		c.reset()
	}
	n.server = nil
	n.frozen.take()
	n.deaf.take()
	n.mute.Store(false)
}
