package jobaction

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// Commands such as cancel, mend and replay act on ids or events, and make no plans in this package. This file gives them
// the same warnings as an action on a list, and the same protection for jobs that arrive during a confirmation.

// Survey returns the Risks, Counted and Rerunnable of the jobs that the query selects at some ids. It leaves out only the jobs in
// a state that the verb cannot reach.
func (a Action) Survey(ctx context.Context, ids []string) (Outcome, error) {
	w, known := a.newWork(), make(definitions)
	w.outcome.Counted = PreviewedJobs{}
	err := w.eachBatchAtAll(ctx, ids, func(ctx context.Context, groups []joblist.Group) error {
		var plans []*plan
		for _, g := range groups {
			plans = append(plans, &plan{Group: g})
		}
		if err := w.assessRisks(ctx, plans); err != nil {
			return err
		}
		for _, p := range plans {
			d, err := known.read(ctx, w.Mender.Operator, p.Selected[0].Definition)
			if err != nil {
				return err
			}
			w.noteRerunnable(p, d)
			w.countPreviewed(p.Selected)
		}
		return nil
	})
	slices.Sort(w.outcome.Counted)
	return w.outcome, err
}

// Obsolete returns the sequence numbers of the starts at some ids that a retry by filters leaves out, because their work may no
// longer be wanted.
func (a Action) Obsolete(ctx context.Context, ids []string) (map[int64]bool, error) {
	w, obsolete := a.newWork(), make(map[int64]bool)
	err := w.eachBatchAtAll(ctx, ids, func(ctx context.Context, groups []joblist.Group) error {
		w.ancestors.EndBatch()
		for _, g := range groups {
			newestSuccess := (&plan{Group: g}).newestSuccess()
			for _, job := range filterJobs(g.Selected, isStart) {
				why, err := w.whyObsolete(ctx, job, newestSuccess)
				if err != nil {
					return err
				}
				obsolete[job.Seq] = why != ""
			}
		}
		return nil
	})
	return obsolete, err
}

// Uncounted returns the subset of ids that now have a job which [Action.Survey] has not counted.
func (a Action) Uncounted(ctx context.Context, ids []string, counted PreviewedJobs) (map[string]bool, error) {
	uncounted := make(map[string]bool)
	err := a.newWork().eachBatchAtAll(ctx, ids, func(_ context.Context, groups []joblist.Group) error {
		for _, g := range groups {
			if slices.ContainsFunc(g.Selected, func(job joblist.Row) bool { return !counted.Has(a.Verb, job) }) {
				uncounted[g.ID] = true
			}
		}
		return nil
	})
	return uncounted, err
}

// eachBatchAtAll is eachBatchAt for any number of ids. It skips an id that no query accepts, since another service may send to any id.
func (w *work) eachBatchAtAll(ctx context.Context, ids []string, visit visitor) error {
	ids = slices.Compact(slices.Sorted(slices.Values(ids)))
	ids = slices.DeleteFunc(ids, func(id string) bool { return joblist.Query{IDs: []string{id}}.Check() != nil })
	if w.Verb != Delete { // Deleting an id reaches its running job too.
		w.Query.States = w.Verb.states()
	}
	for w.Query.IDs = range slices.Chunk(ids, tables.MostJobRows) {
		if err := w.eachBatch(ctx, w.Query, visit); err != nil {
			return err
		}
	}
	return nil
}
