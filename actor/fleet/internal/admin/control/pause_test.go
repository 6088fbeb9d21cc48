//go:build extra

package control_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

// takeTwoMinutes notes how its work ends.
func takeTwoMinutes(ctx context.Context, log *notes, name string) (none, error) {
	select {
	case <-time.After(2 * time.Minute):
		log.add(name)
		return none{}, nil
	case <-ctx.Done():
		log.add(name + " is interrupted")
		return none{}, ctx.Err()
	}
}

// pauseALongJob returns half a minute after it has paused the running job "a". Another job waits behind it.
func pauseALongJob(t *testing.T, eng engine.Engine, log *notes) (f *fleet.Fleet, stop func()) {
	f = harness.Open(t, eng)
	job := fleet.Job(f, "job", func(ctx context.Context, name string) (none, error) { return takeTwoMinutes(ctx, log, name) })
	stop = harness.Run(t, f)
	harness.SendJob(t, job, "a", "first")
	harness.SendJob(t, job, "a", "second")
	time.Sleep(10 * time.Second)
	must(t, f.Pause(t.Context(), "job"))
	time.Sleep(30 * time.Second)
	return f, stop
}

func TestAPauseLetsRunningJobsFinish(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		var log notes
		f, _ := pauseALongJob(t, eng, &log)
		workers, _, err := oncall.Workers.Read(t.Context(), f.Store().Sync(), oncall.Query{Limit: 10})
		must(t, err)
		if len(workers) != 1 || workers[0].Cells()[3] != "none: paused, and finishing 1 attempt" {
			t.Errorf("the workers are %+v", workers)
		}
		time.Sleep(5 * time.Minute)
		log.want(t, "first")
		must(t, f.Unpause(t.Context(), "job"))
		time.Sleep(3 * time.Minute)
		log.want(t, "first", "second")
	})
}

func TestAJobThatOutlastsAPauseRunsOnce(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		var log notes
		f, _ := pauseALongJob(t, eng, &log)
		must(t, f.Unpause(t.Context(), "job"))
		time.Sleep(150 * time.Second)
		log.want(t, "first")
		time.Sleep(2 * time.Minute)
		log.want(t, "first", "second")
	})
}

func TestAShutdownInterruptsTheJobsOfAPausedDefinition(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		var log notes
		_, stop := pauseALongJob(t, eng, &log)
		log.want(t)
		stop()
		log.want(t, "first is interrupted")
	})
}

func TestACancellationInterruptsTheJobsOfAPausedDefinition(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		var log notes
		f, _ := pauseALongJob(t, eng, &log)
		log.want(t)
		_, err := f.CancelJobs(t.Context(), fleet.JobQuery{ID: "a"})
		must(t, err)
		time.Sleep(15 * time.Second)
		log.want(t, "first is interrupted")
	})
}

func TestAPausedRunFinishesOnlyItsRunningStep(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng)
		var log notes
		order := flow.Define(f, "order", func(r *flow.Run, _ none) (none, error) {
			for _, name := range []string{"charge", "ship"} {
				if _, err := flow.Do(r, name, func(ctx context.Context, _ string) (none, error) { return takeTwoMinutes(ctx, &log, name) }); err != nil {
					return none{}, err
				}
			}
			return none{}, nil
		})
		harness.Run(t, f)
		harness.SendJob(t, order, "a", none{})
		time.Sleep(10 * time.Second)
		must(t, f.Pause(t.Context(), "order"))
		time.Sleep(10 * time.Minute)
		log.want(t, "charge")
		must(t, f.Unpause(t.Context(), "order"))
		time.Sleep(10 * time.Minute)
		log.want(t, "charge", "ship")
	})
}
