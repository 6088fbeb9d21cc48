//go:build extra

package executortest

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
)

// A job that runs again goes from finished to finished in one commit.
func TestRetentionCountsFromTheLastRunOfAnID(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		fleet.Job(f.Fleet, "job", func(context.Context, struct{}) (int, error) { return 1, nil }, fleet.WithRetention(time.Hour, 0))
		f.Send("job", "a", fleet.Start, nil)
		f.Advance(50 * time.Minute)
		again := time.Now().Truncate(time.Second)
		f.Send("job", "a", fleet.Start, nil)
		f.Advance(50 * time.Minute)
		page, err := f.List(t.Context(), store.ListQuery{})
		must(t, err)
		if len(page.Items) != 1 || page.Items[0].FinishedAt.Before(again) {
			t.Errorf("50 minutes after its run at %v: %+v", again, page.Items)
		}
	})
}

func TestTerminateCoversJobsBehindAHaltThatWasResumed(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var runs atomic.Int64
		job := fleet.Job(f.Fleet, "job", func(ctx context.Context, hang bool) (int, error) {
			if !hang {
				return 0, fleet.Permanent(errors.New("broken"))
			}
			if runs.Add(1) == 1 {
				<-ctx.Done()
			}
			return 0, ctx.Err()
		}, fleet.WithHalt())
		job.Send(t.Context(), "a", false)
		f.Advance(time.Second)
		must(t, f.Resume(t.Context(), "a"))
		job.Send(t.Context(), "a", true)
		time.Sleep(time.Second)
		must(t, f.Terminate(t.Context(), "a"))
		f.Advance(5 * time.Second)
		if x := f.Execution("a"); runs.Load() != 1 || x.Outcome != "terminated" || len(f.Waiting("a")) != 0 {
			t.Errorf("it ran %d times, and ended as %q; %v waits", runs.Load(), x.Outcome, f.Waiting("a"))
		}
	})
}
