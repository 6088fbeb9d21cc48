package conformance

import (
	"context"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/coordination"
)

// awaitSlots waits until at least n rows of slots meet a condition.
func (j *jam) awaitSlots(n int, condition string) {
	j.Helper()
	j.awaitCount(n, "SELECT count(*) FROM quorate_locks WHERE name LIKE '~job/%' AND "+condition)
}

// awaitCount waits until a query counts at least n rows.
func (j *jam) awaitCount(n int, query string) {
	j.Helper()
	found := 0
	for end := time.Now().Add(3 * patience); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		must(0, j.app.QueryRow(j.ctx, query).Scan(&found))(j)
		if found >= n {
			return
		}
	}
	j.Fatalf("%s gives %d, want %d", query, found, n)
}

// A lock_timeout in the connection string may be longer than a lease, so it must not apply to a statement for many slots.
func TestPostgresLongLockTimeoutDelaysOnlyLockedSlots(t *testing.T) {
	testkit.Slow(t)
	j := newJam(t, "&lock_timeout=5min")
	p := must(coordination.New(j.ctx, j.s.Sync().Engine(), coordination.WithLogger(slog.New(slog.DiscardHandler))))(j)
	defer p.Close(j.ctx)
	slots := must(p.Slots("job", 16, coordination.SlotsOptions{}))(j)
	var running sync.WaitGroup
	defer running.Wait()
	defer j.release()
	ctx, stop := context.WithCancel(j.ctx)
	defer stop()
	running.Go(func() {
		_ = slots.Run(ctx, func(ctx context.Context, slot *coordination.Slot) {
			<-ctx.Done()
			if slot.Number != 5 {
				time.Sleep(time.Second) // These slots form a second set, after the first one was held up.
			}
		})
	})
	j.awaitSlots(16, "token<>''")
	var lastFence string
	must(0, j.app.QueryRow(j.ctx, "SELECT max(fence)::text FROM quorate_locks").Scan(&lastFence))(j)
	j.hold("SELECT FROM quorate_locks WHERE name IN ('~job/5','~job/9') FOR UPDATE")

	// The first renewal ties the slots to their anchor. A slot that was lost and taken again would have a higher fence.
	j.awaitSlots(14, "fence<="+lastFence+" AND lease_us="+lease.TiedLease)
	stop()
	j.awaitSlots(14, "token=''")
}

// An application may lock the rows of its own locks almost all the time, to check their fences. A renewal then succeeds
// only if it keeps its place in the server's queue.
func TestPostgresLongLockTimeoutAppliesToRenewalsOfLocks(t *testing.T) {
	testkit.Slow(t)
	j := newJam(t, "&lock_timeout=5min")
	p := must(coordination.New(j.ctx, j.s.Sync().Engine(), coordination.WithLogger(slog.New(slog.DiscardHandler))))(j)
	defer p.Close(j.ctx)
	defer j.release()
	for _, name := range []string{"a", "b"} {
		lock := must(p.Lock(name, coordination.LockOptions{KeepAlive: true}))(j)
		must(lock.Acquire(j.ctx))(j)
	}
	j.hold("SELECT FROM quorate_locks FOR SHARE")

	const longWaiters = `SELECT count(*) FROM pg_locks
		WHERE clock_timestamp()-waitstart>'1s' AND pg_backend_pid()=ANY(pg_blocking_pids(pid))`
	j.awaitCount(1, longWaiters)
}
