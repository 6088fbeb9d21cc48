package fleet

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/permit"
	"github.com/quorate/quorate/actor/fleet/internal/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
)

// exchange performs the scheduler's exchanges of permits until ctx ends. The first one takes a
// lease, so a fleet without limits has none.
func (r *runner) exchange(ctx context.Context) {
	client := permitdb.New(r.store.Sync(), r.locks.provider, r.lease)
	var lease *permitdb.Lease
	unwatch := func() bool { return false }
	for {
		var asks []permit.Ask
		select {
		case asks = <-r.asks:
		case <-ctx.Done():
			if unwatch() {
				_ = lease.Release(r.ctx) // or else it expires
			}
			return
		}
		if lease != nil && !lease.Valid() { // what the asks keep was held under it
			r.losePermits(lease)
			unwatch()
			_ = lease.Release(ctx) // or else it expires
			lease = nil
			r.input(func(c *sched.Core) { c.Exchanged(make([]permit.Grant, len(asks))) })
			continue
		}
		var err error
		if lease == nil {
			if lease, err = client.Join(ctx); err == nil {
				joined := lease
				r.input(func(*sched.Core) { r.permits = joined })
				unwatch = context.AfterFunc(joined.Context(), func() { r.losePermits(joined) })
			}
		}
		grants := make([]permit.Grant, len(asks))
		if err == nil {
			grants, err = client.Exchange(ctx, lease, asks)
		}
		if err != nil && ctx.Err() == nil && r.isNews("permits") {
			r.log.Warn("fleet: limited events wait, since permits cannot be had", "error", err)
		}
		r.input(func(c *sched.Core) {
			if r.permits == nil {
				clear(grants)
			}
			c.Exchanged(grants)
		})
	}
}

func (r *runner) losePermits(lease *permitdb.Lease) {
	r.input(func(c *sched.Core) {
		if r.permits == lease {
			r.permits = nil
			c.LosePermits()
		}
	})
}
