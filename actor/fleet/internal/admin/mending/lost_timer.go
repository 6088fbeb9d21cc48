package mending

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
)

// restoreTimer reports whether a run's timer is lost, and returns the plan that restores it. The plan sends a wake
// event, whose turn sets the timer again. After a failed read it returns true, and a plan with the error.
func (m Mender) restoreTimer(ctx context.Context, s *Subject) (Plan, bool) {
	isLost, err := lookup.HasLostTimer(ctx, m.Store.Sync(), s.x)
	if !isLost {
		return Plan{Err: err}, err != nil
	}
	return Plan{Condition: hung, Cause: "its timer is gone", do: m.urgentSender(s.DefinitionID, s.ID, record.WakeKind, nil)}, true
}
