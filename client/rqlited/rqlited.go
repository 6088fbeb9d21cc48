// Package rqlited starts real rqlite clusters on this machine, for tests and
// benchmarks. It needs an rqlited binary, which it finds but never builds or
// downloads: see [Find].
//
//	bin := rqlited.Require(t) // skips the test, saying how to enable it
//	c, err := rqlited.Start(ctx, rqlited.Options{Binary: bin, Nodes: 3})
//	defer c.Close()
//	c.Kill(0) // and see what the code under test makes of it
//
// The nodes listen on loopback addresses only. On Linux they end with the
// process that started them, even if that process is killed.
package rqlited

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/retry"
)

// EnvBinary names the environment variable that holds the path of the binary.
const EnvBinary = "RQLITED"

// ErrNotFound is returned by [Start] when there is no rqlited binary.
var ErrNotFound = errors.New("rqlited: no binary on PATH or in " + EnvBinary)

// Find returns the path of the rqlited binary, and reports whether it was found. It uses the
// environment variable RQLITED, and searches PATH only if that is not set.
func Find() (path string, ok bool) {
	name := os.Getenv(EnvBinary)
	name = cmp.Or(name, "rqlited")
	path, err := exec.LookPath(name)
	if err != nil {
		return "", false
	}
	if path, err = filepath.Abs(path); err != nil {
		return "", false
	}
	return path, true
}

// TB is the part of testing.TB that [Require] uses.
type TB interface {
	Helper()
	Skip(args ...any)
}

// Require returns the path of the rqlited binary, or skips the test with a line
// that says how to enable it.
func Require(tb TB) string {
	tb.Helper()
	path, ok := Find()
	if !ok {
		tb.Skip("skipped: no rqlited on PATH or in RQLITED; set RQLITED=/path/to/rqlited to run this against a real cluster")
	}
	return path
}

// Options configures the cluster that [Start] starts. The zero value gives three nodes.
type Options struct {
	// Binary is the path of rqlited. The default is the result of [Find].
	Binary string

	// Nodes is the number of nodes; zero means 3.
	Nodes int

	// Dir is where the nodes keep their data and logs. Empty means a temporary
	// directory that Close removes. A directory given here stays.
	Dir string

	// ExtraArgs are passed to every node, after the arguments that Start sets
	// itself and before the data directory.
	ExtraArgs []string

	// Username and Password authenticate the status checks of Start, Leader and Restart. Set them
	// if ExtraArgs has -auth. The user needs the permissions "ready" and "status".
	Username, Password string

	// TLS is the client configuration with which Start, Leader and Restart connect. Set it if the
	// nodes serve HTTPS, that is, if ExtraArgs has -http-cert and -http-key.
	TLS *tls.Config

	relay
}

// relay lets Quorate's own tests and benchmarks put a relay in front of each node's Raft address.
type relay = hidden.Field[func(target string) (addr string, stop func(), err error)]

// Cluster is a running rqlite cluster. Its methods are safe for concurrent use.
// Nodes are named by their position, from zero.
type Cluster struct {
	opts   Options
	dir    string
	remove bool
	nodes  []*node
	probe  *http.Client

	stopRelays []func()

	mu     sync.Mutex
	closed bool
}

// Start starts a cluster, and waits until every node is ready and there is a leader. If ctx ends
// first, it stops all nodes. The error includes the end of the first failed node's log.
func Start(ctx context.Context, opts Options) (*Cluster, error) {
	opts.Nodes = cmp.Or(opts.Nodes, 3)
	if opts.Nodes < 0 {
		return nil, fmt.Errorf("rqlited: %d nodes", opts.Nodes)
	}
	if opts.Binary == "" {
		path, ok := Find()
		if !ok {
			return nil, ErrNotFound
		}
		opts.Binary = path
	}
	opts.ExtraArgs = slices.Clone(opts.ExtraArgs)
	c := &Cluster{opts: opts, dir: opts.Dir}
	if c.dir == "" {
		dir, err := os.MkdirTemp("", "rqlited-")
		if err != nil {
			return nil, fmt.Errorf("rqlited: %w", err)
		}
		c.dir, c.remove = dir, true
	}
	c.probe = newProbeClient(opts.TLS)
	if err := c.boot(ctx); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return c, nil
}

// boot starts all nodes and waits for them.
func (c *Cluster) boot(ctx context.Context) error {
	ports, err := freePorts(2 * c.opts.Nodes)
	if err != nil {
		return fmt.Errorf("rqlited: %w", err)
	}
	var raft []string
	for i := range c.opts.Nodes {
		n := &node{
			id:   "n" + strconv.Itoa(i+1),
			http: "127.0.0.1:" + strconv.Itoa(ports[2*i]),
		}
		if err := c.setAddresses(n, ports[2*i+1]); err != nil {
			return err
		}
		n.dir = filepath.Join(c.dir, n.id)
		n.log = filepath.Join(c.dir, n.id+".log")
		raft = append(raft, n.raft)
		c.nodes = append(c.nodes, n)
	}
	for _, n := range c.nodes {
		if len(c.nodes) > 1 {
			// All nodes look for each other, so the order of start is free.
			n.args = append(n.args,
				"-bootstrap-expect", strconv.Itoa(len(c.nodes)),
				"-join", strings.Join(raft, ","))
		}
		n.args = append(n.args, c.opts.ExtraArgs...)
		n.args = append(n.args, n.dir)
		if err := n.start(c.opts.Binary); err != nil {
			return err
		}
	}
	for i := range c.nodes {
		if err := c.awaitReady(ctx, i); err != nil {
			return err
		}
	}
	_, err = c.Leader(ctx)
	return err
}

