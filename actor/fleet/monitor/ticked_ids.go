package monitor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// This file answers the forms for ticked rows as the pages of release 0.6 send them. Those must never do more than they did,
// so they do not go through package jobaction, and today's pages use other names: see ticked.go.
//
// Here an action goes to an id, and several jobs may have one. A tick names a single job, so a row is left out if the action
// would reach another one too.

var tickedIDDeeds = []deed{
	{"retry-jobs", "Retry", "", "To be retried", "job", false},
	{"cancel-jobs", "Cancel", meaningOfCancel, "Cancellation requested", "job", true},
	{"delete-jobs", "Delete", meaningOfDelete, "Deleted", "job", true},
}

// leftOut is why an action does not apply to a row.
type leftOut string

func (e leftOut) Error() string { return string(e) }

func (r *request) tickedIDs(d *deed) (*target, error) {
	t := new(target)
	var changes []func(context.Context) error
	var applicable []string
	for _, text := range slices.Compact(slices.Sorted(slices.Values(r.values["job"]))) {
		job, ok := parseTick(text)
		if !ok {
			return nil, badRequest("“%s” names no job. Nothing was changed.", text)
		}
		change, err := r.planFor(job, tickedActions[d.Do])
		if why, isLeftOut := errors.AsType[leftOut](err); isLeftOut {
			t.Remarks = append(t.Remarks, fmt.Sprintf("%s is left out: %s.", job.id, why))
			t.leftOut++
			t.asks = true
			continue
		} else if err != nil {
			return nil, err
		}
		changes, applicable = append(changes, change), append(applicable, text)
		t.executions = append(t.executions, job.id)
	}
	t.What, t.Named, t.None = words.Number(store.Count{N: len(changes)}, "job"), t.executions, len(changes) == 0
	if r.Get("sure") == "" && !t.None { // the answer is about no others
		r.values["job"] = applicable
	}
	t.do = func(ctx context.Context, _ selection.Rate, _ func(int)) (changed int, refused error) {
		for _, change := range changes {
			switch err := change(ctx); {
			case err == nil:
				changed++
			case errors.Is(err, store.ErrConflict), errors.Is(err, store.ErrNotFound): // that says nothing about the other rows
				refused = cmp.Or(refused, err)
			default:
				return changed, err
			}
		}
		return changed, refused
	}
	return t, nil
}

// planFor returns what does an action to one job or run, or a [leftOut].
func (r *request) planFor(job tick, a fleet.Action) (func(context.Context) error, error) {
	f := r.h.fleet
	if a == fleet.ActionMend && job.key != "" {
		return r.planMendByKey(job)
	}
	in, err := f.Inspect(r.Context(), job.id)
	switch {
	case errors.Is(err, store.ErrNotFound) && a == fleet.ActionDelete && job.key != "":
		return r.planDeleteOfOutlived(job)
	case errors.Is(err, store.ErrNotFound):
		return nil, leftOut("it is gone")
	case errors.Is(err, store.ErrInvalidData):
		return nil, leftOut("it cannot be read")
	case err != nil:
		return nil, err
	}
	if job.seq == 0 {
		return r.planForStored(job, a, in)
	}
	i := slices.IndexFunc(in.Waiting, func(e store.InboxEntry) bool { return e.Seq == job.seq })
	if i < 0 {
		return nil, leftOut("it no longer waits")
	}
	start := &in.Waiting[i]
	_, note := inboxrow.SplitNote(start.Error)
	switch isRunning := !start.Parked && inboxrow.SaysRunning(note, time.Now()); {
	case a == fleet.ActionCancel:
		return r.planForID(job, a, in)
	case isRunning:
		return nil, leftOut("it is running")
	case a == fleet.ActionDelete:
		return func(ctx context.Context) error { return f.Discard(ctx, job.seq) }, nil
	case !start.Parked && start.Attempts == 0:
		return nil, leftOut("it has not failed")
	}
	return func(ctx context.Context) error { return f.Replay(ctx, job.seq) }, nil
}

func (r *request) planMendByKey(job tick) (func(context.Context) error, error) {
	q := joblist.Query{IDs: []string{job.id}, States: []jobrows.State{jobrows.Failed}, Only: job.names, Limit: 1}
	kept, err := joblist.ReadByID(r.Context(), r.h.fleet.Store().Sync(), q)
	if err != nil {
		return nil, err
	}
	if len(kept.Rows) == 0 && kept.Next == "" {
		return nil, leftOut("it has been retried or removed")
	}
	return func(ctx context.Context) error { return r.h.fleet.MendJob(ctx, job.id, job.key) }, nil
}

// planDeleteOfOutlived is for a failed job at an id that has no execution.
func (r *request) planDeleteOfOutlived(job tick) (func(context.Context) error, error) {
	ended, err := hidden.Of(r.h.fleet).JobHistory(r.Context(), "", job.id, 2)
	switch {
	case err != nil:
		return nil, err
	case len(ended) > 1:
		return nil, leftOut("the other jobs of its id would be deleted too")
	case len(ended) == 0 || ended[0].Key != job.key:
		return nil, leftOut("it is gone")
	}
	return func(ctx context.Context) error {
		return r.h.fleet.Do(ctx, fleet.ActionDelete, store.Summary{ID: job.id})
	}, nil
}

func (r *request) planForStored(job tick, a fleet.Action, in *fleet.Inspection) (func(context.Context) error, error) {
	if x := in.Execution; x == nil || x.CreatedAt.UnixMilli() != job.created {
		return nil, leftOut("its id has run again")
	}
	if a == fleet.ActionDelete {
		ended, err := hidden.Of(r.h.fleet).JobHistory(r.Context(), "", job.id, 2)
		if err != nil {
			return nil, err
		} else if len(ended) > 1 {
			return nil, leftOut("the earlier jobs of its id would be deleted too")
		}
	}
	return r.planForID(job, a, in)
}

// planForID is for an action that reaches all that waits at an id.
func (r *request) planForID(job tick, a fleet.Action, in *fleet.Inspection) (func(context.Context) error, error) {
	f := r.h.fleet
	// The start of a run stays in the inbox until its first wait.
	isRunUnderWay := in.Execution != nil && record.IsRun(in.Execution) && !in.Execution.Status.Finished()
	isOtherJob := func(e store.InboxEntry) bool { return e.Event.Kind == record.StartKind && e.Seq != job.seq }
	if !isRunUnderWay && slices.ContainsFunc(in.Waiting, isOtherJob) {
		return nil, leftOut("this would also reach another job at its id")
	}
	x, err := selection.ByID(r.Context(), f, job.id)
	if err != nil {
		return nil, err
	}
	if why, err := x.Refusal(r.Context(), f, a); err != nil {
		return nil, err
	} else if why != nil {
		return nil, leftOut(why.Error())
	}
	return func(ctx context.Context) error { return f.Do(ctx, a, x.Summary) }, nil
}
