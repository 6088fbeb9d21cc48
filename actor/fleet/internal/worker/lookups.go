package worker

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// This file reads the facts that the scheduler needs from outside the inbox.

// readPriorities loads the workflow runs with the given ids, and reports their priorities to the scheduler. For a run
// that cannot be loaded it reports the zero Priority, which stands for the definition's priority.
func (w *worker) readPriorities(ctx context.Context, ids []string) {
	loads := make([]*actor.Future[*store.Execution], len(ids))
	for i, id := range ids {
		loads[i] = w.process.Store.Load(ctx, id)
	}
	priorities := make([]record.Priority, len(ids))
	for i, load := range loads {
		if x, err := load.Await(ctx); err == nil {
			priorities[i] = record.CarriedBy(x).Priority
		}
	}
	w.withCore(func(c *sched.Core) { c.PrioritiesRead(priorities) })
}

// oldPeersInterval is the pause between two checks for workers of an old release.
const oldPeersInterval = 10 * time.Second

// awaitUpgrade waits until no worker of a release before store schema 8 (release 0.5 or earlier) runs the definition,
// or until ctx ends. Such a worker cannot see the due time of an event that is offered to it. Once none is left,
// awaitUpgrade allows the scheduler to offer the definition's timers to other processes. It need not check again,
// because an old worker cannot start on the upgraded database.
func (w *worker) awaitUpgrade(ctx context.Context, definition string) {
	for {
		hasOldPeer, err := lookup.HasMemberBefore8(ctx, w.process.Store.Sync(), record.SlotsOf(definition))
		if err == nil && !hasOldPeer {
			w.withCore(func(c *sched.Core) { c.AllowTimerOffers(definition) })
			return
		}
		if !retry.Sleep(ctx, oldPeersInterval) {
			return
		}
	}
}
