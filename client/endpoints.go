package client

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/base/scrub"
	"github.com/quorate/quorate/store/engine"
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

// semaphore is a counting semaphore: a send takes one.
type semaphore chan struct{}

// acquire waits for a free slot. It fails if ctx ends or the engine is closed first.
func (s semaphore) acquire(ctx context.Context, closed <-chan struct{}) error {
	select {
	case s <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-closed:
		return engine.ErrClosed
	}
}

func (s semaphore) release() { <-s }

// pendingAttempt is one attempt that is under way at a node.
type pendingAttempt struct {
	started time.Time
	cancel  context.CancelCauseFunc
}

// String returns the address, which holds no credentials.
func (n *node) String() string { return n.url.String() }

// isOurs reports whether the address is known to lead to this cluster from here: see member.go.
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

func (n *node) addPending(f *pendingAttempt) {
	n.mu.Lock()
	if n.pending == nil {
		n.pending = make(map[*pendingAttempt]struct{})
	}
	n.pending[f] = struct{}{}
	n.mu.Unlock()
}

func (n *node) removePending(f *pendingAttempt) {
	n.mu.Lock()
	delete(n.pending, f)
	n.mu.Unlock()
}

// hungAttempts returns the flights that began before t.
func (n *node) hungAttempts(t time.Time) []*pendingAttempt {
	n.mu.Lock()
	defer n.mu.Unlock()
	var list []*pendingAttempt
	for f := range n.pending {
		if !f.started.After(t) {
			list = append(list, f)
		}
	}
	return list
}

// maxNodes bounds the nodes that are taken from lists, so that a server cannot make the client
// contact thousands of addresses.
const maxNodes = 128

// nodeSet is the set of nodes that may get requests, and with them the credentials:
// those configured and, unless an option forbids it, those that a node of the set lists as
// nodes of its cluster. Nothing that a server says changes where a configured node is.
type nodeSet struct {
	header         http.Header // for all nodes
	postHeader     http.Header // the same for requests with a body
	maxConns       int         // connections to a node there may be
	configuredOnly bool        // no node is taken from lists
	scrubber       *scrub.Scrubber

	mu       sync.Mutex
	nodes    []*node
	rotation int
	members  []memberID // from the latest list that named a leader
}

// newNodeSet builds the set from the configured URLs.
func newNodeSet(urls []string, o *options) (*nodeSet, error) {
	e := &nodeSet{maxConns: o.maxConns, configuredOnly: o.configuredOnly}
	parsed, err := parseNodeURLs(urls)
	if err != nil {
		return nil, err
	}
	user, pass, hasAuth := o.username, o.password, o.hasAuth
	secrets := secretsOf(user, pass)
	for i, u := range parsed {
		field := fmt.Sprintf("node URL %d", i+1)
		if o.tls != nil && u.Scheme != "https" {
			return nil, &engine.InvalidError{Field: field, Reason: "begins with http, while WithTLS asks for https"}
		}
		if u.User == nil {
			continue
		}
		name := u.User.Username()
		p, _ := u.User.Password()
		secrets = append(secrets, secretsOf(name, p)...)
		switch {
		case o.hasAuth:
		case strings.ContainsFunc(name+p, isControl):
			return nil, &engine.InvalidError{Field: field, Reason: "has a control character in its credentials"}
		case !hasAuth:
			user, pass, hasAuth = name, p, true
		case user != name || pass != p:
			return nil, &engine.InvalidError{Field: field, Reason: "has other credentials than the one before"}
		}
	}
	e.scrubber = scrub.New(secrets...)
	e.header = http.Header{"User-Agent": {"quorate"}}
	if hasAuth {
		e.header.Set("Authorization", "Basic "+base64.StdEncoding.EncodeToString([]byte(user+":"+pass)))
	}
	e.postHeader = e.header.Clone()
	e.postHeader.Set("Content-Type", "application/json")
	for _, u := range parsed {
		u.User = nil
		if !slices.ContainsFunc(e.nodes, func(n *node) bool { return n.String() == u.String() }) {
			e.nodes = append(e.nodes, e.newNode(*u, true))
		}
	}
	for _, n := range e.nodes {
		n.mayBeBalancer = !e.configuredOnly || len(e.nodes) == 1 // see WithConfiguredNodesOnly
	}
	return e, nil
}

