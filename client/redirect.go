package client

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/store/engine"
)

// maxSelfRedirects is how often an address may redirect to itself, as a node can while it is being elected. After
// that, the client assumes that the nodes advertise the address of a load balancer.
const maxSelfRedirects = 2

// handleRedirect replaces n as the leader by the target of its redirect. If there is no way to that target, it
// overwrites f with the reason.
func (c *cluster) handleRedirect(ctx context.Context, cl *call, n *node, f *failure) {
	leader, pathFailure := c.pathToLeader(ctx, n, f.redirect, cl.path)
	switch {
	case pathFailure != nil:
		c.leader.drop(n)
		*f = *pathFailure
	case leader == n:
		c.leader.drop(n) // A node can redirect to itself while it is being elected.
	default:
		c.leader.replace(n, leader)
	}
}

// pathToLeader returns where to send calls after a redirect. That is the leader if the client can reach it, and
// otherwise the gateway of the node that sent the redirect.
func (c *cluster) pathToLeader(ctx context.Context, from *node, location, path string) (*node, *failure) {
	leader, err := c.resolveRedirect(ctx, from, location, path)
	if err != nil {
		return c.pathWithoutTarget(ctx, from, err)
	}
	isBalancer := leader == from && from.mayBeBalancer && from.selfRedirects.Add(1) > maxSelfRedirects
	isVetted := leader.isOurs()
	if isVetted && leader.isSilent() {
		c.pool.dropIdle()           // Perhaps only the old connections are broken.
		c.awaitContact(ctx, leader) // A response changes the result of isSilent below.
	}
	if isVetted && !isBalancer && !leader.isSilent() {
		return leader, nil
	}

	// A forwarded probe distinguishes a leader that only this client cannot reach from one that has just died.
	f := c.probeGateway(ctx, from.gateway)
	canForward := f == nil
	onlyRedirects := f != nil && f.redirect != ""
	switch {
	case !canForward && !onlyRedirects: // The sender of the redirect cannot serve calls either.
		return nil, f
	case !isVetted && c.awaitContact(ctx, leader): // The leader has responded, and is now vetted.
		return leader, nil
	case canForward:
		if !isBalancer {
			c.keepContacting(leader) // Calls return to the direct path once the leader responds.
		}
		return from.gateway, nil
	case isVetted:
		return leader, nil // No node forwards, so the direct path is the only one.
	}
	f.redirect = "" // The call must not follow a redirect to a node that has not been vetted.
	return nil, f
}

// pathWithoutTarget handles a redirect that cannot be followed because of err. If the redirect only names an unknown
// node, its sender may be a load balancer, and can serve as a gateway.
func (c *cluster) pathWithoutTarget(ctx context.Context, from *node, err error) (*node, *failure) {
	badRedirect := &failure{outcome: engine.NotApplied, reason: engine.ErrProtocol, err: c.nodeError(from, err)}
	if !from.mayBeBalancer || !errors.Is(err, errUnlisted) {
		return nil, badRedirect
	}
	f := c.probeGateway(ctx, from.gateway)
	if f == nil {
		return from.gateway, nil
	}
	mayForwardLater := f.redirect == "" && (f.isTransient || ctx.Err() != nil)
	if mayForwardLater {
		return nil, f
	}
	return nil, badRedirect
}

// resolveRedirect returns the node that a redirect names. If that node is unknown, it first refreshes the list of nodes
// from the sender of the redirect.
func (c *cluster) resolveRedirect(ctx context.Context, from *node, location, path string) (*node, error) {
	c.stats.redirects.Add(1)
	n, err := c.nodes.redirectTarget(from, location, path)
	if errors.Is(err, errUnlisted) && c.refreshNodes(ctx, from) == nil {
		n, err = c.nodes.redirectTarget(from, location, path)
	}
	if err != nil {
		return nil, fmt.Errorf("redirected: %w", err)
	}
	return n, nil
}
