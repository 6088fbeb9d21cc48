package coordination_test

import (
	"context"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/compat"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

// renewalCounter reports how many rows the counted renewals of each request have changed.
type renewalCounter struct {
	engine.Engine
	report func(rows int64)
}

func (e renewalCounter) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	res, err := e.Engine.Exec(ctx, stmts)
	var rows int64
	for i := range res {
		if strings.Contains(stmts[i].SQL, "deadline_us=lease_us+") {
			rows += res[i].RowsAffected
		}
	}
	e.report(rows)
	return res, err
}

// The ordinary renewals would hide an engine that counts wrongly.
func TestEachEngineCountsRenewals(t *testing.T) {
	compat.EachEngine(t, func(t *testing.T, name string) {
		eng := compat.NewDatabase(t, name).Open(t)
		ctx, stop := context.WithTimeout(t.Context(), time.Minute)
		defer stop()
		p, err := coordination.New(ctx, renewalCounter{eng, func(rows int64) {
			if rows == 8 {
				stop()
			}
		}}, coordination.WithLogger(slog.New(slog.DiscardHandler)))
		if err != nil {
			t.Fatal(err)
		}
		defer p.Close(t.Context())
		var runs sync.WaitGroup
		for _, name := range []string{"a", "b"} {
			slots, err := p.Slots(name, 3, coordination.SlotsOptions{Lease: time.Second})
			if err != nil {
				t.Fatal(err)
			}
			runs.Go(func() { _ = slots.Run(ctx, func(ctx context.Context, _ *coordination.Slot) { <-ctx.Done() }) })
		}
		runs.Wait()
		if ctx.Err() != context.Canceled {
			t.Error("no request renewed all six slots and both memberships")
		}
	})
}
