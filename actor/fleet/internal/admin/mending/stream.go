package mending

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// clearStream adds to the commit of a restart the removal of what the failed run has emitted. The restarted run emits
// under other keys, so a reader would otherwise show both outputs. A follower that has read some of the removed entries
// gets a gap, and starts over.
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
