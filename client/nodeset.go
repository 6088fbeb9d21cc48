package client

import (
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/scrub"
	"github.com/quorate/quorate/store/engine"
)

// maxNodes bounds the nodes that are taken from lists, so that a server cannot make the client
// contact thousands of addresses.
const maxNodes = 128

// nodeSet holds the nodes that may receive requests, and therefore the credentials. These are the configured nodes, and
// the nodes that were discovered through them. No response from a server changes the address of a configured node.
type nodeSet struct {
	header         http.Header // shared by all nodes
	postHeader     http.Header // replaces header in requests with a body
	maxConns       int         // per node
	configuredOnly bool        // Discovered nodes are not added.
	scrubber       *scrub.Scrubber

	mu       sync.Mutex
	nodes    []*node
	rotation int        // counts the calls of byPreference
	members  []memberID // from the latest list that named a leader
}

// newNodeSet builds the set from the configured URLs.
func newNodeSet(urls []string, o *options) (*nodeSet, error) {
	s := &nodeSet{maxConns: o.maxConns, configuredOnly: o.configuredOnly}
	parsed, err := parseNodeURLs(urls, o.hasAuth)
	if err != nil {
		return nil, err
	}
	user, pass, hasAuth := o.username, o.password, o.hasAuth
	secrets := secretsOf(user, pass)
	for i, u := range parsed {
		field := fmt.Sprintf("node URL %d", i+1)
		if o.tls != nil && u.Scheme != "https" {
			return nil, &engine.InvalidError{Field: field, Reason: "begins with http, but WithTLS requires https"}
		}
		if u.User == nil {
			continue
		}
		name := u.User.Username()
		p, _ := u.User.Password()
		secrets = append(secrets, secretsOf(name, p)...)
		switch {
		case o.hasAuth: // WithBasicAuth overrides the credentials in URLs.
		case strings.ContainsFunc(name+p, isControl):
			return nil, &engine.InvalidError{Field: field, Reason: "has a control character in its credentials"}
		case !hasAuth:
			user, pass, hasAuth = name, p, true
		case user != name || pass != p:
			return nil, &engine.InvalidError{Field: field, Reason: "has different credentials from an earlier URL; all nodes must use the same ones"}
		}
	}
	s.scrubber = scrub.New(secrets...)
	s.header = http.Header{"User-Agent": {"quorate"}}
	if hasAuth {
		s.header.Set("Authorization", "Basic "+base64.StdEncoding.EncodeToString([]byte(user+":"+pass)))
	}
	s.postHeader = s.header.Clone()
	s.postHeader.Set("Content-Type", "application/json")
	for _, u := range parsed {
		u.User = nil
		if !slices.ContainsFunc(s.nodes, func(n *node) bool { return n.String() == u.String() }) {
			s.nodes = append(s.nodes, s.newNode(*u, true /* configured */))
		}
	}
	for _, n := range s.nodes {
		n.mayBeBalancer = !s.configuredOnly || len(s.nodes) == 1 // see WithConfiguredNodesOnly
		n.isOneNode.Store(!n.mayBeBalancer)
	}
	return s, nil
}

// secretsOf returns the texts that errors and logs must hide for these credentials.
func secretsOf(user, password string) []string {
	if user == "" && password == "" {
		return nil // A colon alone is no secret.
	}
	return []string{password, user + ":" + password}
}

// newNode returns a node together with its gateway, which has the same address and shares the node's connection
// slots.
func (s *nodeSet) newNode(base url.URL, configured bool) *node {
	n := &node{url: base, isConfigured: configured, header: s.header, postHeader: s.postHeader, slots: make(semaphore, s.maxConns), queues: newCallQueues()}
	n.gateway = &node{url: base, isGateway: true, header: s.header, postHeader: s.postHeader, slots: n.slots, queues: newCallQueues()}
	n.gateway.gateway = n.gateway
	n.abandoned = make(semaphore, max(1, s.maxConns/4))
	n.gateway.abandoned = n.abandoned
	return n
}

// find returns the node at an address, or nil. Of several configured nodes on one host it
// prefers the one with the path. The caller holds the lock.
func (s *nodeSet) find(u *url.URL, path string) *node {
	var found *node
	for _, n := range s.nodes {
		sameHost := n.url.Scheme == u.Scheme && n.url.Host == u.Host
		if sameHost && (found == nil || n.url.Path == path) {
			found = n
		}
	}
	return found
}

// all returns all nodes, including those that have not been vetted.
func (s *nodeSet) all() []*node {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.nodes)
}

