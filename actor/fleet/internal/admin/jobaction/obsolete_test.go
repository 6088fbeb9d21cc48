//go:build extra

package jobaction_test

import (
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

func TestRetryLeavesOutWhatANewerJobHasReplaced(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		for id, job := range map[string]*fleet.Method[string, string]{"parked": r.mail, "failed": r.hook} {
			r.send(job, id, "fail old "+id)
			r.send(job, "latest "+id, "old")
		}
		r.run()
		for id, job := range map[string]*fleet.Method[string, string]{"parked": r.mail, "failed": r.hook} {
			r.send(job, id, "new")
			r.send(job, "latest "+id, "fail new "+id)
		}
		settle()
		r.isMended.Store(true)
		r.retry(in(fleet.JobParked, fleet.JobFailed), 2, "a newer job")
		wantInAnyOrder(t, r.done.All(), "old", "old", "new", "new", "fail new parked", "fail new failed")
		for _, id := range []string{"parked", "failed"} {
			r.retry(fleet.JobQuery{ID: id, States: []fleet.JobState{fleet.JobParked, fleet.JobFailed}}, 1)
		}
		r.wantJobs(in(fleet.JobParked, fleet.JobFailed))
	})
}

func TestRetryLeavesOutAChildThatItsRunDidWithout(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		order := flow.Define(r.worker, "order", func(run *flow.Run, fate string) (string, error) {
			_, err := flow.SpawnAs(run, "charge", r.hook, fate+"/charge", "fail "+fate).Await()
			switch fate {
			case "done", "deleted":
				return "invoiced", nil
			case "waiting":
				return "invoiced", flow.Sleep(run, "payment", day)
			case "failed":
				return "", errors.Join(flow.Sleep(run, "invoice", 0), errors.New("never paid"))
			case "fallback":
				return flow.SpawnAs(run, "invoice", r.hook, fate+"/invoice", "fail invoice").Await()
			}
			return "", err
		})
		for _, fate := range []string{"done", "deleted", "waiting", "failed", "fallback", "stopped"} {
			r.send(order, fate, fate)
		}
		r.run()
		deleted, err := r.operator.Store().Load(t.Context(), "deleted").Await(t.Context())
		harness.Must(t, err)
		harness.Must(t, r.operator.Store().Sync().Delete(t.Context(), deleted))
		r.isMended.Store(true)
		r.retry(fleet.JobQuery{Definition: "hook"}, 2, "has gone on without it", "no longer stored")
		wantInAnyOrder(t, r.done.All(), "fail stopped", "fail invoice")
		r.retry(fleet.JobQuery{ID: "done/charge"}, 1)
		r.retry(fleet.JobQuery{Parent: "waiting"}, 1)
	})
}

func TestRetryDoesNotCountAStartThatWasCancelledMeanwhile(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		for _, id := range []string{"a", "b"} {
			r.send(r.mail, id, "first")
			r.send(r.mail, id, "fail "+id)
		}
		r.run()()
		action := r.action(jobaction.Retry, jobrows.Parked)
		action.Rate = 1 // Each job gets a round of its own.
		var operators sync.WaitGroup
		operators.Go(func() { r.wantOutcome(action, 1, "changed meanwhile") })
		time.Sleep(time.Second / 2)

		// A cancellation is stored before the parked start is removed.
		parked, err := r.operator.Parked(t.Context(), 0, 10)
		harness.Must(t, err)
		_, err = r.operator.Store().Update(t.Context(), parked[0].ExecutionID, func(c *store.Commit) error {
			record.CancelEventsUpTo(c.Execution, parked[0].Seq)
			return nil
		}).Await(t.Context())
		harness.Must(t, err)
		operators.Wait()
		if queued := r.list(in(fleet.JobQueued)); len(queued) != 1 {
			t.Errorf("%d jobs are queued, want 1", len(queued))
		}
	})
}
