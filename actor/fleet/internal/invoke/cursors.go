package invoke

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/internal/names"
	"github.com/quorate/quorate/store"
)

// Cursors keep how far code has come: in the [Journal] of a handler, or in the entry of a workflow's step.
type Cursors interface {
	RestartTimeout()
	SaveCursor(name, text string) error
	LookUp(name string) (store.Checkpoint, bool)
}

// CursorsKey is the key of a step's Cursors in its context.
type CursorsKey struct{}

// CursorsOf is [JournalOf] that also serves the steps of workflows.
func CursorsOf(ctx context.Context, name string) (Cursors, error) {
	if c, ok := ctx.Value(CursorsKey{}).(Cursors); ok && CallOf(ctx).InRun {
		return c, fault.Permanent(names.Check("name", name, maxCheckpointName))
	}
	return JournalOf(ctx, name)
}
