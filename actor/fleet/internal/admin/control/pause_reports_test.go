//go:build extra

package control_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestAKilledWorkerIsNotFinishingAttempts(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f, _ := pauseALongJob(t, eng, new(notes))
		// After a kill, the locks expire long before the note of the attempt does.
		harness.ByHand(t, f, "UPDATE quorate_locks SET deadline_us=0")
		workers, _, err := oncall.Workers.Read(t.Context(), f.Store().Sync(), oncall.Query{Limit: 10})
		must(t, err)
		if len(workers) != 0 {
			t.Errorf("the workers are %+v", workers)
		}
	})
}

func TestAJobThatFinishesDuringAPauseLeavesNothingLate(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng)
		var log notes
		job := fleet.Job(f, "job", func(ctx context.Context, name string) (none, error) { return takeTwoMinutes(ctx, &log, name) })
		harness.Run(t, f)
		harness.SendJob(t, job, "a", "only")
		time.Sleep(10 * time.Second)
		must(t, f.Pause(t.Context(), "job"))
		time.Sleep(5 * time.Minute)
		log.want(t, "only")
		if s := harness.StatusOf(t, f, "job"); s.Late() > 0 || s.Due.N > 0 {
			t.Errorf("%d events are due, and %q is late by %v", s.Due.N, s.DueExecution, s.Late())
		}
	})
}
