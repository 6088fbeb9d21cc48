package client

import (
	"context"
	"errors"
	"slices"
	"time"
)

// hangAfter is how long an attempt may wait before the client asks the other nodes whether they have a new leader.
const hangAfter = 500 * time.Millisecond

var (
	errAttemptTimeout = errors.New("the node did not respond within the attempt timeout")
	errDeposed        = errors.New("the node stopped responding, and another node has become the leader")
	errCutOff         = errors.New("the leader stopped responding to this client, so later requests go through another node")
)

// startHangWatch runs watchHungNode for n in the background, unless it is already running.
func (c *cluster) startHangWatch(n *node) {
	if n.isGateway {
		return // The client cannot tell which node behind a gateway has the request.
	}
	c.startOnce("watch "+n.String(), func() { c.watchHungNode(n) })
}

// watchHungNode asks the other nodes for the leader for as long as attempts hang at n. If another node leads, it
// cancels those attempts and switches to that node. If n still leads but this client cannot reach it, it switches to a
// gateway.
func (c *cluster) watchHungNode(n *node) {
	pause := watchPauses()
	for {
		others := slices.DeleteFunc(c.nodes.ours(), func(o *node) bool { return o == n })
		if len(others) == 0 || len(n.hungAttempts()) == 0 {
			return
		}
		ctx, cancel := context.WithTimeout(c.lifetime, time.Second)
		found := c.lookUpAtAll(ctx, others, c.lookUpByList)
		cancel()
		leaderUsable := found.leader != nil && found.leader.isOurs() && !found.leader.isGateway
		switch {
		case leaderUsable && found.leader.url.Host != n.url.Host:
			n.noteSilence()
			requests := c.abandon(n, found.leader, errDeposed)
			c.log.Warn("rqlite node stopped responding; switching to the new leader", "node", n.String(), "leader", found.leader.String(), "requests", requests)
			return
		case found.leader == n && c.isCutOff(n, found.from.gateway):
			requests := c.abandon(n, found.from.gateway, errCutOff)
			c.log.Warn("rqlite leader does not respond to this client; sending requests through another node", "node", n.String(), "through", found.from.String(), "requests", requests)
			c.keepContacting(n)
			return
		}
		if !c.sleep(c.lifetime, pause.NextBackOff()) {
			return
		}
	}
}

// abandon replaces n as the leader by next, and cancels the attempts that hang at n. It returns their number.
func (c *cluster) abandon(n, next *node, why error) int {
	c.leader.replace(n, next)
	hung := n.hungAttempts()
	for _, attempt := range hung {
		attempt.cancel(why)
	}
	return len(hung)
}

// isCutOff reports whether the leader responds through a gateway, but not directly. A leader that is only slow responds
// on both paths or on neither.
func (c *cluster) isCutOff(leader, gateway *node) bool {
	if len(leader.slots) == cap(leader.slots) {
		return false // The probe would time out waiting for a connection, which proves nothing.
	}
	f := c.probeLeader(c.lifetime, leader)
	if f == nil || !f.noResponse {
		return false
	}
	// A slow leader may have responded to another request during the second probe, so its silence is checked last.
	return c.probeGateway(c.lifetime, gateway) == nil && leader.isSilent()
}
