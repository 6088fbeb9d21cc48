//go:build extra

package jobaction_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// cancellationsOfTenant are the ways to cancel all work of acme from Go.
var cancellationsOfTenant = map[string]func(context.Context, *fleet.Fleet) (int, error){
	"CancelJobs": func(ctx context.Context, f *fleet.Fleet) (int, error) {
		changed, err := f.CancelJobs(ctx, fleet.JobQuery{Prefix: "acme/"})
		return changed.Count, err
	},
	"DoAll": func(ctx context.Context, f *fleet.Fleet) (int, error) {
		found, _, err := f.Find(ctx, store.ListQuery{IDPrefix: "acme/", Status: []store.Status{store.StatusRunning, fleet.StatusQueued}}, 100)
		if err != nil {
			return 0, err
		}
		return f.DoAll(ctx, fleet.ActionCancel, found)
	},
}

func TestCancelMeetsAShortDeadlineWhileWorkersAreBusy(t *testing.T) {
	for name, cancel := range cancellationsOfTenant {
		t.Run(name, func(t *testing.T) {
			harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
				r := &rig{t: t, worker: harness.Open(t, eng, fleet.WithConcurrency(1)), operator: harness.Open(t, eng)}
				slow := fleet.Job(r.worker, "slow", func(context.Context, string) (string, error) {
					time.Sleep(time.Minute)
					return "", nil
				})
				f := newForest(r)
				for range 4 {
					f.plant(chain(2))
				}
				r.run()
				r.send(slow, "other", "")
				settle()

				ctx, stop := context.WithTimeout(t.Context(), 2*time.Second)
				defer stop()
				if n, err := cancel(ctx, r.operator); n != 12 || err != nil {
					t.Errorf("%d were cancelled, want 12: %v", n, err)
				}
				time.Sleep(time.Minute)
				f.fallbacks.Want(t)
				r.wantRows("executions WHERE quorate_list LIKE 'CANCELLED%'", 12)
			})
		})
	}
}
