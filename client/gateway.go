package client

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/singleflight"

	"github.com/quorate/quorate/store/engine"
)

// Behind a load balancer, or while the network is broken, the address that the leader advertises may be out
// of reach. A gateway then takes the leader's place: another address, whose requests ask for no redirect, so that
// the node which gets them forwards them. See receipt.go for what that means for writes.

const (
	// contactWait is how long an advertised address has for an answer before a gateway is used.
	contactWait = 400 * time.Millisecond

	// maxSelfRedirects is how often an address may redirect to itself, as a node can while it is
	// being elected, before it is taken for a balancer that the nodes advertise.
	maxSelfRedirects = 2
)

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

// probeGateway sends a query through a gateway that only a leader answers.
func (c *cluster) probeGateway(ctx context.Context, gateway *node) *failure {
	f := c.probeLeader(ctx, gateway)
	if f != nil {
		f.adjustForForwarding()
		f.outcome = engine.NotApplied
		f.err = fmt.Errorf("the leader is not known to be reachable at its advertised address, and forwarding to it failed: %w", f.err)
	}
	return f
}

// awaitContact reports whether a node answers and is ours. It does not wait for a listed address that has only failed so far.
func (c *cluster) awaitContact(ctx context.Context, n *node) bool {
	hasHope := n.isOurs() || !n.isSilent()
	tried := c.contact(n)
	if hasHope {
		select {
		case <-tried:
		case <-time.After(contactWait):
		case <-ctx.Done():
		}
	}
	return n.isOurs() && !n.isSilent()
}

// contact contacts a node in the background, and vets it if it is only listed. If it leads, it takes over from a gateway.
func (c *cluster) contact(n *node) <-chan singleflight.Result {
	return c.background.DoChan("reach "+n.String(), func() (any, error) {
		if !c.beginWork() {
			return nil, nil
		}
		defer c.endWork()
		isKnown := n.isOurs()
		f := c.probeLeader(c.lifetime, n)
		if f != nil && f.noResponse || !isKnown && !c.vet(n) {
			return nil, nil
		}
		switch current := c.leader.current(); {
		case current == nil || !current.isGateway:
		case f == nil:
			c.leader.replace(current, n)
		case isKnown:
			c.leader.drop(current) // the leader that was out of reach has been replaced
		}
		return nil, nil
	})
}

// keepContacting goes on trying to reach a node for as long as that may help: to vet it, or to leave a gateway.
func (c *cluster) keepContacting(n *node) {
	if n.isBeingContacted.Swap(true) || !c.beginWork() {
		return
	}
	go func() {
		defer c.endWork()
		defer n.isBeingContacted.Store(false)
		for pause := contactPauses(); c.sleep(c.lifetime, pause.NextBackOff()); {
			current := c.leader.current()
			isBypassed := n.isOurs() && current != nil && current.isGateway
			if !isBypassed && !n.needsVetting() || !slices.Contains(c.nodes.all(), n) {
				break
			}
			<-c.contact(n)
			if n.isOurs() && !n.isSilent() {
				break
			}
		}
	}()
}

// withoutRedirect returns a query string that lets a follower forward the request.
func withoutRedirect(query string) string {
	return strings.Join(slices.DeleteFunc(strings.Split(query, "&"), func(p string) bool { return p == "redirect" }), "&")
}

// adjustForForwarding corrects the failure of a request that a follower may have forwarded. The follower
// repeats a request when its connection to the leader fails, and reports only the last attempt,
// or a network error of its own.
func (f *failure) adjustForForwarding() {
	top, ok := errors.AsType[*ServerError](f.err)
	if !ok || top.Status != http.StatusOK {
		return
	}
	if top.Message == "read protobuf length: EOF" {
		f.err = fmt.Errorf("%w (the leader went away, or the answer holds text that is not UTF-8, which rqlite cannot forward)", f.err)
	}
	if f.reason == nil && f.outcome == engine.Unknown {
		f.reason, f.isTransient = engine.ErrUnavailable, true
	}
	if f.isTransient {
		f.outcome = engine.Unknown
	}
}
