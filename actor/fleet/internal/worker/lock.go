package worker

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store/coordination"
)

// A handler that runs outside its owner holds one of about a million locks, chosen by a hash of the execution's id.
// Two executions that share one wait for each other. If that, or an unreachable database, prevents a handover, the
// slot waits for the handler, which is cancelled after the grace.

// lockNames is so few since releases up to 0.5 never delete the rows of these locks. All releases must agree on the names.
const lockCount = 1 << 20

// executionLocks are the locks of executions that several processes may handle.
type executionLocks struct {
	provider *coordination.Provider
	lease    time.Duration

	mu sync.Mutex
	// refused are kept for the next try: a Lock tells a dead holder with a wrong clock by watching it.
	contended map[string]*coordination.Lock
}

const maxContendedLocks = 10_000

// try returns nil if somebody else holds the lock.
func (x *executionLocks) tryAcquire(ctx context.Context, key string) (held *coordination.Held, err error) {
	x.mu.Lock()
	lock := x.contended[key]
	delete(x.contended, key)
	x.mu.Unlock()
	if lock == nil {
		name := fmt.Sprintf("%sturn/%d", record.SlotsPrefix, crc32.ChecksumIEEE([]byte(key))%lockCount)
		if lock, err = x.provider.Lock(name, coordination.LockOptions{Lease: x.lease, KeepAlive: true}); err != nil {
			return nil, err
		}
		*hidden.Of(lock) = true // it is transient, so its row goes when it is released
	}
	if held, err = lock.TryAcquire(ctx); !errors.Is(err, coordination.ErrWouldBlock) {
		return held, err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.contended == nil || len(x.contended) == maxContendedLocks {
		x.contended = make(map[string]*coordination.Lock)
	}
	x.contended[key] = lock
	return nil, nil
}

type heldLock struct {
	*coordination.Held
	unwatch func() bool
}

func (t *task) Lock() (bool, error) {
	key := t.invoker.ID
	if t.def.Publisher { // its messages do not wait for an execution's handlers
		key = t.def.Name + "/" + t.invoker.ID
		// A process of an earlier release would deliver them without the lock.
		if old, err := lookup.HasOldMember(t.w.ctx, t.w.process.Store.Sync(), record.SlotsOf(t.def.Name)); old || err != nil {
			return false, err
		}
	}
	held, err := t.w.locks.tryAcquire(t.w.ctx, key)
	if held == nil {
		return false, err
	}
	t.lock.Store(&heldLock{held, context.AfterFunc(held.Context(), t.invoker.Cancel)})
	if t.abandoned.Load() { // then nobody would release the lock
		t.Unlock()
		return false, nil
	}
	return true, nil
}

func (t *task) Unlock() {
	if lock := t.lock.Swap(nil); lock != nil {
		lock.unwatch()
		_ = lock.Release(t.w.ctx) // or else its lease ends
	}
}
