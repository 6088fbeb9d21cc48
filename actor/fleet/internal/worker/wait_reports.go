package worker

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// waitsInterval is the pause between two reports, and how long an event has to have waited to be worth one.
const waitsInterval = 15 * time.Second

// reportWaits tells operators why events wait, until ctx ends. A fleet that keeps up writes nothing.
func (w *worker) reportWaits(ctx context.Context) {
	process := store.NewID()
	waits := tables.Waits{Store: w.process.Store.Sync()}
	for retry.Sleep(ctx, waitsInterval) {
		var reports map[string]record.Waits
		w.withCore(func(c *sched.Core) { reports = c.Waits(waitsInterval) })
		if len(reports) == 0 {
			continue
		}
		_ = waits.Note(ctx, process, reports, 2*waitsInterval) // without a report, every wait counts as one for a worker
	}
}
