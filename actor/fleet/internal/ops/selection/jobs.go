package selection

import (
	"context"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// A filter of executions does not select a job that has not ended, nor a run that has not begun. Packages joblist and
// jobaction find and change those. This file keeps them out of a list, and leads to them.

// Jobs returns a query for the list of jobs that has those which q matches but does not select. It is nil if there is
// none among the newest ones. That list has no filter for q's Error, RootsOnly and NotMovedSince: with those it has other jobs too.
func (q Executions) Jobs(ctx context.Context, f *fleet.Fleet) *joblist.Query {
	jobs := q.jobsIn(jobrows.States)
	if jobs == nil {
		return nil
	}
	jobs.Limit, jobs.MostRead = 1, 1000
	if page, _ := joblist.Read(ctx, f.Store().Sync(), *jobs); len(page.Rows) == 0 { // a hint is not worth a failed request
		return nil
	}
	return jobs
}

// jobsIn returns the query for the jobs in some states that q matches but does not select, or nil if q rules out all.
func (q Executions) jobsIn(states []jobrows.State) *joblist.Query {
	states = slices.DeleteFunc(slices.Clone(states), func(s jobrows.State) bool { return !s.IsOpen() || !q.matchesJobsIn(s) })
	if len(states) == 0 || q.step != "" || !q.FinishedBefore.IsZero() {
		return nil
	}
	return &joblist.Query{
		States:     states,
		Definition: q.DefinitionID,
		Prefix:     q.IDPrefix,
		Parent:     q.ParentID,
		Labels:     q.Labels,
		Error:      q.contains,
		Only: func(job *joblist.Row) bool {
			isInTime := !job.ActiveAt.Before(q.MovedSince) && (q.NotMovedSince.IsZero() || job.ActiveAt.Before(q.NotMovedSince))
			return job.Seq > 0 && isInTime && (!q.RootsOnly || job.Parent == "") && (q.Error == "" || q.isError(job.Error))
		},
	}
}

// matchesJobsIn is about q's state and statuses. A status stands for the state of the same name.
func (q Executions) matchesJobsIn(s jobrows.State) bool {
	isNamed := q.named == nil || slices.Contains(q.named, store.Status(strings.ToUpper(string(s))))
	if q.state == "" {
		return isNamed
	}
	return q.state == State(s) && (isNamed || slices.Contains(q.named, fleet.StatusQueued))
}

// JobsLeftBy is [Executions.Jobs] for the jobs that an action on found leaves alone, although it could change them by their ids.
// It searches all jobs, since an exit code depends on the answer.
func (q Executions) JobsLeftBy(ctx context.Context, f *fleet.Fleet, a fleet.Action, found []store.Summary) (*joblist.Query, error) {
	jobs := q.jobsIn(q.statesChangedBy(a))
	if jobs == nil {
		return nil, nil
	}
	isFound := make(map[string]bool, len(found))
	for _, it := range found {
		isFound[it.ID] = true
	}
	for search := *jobs; ; {
		page, err := joblist.Read(ctx, f.Store().Sync(), search)
		left := slices.DeleteFunc(page.Rows, func(job joblist.Row) bool { return isFound[job.ID] })
		if err == nil && (a == fleet.ActionCancel || a == fleet.ActionTerminate) {
			left, err = withoutCancelled(ctx, f, left, isFound)
		}
		if err != nil {
			return nil, err
		}
		if len(left) > 0 {
			return jobs, nil
		}
		if search.Cursor = page.Next; search.Cursor == "" {
			return nil, nil
		}
	}
}

// statesChangedBy returns the states of the jobs that an action can change by their ids, and not by q.
func (q Executions) statesChangedBy(a fleet.Action) []jobrows.State {
	switch a {
	case fleet.ActionCancel, fleet.ActionTerminate, fleet.ActionSuspend:
		return jobrows.States
	case fleet.ActionDelete:
		return []jobrows.State{jobrows.Scheduled, jobrows.Queued, jobrows.Retrying, jobrows.Parked}
	case fleet.ActionMend:
		if q.named != nil || q.state != "" { // Otherwise it goes by failed events, which include those of jobs.
			return []jobrows.State{jobrows.Retrying, jobrows.Parked}
		}
	}
	return nil
}

// withoutCancelled takes out the jobs that have been asked to cancel, or will be by a run that is being ended.
func withoutCancelled(ctx context.Context, f *fleet.Fleet, jobs []joblist.Row, isEnded map[string]bool) ([]joblist.Row, error) {
	var ids []string
	for _, job := range jobs {
		ids = append(ids, job.ID)
	}
	requests, err := tables.Inbox{Store: f.Store().Sync()}.CancelsAt(ctx, ids)
	return slices.DeleteFunc(jobs, func(job joblist.Row) bool {
		covers := func(e store.InboxEntry) bool {
			return e.ExecutionID == job.ID && lifecycle.IsCancelRequest(&e) && !e.Event.CreatedTime.Before(job.SentAt)
		}
		return slices.ContainsFunc(requests, covers) || slices.ContainsFunc(job.Waiters, func(id string) bool { return isEnded[id] })
	}), err
}

// IsOnlyRuns reports whether [Executions.OnlyRuns] has narrowed q.
func (q Executions) IsOnlyRuns() bool { return q.withOthers != nil }

// glance lists stored and queued executions, without the jobs that are only in the inbox. If events is 0, it misses none.
func (q Executions) glance(ctx context.Context, f *fleet.Fleet, events int) (page store.Page, missed bool, err error) {
	reader := hidden.Of(f).Queued()
	if !q.withJobs {
		if reader.Omitted, err = joblist.Definitions(ctx, f.Store().Sync()); err != nil {
			return page, false, err
		}
	}
	return reader.Glance(ctx, q.ListQuery, events)
}

// list is [fleet.Fleet.List] without those jobs.
func (q Executions) list(ctx context.Context, f *fleet.Fleet) (page store.Page, err error) {
	if !q.HasQueued() {
		return f.List(ctx, q.ListQuery)
	}
	page, _, err = q.glance(ctx, f, 0)
	return page, err
}

// withoutStoredJobs takes those jobs out of a list that are stored before their end, as a parked one with labels or a
// parent is. The store has them as running.
func (q Executions) withoutStoredJobs(ctx context.Context, f *fleet.Fleet, list []store.Summary) ([]store.Summary, error) {
	if q.withJobs {
		return list, nil
	}
	suspects := slices.DeleteFunc(slices.Clone(list), func(it store.Summary) bool { return it.Status != store.StatusRunning || it.ActivePath != "" })
	starts, err := jobrows.StatesAt(ctx, f.Store().Sync(), idsOf(suspects))
	if err != nil {
		return nil, err
	}
	suspects = slices.DeleteFunc(suspects, func(it store.Summary) bool { return len(starts[it.ID]) == 0 })
	isJob := make(map[string]bool)
	err = visitLoaded(ctx, f, suspects, func(x *store.Execution) { isJob[x.ID] = record.PhaseOf(x) == record.Queued })
	return slices.DeleteFunc(list, func(it store.Summary) bool { return isJob[it.ID] }), err
}
