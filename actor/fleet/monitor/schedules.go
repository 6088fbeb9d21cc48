package monitor

import (
	"context"
	"net/http"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/internal/base/hidden"
)

// scheduleRow is a line of the page of schedules.
type scheduleRow struct {
	oncall.Schedule
	Paused bool
}

func (r *request) schedules(w http.ResponseWriter) error {
	t, err := filteredTable(r, oncall.Schedules, "definition")
	if err != nil {
		return err
	}
	paused, err := r.h.fleet.Paused(r.Context())
	if err != nil {
		return err
	}
	for _, row := range t.Rows {
		schedule := row.(oncall.Schedule)
		t.Schedules = append(t.Schedules, scheduleRow{schedule, slices.Contains(paused, schedule.DefinitionID)})
	}
	r.Title, r.Page, r.Body = oncall.Schedules.Title, "schedules", t
	return r.show(w, http.StatusOK, "table.html")
}

// periodicJob returns the one that a form runs now.
func (r *request) periodicJob(name string) (*target, error) {
	plan, err := hidden.Of(r.h.fleet).PlanRunNow(r.Context(), name)
	if err != nil {
		return nil, err
	}
	do := atOnce(func(ctx context.Context) (int, error) { return control.Count(plan.Do(ctx)) })
	return &target{What: name, Remarks: plan.Remarks(), executions: []string{record.PeriodicID(name)}, do: do}, nil
}

// unlistedTicks returns a remark for each failed tick that a retry of jobs leaves out.
func (r *request) unlistedTicks(action jobaction.Action) (remarks []string) {
	if action.Verb != jobaction.Retry {
		return nil
	}
	ticks, _ := joblist.UnlistedTicks(r.Context(), r.h.fleet.Store().Sync(), action.Query) // A hint is not worth a failed page.
	for _, tick := range ticks {
		remarks = append(remarks, tick.Remark()+" To retry it, open "+tick.ID+" under Schedules.")
	}
	return remarks
}
