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
	found := 0
	for end := time.Now().Add(3 * patience); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		must(0, j.app.QueryRow(j.ctx, "SELECT count(*) FROM quorate_locks WHERE name LIKE '~job/%' AND "+condition).Scan(&found))(j)
		if found >= n {
			return
		}
	}
	j.Fatalf("%d slots have %s, want %d", found, condition, n)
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
	j.hold("SELECT FROM quorate_locks WHERE name IN ('~job/5','~job/9') FOR UPDATE")

	// The first renewal ties the slots to their anchor. A slot that was lost and taken again would have a higher fence.
	j.awaitSlots(14, "fence=1 AND lease_us="+lease.TiedLease)
	stop()
	j.awaitSlots(14, "token=''")
}
