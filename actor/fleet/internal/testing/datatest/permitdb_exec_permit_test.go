//go:build extra

package datatest

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

// The refused job shows that a permit comes back if its commit fails.
func TestAPermitIsKeptUntilItsSQLIsStored(t *testing.T) {
	const each = 4
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		must(t, eng.Define(t.Context(), harness.CreditTables))
		link := &wire.Wire{Engine: eng}
		link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if harness.CreditsIn(stmts) > 0 {
				time.Sleep(20 * time.Millisecond)
			}
			return send()
		})
		numbers := func(ctx context.Context) (all []int64, err error) {
			results, err := eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT amount FROM credits ORDER BY amount"}})
			if err != nil {
				return nil, err
			}
			for _, v := range results[0].Values {
				n, _ := v.Int()
				all = append(all, n)
			}
			return all, nil
		}
		writeNext := func(ctx context.Context, id string) (string, error) {
			taken, err := numbers(ctx)
			if err != nil {
				return "", err
			}
			if id == "refused" {
				return "", fleet.Exec(ctx, harness.InsertCredit, id, -1)
			}
			return "", fleet.Exec(ctx, harness.InsertCredit, id, len(taken)+1)
		}
		f := harness.Open(t, link)
		oneAtATime := fleet.WithLimit(fleet.Limit{Name: "numbers", Running: 1})
		job := fleet.Job(f, "job", writeNext, oneAtATime, fleet.WithLimit(fleet.Limit{Rate: 1000}), fleet.WithMaxAttempts(1))
		workflow := flow.Define(f, "run", func(r *flow.Run, _ string) (string, error) { return flow.Do(r, "step", writeNext) }, oneAtATime)
		job.Send(t.Context(), "refused", "refused")
		for i := range each {
			job.Send(t.Context(), fmt.Sprint("job", i), "job")
			workflow.Send(t.Context(), fmt.Sprint("run", i), "run")
		}
		harness.Run(t, f)
		harness.Until(t, "all numbers are given", func() bool { return harness.Count(t, f, "credits") == 2*each })
		got, err := numbers(t.Context())
		must(t, err)
		if want := []int64{1, 2, 3, 4, 5, 6, 7, 8}; !slices.Equal(got, want) {
			t.Errorf("the numbers are %v, want %v", got, want)
		}
	})
}
