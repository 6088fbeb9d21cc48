package fleet_test

import (
	"context"
	"strconv"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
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

func TestAPauseDoesNotHoldACancellation(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx := t.Context()
		worker, operator := harness.Open(t, eng), harness.Open(t, eng)
		ran := make(chan string, 10)
		job := fleet.Job(worker, "mail", func(_ context.Context, in string) (int, error) {
			ran <- in
			return 0, nil
		}, fleet.WithRetention(time.Second, 0))
		harness.Run(t, worker)
		time.Sleep(3 * time.Second)
		harness.Must(t, operator.Pause(ctx, "mail"))
		time.Sleep(6 * time.Second)
		await := func(sent *actor.DoneFuture) {
			_, err := sent.Await(ctx)
			harness.Must(t, err)
		}
		wants := func(id string, state fleet.JobState, input string) {
			t.Helper()
			if info, err := job.Info(ctx, id); info.State != state || string(info.Input) != strconv.Quote(input) {
				t.Errorf("%s is %s with %s (%v), want %s with %q", id, info.State, info.Input, err, state, input)
			}
		}
		await(operator.Cancel(ctx, "mail", "asked")) // It finds nothing.
		for _, id := range []string{"listed", "asked", "sent again"} {
			await(job.Send(ctx, id, "first"))
			await(job.Send(ctx, id, "second"))
		}

		harness.Must(t, operator.Do(ctx, fleet.ActionCancel, store.Summary{ID: "listed", DefinitionID: "mail", Status: fleet.StatusQueued}))
		wants("listed", fleet.JobCancelled, "first")
		await(operator.Cancel(ctx, "mail", "asked"))
		await(operator.Cancel(ctx, "mail", "sent again"))
		await(job.Send(ctx, "sent again", "third"))
		time.Sleep(6 * time.Second)
		wants("asked", fleet.JobCancelled, "first")
		wants("sent again", fleet.JobQueued, "third")

		harness.Must(t, operator.Unpause(ctx, "mail"))
		harness.Until(t, "retention has removed them", func() bool { return harness.Count(t, operator, "quorate_jobs") == 0 })
		if n := len(ran); n != 1 || <-ran != "third" {
			t.Errorf("%d jobs have run, want only the one that was sent after the cancellation", n)
		}
	})
}
