package flow_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestStepTellsWhyItsContextHasEnded(t *testing.T) {
	testkit.SlowConcurrent(t)
	for why, isForGood := range map[string]bool{
		"cancel": true, "cancel after a refusal": true, "future": true, "failure": true, "lost race": true,
		"deployment": false, "timeout": false,
	} {
		t.Run(why, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				causes := make(chan error, 10)
				var opts []fleet.Option
				if why == "timeout" {
					opts = append(opts, fleet.WithTimeout(5*time.Second), fleet.WithMaxAttempts(1))
				}
				f, w, stop := deploy(t, eng, func(r *flow.Run, _ string) (string, error) {
					step := flow.Go(r, "long", func(ctx context.Context, _ string) (string, error) {
						<-ctx.Done()
						causes <- context.Cause(ctx)
						return "", context.Cause(ctx)
					}, opts...)
					_, _ = flow.First(r, "race", step, flow.After(r, "patience", time.Second))
					switch why {
					case "cancel after a refusal":
						r.Exec("no table", insert, "row")
					case "future":
						step.Cancel()
					case "failure":
						return "", errSoldOut
					case "lost race":
						return "", nil
					}
					return step.Await()
				})
				startRun(t, w, "x", "")
				time.Sleep(4 * time.Second)
				if strings.HasPrefix(why, "cancel") {
					cancelRun(t, f, "x")
				} else if why == "deployment" {
					stop()
				}
				cause := <-causes
				want(t, "it is ErrCancelled", errors.Is(cause, flow.ErrCancelled), isForGood)
				if isForGood {
					want(t, "it is context.Canceled", errors.Is(cause, context.Canceled), true)
				}
			})
		})
	}
}

func TestJournalShowsACancelledChildAsCancelled(t *testing.T) {
	for how, state := range map[string]string{"cancel": "cancelled", "failure": "cancelled", "the child fails": "failed"} {
		t.Run(how, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				f := open(t, eng)
				child := flow.Define(f, "child", func(r *flow.Run, _ string) (string, error) {
					if how == "the child fails" { // with an error that matches ErrCancelled
						nap := flow.After(r, "nap", time.Hour)
						nap.Cancel()
						_, err := nap.Await()
						return "", err
					}
					return flow.Expect(r, note).Await()
				})
				w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
					future := flow.Spawn(r, "child", child, "")
					if how == "failure" {
						_ = flow.Sleep(r, "nap", time.Second)
						return "", errSoldOut
					}
					return future.Await()
				})
				run(t, f)
				startRun(t, w, "x", "")
				time.Sleep(4 * time.Second)
				if how == "cancel" {
					cancelRun(t, f, "x")
				}
				until(t, "the end", func() bool { return statusOf(t, f, "x").Finished() })
				j, err := f.Journal(t.Context(), "x", 10)
				must(t, err)
				want(t, "the child", j.Entries[1].State, state)
				want(t, "the child is blamed", strings.Contains(j.NoRetry, `"child"`), state == "failed")
			})
		})
	}
}
