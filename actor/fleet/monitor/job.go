package monitor

import (
	"cmp"
	"fmt"
	"html/template"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// The page of an id is about one of its jobs: the one that the address names, or else the one whose turn it is. All that it
// says of that job comes from the job's row in the list, and its buttons are those of that row.

const (
	// mostOthers is how many further jobs of an id its page shows, and mostSearched how many it reads to find its own.
	mostOthers   = 200
	mostSearched = 10_000
)

// shownJob is a job with what may be shown of its input and result.
type shownJob struct {
	jobItem
	InputText, ResultText template.HTML
}

// mark names the job in the address of its page. It stays the same when the job is retried or ends, unless an earlier release ends it.
func (it jobItem) mark() string {
	return fmt.Sprint(it.SentAt.UnixMilli(), ".", cmp.Or(int64(it.Digest()), it.FinishedAt.UnixMicro()))
}

// readJobsAt returns the jobs of an id, the latest first, until it has enough and the one that is looked for.
func (r *request) readJobsAt(id string, isOwn func(jobItem) bool) (jobs []jobItem, _ error) {
	q := joblist.Query{IDs: []string{id}, Show: r.shower(), Only: func(row *joblist.Row) bool { return !row.IsRun }}
	if q.Check() != nil { // another service may send to any id
		return nil, nil
	}
	read, hasOwn := 0, false
	for row, err := range joblist.All(r.Context(), r.h.fleet.Store().Sync(), q) {
		if err != nil {
			return nil, err
		}
		job := jobItem{Row: row}
		read++
		if read <= mostOthers || isOwn(job) {
			jobs = append(jobs, job)
		}
		hasOwn = hasOwn || isOwn(job)
		if hasOwn && read > mostOthers || read == mostSearched {
			break
		}
	}
	return jobs, nil
}

// readJob sets the job of the page, and the other jobs of its id.
func (r *request) readJob(v *one) error {
	isOutlived := v.Execution == nil && len(v.Waiting) == 0
	if v.Job == nil && !isOutlived {
		return nil
	}
	definition, mark := v.Definition.DefinitionID, r.Get("shown")
	isInspected := func(job jobItem) bool { return job.Rank == tables.LastJob }
	if next := lifecycle.NextJob(definition, v.Execution, v.Waiting, time.Now()); next != nil {
		seq := next.Seq
		isInspected = func(job jobItem) bool { return job.Seq == seq }
	}
	isOwn := func(job jobItem) bool { return job.mark() == mark || mark == "" && (isOutlived || isInspected(job)) }
	jobs, err := r.readJobsAt(v.ID, isOwn)
	if err != nil {
		return err
	}
	own := slices.IndexFunc(jobs, isOwn)
	for i, job := range jobs {
		const longValue = 4 << 10
		if i != own {
			v.Others = append(v.Others, r.shownJob(job, longValue))
			continue
		}
		v.Own = new(r.shownJob(job, longData))
	}
	if v.Own == nil && mark == "" {
		return nil
	}
	if v.isSurelyJob, err = r.AreJobs([]string{definition}); err != nil {
		return err
	}
	v.Waiting = slices.DeleteFunc(v.Waiting, func(e store.InboxEntry) bool {
		return e.DefinitionID == definition && slices.ContainsFunc(v.Others, func(job shownJob) bool { return job.Seq == e.Seq })
	})
	v.IsOtherJob = v.Own == nil || !isInspected(v.Own.jobItem)
	if v.IsOtherJob { // The inspection is about the job whose turn it is.
		v.Why, v.Carried, v.Checkpoints = "", nil, nil
	}
	if isOutlived {
		v.Why = "The latest job of this id is no longer kept."
	}
	v.narrowActions()
	return nil
}

func (r *request) shownJob(job jobItem, most int) shownJob {
	job.Labels = r.visible(job.Definition, job.LabelValues())
	result := joblist.ShownOfJob(r.shower(), job.Definition, job.Output)
	return shownJob{job, prettyPart(string(job.Input), most), prettyPart(result, most)}
}

// narrowActions replaces the actions on an id with the buttons of its job. The others reach all jobs of the id, so they stay only
// if no other job waits there.
func (v *one) narrowActions() {
	if v.Own != nil {
		v.Buttons = v.Own.buttons()
	}
	isAlone := !v.IsOtherJob && !slices.ContainsFunc(v.Others, func(job shownJob) bool { return job.Seq > 0 })
	v.Actions = slices.DeleteFunc(v.Actions, func(a fleet.Action) bool {
		switch a {
		case fleet.ActionResume: // Unless it is suspended, Resume would be a second word for Retry.
			return v.Standing.Status != store.StatusSuspended
		case fleet.ActionMend: // A retry of a row does not reach a job that hangs, or waits for other code.
			return v.IsOtherJob || mayBeRetried(v.Own.State) || !isAlone && v.Own.State != jobrows.Running
		case fleet.ActionCancel, fleet.ActionDelete:
			return true
		}
		return !isAlone
	})
}

func (it jobItem) buttons() (buttons []rowButton) {
	add := func(name string, applies bool) {
		if applies {
			buttons = append(buttons, rowButton{deedOf(name), tickOf(it.Row)})
		}
	}
	add("retry-rows", it.CanRetry())
	add("run-rows", it.State == jobrows.Scheduled)
	add("rerun-rows", it.CanRerun() && it.State != jobrows.Failed)
	add("cancel-rows", jobaction.Cancel.Applies(it.State))
	add("delete-rows", jobaction.Delete.Applies(it.State))
	return buttons
}

// retryOfRun returns the button for a run that has failed by a child, which a mend does not take.
func (r *request) retryOfRun(v *one) ([]rowButton, error) {
	if v.Journal == nil || v.Standing.Status != store.StatusFailed {
		return nil, nil
	}
	q := joblist.Query{IDs: []string{v.ID}, Definition: v.Definition.DefinitionID, Limit: 1}
	q.Only = func(row *joblist.Row) bool { return row.HasFailedByChild && row.NoRetry == "" }
	page, err := joblist.ReadByID(r.Context(), r.h.fleet.Store().Sync(), q)
	if len(page.Rows) == 0 {
		return nil, err
	}
	return []rowButton{{deedOf("retry-rows"), tickOf(page.Rows[0])}}, nil
}

// AreJobs reports whether all of some definitions are known to be those of jobs.
func (r *request) AreJobs(definitions []string) (bool, error) {
	o, err := r.h.recent.get(r.Context(), time.Minute, r.h.look)
	if err != nil {
		return false, err
	}
	jobs := jobsAmong(o.Status)
	return !slices.ContainsFunc(definitions, func(name string) bool { return !slices.Contains(jobs, name) }), nil
}

func (r *request) shower() func(definition, data string) string {
	return func(definition, data string) string { return r.h.data(r.Request, definition, data) }
}
