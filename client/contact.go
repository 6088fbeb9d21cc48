package client

import (
	"context"
	"slices"
	"time"

	"golang.org/x/sync/singleflight"
)

// contactWait is how long an advertised address has to respond before the client uses a gateway.
const contactWait = 400 * time.Millisecond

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
