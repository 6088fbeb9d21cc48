package flow_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// writes returns a step that takes some seconds, and inserts a row.
func writes(calls *atomic.Int32, seconds time.Duration, what string) func(context.Context, string) (string, error) {
	return func(ctx context.Context, _ string) (string, error) {
		calls.Add(1)
		select {
		case <-time.After(seconds * time.Second):
			return what, fleet.Exec(ctx, insert, what)
		case <-ctx.Done():
			return "", ctx.Err()
		}
	}
}

func TestRefusedSQLRepeatsNoOtherStep(t *testing.T) {
	testkit.SlowConcurrent(t)
	for _, c := range []struct {
		name string
		err  error
		opts []fleet.Option
	}{{"the step fails", fleet.ErrFailed, nil}, {"the step parks", fleet.ErrParked, []fleet.Option{fleet.WithHalt()}}, {"the run's own", fleet.ErrParked, nil}} {
		t.Run(c.name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var good, bad atomic.Int32
				f := open(t, eng)
				createLedger(t, f, "CHECK(what<>'wrong')")
				w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
					slow, slower := flow.Go(r, "slow", writes(&good, 2, "slow")), flow.Go(r, "slower", writes(&good, 4, "slower"))
					late := flow.Go(r, "late", writes(&bad, 3, "wrong"), fleet.WithMaxAttempts(1))
					var err error
					if c.name == "the run's own" {
						_, _ = flow.Do(r, "first", nothing)
						r.Exec("wrong", insert, "wrong")
					} else {
						_, err = flow.Do(r, "wrong", writes(&bad, 1, "wrong"), append(c.opts, fleet.WithMaxAttempts(1))...)
					}
					_, _ = flow.All(slow, slower)
					_, refused := late.Await()
					return "", errors.Join(err, refused)
				}, fleet.WithMaxAttempts(2))
				run(t, f)
				startRun(t, w, "x", "")
				wantRunError(t, w, "x", c.err, "CHECK")
				want(t, "calls of the others", good.Load(), 2)
				want(t, "ledger", ledger(t, f), "slow slower")
				if c.name != "the run's own" {
					want(t, "calls of those to blame", bad.Load(), 2)
				}
			})
		})
	}
}

func TestStepsThatOutliveARefusalAreCancelledWithTheRun(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var calls atomic.Int32
		f := open(t, eng)
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			flow.Go(r, "no table", writes(&calls, 1, ""), fleet.WithRetryPause(time.Hour))
			return flow.Do(r, "long", writes(&calls, 50, ""))
		})
		run(t, f)
		startRun(t, w, "x", "")
		time.Sleep(5 * time.Second)
		began := time.Now()
		cancelRun(t, f, "x")
		if wantRunError(t, w, "x", flow.ErrCancelled, ""); time.Since(began) > 5*time.Second || calls.Load() != 2 {
			t.Errorf("%d calls, and the end after %s", calls.Load(), time.Since(began))
		}
	})
}
