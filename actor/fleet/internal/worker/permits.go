package worker

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/data/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// exchange performs the scheduler's exchanges of permits until ctx ends. The first one takes a
// lease, so a fleet without limits has none.
func (w *worker) runPermitExchanges(ctx context.Context) {
	client := permitdb.New(w.process.Store.Sync(), w.locks.provider, w.Lease, w.limitUses)
	startCleanup := sync.OnceFunc(func() { w.background.Go(func() { permitdb.Sweep(ctx, w.process.Store.Sync(), w.process.Log) }) })
	var lease *permitdb.Lease
	unwatch := func() bool { return false }
	for {
		var requests []permit.Request
		select {
		case requests = <-w.permitRequests:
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
			w.withCore(func(c *sched.Core) { c.PermitsExchanged(make([]permit.Grant, len(requests))) })
			continue
		}
		var err error
		if lease == nil {
			if lease, err = client.Join(ctx); err == nil {
				startCleanup()
				joined := lease
				w.withCore(func(*sched.Core) { w.permitLease = joined })
				unwatch = context.AfterFunc(joined.Context(), func() { w.losePermits(joined) })
			}
		}
		grants := make([]permit.Grant, len(requests))
		if err == nil {
			grants, err = client.Exchange(ctx, lease, requests)
		}
		if err != nil && ctx.Err() == nil && w.env.News.IsNews("permits") {
			w.process.Log.Warn("fleet: failed to get permits from the database; events with a limit wait until a retry succeeds", "error", err)
		}
		w.withCore(func(c *sched.Core) {
			if w.permitLease == nil {
				clear(grants)
			}
			c.PermitsExchanged(grants)
		})
	}
}

// warnOfOtherLimits logs once if some definitions run elsewhere under limits that this process does not give them.
func (w *worker) warnOfOtherLimits(ctx context.Context, definitions []string) {
	client := permitdb.New(w.process.Store.Sync(), w.locks.provider, w.Lease, w.limitUses)
	var found []string
	for _, definition := range definitions {
		others, err := client.OtherLimits(ctx, definition)
		if ctx.Err() != nil {
			return
		}
		if err != nil {
			w.process.Log.Warn("fleet: failed to check whether other processes define different limits; this process's limits still apply", "error", err)
			break
		}
		for _, limit := range others {
			found = append(found, definition+": "+limit)
		}
	}
	if len(found) == 0 {
		return
	}
	slices.Sort(found)
	w.process.Log.Warn("fleet: these definitions have limits in use that this program does not define, as after a change of Limit.Name or Limit.By; "+
		"the two sets of limits are counted separately, so more handlers may run than either allows; "+
		"a rate is in use until it has recovered from its last start, even if its processes have left",
		"limits", strings.Join(found, ", "))
}

func (w *worker) losePermits(lease *permitdb.Lease) {
	w.withCore(func(c *sched.Core) {
		if w.permitLease == lease {
			w.permitLease = nil
			c.LosePermits()
		}
	})
}
