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

// If several processes may handle an execution, its handlers run under the execution's lock: see package attempt. There
// are about a million locks, and a hash of the execution's id selects one. Two executions with the same lock wait for
// each other. If such a collision, or an unreachable database, prevents a handover, the slot is not released until the
// handler ends. The handler is cancelled after the grace period.

// lockCount is the number of distinct locks. It is limited because releases up to 0.5 never delete the rows of these
// locks. It must not change, because all releases must agree on an execution's lock.
const lockCount = 1 << 20

// executionLocks acquires the locks of executions.
type executionLocks struct {
	provider *coordination.Provider
	lease    time.Duration

	mu sync.Mutex
	// contended keeps the Lock of each key whose last acquisition failed, for the next try. A Lock can detect a dead
	// holder with a wrong clock only by observing that holder over several tries.
	contended map[string]*coordination.Lock
}

// maxContendedLocks is the size at which executionLocks.contended is emptied.
const maxContendedLocks = 10_000

// tryAcquire takes the lock for key without waiting. It returns nil and no error if someone else holds the lock.
func (l *executionLocks) tryAcquire(ctx context.Context, key string) (held *coordination.Held, err error) {
	l.mu.Lock()
	lock := l.contended[key]
	delete(l.contended, key)
	l.mu.Unlock()
	if lock == nil {
		name := fmt.Sprintf("%sturn/%d", record.SlotsPrefix, crc32.ChecksumIEEE([]byte(key))%lockCount)
		if lock, err = l.provider.Lock(name, coordination.LockOptions{Lease: l.lease, KeepAlive: true}); err != nil {
			return nil, err
		}
		*hidden.Of(lock) = true // marks the lock as transient, so that releasing it deletes its row
	}
	if held, err = lock.TryAcquire(ctx); !errors.Is(err, coordination.ErrWouldBlock) {
		return held, err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.contended == nil || len(l.contended) == maxContendedLocks {
		l.contended = make(map[string]*coordination.Lock)
	}
	l.contended[key] = lock
	return nil, nil
}

// heldLock is an execution's lock while a task holds it.
type heldLock struct {
	*coordination.Held
	unwatch func() bool // stops the loss of the lock from cancelling the task
}

// Lock tries to take the execution's lock, and reports whether it succeeded. If the lock is lost later, the task is
// cancelled.
func (t *task) Lock() (bool, error) {
	key := t.invoker.ID
	// A publisher has its own locks, so that its messages do not wait for the execution's handlers.
	if t.def.Publisher {
		key = t.def.Name + "/" + t.invoker.ID
		// A process of an old release would publish the messages without the lock, so the lock is useless while one is
		// running.
		if old, err := lookup.HasOldMember(t.w.ctx, t.w.process.Store.Sync(), record.SlotsOf(t.def.Name)); old || err != nil {
			return false, err
		}
	}
	held, err := t.w.locks.tryAcquire(t.w.ctx, key)
	if held == nil {
		return false, err
	}
	t.lock.Store(&heldLock{held, context.AfterFunc(held.Context(), t.invoker.Cancel)})
	// If the task was abandoned meanwhile, abandon has already called Unlock, and nothing else may ever release this
	// lock.
	if t.abandoned.Load() {
		t.Unlock()
		return false, nil
	}
	return true, nil
}

// Unlock releases the execution's lock, if the task holds it.
func (t *task) Unlock() {
	if lock := t.lock.Swap(nil); lock != nil {
		lock.unwatch()
		_ = lock.Release(t.w.ctx) // if this fails, the lock's lease expires
	}
}
