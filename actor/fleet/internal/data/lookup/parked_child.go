package lookup

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// ParkedChild says which parked child, or child of a child, keeps the run of a workflow from going on. It
// returns "" if there is none, or if that cannot be told now.
func ParkedChild(ctx context.Context, s *store.Store, x *store.Execution) string {
	const generations = 8
	return parkedBelow(ctx, s, x, generations)
}

func parkedBelow(ctx context.Context, s *store.Store, x *store.Execution, generations int) (why string) {
	h, _, _ := runlog.HeaderOf(x)
	if len(h.Awaits) == 0 || x.Status != store.StatusRunning || generations == 0 {
		return ""
	}
	for _, id := range h.Awaits {
		if why = parkedAt(ctx, s, x.ID, id, generations); why == "" {
			return ""
		}
	}
	if !standsStill(ctx, s, x) {
		return ""
	}
	return why
}

func parkedAt(ctx context.Context, s *store.Store, parent, id string, generations int) string {
	x, err := s.Load(ctx, id)
	switch {
	case errors.Is(err, store.ErrNotFound):
		x = record.New("", id)
	case err != nil:
		return ""
	case record.PhaseOf(x) == record.Running, record.PhaseOf(x) == record.Suspended:
		return parkedBelow(ctx, s, x, generations-1)
	}
	e, _ := Events{Store: s, ID: id}.FindLasting(ctx, func(e *store.InboxEntry) bool {
		p, _ := record.ParentIn(&e.Event) // at a chosen id it may be another's child
		if !e.Parked {
			return false
		}
		if x.Status.Finished() {
			return p.ID == parent && record.ClaimsID(x, e) && !record.IsCancelledEvent(x, e)
		}
		return record.IsHaltedBy(x, e) || p.ID == parent && !record.HasStarted(x)
	})
	if e == nil {
		return ""
	}
	x.DefinitionID = e.DefinitionID
	if !standsStill(ctx, s, x) {
		return ""
	}
	return fmt.Sprintf("the run waits for the child %s %s, whose event %d is parked: %s", e.DefinitionID, id, e.Seq, e.Error)
}

// standsStill reports whether x is as it was read, and nobody has asked to cancel it.
func standsStill(ctx context.Context, s *store.Store, x *store.Execution) bool {
	if request, err := (Events{Store: s, Definition: x.DefinitionID, ID: x.ID}).FindLasting(ctx, lifecycle.IsCancelRequest); request != nil || err != nil {
		return false
	}
	now, err := s.Load(ctx, x.ID)
	if err != nil {
		return errors.Is(err, store.ErrNotFound) && x.Version == 0
	}
	return now.Version == x.Version
}
