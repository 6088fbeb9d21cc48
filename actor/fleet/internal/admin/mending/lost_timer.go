package mending

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
)

// restoreTimer returns the plan for a run whose timer is gone, and whether it is one. A turn that a wake event brings
// sets the timer anew.
func (m Mender) restoreTimer(ctx context.Context, s *Subject) (Plan, bool) {
	isLost, err := lookup.HasLostTimer(ctx, m.Store.Sync(), s.x)
	if !isLost {
		return Plan{Err: err}, err != nil
	}
	return Plan{Condition: hung, Cause: "its timer is gone", do: m.urgentSender(s.DefinitionID, s.ID, record.WakeKind, nil)}, true
}