// setAddresses gives a node its Raft port, and resets its arguments to its id and addresses.
func (c *Cluster) setAddresses(n *node, raftPort int) error {
	n.raft = "127.0.0.1:" + strconv.Itoa(raftPort)
	n.args = []string{"-node-id", n.id, "-http-addr", n.http, "-raft-addr", n.raft}
	startRelay := *hidden.Of(&c.opts.relay)
	if startRelay == nil {
		return nil
	}
	advertised, stop, err := startRelay(n.raft)
	if err != nil {
		return fmt.Errorf("rqlited: %w", err)
	}
	c.stopRelays = append(c.stopRelays, stop)
	n.raft = advertised
	n.args = append(n.args, "-raft-adv-addr", advertised)
	return nil
}

// Len returns the number of nodes, running or not.
func (c *Cluster) Len() int { return len(c.nodes) }

// URLs returns the base URL of each node, running or not, without credentials.
func (c *Cluster) URLs() []string {
	urls := make([]string, len(c.nodes))
	for i := range c.nodes {
		urls[i] = c.url(i)
	}
	return urls
}

// Leader returns the index of the leader, waiting until there is one or ctx ends. If several nodes
// claim to lead, as can happen after a pause, it returns the one with the highest Raft term.
func (c *Cluster) Leader(ctx context.Context) (int, error) {
	for {
		if i, ok := c.findLeader(ctx); ok {
			return i, nil
		}
		if !retry.Sleep(ctx, pollInterval) {
			return -1, fmt.Errorf("rqlited: waiting for a leader: %w", ctx.Err())
		}
	}
}

// Kill ends node i at once (SIGKILL) and waits until the process is gone.
// Killing a node that does not run does nothing.
func (c *Cluster) Kill(i int) error { return c.nodes[i].kill() }

// Stop asks node i to end (SIGTERM) and waits until the process is gone. A
// leader hands leadership over first. If it takes longer than 20 seconds the
// node is killed and an error returned.
func (c *Cluster) Stop(i int) error { return c.nodes[i].terminate(20 * time.Second) }

// Pause freezes node i (SIGSTOP): the kernel still accepts connections for it,
// and nothing answers.
func (c *Cluster) Pause(i int) error {
	_, err := c.nodes[i].signal(sigPause)
	return err
}

// Resume unfreezes node i after [Cluster.Pause] (SIGCONT).
func (c *Cluster) Resume(i int) error {
	_, err := c.nodes[i].signal(sigResume)
	return err
}

// Restart starts node i again, on the same addresses and data, and waits until
// it is ready or ctx ends. A node that runs is stopped first.
func (c *Cluster) Restart(ctx context.Context, i int) error {
	if err := c.Stop(i); err != nil {
		return err
	}
	c.mu.Lock()
	if c.closed {
		c.mu.Unlock()
		return errors.New("rqlited: cluster is closed")
	}
	err := c.nodes[i].start(c.opts.Binary)
	c.mu.Unlock()
	if err != nil {
		return err
	}
	return c.awaitReady(ctx, i)
}

// Rejoin starts node i as a new cluster member with the given id, and waits until it is ready or
// ctx ends. The node keeps its HTTP address, and gets a new Raft address.
//
// First stop the node, empty its data directory, and remove the old member from the cluster. Do not
// call Rejoin concurrently with other methods.
func (c *Cluster) Rejoin(ctx context.Context, i int, id string) error {
	ports, err := freePorts(1)
	if err != nil {
		return fmt.Errorf("rqlited: %w", err)
	}
	n := c.nodes[i]
	n.id = id
	if err := c.setAddresses(n, ports[0]); err != nil {
		return err
	}
	var others []string
	for k, other := range c.nodes {
		if k != i {
			others = append(others, other.raft)
		}
	}
	n.args = append(n.args, "-join", strings.Join(others, ","))
	n.args = append(append(n.args, c.opts.ExtraArgs...), n.dir)
	return c.Restart(ctx, i)
}

// Logs returns what node i has printed so far.
func (c *Cluster) Logs(i int) string {
	b, _ := os.ReadFile(c.nodes[i].log)
	return string(b)
}

// Close kills all nodes and removes their data, unless Options.Dir was given.
// Closing twice is no error.
func (c *Cluster) Close() error {
	c.mu.Lock()
	if c.closed {
		c.mu.Unlock()
		return nil
	}
	c.closed = true
	c.mu.Unlock()
	var errs []error
	for _, n := range c.nodes {
		errs = append(errs, n.kill())
	}
	for _, stop := range c.stopRelays {
		stop()
	}
	c.probe.CloseIdleConnections()
	if c.remove {
		errs = append(errs, os.RemoveAll(c.dir))
	}
	return errors.Join(errs...)
}