// secretsOf returns the texts that errors and logs must hide for these credentials.
func secretsOf(user, password string) []string {
	if user == "" && password == "" {
		return nil // A colon alone is no secret.
	}
	return []string{password, user + ":" + password}
}

func (e *nodeSet) newNode(base url.URL, configured bool) *node {
	n := &node{url: base, isConfigured: configured, header: e.header, postHeader: e.postHeader, slots: make(semaphore, e.maxConns)}
	n.gateway = &node{url: base, isGateway: true, header: e.header, postHeader: e.postHeader, slots: n.slots}
	n.gateway.gateway = n.gateway
	return n
}

// parseNodeURLs reads lists like "http://user:pw@host1:4001,host2:4001". An element without
// a scheme takes the one before it. Errors do not repeat the addresses, which may hold a password.
func parseNodeURLs(urls []string) ([]*url.URL, error) {
	var parsed []*url.URL
	scheme := "http://"
	for _, list := range urls {
		for i, s := range strings.Split(list, ",") {
			if s = strings.TrimSpace(s); s == "" {
				continue
			}
			invalid := func(reason string) error {
				return &engine.InvalidError{Field: fmt.Sprintf("node URL %d", len(parsed)+1), Reason: reason}
			}
			if end := strings.Index(s, "://"); end >= 0 {
				scheme = s[:end+3]
			} else if i > 0 && strings.Contains(s, "@") {
				return nil, invalid("has an @ behind a comma: only the first of a list has credentials, and their commas are written %2C")
			} else {
				s = scheme + s
			}
			u, err := parseNodeURL(s)
			if err != nil {
				return nil, invalid(err.Error())
			}
			parsed = append(parsed, u)
		}
	}
	if len(parsed) == 0 {
		return nil, &engine.InvalidError{Field: "node URL", Reason: "is missing"}
	}
	return parsed, nil
}

// parseNodeURL parses the address of a node. Its errors do not repeat it.
func parseNodeURL(raw string) (*url.URL, error) {
	_, rest, _ := strings.Cut(raw, "://")
	if i := strings.IndexAny(rest, "/?#"); i >= 0 && strings.Contains(rest[i:], "@") {
		// Otherwise "http://user:12/34@host" would be a node "user" with port 12.
		return nil, errors.New("has an @ behind its host: in credentials, / is written %2F, ? is %3F, # is %23")
	}
	u, err := url.Parse(raw)
	if err != nil {
		return nil, errors.New("cannot be parsed") // the text of err holds the address
	}
	port, err := strconv.Atoi(cmp.Or(u.Port(), "1"))
	switch {
	case u.Scheme != "http" && u.Scheme != "https":
		return nil, errors.New("begins with neither http:// nor https://")
	case u.Hostname() == "":
		return nil, errors.New("has no host")
	case err != nil || port < 1 || port > 65535:
		return nil, errors.New("has a port that does not exist")
	case u.RawQuery != "" || u.ForceQuery || u.Fragment != "":
		return nil, errors.New("has a query or a fragment")
	}
	return &url.URL{
		Scheme: u.Scheme, User: u.User, Host: strings.ToLower(u.Host),
		Path: strings.TrimRight(u.Path, "/"), RawPath: strings.TrimRight(u.RawPath, "/"),
	}, nil
}

// parseAdvertised parses an address that a server named.
func (e *nodeSet) parseAdvertised(by *node, raw string) (*url.URL, error) {
	u, err := parseNodeURL(raw)
	switch {
	case err != nil:
		return nil, fmt.Errorf("the address %w", err)
	case u.User != nil:
		return nil, errors.New("the address has credentials")
	case by.url.Scheme == "https" && u.Scheme != "https":
		return nil, errors.New("the address leaves TLS")
	case e.scrubber.Text(raw) != raw:
		return nil, errors.New("the address cannot be shown")
	}
	return u, nil
}

// find returns the node at an address, or nil. Of several configured nodes on one host it
// prefers the one with the path. The caller holds the lock.
func (e *nodeSet) find(u *url.URL, path string) *node {
	var found *node
	for _, n := range e.nodes {
		sameHost := n.url.Scheme == u.Scheme && n.url.Host == u.Host
		if sameHost && (found == nil || n.url.Path == path) {
			found = n
		}
	}
	return found
}

