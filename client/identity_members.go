package client

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// A node can be removed from its cluster, wiped, and reused for another installation. The store's name does not reveal
// that: a store without a fleet has none, and a missing or newer name may also follow a restore. But a restore leaves the
// cluster's members as they are, while a reused node lists different ones.
//
// Different members alone prove nothing, because an operator can shrink or rebuild a cluster. So a node is refused only
// if the client has seen its removal, or finds that the old cluster still exists without it.

var errOtherCluster = errors.New("the node no longer belongs to the cluster that this process has used; if you meant to switch clusters, restart the process")

// membersRequest has a short timeout, because it does not matter which members are reachable.
const membersRequest = "/nodes?timeout=10ms"

const (
	// membersTimeout limits the wait for the node's own list, and rivalTimeout that for the lists of the other nodes.
	// Together they must fit into connectTimeout.
	membersTimeout = 2 * time.Second
	rivalTimeout   = 2 * time.Second

	// blockedMembersTimeout replaces membersTimeout while a node's list does not arrive. Otherwise calls with short
	// deadlines would never get a connection.
	blockedMembersTimeout = 250 * time.Millisecond
)

var errStarting = errors.New("the node is starting, and may yet join any cluster")

// checkMembers fails if a new connection leads to a node that has left our cluster. setUpTime is how long the
// connection has taken so far.
func (c *cluster) checkMembers(ctx context.Context, conn *newConn, setUpTime time.Duration) error {
	n := conn.node
	known := c.nodes.lastMembers()
	switch {
	case len(known) == 0, len(c.nodes.ours()) == 1:
		return nil // There is nothing to compare the node with.
	case !n.isOurs() && !n.isGateway:
		return nil // The node gets no calls before it has been vetted.
	case c.pool.hasChecked(conn.addr):
		return nil // A restart of the node would have closed the other connection.
	}
	member, wasListed := c.nodes.memberAt(n)
	isRetired := wasListed && !slices.Contains(known, member)
	isSuspect := isRetired || n.hasLeft.Load()
	timeout := membersTimeout
	if n.isListBlocked.Load() && !isSuspect {
		// The set-up took at least a round trip. Without that allowance, a distant node's list would never arrive again.
		timeout = min(blockedMembersTimeout+setUpTime, membersTimeout)
	}
	limited, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	shown, isAllowed, err := readMembers(limited, conn)
	isBlocked := err != nil && !errors.Is(err, errStarting)
	n.isListBlocked.Store(isBlocked)
	if isBlocked && !isSuspect {
		// A proxy may drop or delay just this request. As without the permission, only the store's name is left to check,
		// and that has to be on the connection that replaces this one.
		conn.close()
		return c.checkStore(ctx, conn)
	}
	if err != nil || !isAllowed {
		return err
	}
	var hasLeft bool
	switch kept := countCommon(shown.members, known); {
	case kept > len(known)/2:
		// No other cluster can have as many of our members.
	case kept == 0 && isRetired:
		hasLeft = true
	default:
		hasLeft = c.hasRival(ctx, n, shown.members, known)
	}
	wasLogged := n.hasLeft.Swap(hasLeft)
	if !hasLeft {
		return nil
	}
	if !wasLogged {
		c.log.Warn("rqlite node is not used", "node", n.String(), "reason", errOtherCluster)
	}
	return errOtherCluster
}

// hasRival reports whether another node is in a separate cluster from n, and has at least as many of the known members.
// In a tie both nodes are refused, since either could be the wrong one.
func (c *cluster) hasRival(ctx context.Context, n *node, shown, known []memberID) bool {
	ctx, cancel := context.WithTimeout(ctx, rivalTimeout)
	defer cancel()
	needed := max(1, countCommon(shown, known))
	var isFound atomic.Bool
	var requests sync.WaitGroup
	for _, other := range c.nodes.others(n) {
		requests.Go(func() {
			// A pooled connection would be checked first, and that check could wait for this one.
			conn := &newConn{pool: c.pool, node: other, addr: other.hostPort()}
			defer conn.close()
			list, _, _ := readMembers(ctx, conn)
			// A node that was removed long ago may still run, with an outdated list and no leader.
			member, _ := c.nodes.memberAt(other)
			isCurrent := list.leader >= 0 || slices.Contains(known, member)
			isSeparate := countCommon(list.members, shown) == 0
			if isCurrent && isSeparate && countCommon(list.members, known) >= needed {
				isFound.Store(true)
				cancel()
			}
		})
	}
	requests.Wait()
	return isFound.Load()
}

// readMembers returns the members that a node lists, and whether the client is allowed to see them.
func readMembers(ctx context.Context, conn *newConn) (_ nodeList, isAllowed bool, _ error) {
	resp, body, err := conn.send(ctx, http.MethodGet, membersRequest, nil)
	if err != nil {
		return nodeList{}, false, err
	}
	if resp.StatusCode == http.StatusServiceUnavailable {
		err = &ServerError{Status: resp.StatusCode}
		if isFromRqlite := resp.Header.Get("X-Rqlite-Version") != ""; isFromRqlite {
			err = fmt.Errorf("%w: %w", errStarting, err)
		}
		return nodeList{}, false, err
	}
	list, err := parseNodeList(body)
	return list, resp.StatusCode == http.StatusOK && err == nil, nil
}

func countCommon(a, b []memberID) int {
	count := 0
	for _, member := range a {
		if slices.Contains(b, member) {
			count++
		}
	}
	return count
}
