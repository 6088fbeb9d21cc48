package client

import (
	"fmt"

	"github.com/quorate/quorate/store/engine"
)

var _ engine.Troubled = (*Engine)(nil)

// Trouble returns why no leader is known at the moment, or nil if one is. The
// error matches [engine.ErrUnavailable], and [engine.ErrNoLeader] if the nodes
// answered that there is none. For 10 seconds after [Engine.Exec] has failed with
// [engine.ErrFull], it returns an error that matches that instead.
func (e *Engine) Trouble() error {
	if full := e.c.fullness.Trouble(); full != nil {
		return full
	}
	f := e.c.latest.Load()
	if f == nil || e.c.lead.current() != nil {
		return nil
	}
	if f.reason == engine.ErrNoLeader {
		return fmt.Errorf("%w: %w: %w", engine.ErrUnavailable, engine.ErrNoLeader, f.err)
	}
	return fmt.Errorf("%w: %w", engine.ErrUnavailable, f.err)
}
