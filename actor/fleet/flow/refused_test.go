package flow_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/store"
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

func TestRunWhoseOwnSQLIsRefusedIsRetrying(t *testing.T) {
	for _, after := range []string{"a step", "a sleep", "a message"} {
		t.Run(after, func(t *testing.T) {
			on := inMemory
			if after == "a step" {
				on = everywhere
			}
			on(t, func(t *testing.T, eng engine.Engine) {
				f := open(t, eng)
				w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
					switch after {
					case "a step":
						_, _ = flow.Do(r, "first", nothing)
					case "a sleep":
						_ = flow.Sleep(r, "first", time.Second)
					default:
						_, _ = flow.Expect(r, note).Await()
					}
					r.Exec("book", insert, "row")
					return "", flow.Sleep(r, "rest", time.Hour)
				}, fleet.WithMaxAttempts(20), fleet.WithRetryPause(10*time.Second))
				run(t, f)
				startRun(t, w, "x", "")
				if after == "a message" {
					time.Sleep(2 * time.Second)
					sendNote(t, w, "x", "")
				}
				var x *store.Execution
				standsAt := func(state record.StepState, failed int) func() bool {
					return func() bool {
						var err error
						if x, err = f.Store().Sync().Load(t.Context(), "x"); err != nil {
							return false
						}
						p := record.PositionIn(x)
						return p.State == state && p.Failed >= failed
					}
				}
				until(t, "two refusals", standsAt(record.StepRetrying, 2))
				p := record.PositionIn(x)
				want(t, "the step", p.Step, "book")
				want(t, "all attempts", p.Failed+p.Left, 20)
				want(t, "the error names the table", strings.Contains(p.Error, "ledger"), true)
				want(t, "in the view", count(t, f, "quorate_jobs WHERE state='retrying' AND error LIKE '%ledger%'"), 1)

				createLedger(t, f, "")
				until(t, "the rest", func() bool { return standsAt(record.StepSleeping, 0)() && record.PositionIn(x).Step == "rest" })
				want(t, "the error afterwards", x.Error, "")
				want(t, "rows", ledger(t, f), "row")
			})
		})
	}
}
