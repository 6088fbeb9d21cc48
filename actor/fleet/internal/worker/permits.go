package worker

import (
	"context"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/data/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
)

// runPermitExchanges sends the scheduler's permit requests to the database, and returns the grants to the scheduler,
// until ctx ends.
func (w *worker) runPermitExchanges(ctx context.Context) {
	exchanger := permitExchanger{
		w:      w,
		client: permitdb.New(w.process.Store.Sync(), w.locks.provider, w.Lease, w.limitUses),
	}
	for {
		select {
		case requests := <-w.permitRequests:
			exchanger.exchange(ctx, requests)
		case <-ctx.Done():
			exchanger.close()
			return
		}
	}
}

// permitExchanger holds the state of runPermitExchanges.
//
// The process holds all of its permits under one lease, so that others can reclaim them if it dies. The lease is taken
// at the first exchange, so a fleet without limits never has one. If the lease is lost, the next exchange takes a new
// one.
type permitExchanger struct {
	w          *worker
	client     *permitdb.Client
	lease      *permitdb.Lease // nil until it is taken, and after it was found to be lost
	unwatch    func() bool     // stops watching for the loss of lease; returns false if that loss has been noticed
	isSweeping bool            // permitdb.Sweep has been started
}

// exchange sends one batch of requests to the database, and passes one grant for each request to the scheduler. It
// first takes a lease if the process has none.
func (x *permitExchanger) exchange(ctx context.Context, requests []permit.Request) {
	w := x.w
	grants := make([]permit.Grant, len(requests)) // a zero Grant has the status Failed
	// The scheduler made these requests assuming that it still had its permits. If the lease is lost, so are the
	// permits, and all requests fail.
	if x.lease != nil && !x.lease.Valid() {
		x.dropLostLease(ctx)
		w.withCore(func(c *sched.Core) { c.PermitsExchanged(grants) })
		return
	}
	var err error
	if x.lease == nil {
		err = x.takeLease(ctx)
	}
	if err == nil {
		grants, err = x.client.Exchange(ctx, x.lease, requests)
	}
	if w.shouldLogFailure(ctx, err, "permits") {
		w.process.Log.Warn("fleet: failed to get permits from the database; events with a limit wait until a retry succeeds", "error", err)
	}
	w.withCore(func(c *sched.Core) {
		if w.permitLease == nil { // the lease could not be taken or was lost meanwhile, so no grant is valid
			clear(grants)
		}
		c.PermitsExchanged(grants)
	})
}

// takeLease takes a new lease for the process's permits, and arranges for the scheduler to be told if it is lost. The
// first lease also starts the background cleanup of stored permits.
func (x *permitExchanger) takeLease(ctx context.Context) error {
	w := x.w
	lease, err := x.client.Join(ctx)
	if err != nil {
		return err
	}
	x.lease = lease
	if !x.isSweeping {
		x.isSweeping = true
		w.background.Go(func() { permitdb.Sweep(ctx, w.process.Store.Sync(), w.process.Log) })
	}
	// withCore is used for its lock, which guards permitLease.
	w.withCore(func(*sched.Core) { w.permitLease = lease })
	x.unwatch = context.AfterFunc(lease.Context(), func() { w.losePermits(lease) })
	return nil
}

// dropLostLease reports the loss of the lease to the scheduler, and releases and forgets the lease, so that the next
// exchange takes a new one.
func (x *permitExchanger) dropLostLease(ctx context.Context) {
	// The callback from takeLease may not have run yet, so the loss is reported here too.
	x.w.losePermits(x.lease)
	x.unwatch()
	_ = x.lease.Release(ctx) // if this fails, the lease expires
	x.lease = nil
}

// close releases the lease, if there is one and it is not known to be lost.
func (x *permitExchanger) close() {
	if x.lease == nil {
		return
	}
	if x.unwatch() { // the lease is still held
		_ = x.lease.Release(x.w.ctx) // if this fails, the lease expires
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
