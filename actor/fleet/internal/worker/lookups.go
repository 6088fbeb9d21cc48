package worker

import (
	"context"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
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
