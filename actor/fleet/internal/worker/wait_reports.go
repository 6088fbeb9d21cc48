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

// waitsInterval is the pause between two reports, and also how long an event must have waited to be reported.
const waitsInterval = 15 * time.Second

// reportLifetime is how long a stored report is valid. Reports are left to expire when the events no longer wait.
const reportLifetime = 2 * waitsInterval

// reportWaits periodically stores why events are waiting in this process, for operators, until ctx ends. It writes
// nothing while the process keeps up with its events.
func (w *worker) reportWaits(ctx context.Context) {
	reporterID := store.NewID() // each report replaces the previous one with the same id
	waits := tables.Waits{Store: w.process.Store.Sync()}
	for retry.Sleep(ctx, waitsInterval) {
		var reports map[string]record.Waits
		w.withCore(func(c *sched.Core) { reports = c.Waits(waitsInterval) })
		if len(reports) == 0 {
			continue
		}
		// A failure is ignored. Without a report, operators see every waiting event as waiting for a worker.
		_ = waits.Note(ctx, reporterID, reports, reportLifetime)
	}
}
