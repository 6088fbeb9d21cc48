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

// pathToLeader returns where to send requests after a redirect: to the leader that it names, or
// through the gateway of the node that sent it.
func (c *cluster) pathToLeader(ctx context.Context, from *node, location, path string) (*node, *failure) {
	leader, err := c.resolveRedirect(ctx, from, location, path)
	if err != nil {
		refusal := &failure{outcome: engine.NotApplied, reason: engine.ErrProtocol, err: c.nodeError(from, err)}
		if !from.mayBeBalancer || !errors.Is(err, errUnlisted) {
			return nil, refusal
		}
		f := c.probeGateway(ctx, from.gateway)
		switch {
		case f == nil:
			return from.gateway, nil
		case f.redirect == "" && (f.isTransient || ctx.Err() != nil):
			return nil, f
		}
		return nil, refusal
	}
	balancer := leader == from && from.mayBeBalancer && from.selfRedirects.Add(1) > maxSelfRedirects
	isKnown := leader.isOurs()
	if isKnown && leader.isSilent() {
		c.pool.dropIdle() // perhaps only the old connections are broken
		c.awaitContact(ctx, leader)
	}
	if isKnown && !balancer && !leader.isSilent() {
		return leader, nil
	}
	// The gateway tells a leader out of reach from one that has just died.
	f := c.probeGateway(ctx, from.gateway)
	switch {
	case f != nil && f.redirect == "":
		return nil, f
	case !isKnown && c.awaitContact(ctx, leader):
		return leader, nil
	case f == nil:
		if !balancer {
			c.keepContacting(leader)
		}
		return from.gateway, nil
	case isKnown: // and nobody forwards
		return leader, nil
	}
	f.redirect = ""
	return nil, f
}

// resolveRedirect returns the node that a redirect names. If the node is not known, the one that sent
// the redirect is asked which nodes its cluster has.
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
