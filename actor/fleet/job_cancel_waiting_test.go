package fleet_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestCancelledJobsDoNotWaitForTheirDay(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx := t.Context()
		f := harness.Open(t, eng, fleet.WithRetention(30*time.Second, 0))
		echo := func(_ context.Context, n int) (int, error) { return n, nil }
		jobs := map[string]*fleet.Method[int, int]{
			"plain": fleet.Job(f, "plain", echo),
			"kept":  fleet.Job(f, "kept", echo, fleet.WithHistory(10)),
		}
		nextMonth := fleet.At(time.Now().AddDate(0, 1, 0))
		for name, job := range jobs {
			for n := range 3 {
				_, err := job.Send(ctx, name, n, nextMonth).Await(ctx)
				harness.Must(t, err)
			}
			_, err := f.Cancel(ctx, name, name).Await(ctx)
			harness.Must(t, err)
		}
		_, err := jobs["plain"].Send(ctx, "plain", 7, nextMonth).Await(ctx)
		harness.Must(t, err)
		harness.Run(t, f)
		time.Sleep(10 * time.Second)

		if n := harness.Count(t, f, "quorate_inbox"); n != 1 {
			t.Errorf("%d events wait, want only the job that was sent after the cancellation", n)
		}
		history, err := jobs["kept"].History(ctx, "kept")
		harness.Must(t, err)
		if len(history) != 3 {
			t.Errorf("the history is %+v, want three cancelled jobs", history)
		}
		harness.Until(t, "retention has removed them", func() bool {
			return harness.Count(t, f, "quorate_job_history WHERE id='kept'") == 0
		})
	})
}
