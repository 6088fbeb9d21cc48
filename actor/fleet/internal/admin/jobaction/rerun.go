package jobaction

import (
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// A rerun enqueues a new job and leaves the original in the list, so a repeated action meets the original again. To start no job
// twice, the new job gets an id that follows from the original, and carries the original's fingerprint. The action looks for that
// fingerprint first. The fingerprint is also the Once key of the send, which covers concurrent operators and jobs that leave no record.

// repetitionWindow is how long an action by filters leaves out a rerun that has finished. Such a rerun often matches the filters
// that have selected its original, so repeating an interrupted command would otherwise run it once more.
const repetitionWindow = 24 * time.Hour

// CanRerun reports whether a job can be run again, judging by its row alone.
func CanRerun(job joblist.Row) bool { return Rerun.Applies(job.State) && refusalOfRerun(job) == "" }

func refusalOfRerun(job joblist.Row) string {
	switch {
	case job.IsRun:
		return "it is the run of a workflow"
	case job.Parent != "":
		return "it is a child, and its parent would not get the result"
	case job.Record == nil || job.Record.Input == nil:
		return "its input was not kept"
	case job.Record.WasCalledByRun():
		return "a run has called it, and would not get the result"
	}
	return ""
}

// isOwnRerun reports whether this action has enqueued job. The walk may reach such a job, and does not report it.
func (w *work) isOwnRerun(job joblist.Row) bool {
	return w.Verb == Rerun && w.outcome.Changed > 0 && job.RerunOf != "" && !job.SentAt.Before(w.began.Truncate(time.Millisecond))
}

// notePendingCancellations looks for jobs that were asked to cancel but have not ended, because a rerun that selects the state
// cancelled would miss them silently. It reads one page of the unfinished jobs, however long the backlog is.
func (w *work) notePendingCancellations(ctx context.Context) error {
	if w.Verb != Rerun || !slices.Contains(w.Query.States, jobrows.Cancelled) {
		return nil
	}
	q := w.Query
	q.States, q.Since = Cancel.states(), time.Time{}
	q.Cursor, q.Limit = "", tables.MostJobRows
	page, err := joblist.Read(ctx, w.Mender.Store.Sync(), q)
	if err != nil {
		return err
	}
	var unfinished []string
	for _, job := range filterJobs(page.Rows, isIndependent) {
		unfinished = append(unfinished, job.ID)
	}
	requests, err := tables.Inbox{Store: w.Mender.Store.Sync()}.CancelsAt(ctx, unfinished)
	w.outcome.HasPendingCancellations = len(requests) > 0
	return err
}

func (w *work) planReruns(ctx context.Context, plans []*plan) error {
	for _, p := range plans {
		w.leaveOut(p, refusalOfRerun)
	}
	started, err := w.findReruns(ctx, plans)
	if err != nil {
		return err
	}
	for _, p := range plans {
		w.planRerunsAtID(p, started)
	}
	return nil
}

// planRerunsAtID enqueues the jobs of an id in the order in which they were sent.
func (w *work) planRerunsAtID(p *plan, started map[string]bool) {
	if len(p.Selected) == 0 {
		return
	}
	slices.SortStableFunc(p.Selected, func(a, b joblist.Row) int { return a.SentAt.Compare(b.SentAt) })
	latest := p.Selected[len(p.Selected)-1]
	isSubject := record.IsSubjectID(p.ID, latest.Prefix, latest.Definition)
	isOutdated := slices.ContainsFunc(p.Others, func(job joblist.Row) bool { return job.SentAt.After(latest.SentAt) })
	isBusy := slices.ContainsFunc(p.Others, func(job joblist.Row) bool { return isStart(job) && job.State != jobrows.Parked })
	isNamed := len(w.Query.IDs) == 1 && len(p.Selected) == 1
	newestSuccess := p.newestSuccess()
	w.leaveOut(p, func(job joblist.Row) string {
		isUndo := job.State == jobrows.Cancelled && dueTimeOfRerun(job).IsZero()
		isRecentRerun := job.RerunOf != "" && job.State != jobrows.Cancelled && time.Since(job.FinishedAt) < repetitionWindow
		switch {
		case started[job.Record.Fingerprint(job.ID)]:
			return "it has been run again already"
		case isRecentRerun && !isNamed:
			return "it is itself a rerun from the last 24 hours; select it alone to run it once more"
		case p.isForeign(job):
			return foreignID
		case isSubject && isBusy:
			return "its subject has an unfinished job"
		case isSubject && !isNamed && (isOutdated || job.Rank != latest.Rank): // Its input would replace a newer one.
			return "its subject has had a later job"
		case isUndo && !isNamed && isSuperseded(job, newestSuccess):
			return "a newer job of its id has succeeded; to run it anyway, select it by its id"
		}
		return w.refusalOfUncounted(job)
	})
	for _, job := range p.Selected {
		p.add(func(ctx context.Context) error { return w.enqueueRerun(ctx, job) }, job)
	}
}

// findReruns returns the fingerprints of the selected jobs whose reruns are stored.
func (w *work) findReruns(ctx context.Context, plans []*plan) (map[string]bool, error) {
	var q joblist.Query
	for _, p := range plans {
		for _, job := range p.Selected {
			q.IDs = append(q.IDs, idOfRerun(job))
		}
	}
	if len(q.IDs) == 0 {
		return nil, nil
	}
	started := make(map[string]bool)
	for job, err := range joblist.All(ctx, w.Mender.Store.Sync(), q) {
		if err != nil {
			return nil, err
		}
		started[job.RerunOf] = true
	}
	return started, nil
}

// idOfRerun returns the id of a job's rerun. A generated id is replaced. A subject's id and an id that the application
// has chosen stay the same, because the jobs of such an id must not run at the same time.
func idOfRerun(job joblist.Row) string {
	if hasGeneratedID(job) {
		prefix, _ := ids.Cut(job.ID)
		return prefix + job.Record.Fingerprint(job.ID)
	}
	return job.ID
}

// hasGeneratedID reports whether a job's id comes from Enqueue or from a rerun. An application's own id can have the same form, as
// an MD5 sum does, but it does not begin with the time at which the job was sent.
func hasGeneratedID(job joblist.Row) bool {
	prefix := record.PrefixOfGenerated(job.ID, job.Prefix)
	if !ids.IsUnder(job.ID, prefix) {
		return false
	}
	const timeDigits = 12
	digits := job.ID[len(prefix):]
	made, _ := strconv.ParseInt(digits[:timeDigits], 16, 64) // IsUnder has checked the digits.
	return digits == job.RerunOf || job.SentAt.Sub(time.UnixMilli(made)).Abs() < time.Second
}

func (w *work) enqueueRerun(ctx context.Context, job joblist.Row) error {
	start, err := job.Record.Rerun(job.ID)
	if err != nil {
		return err
	}
	record.SetTenant(&start, record.Tenant{Prefix: job.Prefix, Origin: record.Inherited, IsOfSender: job.IsPrefixOfSender})
	send := store.Send{DefinitionID: job.Definition, ExecutionID: idOfRerun(job), Event: start, At: dueTimeOfRerun(job)}
	return overtime.Submit(ctx, func() *actor.DoneFuture { return w.Mender.Store.SendOnce(ctx, record.RerunIn(&start), send) })
}

// dueTimeOfRerun returns the time for which a cancelled job was scheduled, if that is still ahead. Otherwise it returns zero.
func dueTimeOfRerun(job joblist.Row) time.Time {
	if due := job.Record.Due; due != nil && *due > time.Now().UnixMilli() {
		return time.UnixMilli(*due)
	}
	return time.Time{}
}