// all returns the nodes.
func (e *nodeSet) all() []*node {
	e.mu.Lock()
	defer e.mu.Unlock()
	return slices.Clone(e.nodes)
}

// ours returns the nodes that may get the application's requests, and be asked about the cluster.
func (e *nodeSet) ours() []*node {
	return slices.DeleteFunc(e.all(), func(n *node) bool { return !n.isOurs() })
}

// others returns our nodes at other addresses than n, in the order in which to try them.
func (e *nodeSet) others(n *node) []*node {
	return slices.DeleteFunc(e.byPreference(), func(other *node) bool { return other.url == n.url })
}

// lastMembers returns the last known members of the cluster.
func (e *nodeSet) lastMembers() []memberID {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.members
}

// memberAt returns the member that last advertised the address of n, if any did.
func (e *nodeSet) memberAt(n *node) (_ memberID, wasListed bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	direct := cmp.Or(e.find(&n.url, n.url.Path), n) // n may be a gateway
	return direct.listedAs, direct.listedAs != memberID{}
}

// update takes over the addresses that a node of the set lists, and returns the nodes that
// they are; nil for those that are not usable. If the list is complete, nodes that were
// listed earlier and no longer are go, except keep.
func (e *nodeSet) update(by *node, list nodeList, keep *node) []*node {
	nodes := make([]*node, len(list.addresses))
	// A node without a leader may have been removed long ago, so its list says nothing about who has left.
	isCurrent := list.leader >= 0
	complete := isCurrent
	e.mu.Lock()
	defer e.mu.Unlock()
	if isCurrent {
		e.members = list.members
	}
	for i, address := range list.addresses {
		u, err := e.parseAdvertised(by, address)
		if err != nil || u.Path != "" {
			complete = false // an unreachable node has no address
			continue
		}
		if nodes[i] = e.find(u, ""); nodes[i] == nil && !e.configuredOnly {
			nodes[i] = e.newNode(*u, false)
			e.nodes = append(e.nodes, nodes[i])
		}
		if nodes[i] != nil && isCurrent {
			nodes[i].listedAs = list.members[i]
		}
	}
	extra := -maxNodes
	for _, n := range e.nodes {
		if !n.isConfigured {
			extra++
		}
	}
	e.nodes = slices.DeleteFunc(e.nodes, func(n *node) bool {
		if n.isConfigured || n == keep || slices.Contains(nodes, n) {
			return false
		}
		extra-- // the oldest come first
		return complete || extra >= 0
	})
	return nodes
}

// redirectTarget finds the node that a redirect names; path is the request's. Only the host counts:
// where a node's API begins is known already.
func (e *nodeSet) redirectTarget(by *node, location, path string) (*node, error) {
	// The client keeps its own parameters.
	if i := strings.IndexAny(location, "?#"); i >= 0 {
		location = location[:i]
	}
	u, err := e.parseAdvertised(by, location)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errBadRedirect, err)
	}
	prefix, ok := strings.CutSuffix(u.Path, path)
	if !ok {
		return nil, fmt.Errorf("%w: the address has another path than the request", errBadRedirect)
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if n := e.find(u, prefix); n != nil {
		return n, nil
	}
	return nil, errUnlisted
}

var (
	errBadRedirect = errors.New("bad redirect")
	errUnlisted    = errors.New("the node is neither configured nor listed by a known node")
)

// byPreference returns our nodes in the order in which to try them. Each call begins with another one, and
// nodes that cannot be reached or are full come last.
func (e *nodeSet) byPreference() []*node {
	nodes := e.ours() // at least one is configured
	e.mu.Lock()
	first := e.rotation % len(nodes)
	e.rotation++
	e.mu.Unlock()
	order := slices.Concat(nodes[first:], nodes[:first])
	now := time.Now()
	until := make(map[*node]time.Time, len(order))
	for _, n := range order {
		if t := n.avoidUntil(); t.After(now) {
			until[n] = t
		}
	}
	if len(until) > 0 {
		slices.SortStableFunc(order, func(a, b *node) int { return until[a].Compare(until[b]) })
	}
	return order
}
