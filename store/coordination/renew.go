package coordination

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/bell"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/runqueue"
	"github.com/quorate/quorate/store/engine"
)

// renewer keeps leases alive. Renewals that are due at about the same time share a request, so leases that were
// acquired separately are soon renewed together. Its requests bypass the provider's queues and run concurrently, so a
// request that hangs delays only its own leases. It is guarded by Provider.mu.
type renewer struct {
	holds map[*hold]struct{}
	wake  chan struct{} // wakes renewLoop; nil if that is not running
	next  time.Time     // when renewLoop wakes by itself; zero if it is about to scan the holds
}

// A lease is renewed when a third of it has passed (renewShare). Any other lease that is due within an eighth of its
// length (renewWindow) joins the same request. An eighth is also the pause after a failed attempt. Even for the
// shortest lease, that pause lets an engine drop the connections that went silent together with the one that failed.
const (
	renewShare  = 3
	renewWindow = 8
)

// maxRenewals bounds the leases in one request.
const maxRenewals = 4096

// forRenewal returns the context for a request on which the renewal of a lease depends.
func forRenewal(ctx context.Context) context.Context {
	return enginectx.Renewal.Mark(enginectx.ByIndex.Mark(ctx))
}

// forUrgent is like forRenewal, for a request that has no time to wait for a busy connection. On PostgreSQL it omits
// the renewal mark, which can cause such a wait there and gives the request no priority.
func (p *Provider) forUrgent(ctx context.Context) context.Context {
	if p.traits.Dialect == engine.PostgreSQL {
		return enginectx.ByIndex.Mark(ctx)
	}
	return forRenewal(ctx)
}

// keepAlive renews a hold in the background until it ends or is released. Its lease was requested at the time sent.
func (p *Provider) keepAlive(h *hold, sent time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return
	}
	h.due = sent.Add(h.lease / renewShare)
	if p.renew.holds == nil {
		p.renew.holds = make(map[*hold]struct{})
	}
	p.renew.holds[h] = struct{}{}
	if p.renew.wake == nil {
		p.renew.wake = make(chan struct{}, 1)
		p.tasks.Go(func() { p.renewLoop(p.ctx) })
	}
	p.renew.wakeBy(h.due)
}

// wakeBy ensures that renewLoop scans the holds no later than at. It avoids a needless wake-up, because each scan
// visits all holds.
func (r *renewer) wakeBy(at time.Time) {
	if at.Before(r.next) {
		bell.Ring(r.wake)
	}
}

// stopKeepAlive stops renewing a hold, and reports whether the hold was being renewed.
func (p *Provider) stopKeepAlive(h *hold) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, wasRenewing := p.renew.holds[h]
	delete(p.renew.holds, h)
	return wasRenewing
}

// renewLoop starts each renewal when it is due. It returns when there is nothing left to renew, or the provider closes.
func (p *Provider) renewLoop(ctx context.Context) {
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		due, wait, wake := p.dueRenewals()
		switch {
		case wake == nil:
			return
		case len(due) > 0:
			// An application may have configured a long wait for the rows of its own locks, so only slots shorten it.
			hasSlots := slices.ContainsFunc(due, func(h *hold) bool { return h.tie.Load() != nil })
			stage := heldup.Stage{Batch: true, Divisible: hasSlots && len(due) > 1}
			p.tasks.Go(func() { p.renewAll(heldup.With(ctx, stage, nil), due, true) })
			continue
		}
		timer.Reset(wait)
		select {
		case <-timer.C:
		case <-wake:
		case <-p.quit:
			return
		}
	}
}

// dueRenewals returns the holds to renew now or, if there are none, how long to wait. If wake is nil, renewLoop must
// return.
func (p *Provider) dueRenewals() (due []*hold, wait time.Duration, wake chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.renew.next = time.Time{}
	var first *hold
	for h := range p.renew.holds {
		if !h.isTied() && (first == nil || h.due.Before(first.due)) {
			first = h
		}
	}
	if p.closed || first == nil {
		p.renew.wake = nil
		return nil, 0, nil
	}
	now := time.Now()
	if first.due.After(now) {
		p.renew.next = first.due
		return nil, first.due.Sub(now), p.renew.wake
	}
	for h := range p.renew.holds {
		window := h.lease / renewWindow
		if isSlot(first.name) && isSlot(h.name) && h.lease == first.lease {
			window = h.lease / renewShare // slots are long-lived, so align their renewals
		}
		if h.due.Sub(now) <= window && !h.isTied() {
			due = append(due, h)
		}
	}
	if len(due) > maxRenewals {
		slices.SortFunc(due, func(a, b *hold) int { return a.due.Compare(b.due) })
		due = due[:maxRenewals]
	}
	// On an engine with row locks, requests must lock rows in the same order, or they could deadlock.
	slices.SortFunc(due, func(a, b *hold) int {
		return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.name, b.name), cmp.Compare(a.token, b.token))
	})
	for _, h := range due {
		h.due = now.Add(h.lease/renewShare + h.lease/renewWindow) // replaced if this attempt ends earlier
	}
	return due, 0, p.renew.wake
}

