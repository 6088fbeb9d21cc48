package worker

import (
	"context"
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/retry"
)

// runGlances substitutes for notifications on an rqlite cluster, until ctx ends. A glance reads the inbox's highest
// sequence number. From it the scheduler learns of new events, and chooses the pause until the next glance: see
// feed/glance.go. runGlances returns early if glances are not cheap on this engine, or if the engine rations its
// requests. Failures are not logged, because the regular polls continue and log their own.
func (w *worker) runGlances(ctx context.Context) {
	inbox := tables.Inbox{Store: w.process.Store.Sync()}
	if !inbox.HasCheapGlance() {
		return
	}
	pause := feed.GlanceInterval
	for retry.Sleep(ctx, pause) {
		last, err := inbox.Glance(ctx)
		if errors.Is(err, enginectx.ErrRationed) {
			return
		}
		if err != nil {
			pause = feed.GlanceInterval
			continue
		}
		w.withCore(func(c *sched.Core) { pause = c.Glanced(last) })
	}
}
