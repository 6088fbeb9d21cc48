package worker

import (
	"context"
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/data/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// exchange performs the scheduler's exchanges of permits until ctx ends. The first one takes a
// lease, so a fleet without limits has none.
func (w *worker) exchange(ctx context.Context) {
	client := permitdb.New(w.process.Store.Sync(), w.locks.provider, w.Lease)
	sweep := sync.OnceFunc(func() { w.tasks.Go(func() { permitdb.Sweep(ctx, w.process.Store.Sync(), w.process.Log) }) })
	var lease *permitdb.Lease
	unwatch := func() bool { return false }
	for {
		var asks []permit.Ask
		select {
		case asks = <-w.asks:
		case <-ctx.Done():
			if unwatch() {
				_ = lease.Release(w.ctx) // or else it expires
			}
			return
		}
		if lease != nil && !lease.Valid() { // what the asks keep was held under it
			w.losePermits(lease)
			unwatch()
			_ = lease.Release(ctx) // or else it expires
			lease = nil
			w.input(func(c *sched.Core) { c.Exchanged(make([]permit.Grant, len(asks))) })
			continue
		}
		var err error
		if lease == nil {
			if lease, err = client.Join(ctx); err == nil {
				sweep()
				joined := lease
				w.input(func(*sched.Core) { w.permits = joined })
				unwatch = context.AfterFunc(joined.Context(), func() { w.losePermits(joined) })
			}
		}
		grants := make([]permit.Grant, len(asks))
		if err == nil {
			grants, err = client.Exchange(ctx, lease, asks)
		}
		if err != nil && ctx.Err() == nil && w.env.News.IsNews("permits") {
			w.process.Log.Warn("fleet: limited events wait, since permits cannot be had", "error", err)
		}
		w.input(func(c *sched.Core) {
			if w.permits == nil {
				clear(grants)
			}
			c.Exchanged(grants)
		})
	}
}

func (w *worker) losePermits(lease *permitdb.Lease) {
	w.input(func(c *sched.Core) {
		if w.permits == lease {
			w.permits = nil
			c.LosePermits()
		}
	})
}
