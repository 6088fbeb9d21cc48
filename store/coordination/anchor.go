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

// anchor is the one lease that stands for all slots of a provider whose leases have the same length.
// Package lease has the format of the rows.
//
// A slot is taken with a deadline of its own, and its first renewal ties it to the anchor. The holder
// counts on a slot only while the anchor is valid too, and never unties one. So a tie does no harm,
// whenever its request arrives. Others free a tied slot only once the anchor's row is gone.
type anchor struct {
	*ReadHeld
	users int // calls of Slots.Run; guarded by anchors.mu

	lastSerial atomic.Int64

	mu       sync.Mutex
	ties     map[serial]*tie
	renewals int
}

// tie is a slot that is held under an anchor, or was and may still be in its row.
type tie struct {
	hold   *hold
	slots  *Slots
	tiedAt atomic.Pointer[time.Time] // when the row was first seen to be tied
}

// tied reports whether the hold is renewed by way of its anchor.
func (h *hold) isTied() bool {
	t := h.tie.Load()
	return t != nil && t.tiedAt.Load() != nil
}

// toTie reports whether a renewal should tie the hold to its anchor.
func (h *hold) wantsTie() bool { return h.tie.Load() != nil }

// slotToken returns a new token for a slot. It is unique because the anchor's token is.
func (a *anchor) slotToken() string {
	return serial(a.lastSerial.Add(1)).id() + "/" + a.token
}

// add lets the anchor stand for a slot that has one of its tokens.
func (a *anchor) add(t *tie) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.ties[serialOf(t.hold.token)] = t
	t.hold.tie.Store(t)
}

// anchors are those of a provider, and what it has seen of the others'.
type anchors struct {
	p         *Provider
	acquiring chan struct{} // full while one is being acquired

	mu      sync.Mutex
	byLease map[time.Duration]*anchor
	seen    roster
}

// use returns a valid anchor, for which the caller has to call done.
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
	opts.KeepAlive = false // not before the renewer can tell it from a member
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

// share adds a user to the anchor with this lease, if there is a valid one.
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

// done releases the anchor if this was its last user, who must hold no slot under it any more.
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
