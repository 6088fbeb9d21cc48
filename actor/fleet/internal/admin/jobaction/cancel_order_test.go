//go:build extra

package jobaction_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestCancelAsksAllTopLevelRunsBeforeItWaits(t *testing.T) {
	testkit.SlowConcurrent(t)
	runs := testkit.Size(300, 1500)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		r := &rig{t: t, worker: harness.Open(t, eng, fleet.WithConcurrency(1)), operator: harness.Open(t, eng)}
		slow := fleet.Job(r.worker, "slow", func(context.Context, string) (string, error) {
			time.Sleep(time.Minute)
			return "", nil
		})
		f := newForest(r)
		for range runs {
			f.plant(chain(1))
		}
		r.run()
		r.send(slow, "other", "")
		settle()

		action := r.on(jobaction.Cancel, joblist.Query{Prefix: "acme/"})
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			if outcome, err := action.Do(t.Context()); outcome.Changed != 2*runs || err != nil {
				t.Errorf("%d were cancelled, want %d: %v", outcome.Changed, 2*runs, err)
			}
		}()
		time.Sleep(time.Second) // In fake time, only a wait takes that long.
		r.wantRows("(SELECT DISTINCT execution_id FROM quorate_inbox WHERE definition_id='tree' AND event LIKE '%fleet:cancel%') asked", runs)
		<-ended
		time.Sleep(time.Minute)
		f.fallbacks.Want(t)
		r.wantRows("executions WHERE quorate_list LIKE 'CANCELLED%'", 2*runs)
	})
}

func TestCancelFinishesThoughItEndsItsCaller(t *testing.T) {
	testkit.Slow(t)
	for name, cancel := range cancellationsOfTenant {
		for _, caller := range []string{"job", "step", "child"} {
			t.Run(name+"/"+caller, func(t *testing.T) {
				onEachEngine(t, func(t *testing.T, r *rig) {
					f := newForest(r)
					var results harness.Lines
					closeTenant := func(ctx context.Context, _ string) (string, error) {
						_, err := cancel(ctx, r.worker)
						results.Add(fmt.Sprint(err))
						<-ctx.Done()
						return "", ctx.Err()
					}
					job := fleet.Job(r.worker, "job", closeTenant)
					flow.Define(r.worker, "step", func(run *flow.Run, _ string) (string, error) { return flow.Do(run, "close", closeTenant) })
					flow.Define(r.worker, "child", func(run *flow.Run, _ string) (string, error) {
						return flow.SpawnAs(run, "close", job, "outside/closer", "").Await()
					})
					for range 3 {
						f.plant(chain(3))
					}
					r.run()
					r.enqueue(fleet.NewMethod[string, string](r.operator, caller, fleet.Start), "")
					settle()
					f.wantAllCancelled(13)
					results.Want(t, "<nil>")
				})
			})
		}
	}
}
