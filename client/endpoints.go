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
	base   url.URL     // scheme, host, and path prefix without a slash at the end
	header http.Header // sent with each request; never changed
	post   http.Header // the same for requests with a body
	slots  slots       // one for each connection that there may be

	configured bool  // its URL was given to Open
	mayBalance bool  // it may stand for nodes that the client does not know
	gateway    *node // the same address as a gateway
	forwards   bool  // it is a gateway

	member        atomic.Bool // it was listed, and has shown that it is of this cluster
	stranger      atomic.Bool // it was listed, and has shown that it is not
	hasOtherStore atomic.Bool // when it was last asked: see identity.go
	hasLeft       atomic.Bool // when it was last asked: see identity_members.go
	answered      atomic.Bool // at least once
	isPursued     atomic.Bool // see [cluster.pursue]
	selfRedirects atomic.Int64

	listedAs memberID // the member that last advertised this address; guarded by endpoints.mu

	seen atomic.Pointer[version] // what the node said last

	mu       sync.Mutex
	failures int       // in a row, to reach it
	downTill time.Time // leave it alone until then
	fullTill time.Time // its disk was full; prefer others until then
	flights  map[*flight]struct{}

	lastRecheck  recheck // see rejection.go
	lastAnswer   time.Time
	silenceEnded time.Time // when it last answered after a long silence: see stale.go
}

// slots is a counting semaphore: a send takes one.
type slots chan struct{}

// acquire waits for a free slot. It fails if ctx ends or the engine is closed first.
func (s slots) acquire(ctx context.Context, closed <-chan struct{}) error {
	select {
	case s <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-closed:
		return engine.ErrClosed
	}
}

func (s slots) release() { <-s }

// flight is one attempt that is under way at a node.
type flight struct {
	since  time.Time
	cancel context.CancelCauseFunc
}

// String returns the address, which holds no credentials.
func (n *node) String() string { return n.base.String() }

// isOurs reports whether the address is known to lead to this cluster from here: see member.go.
func (n *node) isOurs() bool { return n.configured || n.member.Load() }

// isSilent reports whether the last request got no answer.
func (n *node) isSilent() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.failures > 0
}

func (n *node) version() version {
	if v := n.seen.Load(); v != nil {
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
		n.seen.Store(&v)
	}
}

// noteAnswer and noteSilence note whether the node can be reached.
func (n *node) noteAnswer() {
	n.answered.Store(true)
	n.mu.Lock()
	defer n.mu.Unlock()
	n.failures, n.downTill = 0, time.Time{}
	now := time.Now()
	if now.Sub(n.lastAnswer) >= longSilence {
		n.silenceEnded = now
	}
	n.lastAnswer = now
}

func (n *node) noteSilence() {
	n.mu.Lock()
	n.failures++
	n.downTill = time.Now().Add(downTime(n.failures))
	n.mu.Unlock()
}

// avoidTill returns until when others are better asked.
func (n *node) avoidTill() time.Time {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.fullTill.After(n.downTill) {
		return n.fullTill
	}
	return n.downTill
}

func (n *node) enter(f *flight) {
	n.mu.Lock()
	if n.flights == nil {
		n.flights = make(map[*flight]struct{})
	}
	n.flights[f] = struct{}{}
	n.mu.Unlock()
}

func (n *node) leave(f *flight) {
	n.mu.Lock()
	delete(n.flights, f)
	n.mu.Unlock()
}

// stuck returns the flights that began before t.
func (n *node) stuck(t time.Time) []*flight {
	n.mu.Lock()
	defer n.mu.Unlock()
	var list []*flight
	for f := range n.flights {
		if !f.since.After(t) {
			list = append(list, f)
		}
	}
	return list
}

// maxNodes bounds the nodes that are taken from lists, so that a server cannot make the client
// contact thousands of addresses.
const maxNodes = 128

// endpoints is the set of nodes that may get requests, and with them the credentials:
// those configured and, unless an option forbids it, those that a node of the set lists as
// nodes of its cluster. Nothing that a server says changes where a configured node is.
type endpoints struct {
	header   http.Header // for all nodes
	post     http.Header // the same for requests with a body
	conns    int         // connections to a node there may be
	fixed    bool        // no node is taken from lists
	scrubber *scrub.Scrubber

	mu      sync.Mutex
	nodes   []*node
	turn    int
	members []memberID // from the latest list that named a leader
}

