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

// runPermitExchanges sends the scheduler's permit requests to the database, and returns the grants to the scheduler,
// until ctx ends.
//
// The process holds all of its permits under one lease, so that others can reclaim them if it dies. The lease is taken
// at the first exchange, so a fleet without limits never has one. If the lease is lost, the next exchange takes a new
// one.
func (w *worker) runPermitExchanges(ctx context.Context) {
	client := permitdb.New(w.process.Store.Sync(), w.locks.provider, w.Lease, w.limitUses)
	startCleanup := sync.OnceFunc(func() { w.background.Go(func() { permitdb.Sweep(ctx, w.process.Store.Sync(), w.process.Log) }) })
	var lease *permitdb.Lease
	unwatch := func() bool { return false } // stops watching for the loss of lease; returns true if it was still being watched
	for {
		var requests []permit.Request
		select {
		case requests = <-w.permitRequests:
		case <-ctx.Done():
			if unwatch() {
				_ = lease.Release(w.ctx) // if this fails, the lease expires
			}
			return
		}
		// The requests count on permits that were held under the lost lease, so they all fail. A zero Grant has the
		// status Failed.
		if lease != nil && !lease.Valid() {
			w.losePermits(lease)
			unwatch()
			_ = lease.Release(ctx) // if this fails, the lease expires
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
			if w.permitLease == nil { // the lease was lost during the exchange, so the grants are void
				clear(grants)
			}
			c.PermitsExchanged(grants)
		})
	}
}

// warnOfOtherLimits logs one warning if other processes run any of the definitions under limits that this program does
// not define.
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

// losePermits tells the scheduler that all permits held under lease are lost. It does nothing if that was already
// reported.
func (w *worker) losePermits(lease *permitdb.Lease) {
	w.withCore(func(c *sched.Core) {
		if w.permitLease == lease {
			w.permitLease = nil
			c.LosePermits()
		}
	})
}
