//go:build extra

package control_test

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

func TestAHaltedJobThatIsDiscardedAndResumedEndsAsCancelled(t *testing.T) {
	for name, resumesFirst := range map[string]bool{"resumed first": true, "discarded first": false} {
		t.Run(name, func(t *testing.T) {
			harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
				f := harness.Open(t, eng)
				job := haltingJob(f)
				harness.Run(t, f)
				harness.SendJob(t, job, "a", none{})
				time.Sleep(5 * time.Second)

				operator := harness.Open(t, eng)
				if resumesFirst {
					must(t, operator.Resume(t.Context(), "a"))
					time.Sleep(5 * time.Second)
				}
				parked, err := operator.Store().Sync().Inbox(t.Context(), store.InboxQuery{Parked: true, Limit: 2})
				if err != nil || len(parked) != 1 {
					t.Fatalf("%d events are parked, want 1: %v", len(parked), err)
				}
				must(t, operator.Discard(t.Context(), parked[0].Seq))
				if !resumesFirst {
					must(t, operator.Resume(t.Context(), "a"))
				}
				time.Sleep(5 * time.Second)

				if info, err := job.Info(t.Context(), "a"); err != nil || info.State != fleet.JobCancelled {
					t.Errorf("Info returns the state %q and the error %v, want cancelled", info.State, err)
				}
			})
		})
	}
}

func TestAnEmptyExecutionThatIsResumedWithoutAWorkerDoesNotStayQueued(t *testing.T) {
	for name, halts := range map[string]bool{"halted": true, "suspended": false} {
		t.Run(name, func(t *testing.T) {
			harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
				f := harness.Open(t, eng)
				operator := harness.Open(t, eng)
				job := haltingJob(f)
				harness.SendJob(t, job, "a", none{})
				starts, err := operator.Store().Sync().Inbox(t.Context(), store.InboxQuery{Limit: 1})
				must(t, err)
				if !halts {
					must(t, operator.Suspend(t.Context(), "a"))
				}
				stop := harness.Run(t, f)
				time.Sleep(5 * time.Second)
				stop()
				must(t, operator.Discard(t.Context(), starts[0].Seq))
				must(t, operator.Resume(t.Context(), "a"))

				harness.Run(t, f)
				time.Sleep(5 * time.Second)
				info, err := job.Info(t.Context(), "a")
				if !errors.Is(err, store.ErrNotFound) && info.State != fleet.JobCancelled {
					t.Errorf("Info returns the state %q and the error %v, want a job that is gone or cancelled", info.State, err)
				}
			})
		})
	}
}

func haltingJob(f *fleet.Fleet) *fleet.Method[none, none] {
	return fleet.Job(f, "job", func(context.Context, none) (none, error) {
		return none{}, fleet.Permanent(errors.New("broken"))
	}, fleet.WithHalt())
}
