//go:build extra

package executortest

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

func TestEachStepWithSQLHasItsOwnRequest(t *testing.T) {
	const each = 8
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		must(t, eng.Define(t.Context(), harness.CreditTables))
		link := &wire.Wire{Engine: eng}
		link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if n := harness.CreditsIn(stmts); n > 1 {
				t.Errorf("%d steps share a transaction", n)
			}
			time.Sleep(time.Millisecond) // so that batches gather
			return send()
		})
		f := harness.Open(t, link)
		credit := func(ctx context.Context, id string) (string, error) {
			return "", fleet.Exec(ctx, harness.InsertCredit, id, 1)
		}
		job := fleet.Job(f, "job", credit, fleet.WithOwnTransaction())
		workflow := flow.Define(f, "run", func(r *flow.Run, id string) (string, error) {
			_, err := flow.Do(r, "step", credit)
			r.Exec("own", harness.InsertCredit, id, 1)
			return "", err
		}, fleet.WithOwnTransaction())
		for i := range each {
			job.Send(t.Context(), fmt.Sprint("job", i), "job")
			workflow.Send(t.Context(), fmt.Sprint("run", i), "run")
		}
		harness.Run(t, f)
		harness.Until(t, "all credits are written", func() bool { return harness.Count(t, f, "credits") == 3*each })
	})
}

func TestASendPassesTheStepsThatWaitForTheOnlyWriter(t *testing.T) {
	const steps, flush = 50, 10 * time.Millisecond
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		must(t, eng.Define(t.Context(), harness.CreditTables))
		link, writer := &wire.Wire{Engine: eng}, make(chan struct{}, 1)
		var stored atomic.Int64
		link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			writer <- struct{}{}
			defer func() { <-writer }()
			time.Sleep(flush)
			stored.Add(int64(harness.CreditsIn(stmts)))
			return send()
		})
		f := harness.Open(t, link, fleet.WithOwnTransaction())
		job := fleet.Job(f, "job", func(ctx context.Context, id string) (string, error) {
			return "", fleet.Exec(ctx, harness.InsertCredit, id, 1)
		})
		for i := range steps {
			job.Send(t.Context(), fmt.Sprint(i), "job")
		}
		harness.Run(t, f)
		for stored.Load() == 0 {
			time.Sleep(flush)
		}
		before := stored.Load()
		_, err := f.Send(t.Context(), "other", "o", "hello", nil).Await(t.Context())
		must(t, err)
		if passed := stored.Load() - before; passed > 3 || before > steps/2 {
			t.Errorf("the send came after %d steps, and has waited for %d more", before, passed)
		}
		harness.Until(t, "all credits are written", func() bool { return stored.Load() == steps })
	})
}
