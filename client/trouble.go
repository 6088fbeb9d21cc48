package client

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/store/engine"
)

var _ engine.Troubled = (*Engine)(nil)

// Trouble reports an ongoing problem with the cluster. It returns nil if the client knows the
// leader, and otherwise an error that says why it does not. The error matches
// [engine.ErrUnavailable]. It also matches [engine.ErrNoLeader] if the nodes have reported that
// they have no leader, and [engine.ErrFull] if a node's disk was full in the last 30 s.
//
// For 10 s after [Engine.Exec] has failed with [engine.ErrFull], Trouble reports that failure instead.
func (e *Engine) Trouble() error {
	if full := e.c.fullness.Trouble(); full != nil {
		return full
	}
	f := e.c.leaderFailure.Load()
	if f == nil || e.c.leader.current() != nil {
		return nil
	}
	why := f.err
	if f.reason == engine.ErrNoLeader {
		why = fmt.Errorf("%w: %w", engine.ErrNoLeader, why)
	}
	nodes := e.c.nodes.all()
	if i := slices.IndexFunc(nodes, (*node).wasFull); i >= 0 {
		why = fmt.Errorf("%w at node %s: %w", engine.ErrFull, nodes[i], why)
	}
	return fmt.Errorf("%w: %w", engine.ErrUnavailable, why)
}

// noLeaderError returns the error of a call that has stopped waiting for a leader. It includes why none was found.
func (c *cluster) noLeaderError(why error) error {
	f := c.leaderFailure.Load()
	if f == nil {
		return fmt.Errorf("waiting for a leader: %w", why)
	}
	return fmt.Errorf("waiting for a leader: %w; %w", why, f.cause())
}

// setLeaderFailure records why no leader is known, or nil once one is found. It logs only the first failure of an
// outage.
func (c *cluster) setLeaderFailure(f *failure) {
	previous := c.leaderFailure.Swap(f)
	beginsOutage := previous == nil && f != nil && c.leader.losses() <= 1
	if beginsOutage {
		c.log.Warn("rqlite leader lost, looking for one", "error", f.err)
	}
}
