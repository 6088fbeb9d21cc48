package worker

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/retry"
)

// Another service can change an execution's status directly in the database. That sends no event, so the owner would
// not notice. A trigger therefore labels the execution with its new version, and a worker turns these labels into wake
// events. The trigger cannot send the event itself, because it does not know whether any fleet would consume it.

const (
	changedInterval = 15 * time.Second
	changedPageSize = 500
)

// watchChanges periodically wakes the executions whose status other services have changed, until ctx ends. It is called
// for each definition whose first slot this process owns. One call does the work for all definitions, and the others
// wait to take over from it.
func (w *worker) watchChanges(ctx context.Context) {
	if !w.becomeChangeWatcher(ctx) {
		return
	}
	defer w.isWatchingChanges.Store(false)
	for ctx.Err() == nil {
		err := w.wakeAllChanged(ctx)
		if w.shouldLogFailure(ctx, err, "changed executions") {
			w.process.Log.Warn("fleet: cannot look for executions that other services changed", "error", err)
		}
		retry.Sleep(ctx, changedInterval)
	}
}

// becomeChangeWatcher waits until no other call of watchChanges is active, and then sets isWatchingChanges. It returns
// false if ctx ends first.
func (w *worker) becomeChangeWatcher(ctx context.Context) bool {
	for !w.isWatchingChanges.CompareAndSwap(false, true) {
		if !retry.Sleep(ctx, changedInterval) {
			return false
		}
	}
	return true
}

// wakeAllChanged wakes the changed executions page by page. It stops at an error, or when less than a full page of
// labels was removed. Any labels that remain are left for the next round of watchChanges.
func (w *worker) wakeAllChanged(ctx context.Context) error {
	for {
		removed, err := w.wakeChanged(ctx)
		if err != nil || removed != changedPageSize {
			return err
		}
	}
}

// wakeChanged sends wake events for one page of labelled executions, and returns how many labels it removed. A label is
// removed only after its wake event is stored, and stays if the execution has changed again meanwhile. An execution
// without a valid status is not woken. It must be repaired first, and the repair labels it again.
func (w *worker) wakeChanged(ctx context.Context) (removed int, err error) {
	ctx, cancel := context.WithTimeout(ctx, w.process.Store.Sync().TimeLimit())
	defer cancel()
	labels := tables.Labels{Store: w.process.Store.Sync()}
	// A stale page only causes a needless wake event, or leaves a label for the next round.
	changed, err := labels.Changed(enginectx.Poll.Mark(ctx), slices.Collect(maps.Keys(w.definitions)), changedPageSize)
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
