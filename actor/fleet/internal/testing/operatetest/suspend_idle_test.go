package operatetest

import (
	"context"
	"log/slog"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestSuspendWarnsThatItHoldsNothingBetweenJobs(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx := t.Context()
		var log strings.Builder
		f := harness.Open(t, eng, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
		job := fleet.Job(f, "job", func(_ context.Context, n int) (int, error) { return n, nil })
		stop := harness.Run(t, f)
		_, err := job.Call(ctx, "ann", 1).Await(ctx)
		harness.Must(t, err)
		stop()
		wantOneWarning := func(after string) {
			t.Helper()
			if n := strings.Count(log.String(), "nothing was suspended"); n != 1 {
				t.Errorf("%d warnings after %s:\n%s", n, after, log.String())
			}
		}

		harness.Must(t, f.Suspend(ctx, "ann"))
		wantOneWarning("suspending an id whose job has ended")

		_, err = job.Send(ctx, "ann", 2).Await(ctx)
		harness.Must(t, err)
		harness.Must(t, f.Suspend(ctx, "ann"))
		harness.Must(t, f.Suspend(ctx, "ann"))
		wantOneWarning("also suspending a job that waits")
	})
}
