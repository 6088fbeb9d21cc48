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

// This file reads what the scheduler has to know besides the inbox.

// readPriorities tells the scheduler those of some runs. One that cannot be read waits at its definition's priority.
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

const oldPeersInterval = 10 * time.Second

// awaitUpgrade lets the scheduler offer a definition's timers once no worker of release 0.5 runs it. Such a worker cannot
// start again.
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
