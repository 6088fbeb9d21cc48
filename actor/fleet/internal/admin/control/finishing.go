package control

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// MayRunHandlers reports whether a process may have a handler of a definition under way. A paused definition has no
// workers, but its attempts finish under the locks of their executions.
func (o Operator) MayRunHandlers(ctx context.Context, definition string) (bool, error) {
	if hasWorkers, err := o.HasWorkers(ctx, definition); hasWorkers || err != nil {
		return hasWorkers, err
	}
	paused, err := o.Paused(ctx)
	if !slices.Contains(paused, definition) {
		return false, err
	}
	return tables.Locks{Store: o.Store.Sync()}.HasLockedExecutions(ctx)
}
