//go:build extra

package workertest_test

import (
	"context"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

// slotOwner is a process that competes for 64 slots. Its writes fail while isDown is set.
type slotOwner struct {
	engine.Engine
	isDown atomic.Bool
	stop   func()

	held, taken atomic.Int64
	scans       atomic.Int64 // successful writes that have read a range of slots
}

func (o *slotOwner) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if o.isDown.Load() {
		return nil, &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable}
	}
	results, err := o.Engine.Exec(ctx, stmts)
	for _, stmt := range stmts {
		if err == nil && strings.HasPrefix(stmt.SQL, "UPDATE quorate_locks") && strings.Contains(stmt.SQL, "name>=") {
			o.scans.Add(1)
		}
	}
	return results, err
}

func startSlotOwner(t *testing.T, eng engine.Engine) *slotOwner {
	o := &slotOwner{Engine: eng}
	p, err := coordination.New(t.Context(), o, coordination.WithLogger(slog.New(slog.DiscardHandler)))
	must(t, err)
	slots, err := p.Slots("job", 64, coordination.SlotsOptions{})
	must(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		_ = slots.Run(ctx, func(ctx context.Context, _ *coordination.Slot) {
			o.taken.Add(1)
			o.held.Add(1)
			<-ctx.Done()
			o.held.Add(-1)
		})
		_ = p.Close(context.Background())
	})
	o.stop = func() { cancel(); running.Wait() }
	t.Cleanup(o.stop)
	return o
}

// strandSlots lets a second process join while the first cannot release the half that it gives up.
func strandSlots(t *testing.T, eng engine.Engine) (first, second *slotOwner) {
	first = startSlotOwner(t, eng)
	time.Sleep(11 * time.Second) // Renewals tie the slots to the anchor.
	first.isDown.Store(true)
	second = startSlotOwner(t, eng)
	time.Sleep(5 * time.Second)
	first.isDown.Store(false)
	wantSlots(t, first, second, 0)
	return first, second
}

// wantSlots checks the second process's number of slots, and that the first has kept its half without interruption.
func wantSlots(t *testing.T, first, second *slotOwner, want int64) {
	t.Helper()
	if held, taken := first.held.Load(), first.taken.Load(); held != 32 || taken != 64 {
		t.Errorf("the first process holds %d slots and has taken %d, want 32 and 64", held, taken)
	}
	if held := second.held.Load(); held != want {
		t.Errorf("the second process holds %d slots, want %d", held, want)
	}
}

func TestStraySlotsAreFreedInOneStatement(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		first, second := strandSlots(t, eng)
		time.Sleep(25 * time.Second)
		wantSlots(t, first, second, 32)
		if n := first.scans.Load(); n != 1 {
			t.Errorf("%d statements have read all slots, want 1", n)
		}
	})
}

func TestLockedStraySlotDelaysNoOtherSlot(t *testing.T) {
	testkit.Slow(t)
	withLockedSlots(t, func(t *testing.T, eng engine.Engine, toggleLocks func()) {
		first, second := strandSlots(t, eng)
		for _, want := range []int64{31, 32} { // with the locks, and after the rollback
			toggleLocks()
			time.Sleep(25 * time.Second)
			wantSlots(t, first, second, want)
		}
	})
}
