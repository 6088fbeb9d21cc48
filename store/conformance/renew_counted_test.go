package conformance

import (
	"context"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

// renewalCounter reports how many rows of slots and members each renewal has changed, and of anchors
// that were only counted.
type renewalCounter struct {
	engine.Engine
	report func(counted, anchors int64)
}

func (e renewalCounter) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	res, err := e.Engine.Exec(ctx, stmts)
	var counted, anchors int64
	for i := range res {
		if strings.Contains(stmts[i].SQL, "token=w.value") {
			counted += res[i].RowsAffected
		} else if strings.Contains(stmts[i].SQL, " AS tied ") {
			anchors += res[i].RowsAffected
		}
	}
	e.report(counted, anchors)
	return res, err
}

// runSlots runs 3 slots of the name a and 20 of b until ctx ends.
func runSlots(ctx context.Context, t *testing.T, eng engine.Engine, work func(context.Context, *coordination.Slot)) {
	p, err := coordination.New(ctx, eng, coordination.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close(t.Context())
	var runs sync.WaitGroup
	for name, n := range map[string]int{"a": 3, "b": 20} {
		slots, err := p.Slots(name, n, coordination.SlotsOptions{Lease: time.Second})
		if err != nil {
			t.Fatal(err)
		}
		runs.Go(func() { _ = slots.Run(ctx, work) })
	}
	runs.Wait()
}

// The ordinary renewals would hide an engine that counts wrongly, or lists no tied slots.
func TestEachEngineCountsRenewals(t *testing.T) {
	compat.EachEngine(t, func(t *testing.T, name string) {
		const want = 2 // one membership for each name
		ctx, stop := context.WithTimeout(t.Context(), time.Minute)
		defer stop()
		var held, renewals atomic.Int64
		runSlots(ctx, t, renewalCounter{compat.NewDatabase(t, name).Open(t), func(counted, anchors int64) {
			if counted != want || anchors != 1 || held.Load() < 11 {
				renewals.Store(0)
			} else if renewals.Add(1) == 3 {
				stop()
			}
		}}, func(ctx context.Context, _ *coordination.Slot) { held.Add(1); <-ctx.Done(); held.Add(-1) })
		if ctx.Err() != context.Canceled {
			t.Errorf("no three renewals in a row changed the anchor and %d more rows", want)
		}
	})
}

func TestEachEngineTakesTiedSlotsOver(t *testing.T) {
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		dying, eng := db.Open(t), db.Open(t)
		ctx, stop := context.WithTimeout(t.Context(), time.Minute)
		defer stop()
		var held atomic.Int64
		runSlots(ctx, t, renewalCounter{dying, func(counted, _ int64) {
			if counted == 2 && held.Load() == 23 {
				_ = dying.Close()
			}
		}}, func(ctx context.Context, _ *coordination.Slot) { held.Add(1); <-ctx.Done(); held.Add(-1) })
		if tied := compat.Texts(t, eng, "SELECT name FROM quorate_locks WHERE "+lease.IsTied); len(tied) == 0 {
			t.Fatal("no slot is tied")
		}
		runSlots(ctx, t, eng, func(ctx context.Context, _ *coordination.Slot) {
			if held.Add(1) == 23 {
				stop()
			}
			<-ctx.Done()
			held.Add(-1)
		})
		if ctx.Err() != context.Canceled {
			t.Error("the slots were not taken over")
		}
	})
}