// newEndpoints builds the set from the configured URLs.
func newEndpoints(urls []string, o *options) (*endpoints, error) {
	e := &endpoints{conns: o.maxConns, fixed: o.configuredOnly}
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
	e.post = e.header.Clone()
	e.post.Set("Content-Type", "application/json")
	for _, u := range parsed {
		u.User = nil
		if !slices.ContainsFunc(e.nodes, func(n *node) bool { return n.String() == u.String() }) {
			e.nodes = append(e.nodes, e.newNode(*u, true))
		}
	}
	for _, n := range e.nodes {
		n.mayBalance = !e.fixed || len(e.nodes) == 1 // see WithConfiguredNodesOnly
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

func (e *endpoints) newNode(base url.URL, configured bool) *node {
	n := &node{base: base, configured: configured, header: e.header, post: e.post, slots: make(slots, e.conns)}
	n.gateway = &node{base: base, forwards: true, header: e.header, post: e.post, slots: n.slots}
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

// parseNamed parses an address that a server named.
func (e *endpoints) parseNamed(by *node, raw string) (*url.URL, error) {
	u, err := parseNodeURL(raw)
	switch {
	case err != nil:
		return nil, fmt.Errorf("the address %w", err)
	case u.User != nil:
		return nil, errors.New("the address has credentials")
	case by.base.Scheme == "https" && u.Scheme != "https":
		return nil, errors.New("the address leaves TLS")
	case e.scrubber.Text(raw) != raw:
		return nil, errors.New("the address cannot be shown")
	}
	return u, nil
}

// find returns the node at an address, or nil. Of several configured nodes on one host it
// prefers the one with the path. The caller holds the lock.
func (e *endpoints) find(u *url.URL, path string) *node {
	var found *node
	for _, n := range e.nodes {
		sameHost := n.base.Scheme == u.Scheme && n.base.Host == u.Host
		if sameHost && (found == nil || n.base.Path == path) {
			found = n
		}
	}
	return found
}

// all returns the nodes.
func (e *endpoints) all() []*node {
	e.mu.Lock()
	defer e.mu.Unlock()
	return slices.Clone(e.nodes)
}

// ours returns the nodes that may get the application's requests, and be asked about the cluster.
func (e *endpoints) ours() []*node {
	return slices.DeleteFunc(e.all(), func(n *node) bool { return !n.isOurs() })
}

// others returns our nodes at other addresses than n, in the order in which to try them.
func (e *endpoints) others(n *node) []*node {
	return slices.DeleteFunc(e.next(), func(other *node) bool { return other.base == n.base })
}

// lastMembers returns the last known members of the cluster.
func (e *endpoints) lastMembers() []memberID {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.members
}

// memberAt returns the member that last advertised the address of n, if any did.
func (e *endpoints) memberAt(n *node) (_ memberID, wasListed bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	direct := cmp.Or(e.find(&n.base, n.base.Path), n) // n may be a gateway
	return direct.listedAs, direct.listedAs != memberID{}
}

// listed takes over the addresses that a node of the set lists, and returns the nodes that
// they are; nil for those that are not usable. If the list is complete, nodes that were
// listed earlier and no longer are go, except keep.
func (e *endpoints) listed(by *node, list nodeList, keep *node) []*node {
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
		u, err := e.parseNamed(by, address)
		if err != nil || u.Path != "" {
			complete = false // an unreachable node has no address
			continue
		}
		if nodes[i] = e.find(u, ""); nodes[i] == nil && !e.fixed {
			nodes[i] = e.newNode(*u, false)
			e.nodes = append(e.nodes, nodes[i])
		}
		if nodes[i] != nil && isCurrent {
			nodes[i].listedAs = list.members[i]
		}
	}
	extra := -maxNodes
	for _, n := range e.nodes {
		if !n.configured {
			extra++
		}
	}
	e.nodes = slices.DeleteFunc(e.nodes, func(n *node) bool {
		if n.configured || n == keep || slices.Contains(nodes, n) {
			return false
		}
		extra-- // the oldest come first
		return complete || extra >= 0
	})
	return nodes
}

// redirected finds the node that a redirect names; path is the request's. Only the host counts:
// where a node's API begins is known already.
func (e *endpoints) redirected(by *node, location, path string) (*node, error) {
	// The client keeps its own parameters.
	if i := strings.IndexAny(location, "?#"); i >= 0 {
		location = location[:i]
	}
	u, err := e.parseNamed(by, location)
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

// next returns our nodes in the order in which to try them. Each call begins with another one, and
// nodes that cannot be reached or are full come last.
func (e *endpoints) next() []*node {
	nodes := e.ours() // at least one is configured
	e.mu.Lock()
	first := e.turn % len(nodes)
	e.turn++
	e.mu.Unlock()
	order := slices.Concat(nodes[first:], nodes[:first])
	now := time.Now()
	until := make(map[*node]time.Time, len(order))
	for _, n := range order {
		if t := n.avoidTill(); t.After(now) {
			until[n] = t
		}
	}
	if len(until) > 0 {
		slices.SortStableFunc(order, func(a, b *node) int { return until[a].Compare(until[b]) })
	}
	return order
}
