package client

import (
	"context"
	"slices"
	"time"

	"golang.org/x/sync/singleflight"
)

// contactWait is how long an advertised address has to respond before the client uses a gateway.
const contactWait = 400 * time.Millisecond

// contact probes a node in the background, and vets it if necessary. If calls are going through a gateway, a response
// from the node may end that.
func (c *cluster) contact(n *node) <-chan singleflight.Result {
	return c.startOnce("contact "+n.String(), func() {
		wasOurs := n.isOurs()
		f := c.probeLeader(c.lifetime, n)
		if f != nil && f.noResponse {
			return
		}
		if !wasOurs && !c.vet(n) {
			return
		}
		isLeader := f == nil
		if isLeader {
			c.preferOwnAddress(n)
		}
		current := c.leader.current()
		if current == nil || !current.isGateway {
			return
		}
		if isLeader {
			c.leader.replace(current, n)
		} else if wasOurs {
			// The gateway stood in for n, which no longer leads. Its successor may be reachable directly.
			c.leader.drop(current)
		}
	})
}

// awaitContact contacts n, and reports whether it responds and belongs to our cluster. It does not wait for an unvetted
// address that failed last time, because behind a load balancer such addresses never work.
func (c *cluster) awaitContact(ctx context.Context, n *node) bool {
	mayRespond := n.isOurs() || !n.isSilent()
	tried := c.contact(n)
	if mayRespond {
		select {
		case <-tried:
		case <-time.After(contactWait):
		case <-ctx.Done():
		}
	}
	return n.isOurs() && !n.isSilent()
}

// keepContacting contacts n repeatedly in the background, while n has yet to be vetted or a gateway stands in for it.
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
			isNeeded := isBypassed || n.needsVetting()
			isListed := slices.Contains(c.nodes.all(), n)
			if !isNeeded || !isListed {
				break
			}
			<-c.contact(n)
			if n.isOurs() && !n.isSilent() {
				break
			}
		}
	}()
}
