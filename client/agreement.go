package client

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// The URL may list a node that has since been reused for another cluster. A starting client cannot tell which cluster is
// meant, so Open refuses both.
//
// Nodes that name the same leader agree. Different names prove nothing, because a node can have several addresses and the
// leader can change, so the nodes that gave them are then compared.

// checkAgreement fails if a configured node belongs to another cluster than first, which has named the current leader. It
// skips the nodes that name no leader within limit. Those are checked when they respond: see identity_members.go.
func (c *cluster) checkAgreement(ctx context.Context, first *node, limit time.Duration) error {
	others := slices.DeleteFunc(c.nodes.others(first), func(n *node) bool { return !n.isConfigured })
	results, done := make(chan lookupResult), make(chan struct{})
	defer close(done)
	for _, n := range others {
		c.startLookup(n, c.lookUpClaim, results, done)
	}
	timeout := time.NewTimer(limit)
	defer timeout.Stop()
	var dissenters []*node
wait:
	for range others {
		select {
		case claim := <-results:
			if claim.leader != nil && claim.leader != c.leader.current() {
				dissenters = append(dissenters, claim.from)
			}
		case <-timeout.C:
			break wait
		case <-ctx.Done():
			return connectError(ctx.Err())
		}
	}
	for _, n := range dissenters {
		if c.areSeparate(ctx, first, n) {
			reason := fmt.Sprintf("lists %s and %s, which belong to different clusters; remove the one that is not yours", first, n)
			return &engine.InvalidError{Field: "node URL", Reason: reason}
		}
	}
	return nil
}

// lookUpClaim asks n which node leads, without contacting that node. If n names an unknown address, its gateway stands
// for that leader.
func (c *cluster) lookUpClaim(ctx context.Context, n *node) lookupResult {
	f := c.probeLeader(ctx, n)
	switch {
	case f == nil:
		return lookupResult{from: n, leader: n}
	case f.redirect == "":
		return lookupResult{from: n, failure: f}
	}
	leader, err := c.nodes.redirectTarget(n, f.redirect, "/db/query")
	if err != nil {
		leader = n.gateway
	}
	return lookupResult{from: n, leader: leader}
}

// areSeparate reports whether a and b certainly belong to different clusters. It compares their logs as vetting does, or
// their members if the servers are too old for that.
func (c *cluster) areSeparate(ctx context.Context, a, b *node) bool {
	if last, _ := c.logIndex(a); last > 0 {
		if isShared, isKnown := c.sharesLog(b, a, last); isKnown {
			return !isShared
		}
	}
	ofA, ofB := c.membersOf(ctx, a), c.membersOf(ctx, b)
	return len(ofA) > 0 && len(ofB) > 0 && countCommon(ofA, ofB) == 0
}

// membersOf returns the members that n lists, or none if it does not tell.
func (c *cluster) membersOf(ctx context.Context, n *node) []memberID {
	ctx, cancel := context.WithTimeout(ctx, membersTimeout)
	defer cancel()
	conn := &newConn{pool: c.pool, node: n, addr: n.hostPort()}
	defer conn.close()
	list, _, _ := readMembers(ctx, conn)
	return list.members
}