// renewAll renews leases in one request, and applies the result to each hold. If count is true, it uses counted
// renewals for slots, memberships and anchors, and repeats with ordinary renewals those whose count is short.
func (p *Provider) renewAll(parent context.Context, due []*hold, count bool) {
	sent := time.Now() // must precede an anchor's choice of its expected slots
	stmts, parts := p.renewalList(due, count)
	ctx, cancel := context.WithTimeout(parent, p.renewalTimeout(due))
	defer cancel()
	// An engine may take a while to give up on a connection that has fallen silent, and the next attempt must not wait
	// for that. If the request succeeds after all, it still counts.
	timedOut := sync.OnceFunc(func() { p.renewalFailed(due, context.Cause(ctx)) })
	stopWatching := context.AfterFunc(ctx, timedOut)
	p.statistics.Wrote(len(stmts))
	request := forRenewal(ctx)
	if slices.ContainsFunc(due, isHalfOver) {
		request = p.forUrgent(ctx) // The busy connection may well be the silent one of an earlier attempt.
	}
	results, err := p.eng.Exec(request, stmts)
	if !stopWatching() {
		timedOut() // This waits for the other call, which must not overwrite a success.
		if err != nil {
			return
		}
	}
	if len(due) > 1 && engine.HeldUp(err) {
		// Another transaction has locked the row of one lease. Split the request, so that the other leases are not
		// lost.
		cancel()
		stage, _ := heldup.Of(parent)
		for _, part := range heldup.Split(due) {
			p.tasks.Go(func() { p.renewAll(heldup.With(parent, stage.AfterSplit(err), nil), part, count) })
		}
		return
	}
	if err != nil {
		p.renewalFailed(due, err)
		return
	}
	answered := time.Now()
	var unclear []*hold
	for i, part := range parts {
		counted := !stmts[i].Returning
		if counted && results[i].RowsAffected != int64(len(part.holds)) {
			unclear = append(unclear, part.holds...)
			continue
		}
		renewed := parseRenewals(&results[i])
		for _, h := range part.holds {
			h.failing.Store(false)
			if part.ties {
				h.tie.Load().tiedAt.CompareAndSwap(nil, &answered)
			}
			if counted {
				err = h.prolong(sent)
			} else {
				err = h.applyRenewal(sent, renewed)
			}
			if err == nil {
				p.nextRenewal(h, sent.Add(h.lease/renewShare))
				if h.anchor != nil {
					h.anchor.afterRenewal(stmts[i], sent)
				}
				continue
			}
			p.stopKeepAlive(h) // the hold may have ended just before keepAlive added it
		}
	}
	if len(unclear) > 0 {
		p.renewAll(parent, unclear, false)
	}
}

func isHalfOver(h *hold) bool { return time.Until(h.Until()) < h.lease/2 }

// renewalTimeout returns how long a renewal may take. Normally that leaves time for an attempt on another connection.
// But a process that is short of CPU is slow to notice a response, and would be slower still to open a connection.
func (p *Provider) renewalTimeout(due []*hold) time.Duration {
	shortest := slices.MinFunc(due, func(a, b *hold) int { return cmp.Compare(a.lease, b.lease) }).lease
	switch {
	case !runqueue.IsCrowded():
		return min(p.limit, shortest/renewShare)
	case p.isLimitStrict:
		return min(p.limit, shortest)
	}
	return shortest
}

// renewalFailed schedules the next attempt for each hold. It logs only the first of a series of failures.
func (p *Provider) renewalFailed(due []*hold, err error) {
	if !due[0].failing.Load() {
		p.log.Warn("coordination: renewing leases failed; trying again until they end", "leases", len(due), "error", err)
	}
	now := time.Now()
	for _, h := range due {
		h.failing.Store(true)
		p.nextRenewal(h, now.Add(h.lease/renewWindow))
	}
}

func (p *Provider) nextRenewal(h *hold, at time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	h.due = at
	p.renew.wakeBy(h.due)
}

// renewalPart lists the holds that one statement renews.
type renewalPart struct {
	holds []*hold
	ties  bool // the statement ties them to their anchor
}

// renewalList returns the statements that renew the holds in due. parts[i] lists the holds of stmts[i]. On an engine
// where each statement is expensive, one statement renews many locks. count has the same meaning as in renewAll.
func (p *Provider) renewalList(due []*hold, count bool) (stmts []engine.Statement, parts []renewalPart) {
	rows := max(1, min(p.traits.RowsPerStatement, (p.traits.MaxParams-2)/2))
	for len(due) > 0 {
		n, counted, tying := 1, count && isSlot(due[0].name) && due[0].anchor == nil, due[0].wantsTie()
		most := 1
		if counted {
			most = len(due)
		} else if due[0].kind == kindLock {
			most = min(rows, len(due))
		}
		sameSort := func(h *hold) bool {
			isAlike := h.kind == due[0].kind && isSlot(h.name) == isSlot(due[0].name) && h.wantsTie() == tying
			return isAlike && (!counted || h.tokenSuffix() == due[0].tokenSuffix())
		}
		for n < most && sameSort(due[n]) {
			n++
		}
		switch {
		case counted:
			stmts = append(stmts, p.countedRenewal(due[:n], tying))
		case count && due[0].anchor != nil:
			stmts = append(stmts, due[0].anchor.countedRenewal())
		case n == 1:
			stmts = append(stmts, due[0].renewal())
		default:
			stmts = append(stmts, p.lockRenewMany(due[:n]))
		}
		parts = append(parts, renewalPart{holds: due[:n], ties: counted && tying})
		due = due[n:]
	}
	return stmts, parts
}
