package control

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// replayRun replays the event that has parked a workflow's run, and reports whether there is one. The run
// stays halted until that is handled, so no other event overtakes it.
func (o Operator) replayRun(ctx context.Context, x *store.Execution) (bool, error) {
	id := record.RunParkedBy(x)
	if id == "" {
		return false, nil
	}
	e, err := o.EventsOf(x.DefinitionID, x.ID).FindLasting(ctx, func(e *store.InboxEntry) bool { return e.Parked && e.Event.ID == id })
	if e == nil {
		return false, err
	}
	if !record.IsHaltedBy(x, e) { // an operator has suspended it since
		halted := x.Clone()
		record.Halt(halted, e, "the run was resumed, and waits for a process to take the event")
		if err := o.commitStep(ctx, effects.New(ctx, o.Store.Sync(), halted)); err != nil {
			return false, err
		}
	}
	return true, o.Replay(ctx, e.Seq)
}
