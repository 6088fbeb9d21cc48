package flow_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

// lasts returns a step that takes a while.
func lasts(d time.Duration) func(context.Context, string) (string, error) {
	return func(ctx context.Context, _ string) (string, error) {
		select {
		case <-time.After(d):
			return "done", nil
		case <-ctx.Done():
			return "", ctx.Err()
		}
	}
}

// heard returns what a caller hears within some time, or "nothing".
func heard[T any](t *testing.T, call *fleet.CallFuture[T], within time.Duration) string {
	ctx, cancel := context.WithTimeout(t.Context(), within)
	defer cancel()
	reply, err := call.Await(ctx)
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return "nothing"
	case errors.Is(err, fleet.ErrParked):
		return "parked"
	}
	return outcomeOf(reply, err)
}

func yours(string) (string, error) { return "yours", nil }

func TestNoReplyWhoseSQLIsRefused(t *testing.T) {
	for _, shape := range []string{"after a step", "after a shared step", "beside a step"} {
		t.Run(shape, func(t *testing.T) {
			everywhere(t, func(t *testing.T, eng engine.Engine) {
				f := open(t, eng)
				createLedger(t, f, "UNIQUE")
				reserve := flow.Question[string, string](f, "w", "reserve")
				w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
					if shape == "beside a step" {
						flow.Go(r, "long", lasts(20*time.Second))
					}
					var opts []fleet.Option
					if shape == "after a shared step" {
						opts = append(opts, flow.WithSharedCommit())
					}
					for {
						_, _ = flow.Do(r, "prepare", lasts(2*time.Second), opts...)
						seat, err := flow.Answer(r, reserve, time.Hour, yours)
						if err != nil {
							return "", err
						}
						r.Exec("seat", insert, seat)
					}
				}, fleet.WithMaxAttempts(2))
				run(t, f)
				startRun(t, w, "x", "")
				first := reserve.Call(t.Context(), "x", "4")
				second := reserve.Call(t.Context(), "x", "4")
				want(t, "the first caller", heard(t, first, time.Minute), "yours")
				want(t, "the second caller", heard(t, second, 2*time.Minute), "parked")
				want(t, "seats", ledger(t, f), "4")
			})
		})
	}
}

// After each commit, either all that follows from the answer is stored or nothing is.
func TestReplyIsStoredWithAllThatFollows(t *testing.T) {
	testkit.SlowConcurrent(t)
	for _, before := range []string{"waits", "step", "beside"} {
		for _, next := range []string{"step", "shared step", "message", "end"} {
			t.Run(before+", then "+next, func(t *testing.T) {
				inMemory(t, func(t *testing.T, eng engine.Engine) {
					outside, link := open(t, eng), &wire.Wire{Engine: eng}
					createLedger(t, outside, "")
					f := open(t, link)
					f.Publisher("bus", func(context.Context, []fleet.Message) error { return fleet.Again(time.Hour) })
					child := fleet.NewMethod[string, string](f, "child", fleet.Start)
					reserve := flow.Question[string, string](f, "w", "reserve")
					w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
						status := "open"
						r.Show(&status)
						switch before {
						case "step":
							_, _ = flow.Do(r, "prepare", lasts(2*time.Second))
						case "beside":
							_, _ = flow.First(r, "race", flow.Go(r, "long", lasts(20*time.Second)), flow.After(r, "now", 0))
						}
						seat, err := flow.Answer(r, reserve, time.Hour, yours)
						status = "reserved"
						r.Exec("seat", insert, seat)
						r.Label("seat", seat)
						r.Publish("news", "bus", map[string]string{"seat": seat})
						flow.Spawn(r, "child", child, seat)
						switch next {
						case "step":
							return flow.Do(r, "next", lasts(time.Second))
						case "shared step":
							return flow.Do(r, "next", lasts(time.Second), flow.WithSharedCommit())
						case "message":
							return flow.Expect(r, note).Await()
						}
						return "", err
					})
					stored := func() string {
						shows := count(t, outside, `executions WHERE id='x' AND CAST(data AS TEXT) LIKE '%"reserved"%'`)
						return fmt.Sprint(count(t, outside, "quorate_replies"), count(t, outside, "ledger"), shows,
							count(t, outside, "quorate_labels WHERE name='seat'"),
							count(t, outside, "quorate_inbox WHERE definition_id LIKE '%bus'"),
							count(t, outside, "quorate_inbox WHERE definition_id='child'"))
					}
					const none, all = "0 0 0 0 0 0", "1 1 1 1 1 1"
					link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
						results, err := send()
						if wire.Has(stmts, "reply") && stored() != all {
							t.Errorf("the reply is stored with %s", stored())
						}
						return results, err
					})
					stop := run(t, f)
					startRun(t, w, "x", "")
					time.Sleep(time.Second)
					want(t, "before the call", stored(), none)
					want(t, "the reply", heard(t, reserve.Call(t.Context(), "x", "4"), 5*time.Second), "yours")
					want(t, "after the reply", stored(), all)
					if next == "end" {
						_, x, err := w.Load(t.Context(), "x")
						must(t, err)
						want(t, "has ended", x.Status.Finished(), true)
					}
					stop()
				})
			})
		}
	}
}

func TestNoReplyIfTheRunIsParkedByWhatFollows(t *testing.T) {
	testkit.SlowConcurrent(t)
	for _, before := range []string{"waits", "step", "beside"} {
		t.Run(before, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var s service
				slow := func(ctx context.Context, key string) (string, error) {
					time.Sleep(2 * time.Second)
					return s.do(ctx, key)
				}
				outside := open(t, eng)
				createLedger(t, outside, "")
				start := func(broken bool) (*textFlow, func()) {
					f := open(t, eng)
					reserve := flow.Question[string, string](f, "w", "reserve")
					w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
						step := flow.Go(r, "slow", slow)
						if before != "beside" {
							_, _ = step.Await()
						}
						seat, err := flow.Answer(r, reserve, time.Hour, yours)
						r.Exec("seat", insert, seat)
						if broken {
							panic("no printer")
						}
						r.Exec("ticket", insert, "ticket")
						return seat, err
					})
					return w, run(t, f)
				}
				w, stop := start(true)
				startRun(t, w, "x", "")
				if before == "waits" {
					time.Sleep(3 * time.Second)
				}
				reserve := fleet.NewMethod[string, string](outside, "w", "reserve")
				if got := heard(t, reserve.Call(t.Context(), "x", "4", fleet.Once("k")), time.Minute); !strings.Contains("parked nothing", got) {
					t.Errorf("the caller hears %q", got)
				}
				wantRunError(t, w, "x", fleet.ErrParked, "no printer")
				want(t, "rows", ledger(t, outside), "")
				stop()
				retryRun(t, outside, "x")
				w, _ = start(false)
				wantResult(t, w, "x", "4")
				want(t, "after the mend", heard(t, reserve.Call(t.Context(), "x", "4", fleet.Once("k")), time.Minute), "yours")
				want(t, "rows", ledger(t, outside), "4 ticket")
				s.want(t, "slow")
			})
		})
	}
}
