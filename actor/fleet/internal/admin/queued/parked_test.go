//go:build extra

package queued_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestLoadTellsOfTheLastJobThoughItWaitedBehindOthers(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f, ctx := harness.Open(t, eng), t.Context()
		job := fleet.Job(f, "job", func(_ context.Context, n int) (int, error) {
			if n < 0 {
				return 0, fleet.Permanent(errors.New("negative"))
			}
			return n, nil
		})
		want := map[string]store.Status{"parked last": fleet.StatusQueued, "parked first": store.StatusDone, "parked between": store.StatusDone}
		for id, inputs := range map[string][]int{"parked last": {1, 2, -1}, "parked first": {-1, 2}, "parked between": {1, -1, 2}} {
			for _, n := range inputs {
				_, err := job.Send(ctx, id, n).Await(ctx)
				harness.Must(t, err)
			}
		}
		time.Sleep(time.Second)
		harness.Run(t, f)
		time.Sleep(5 * time.Second)
		for id, status := range want {
			if _, x, err := job.Load(ctx, id); err != nil || x.Status != status {
				t.Errorf("%s: %v, %v; want %s", id, x, err, status)
			}
		}
	})
}
