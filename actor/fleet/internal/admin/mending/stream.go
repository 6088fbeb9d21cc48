package mending

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// clearStream lets the commit of a restart remove what the failed try has emitted. The second has other keys, so a
// reader would show both. A follower that has read some of it gets a gap, and begins afresh.
func (m Mender) clearStream(ctx context.Context, step *effects.Step, s *Subject) error {
	var from int64
	if s.hasEarlierWork() {
		h, _, err := runlog.HeaderOf(s.x)
		if err != nil {
			return err
		}
		first, found, err := stream.FirstPlace(ctx, m.Store.Sync(), s.ID, runlog.KeyPrefix(s.DefinitionID, s.ID, h.Start))
		if !found || err != nil {
			return err
		}
		from = first
	}
	tables.CutStream(step, step.ID, from)
	return nil
}
