package lookup

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

// IsRunTimer reports whether an event is the one timer of a workflow's run.
func IsRunTimer(e *store.InboxEntry) bool { return e.Event.Kind == record.TimerPrefix+record.RunTimer }

// HasLostTimer reports whether x is a run that waits for a timer which is gone. Release 0.5 could delete one while it
// used two primaries, and so can anybody with SQL.
func HasLostTimer(ctx context.Context, s *store.Store, x *store.Execution) (bool, error) {
	if h, _, _ := runlog.HeaderOf(x); h.Wake == 0 || x.Status != store.StatusRunning {
		return false, nil
	}
	events := Events{Store: s, Definition: x.DefinitionID, ID: x.ID}
	if timer, err := events.FindLasting(ctx, IsRunTimer); timer != nil || err != nil {
		return false, err
	}
	now := time.Now()
	mayHaveTurn := func(e *store.InboxEntry) bool { return !e.Parked && !e.At.After(now) }
	if e, err := events.Find(ctx, mayHaveTurn); e != nil || err != nil {
		return false, err
	}
	// The timer may have fired since x was read.
	stored, err := s.Load(ctx, x.ID)
	if errors.Is(err, store.ErrNotFound) {
		return false, nil
	}
	return err == nil && stored.Version == x.Version, err
}
