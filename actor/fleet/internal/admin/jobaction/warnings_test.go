//go:build extra

package jobaction_test

import (
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/jobrows"
)

// wantRemarks checks what an operator reads before confirming an action.
func (r *rig) wantRemarks(action jobaction.Action, want ...string) {
	r.t.Helper()
	preview, err := action.Preview(r.t.Context(), 100)
	harness.Must(r.t, err)
	if got := preview.Remarks(); preview.Changed == 0 || !slices.Equal(got, want) {
		r.t.Errorf("the preview counts %d jobs and remarks %q, want %q", preview.Changed, got, want)
	}
}

func TestCancelWarnsOfJobsThatNoRerunBringsBack(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		f := newForest(r)
		unrecorded := fleet.Job(r.worker, "unrecorded", r.work, fleet.WithoutRecord())
		undeployed := fleet.NewMethod[string, string](r.operator, "undeployed", fleet.Start)
		cancel := r.on(jobaction.Cancel, joblist.Query{Prefix: "acme/"})
		r.enqueue(r.mail, "ok", tomorrow())
		for range 3 {
			r.send(r.hook, "acme/with-history", "ok", tomorrow())
		}
		r.run()
		const retention = "A rerun can bring cancelled jobs back only until retention removes them."
		r.wantRemarks(cancel, retention)

		for range 3 {
			r.send(r.mail, "acme/without-history", "ok", tomorrow())
		}
		r.enqueue(unrecorded, "ok", tomorrow())
		r.enqueue(undeployed, "ok")
		f.plant(chain(1))
		settle()
		r.wantRemarks(cancel, retention, "A rerun cannot bring back 6 of these: it leaves out workflow runs, children, and jobs whose input is not kept.")
		r.wantOutcome(cancel, 11)
		rerun, err := r.rerunAll().Do(t.Context())
		if rerun.Changed != 5 || err != nil {
			t.Errorf("%d jobs came back, want the other 5: %v", rerun.Changed, err)
		}
	})
}

func TestRerunWarnsOfCancellationsThatAreStillPending(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		r.run()()
		r.enqueue(r.mail, "ended")
		r.cancel(fleet.JobQuery{Prefix: "acme/"}, 1)
		asked := r.enqueue(r.mail, "asked")
		rerun := r.on(jobaction.Rerun, joblist.Query{Prefix: "acme/", States: []jobrows.State{jobrows.Cancelled}, Since: time.Now().Add(-time.Hour)})
		r.wantRemarks(rerun)

		_, err := r.operator.Cancel(t.Context(), "mail", asked).Await(t.Context())
		harness.Must(t, err)
		r.wantRemarks(rerun, "Some jobs are still being cancelled, and may be missing here. Repeat this rerun once workers have ended them.")
		r.run()
		r.wantRemarks(rerun)
		r.wantOutcome(rerun, 2)
	})
}
