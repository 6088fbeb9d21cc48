package client

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// listInterval is how often the client lists the cluster's nodes. It is shorter than idleTimeout, so an idle client keeps
// one connection to the leader, and its next call need not open and check another.
const listInterval = 20 * time.Second

// memberID identifies a member of a Raft cluster. Unlike the HTTP address, it is also listed while the member is down.
type memberID struct{ nodeID, raftAddress string }

// nodeList is a response from /nodes.
type nodeList struct {
	members   []memberID
	addresses []string // the HTTP address of each member, or "" if the member is unreachable
	leader    int      // the index of the leader, or -1 if no leader is reachable
}

func parseNodeList(body []byte) (nodeList, error) {
	var byID map[string]struct {
		Address     string `json:"api_addr"`
		RaftAddress string `json:"addr"`
		Reachable   bool   `json:"reachable"`
		Leader      bool   `json:"leader"`
	}
	list := nodeList{leader: -1}
	if err := json.Unmarshal(body, &byID); err != nil || len(byID) > maxNodes {
		return list, errors.New("the response from /nodes is not a valid list of nodes")
	}
	for id, listed := range byID {
		if listed.Leader && listed.Reachable {
			list.leader = len(list.members)
		}
		list.members = append(list.members, memberID{id, listed.RaftAddress})
		list.addresses = append(list.addresses, listed.Address)
	}
	return list, nil
}

// listNodes asks n for the nodes of its cluster, and starts to vet the new ones. It returns the leader if n can reach it.
// It needs the permission "status".
func (c *cluster) listNodes(ctx context.Context, n *node) (leader *node, f *failure) {
	r, f := c.probe(ctx, n, http.MethodGet, "/nodes", "timeout=300ms", nil)
	if f != nil {
		return nil, f
	}
	defer r.body.release()
	list, err := parseNodeList(r.body.b)
	if err != nil {
		return nil, &failure{outcome: engine.NotApplied, reason: engine.ErrProtocol, err: c.nodeError(n, err)}
	}
	nodes := c.nodes.update(n, list, c.leader.current())
	for _, listed := range nodes {
		if listed != nil && listed.needsVetting() {
			c.contact(listed)
			c.keepContacting(listed)
		}
	}
	if list.leader >= 0 {
		leader = nodes[list.leader]
	}
	if leader != nil {
		c.preferOwnAddress(leader)
	}
	return leader, nil
}

// refreshNodes updates the set of nodes from the list that n returns.
func (c *cluster) refreshNodes(ctx context.Context, n *node) *failure {
	_, f := c.listNodes(ctx, n)
	return f
}

// startDiscovery lists the nodes for the first time, and keeps doing so in the background if that can be of use.
func (c *cluster) startDiscovery(ctx context.Context, leader *node) {
	f := c.refreshNodes(ctx, leader)
	if f != nil && !c.nodes.configuredOnly {
		c.log.Warn("rqlite nodes cannot be listed, only the configured ones are used; check that the user has the permission 'status'", "error", f.err)
	}
	if isForbidden := f != nil && f.reason == engine.ErrUnauthorized; !isForbidden {
		c.running.Go(c.keepListing)
	}
}

// keepListing lists the nodes periodically until the engine is closed. Nothing else tells the client that a node has
// joined, and once the known nodes are gone it is too late to ask.
func (c *cluster) keepListing() {
	for c.sleep(c.lifetime, listInterval) {
		// Nodes are often replaced around an election, and a list without a leader does not update the known members.
		pause := listInterval / 8
		for !c.listWithLeader() && c.sleep(c.lifetime, pause) {
			pause = min(2*pause, listInterval)
		}
	}
}

// listWithLeader asks one node after another for its list, and reports whether one of them named a leader.
func (c *cluster) listWithLeader() bool {
	for _, n := range c.listingOrder() {
		if leader, _ := c.listNodes(c.lifetime, n); leader != nil {
			return true
		}
	}
	return false
}

// listingOrder returns the nodes in the order in which to ask them for the list. An idle leader comes first, which keeps
// its connection open. A busy leader comes last, because calls need its connections.
func (c *cluster) listingOrder() []*node {
	leader := c.leader.current()
	if leader == nil {
		return c.nodes.byPreference()
	}
	others := c.nodes.others(leader)
	if isBusy := len(leader.slots) > 0; isBusy {
		return append(others, leader)
	}
	return slices.Insert(others, 0, leader)
}
