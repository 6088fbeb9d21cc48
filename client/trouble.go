package client

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/store/engine"
)

var _ engine.Troubled = (*Engine)(nil)

// Trouble returns why no leader is known at the moment, or nil if one is. The
// error matches [engine.ErrUnavailable], and [engine.ErrNoLeader] if the nodes
// answered that there is none, and [engine.ErrFull] if the disk of one was full within 30 seconds.
// For 10 seconds after [Engine.Exec] has failed with
// [engine.ErrFull], it returns an error that matches that instead.
func (e *Engine) Trouble() error {
	if full := e.c.fullness.Trouble(); full != nil {
		return full
	}
	f := e.c.latest.Load()
	if f == nil || e.c.lead.current() != nil {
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
