package coordination

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/lease"
)

// Once slots are tied, a renewal writes only the anchor and one membership for each name: see renew_counted.go.

// anchor is a single lease that covers all slots of a provider whose leases have the same length, so that a renewal
// need not write a row for each slot. Package lease defines the format of the rows.
//
// A slot is acquired with a deadline of its own, and its first renewal ties it to the anchor. The holder relies on a
// slot only while the anchor is valid too, and never unties a slot. A request that ties a slot is therefore harmless,
// however late it arrives. Other processes free a tied slot only after the anchor's row has been deleted.
type anchor struct {
	*ReadHeld
	users int // the number of calls of Slots.Run that use the anchor; guarded by anchors.mu

	lastSerial atomic.Int64

	mu       sync.Mutex
	ties     map[serial]*tie
	renewals int
}

// tie records a slot that is held under an anchor. It remains after the hold has ended, for as long as the slot's row
// may still be tied.
type tie struct {
	hold   *hold
	slots  *Slots
	tiedAt atomic.Pointer[time.Time] // when the slot's row was first seen to be tied, or nil
}

// isTied reports whether the hold's row is known to be tied, so that the anchor's renewals cover it.
func (h *hold) isTied() bool {
	t := h.tie.Load()
	return t != nil && t.tiedAt.Load() != nil
}

// wantsTie reports whether a renewal of the hold should tie it to its anchor.
func (h *hold) wantsTie() bool { return h.tie.Load() != nil }

// slotToken returns a new token for a slot. It is unique because the anchor's token is.
func (a *anchor) slotToken() string {
	return serial(a.lastSerial.Add(1)).id() + "/" + a.token
}

// add registers a slot whose token came from slotToken, so that the slot's next renewal ties it to the anchor.
func (a *anchor) add(t *tie) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.ties[serialOf(t.hold.token)] = t
	t.hold.tie.Store(t)
}

// anchors holds a provider's own anchors, and its view of the anchors of other providers.
type anchors struct {
	p         *Provider
	acquiring chan struct{} // a mutex whose wait can be cancelled; full while acquire runs

	mu      sync.Mutex
	byLease map[time.Duration]*anchor
	seen    roster
}

// acquire returns a valid anchor with the lease of opts, and creates one if necessary. The caller must call release.
func (as *anchors) acquire(ctx context.Context, opts LockOptions) (*anchor, error) {
	select {
	case as.acquiring <- struct{}{}:
		defer func() { <-as.acquiring }()
	case <-ctx.Done():
		return nil, retry.Ended(ctx)
	}
	if a := as.addUser(opts.Lease); a != nil {
		return a, nil
	}
	opts.KeepAlive = false // renewals start below, once held.anchor distinguishes the hold from a membership
	held, err := (&RWLock{p: as.p, name: lease.AnchorName, opts: opts}).AcquireRead(ctx)
	if err != nil {
		return nil, err
	}
	a := &anchor{ReadHeld: held, users: 1, ties: make(map[serial]*tie)}
	held.anchor = a
	as.p.keepAlive(&held.hold, held.Until().Add(-opts.Lease))
	as.mu.Lock()
	defer as.mu.Unlock()
	as.byLease[opts.Lease] = a
	return a, nil
}

// addUser adds a user to the anchor with this lease, and returns that anchor. It returns nil if there is no valid one.
func (as *anchors) addUser(lease time.Duration) *anchor {
	as.mu.Lock()
	defer as.mu.Unlock()
	a := as.byLease[lease]
	if a == nil || !a.Valid() {
		return nil
	}
	a.users++
	return a
}

// release removes a user from the anchor, and releases the anchor's lease if that was the last user. The user must no
// longer hold any slot under the anchor.
func (as *anchors) release(ctx context.Context, a *anchor) error {
	as.mu.Lock()
	a.users--
	last := a.users == 0
	if last && as.byLease[a.lease] == a {
		delete(as.byLease, a.lease)
	}
	as.mu.Unlock()
	if !last {
		return nil
	}
	return a.Release(context.WithoutCancel(ctx))
}
