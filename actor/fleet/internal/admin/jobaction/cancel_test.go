//go:build extra

package jobaction_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestCancelEndsJobsAtOnce(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		halts := fleet.Job(r.worker, "halts", r.work, fleet.WithHalt())
		r.send(halts, "a/halted", "fail")
		r.send(r.mail, "a/parked", "fail")
		r.send(r.mail, "a/retrying", "retry")
		r.send(r.mail, "a/running", "block")
		r.send(r.mail, "a/done", "ok")
		call := r.mail.Call(t.Context(), "a/scheduled", "ok", tomorrow())
		harness.Must(t, r.operator.Pause(t.Context(), "hook"))
		r.send(r.hook, "a/paused", "ok")
		r.send(r.mail, "b/parked", "fail")
		r.run()

		r.cancel(fleet.JobQuery{Prefix: "a/"}, 6, "it has ended")
		r.wantJobs(in(fleet.JobParked, fleet.JobRetrying, fleet.JobScheduled), "b/parked parked")
		settle()
		r.wantJobs(in(fleet.JobCancelled),
			"a/halted cancelled", "a/parked cancelled", "a/paused cancelled", "a/retrying cancelled", "a/running cancelled", "a/scheduled cancelled")
		r.wantRows("quorate_inbox WHERE definition_id<>'hook'", 1)
		_, err := call.Await(t.Context())
		testkit.WantErr(t, err, fleet.ErrDiscarded)
	})
}

func TestCancelSparesTheOtherJobsOfAnID(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		halts := fleet.Job(r.worker, "halts", r.work, fleet.WithHalt())
		r.send(halts, "halted", "fail unwanted")
		r.send(halts, "halted", "behind a halt")
		r.send(r.mail, "backoff", "retry unwanted")
		r.send(r.mail, "backoff", "behind a backoff")
		r.send(r.mail, "busy", "fail unwanted")
		r.send(r.mail, "busy", "block")
		r.send(r.hook, "running", "block unwanted")
		r.send(r.hook, "running", "behind an attempt")
		r.send(r.hook, "later", "unwanted", tomorrow())
		r.send(r.hook, "later", "tomorrow", tomorrow())
		r.run()

		r.cancel(fleet.JobQuery{Text: "unwanted"}, 5)
		settle()
		r.wantJobs(fleet.JobQuery{}, "backoff done", "busy running", "halted done", "later cancelled", "later scheduled", "running cancelled", "running done")
		if len(r.done.All()) != 3 || len(r.tried.All()) != 8 {
			t.Errorf("the attempts were %q, want one of each job", r.tried.All())
		}
	})
}

func TestCancelEndsParkedRunsAndTellsParents(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		harness.KeepParked(r.mail)
		parent := flow.Define(r.worker, "parent", func(run *flow.Run, in string) (string, error) {
			return flow.SpawnAs(run, "child", r.mail, "child", in).Await()
		})
		parks := flow.Define(r.worker, "parks", func(run *flow.Run, in string) (string, error) {
			if in == "at once" {
				panic("before its first step")
			}
			return flow.Do(run, "work", func(ctx context.Context, _ string) (string, error) { return r.work(ctx, in) }, fleet.WithHalt(), fleet.WithMaxAttempts(1))
		})
		r.send(parent, "parent", "fail")
		r.send(parks, "run", "retry")
		r.send(parks, "unbegun", "at once")
		r.run()
		r.wantJobs(fleet.JobQuery{Parent: "parent"}, "child parked")
		r.cancel(in(fleet.JobParked), 3)
		settle()
		r.wantJobs(fleet.JobQuery{}, "child cancelled", "parent failed", "run cancelled", "unbegun cancelled")
		left, err := r.operator.Parked(t.Context(), 0, 10)
		harness.Must(t, err)
		for _, e := range left {
			t.Errorf("the event %q of %s is still parked", e.Event.Kind, e.ExecutionID)
		}
	})
}

func TestCancelOfAParkedRunLosesNoCompensation(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		trip := flow.Define(r.worker, "trip", func(run *flow.Run, undo string) (string, error) {
			run.Undo("refund", func(ctx context.Context, _ string) error {
				_, err := r.work(ctx, undo)
				return err
			})
			if undo == "fail" {
				return "", errors.New("sold out")
			}
			return flow.Do(run, "book", func(ctx context.Context, _ string) (string, error) { return r.work(ctx, "retry") }, fleet.WithHalt(), fleet.WithMaxAttempts(1))
		})
		r.send(trip, "booking", "refund")
		r.send(trip, "compensating", "fail")
		r.run()
		r.cancel(in(fleet.JobParked), 2)
		settle()
		r.wantJobs(fleet.JobQuery{}, "booking cancelled", "compensating parked")
		r.wantRows("quorate_inbox WHERE parked<>0", 1)
		if got := r.done.All(); len(got) != 1 {
			t.Errorf("%q have succeeded, want one refund", got)
		}
	})
}

func TestJobThatIsCancelledInItsSecondTryIsListedOnce(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		var hasFailed atomic.Bool
		job := fleet.Job(r.worker, "twice", func(ctx context.Context, _ string) (string, error) {
			if hasFailed.Swap(true) {
				return r.work(ctx, "block")
			}
			return r.work(ctx, "fail")
		}, fleet.WithoutParking())
		r.send(job, "j", "input")
		r.run()
		r.retry(in(fleet.JobFailed), 1)
		r.cancel(in(fleet.JobRunning), 1)
		settle()
		r.wantJobs(fleet.JobQuery{}, "j cancelled")
		r.wantJobs(fleet.JobQuery{Text: "input"}, "j cancelled")
	})
}

func TestDeletionSparesWhatHasComeSinceTheQuestion(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		r.send(r.mail, "asked", "fail")
		r.send(r.mail, "parked since", "fail", fleet.At(time.Now().Add(10*time.Second)))
		r.run()
		action := r.action(jobaction.Delete, jobrows.Parked)
		action.Asked = time.Now()
		time.Sleep(time.Second)
		r.send(r.mail, "sent since", "fail")
		settle()
		if got, err := action.Do(t.Context()); err != nil || got.Changed != 1 || got.CountLeftOut() != 2 {
			t.Errorf("got %+v and %v, want 1 changed and 2 left out", got, err)
		}
		r.wantJobs(fleet.JobQuery{}, "parked since parked", "sent since parked")
	})
}