// ours returns the nodes that may get the application's requests, and be asked about the cluster.
func (s *nodeSet) ours() []*node {
	return slices.DeleteFunc(s.all(), func(n *node) bool { return !n.isOurs() })
}

// others returns our nodes at other addresses than n, in the order in which to try them.
func (s *nodeSet) others(n *node) []*node {
	return slices.DeleteFunc(s.byPreference(), func(other *node) bool { return other.url == n.url })
}

// lastMembers returns the last known members of the cluster.
func (s *nodeSet) lastMembers() []memberID {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.members
}

// memberAt returns the member that last advertised the address of n, if any did.
func (s *nodeSet) memberAt(n *node) (_ memberID, wasListed bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	direct := cmp.Or(s.find(&n.url, n.url.Path), n) // n may be a gateway
	return direct.listedAs, direct.listedAs != memberID{}
}

// update applies the list that a node has returned: it adds the new nodes, and removes those that have left, except
// keep. It returns the node for each entry of the list, or nil if the entry has no usable address.
func (s *nodeSet) update(from *node, list nodeList, keep *node) []*node {
	nodes := make([]*node, len(list.addresses))
	// A node without a leader may have been removed long ago, so its list says nothing about who has left.
	isCurrent := list.leader >= 0
	isComplete := isCurrent
	s.mu.Lock()
	defer s.mu.Unlock()
	if isCurrent {
		s.members = list.members
	}
	for i, address := range list.addresses {
		u, err := s.parseAdvertised(from, address)
		if err != nil || u.Path != "" {
			isComplete = false // an unreachable node has no address
			continue
		}
		if nodes[i] = s.find(u, ""); nodes[i] == nil && !s.configuredOnly {
			nodes[i] = s.newNode(*u, false /* configured */)
			s.nodes = append(s.nodes, nodes[i])
		}
		if nodes[i] != nil && isCurrent {
			nodes[i].listedAs = list.members[i]
		}
	}
	if isCurrent {
		s.noteSingleNodes(nodes)
	}
	s.prune(nodes, keep, isComplete)
	return nodes
}

// noteSingleNodes records which addresses lead to a single node: those that exactly one member advertises, or all if the
// cluster has only one member. listed holds the node of each member, or nil. The caller holds the lock.
func (s *nodeSet) noteSingleNodes(listed []*node) {
	advertisers := make(map[*node]int)
	for _, n := range listed {
		advertisers[n]++
	}
	for _, n := range s.nodes {
		switch {
		case len(listed) == 1, advertisers[n] == 1:
			n.isOneNode.Store(true)
		case advertisers[n] > 1:
			n.isOneNode.Store(false)
		case n.mayBeBalancer && n.listedAs == memberID{}: // A member that is down advertises nothing, but keeps its address.
			n.isOneNode.Store(false)
		}
	}
}

// prune removes discovered nodes that are missing from the latest list, except keep. If the list is incomplete, they may
// still be members, so it removes only the oldest ones that exceed maxNodes. The caller holds the lock.
func (s *nodeSet) prune(listed []*node, keep *node, isListComplete bool) {
	discovered := 0
	for _, n := range s.nodes {
		if !n.isConfigured {
			discovered++
		}
	}
	s.nodes = slices.DeleteFunc(s.nodes, func(n *node) bool {
		if n.isConfigured || n == keep || slices.Contains(listed, n) {
			return false
		}
		isExcess := discovered > maxNodes
		discovered--
		return isListComplete || isExcess
	})
}

// redirectTarget returns the known node that a redirect names. path is the path of the redirected request. A redirect
// only selects a node, and cannot change that node's path prefix.
func (s *nodeSet) redirectTarget(from *node, location, path string) (*node, error) {
	// The client keeps its own parameters.
	if i := strings.IndexAny(location, "?#"); i >= 0 {
		location = location[:i]
	}
	u, err := s.parseAdvertised(from, location)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errBadRedirect, err)
	}
	prefix, ok := strings.CutSuffix(u.Path, path)
	if !ok {
		return nil, fmt.Errorf("%w: the address has another path than the request", errBadRedirect)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if n := s.find(u, prefix); n != nil {
		return n, nil
	}
	return nil, errUnlisted
}

var (
	errBadRedirect = errors.New("bad redirect")
	errUnlisted    = errors.New("the node is neither configured nor listed by a known node")
)

// byPreference returns our nodes in the order in which to try them. The order rotates to spread the load, and nodes
// that were unreachable or full come last.
func (s *nodeSet) byPreference() []*node {
	nodes := s.ours() // at least one is configured
	s.mu.Lock()
	first := s.rotation % len(nodes)
	s.rotation++
	s.mu.Unlock()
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
