//go:build extra

package jobaction_test

import (
	"errors"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/jobrows"
)

func TestDeletionLeavesOutIDsWithUndeliveredMessages(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		order := flow.Define(r.worker, "order", func(*flow.Run, string) (string, error) { return "", errors.New("expired") })
		r.run()
		r.send(order, "order/late", "")
		r.send(order, "order/unpaid", "")
		r.send(order, "order/early", "", tomorrow())
		settle()
		for _, id := range []string{"order/late", "order/early"} {
			_, err := flow.Send(t.Context(), order, id, flow.Message[int]("paid"), 42).Await(t.Context())
			harness.Must(t, err)
		}
		settle()
		const parked = "quorate_inbox WHERE parked=1"
		r.wantRows(parked, 2)

		deletion := r.action(jobaction.Delete, jobrows.Failed, jobrows.Scheduled)
		r.wantOutcome(deletion, 1, "undelivered")
		r.wantRows(parked, 2)
		r.wantJobs(fleet.JobQuery{}, "order/early scheduled", "order/late failed")
	})
}

func TestDeletionLeavesOutIDsWithMessagesThatAreNotParkedYet(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		order := flow.Define(r.worker, "order", func(*flow.Run, string) (string, error) { return "", nil })
		stop := r.run()
		for _, id := range []string{"order/late", "order/delayed", "order/repeated"} {
			r.send(order, id, "")
		}
		settle()
		stop()
		pay := func(id string, opts ...fleet.SendOption) {
			_, err := flow.Send(t.Context(), order, id, flow.Message[int]("paid"), 42, opts...).Await(t.Context())
			harness.Must(t, err)
		}
		pay("order/late")
		pay("order/delayed", tomorrow())
		_, err := r.operator.Cancel(t.Context(), "order", "order/repeated").Await(t.Context())
		harness.Must(t, err)

		r.wantOutcome(r.action(jobaction.Delete, jobrows.Done), 1, "undelivered")
		r.wantRows(`quorate_inbox WHERE event LIKE '%"paid"%'`, 2)
		r.wantJobs(fleet.JobQuery{}, "order/delayed done", "order/late done")
	})
}
