package coordination

import (
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
)

func (f *fixture) transientLock(p *Provider) *Lock {
	l := f.lockOf(p, "turn", LockOptions{Lease: time.Minute})
	*hidden.Of(l) = true
	return l
}

func (f *fixture) hasRow(name string) bool {
	row, err := f.p.lockRow(f.Context(), name)
	f.ok(err)
	return row.version != 0
}

func TestTransientLockLeavesNoRow(t *testing.T) {
	inBubble(t, func(f *fixture) {
		held := f.acquire(f.transientLock(f.p))
		for _, other := range []*Lock{f.transientLock(f.provider()), f.lockOf(f.provider(), "turn", LockOptions{})} {
			_, err := other.TryAcquire(f.Context())
			f.is(err, ErrWouldBlock)
		}
		f.ok(held.Release(f.Context()))
		if f.hasRow("turn") {
			f.Error("the row is still there")
		}
	})
}

func TestTransientLockKeepsTheFenceOfAnOrdinaryOne(t *testing.T) {
	inBubble(t, func(f *fixture) {
		ordinary := f.lock("turn", LockOptions{})
		first := f.acquire(ordinary)
		f.ok(first.Release(f.Context()))
		f.ok(f.acquire(f.transientLock(f.p)).Release(f.Context()))
		if second := f.acquire(ordinary); second.Token() <= first.Token() {
			f.Errorf("the token %d follows %d", second.Token(), first.Token())
		}
	})
}

// A contender takes a holder for dead whose row it has seen unchanged for a lease.
func TestNewRowOfATransientLockIsNotTakenForTheOld(t *testing.T) {
	inBubble(t, func(f *fixture) {
		contender := f.lockOf(f.provider(), "turn", LockOptions{})
		for range 2 {
			held := f.acquire(f.transientLock(f.p))
			_, err := contender.TryAcquire(f.Context())
			f.is(err, ErrWouldBlock)
			f.ok(held.Release(f.Context()))
			after(2 * time.Minute)
		}
	})
}
