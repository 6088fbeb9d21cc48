package worker

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/retry"
)

// Another service that changes the status of an execution sends no event. The store's trigger
// labels the execution with its new version instead. It cannot send the event itself, since it
// does not know whether any fleet would take it.

const (
	changedInterval = 15 * time.Second
	changedPageSize = 500
)

// watchChanges wakes the executions whose status other services change, until ctx ends. It runs
// for each definition whose first slot is owned, and one of these reads for all.
func (w *worker) watchChanges(ctx context.Context) {
	for !w.isWatchingChanges.CompareAndSwap(false, true) {
		if !retry.Sleep(ctx, changedInterval) {
			return
		}
	}
	defer w.isWatchingChanges.Store(false)
	for ; ctx.Err() == nil; retry.Sleep(ctx, changedInterval) {
		n, err := w.wakeChanged(ctx)
		for err == nil && n == changedPageSize {
			n, err = w.wakeChanged(ctx)
		}
		if err != nil && ctx.Err() == nil && w.env.News.IsNews("changed executions") {
			w.process.Log.Warn("fleet: cannot look for executions that other services changed", "error", err)
		}
	}
}

// wakeChanged wakes a page of them and returns how many labels it removed. A label goes only
// after its event is stored, and stays if the execution has changed again. One that is left
// without a known status has to be repaired first, which labels it again.
func (w *worker) wakeChanged(ctx context.Context) (int, error) {
	ctx, cancel := context.WithTimeout(ctx, w.process.Store.Sync().TimeLimit())
	defer cancel()
	labels := tables.Labels{Store: w.process.Store.Sync()}
	changed, err := labels.Changed(ctx, slices.Collect(maps.Keys(w.definitions)), changedPageSize)
	if len(changed) == 0 {
		return 0, err
	}
	var wakes []*actor.DoneFuture
	for _, c := range changed {
		if c.HasStatus {
			wakes = append(wakes, w.process.SendUrgent(ctx, c.Definition, c.ID, record.WakeKind, record.Wake{Outside: true}))
		}
	}
	if _, err := actor.AwaitAll(ctx, wakes...); err != nil {
		return 0, err
	}
	return labels.RemoveChanged(ctx, changed)
}
