package jobaction

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/internal/json/statejson"
)

// This file lets a retry report the stored fields that jobs would drop, and accept their loss.

// mostDropped bounds [Outcome.Dropped].
const mostDropped = 100

// AcceptLossOf makes a retry accept each refused value whose dropped fields are all in a list that commas separate.
func (a *Action) AcceptLossOf(fields string) {
	if fields != "" {
		a.Mender.AcceptsLossOf = statejson.SplitFields(fields)
	}
}

// LossToAccept returns the list for [Action.AcceptLossOf] that would also cover [Outcome.Dropped], or "" if that is empty.
func (a Action) LossToAccept(o Outcome) string {
	if len(o.Dropped) == 0 {
		return ""
	}
	fields := slices.Concat(a.Mender.AcceptsLossOf, o.Dropped)
	slices.Sort(fields)
	return strings.Join(slices.Compact(fields), ",")
}

// markStranded finds out which of the runs that a retry has selected wait for a value.
func (w *work) markStranded(ctx context.Context, groups []joblist.Group) error {
	if w.Verb != Retry {
		return nil
	}
	for _, g := range groups {
		for i := range g.Selected {
			if err := w.stranded.Mark(ctx, w.Mender.Store.Sync(), &g.Selected[i]); err != nil {
				return err
			}
		}
	}
	return nil
}

// refusalOfWaiting returns why a retry leaves out a job that waits for a type that fits its value, or "".
func (w *work) refusalOfWaiting(job joblist.Row) string {
	if w.Mender.Accepts(job.AwaitedCode) {
		return ""
	}
	fields, _ := statejson.FieldsIn(job.AwaitedCode)
	return cmp.Or(fields, "it waits for other code")
}

// noteDropped adds a job's dropped fields to the outcome, unless the retry accepts their loss.
func (w *work) noteDropped(job joblist.Row) {
	reason := reasonToWait(job)
	if w.Verb != Retry || w.Mender.Accepts(reason) {
		return
	}
	_, dropped := statejson.FieldsIn(reason)
	for _, field := range dropped {
		w.outcome.Dropped = addID(w.outcome.Dropped, field, mostDropped)
	}
}

// reasonToWait returns the error with which a job waits or was parked.
func reasonToWait(job joblist.Row) string { return cmp.Or(job.AwaitedCode, job.Error) }
