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

// glance stands in for notifications on a cluster, until ctx ends: see feed/glance.go. It reports no failure, since
// the polls go on and report theirs.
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
