package selection

import (
	"cmp"
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// A job that has not ended keeps its error with its event, and has only the labels that earlier jobs have left at its id.
// So no index finds it by either. This file makes further filters that look for such jobs, one for each state.

var (
	// failingStates are those in which a job that has not ended is in trouble.
	failingStates = []jobrows.State{jobrows.Parked, jobrows.Retrying}
	waitingStates = []jobrows.State{jobrows.Parked, jobrows.Retrying, jobrows.Running, jobrows.Queued, jobrows.Scheduled}
)

// AmongWaiting returns the filters that find those jobs which match q's status, error or labels, and which q itself misses because
// they have not ended. Each reads about most jobs, or all if that is 0. cut tells that more ids than that have the labels.
func (q Executions) AmongWaiting(ctx context.Context, f *fleet.Fleet, most int) (parts []Executions, cut bool, _ error) {
	return q.amongWaiting(ctx, f, q.Error != "" || q.contains != "", most)
}

func (q Executions) amongWaiting(ctx context.Context, f *fleet.Fleet, byError bool, most int) (parts []Executions, cut bool, err error) {
	byLabel := len(q.Labels) > 0
	allowsQueued := q.impliedStatus || q.allows(fleet.StatusQueued)
	lacksRunningJobs := !allowsQueued && q.names(store.StatusRunning) && q.takesJobs(jobrows.Running)
	if !allowsQueued && !lacksRunningJobs || q.step != "" || !q.FinishedBefore.IsZero() {
		return nil, false, nil
	}
	var states []jobrows.State
	switch {
	case lacksRunningJobs:
		states = []jobrows.State{jobrows.Running}
	case q.seeksJobs() && byLabel:
		states = []jobrows.State{q.jobState()}
	case q.seeksJobs(), q.state != "": // It looks at their errors by itself.
	case byError:
		states = failingStates
	case byLabel:
		states = waitingStates
	}
	states = slices.DeleteFunc(slices.Clone(states), func(s jobrows.State) bool { return !q.takesJobs(s) })
	if byLabel && len(states) > 0 {
		if q.onlyIDs, cut, err = q.labelled(ctx, f, cmp.Or(most, everything)); len(q.onlyIDs) == 0 {
			return nil, false, err
		}
	}
	q.Status, q.Labels, q.MaxRead = []store.Status{fleet.StatusQueued}, nil, most
	q.impliedStatus, q.withOthers = false, nil
	for _, state := range states {
		parts = append(parts, q.At("", State(state)))
	}
	return parts, cut, nil
}

// labelled returns the ids that have q's labels.
func (q Executions) labelled(ctx context.Context, f *fleet.Fleet, most int) (ids map[string]bool, more bool, _ error) {
	byLabel := Executions{ListQuery: store.ListQuery{DefinitionID: q.DefinitionID, IDPrefix: q.IDPrefix, Labels: q.Labels}}
	found, more, err := byLabel.Find(ctx, f, most)
	ids = make(map[string]bool, len(found))
	for _, it := range found {
		ids[it.ID] = true
	}
	return ids, more, err
}

// ErrorsWithWaiting is [Executions.Errors] with those of the jobs that retry or are parked. cut tells that there are more
// than about most of those, so that errors may be missing.
func (q Executions) ErrorsWithWaiting(ctx context.Context, f *fleet.Fleet, most int) (counts []store.ErrorCount, cut bool, err error) {
	examples, err := q.errorExamples(ctx, f)
	if err != nil {
		return nil, false, err
	}
	parts, cut, err := q.amongWaiting(ctx, f, true, most)
	if err != nil {
		return nil, false, err
	}
	for _, part := range parts {
		found, more, err := part.Find(ctx, f, most)
		if err != nil {
			return nil, false, err
		}
		for i := range found {
			found[i].Error = cmp.Or(q.Error, found[i].Error) // what a filter by error finds is one row
		}
		examples = append(examples, errorsOf(found, more)...)
		cut = cut || more
	}
	return byKind(examples), cut, nil
}

// TargetsOfAll returns the targets of several filters, each id once, and the change that applies the action to each
// under the first filter that has found it.
func TargetsOfAll(ctx context.Context, f *fleet.Fleet, a fleet.Action, filters []Executions) (*Targets, Change[store.Summary], error) {
	all := &Targets{Troubles: make(Texts)}
	foundBy := make(map[string]int)
	for i, q := range filters {
		t, err := q.targetsBeside(ctx, f, a, everything, foundBy)
		if err != nil {
			return nil, nil, err
		}
		for _, it := range t.Found {
			foundBy[it.ID] = i
		}
		for trouble, n := range t.Troubles {
			all.Troubles[trouble] += n
		}
		all.Found = append(all.Found, t.Found...)
		all.More = all.More || t.More
		all.Spared += t.Spared
		all.FailedJobs += t.FailedJobs
		all.Obsolete += t.Obsolete
		all.NoRuns = cmp.Or(all.NoRuns, t.NoRuns)
	}
	return all, func(ctx context.Context, list []store.Summary) (changed int, _ error) {
		for i, q := range filters {
			its := slices.DeleteFunc(slices.Clone(list), func(it store.Summary) bool { return foundBy[it.ID] != i })
			if len(its) == 0 {
				continue
			}
			n, err := q.Acting(f, a)(ctx, its)
			changed += n
			if err != nil {
				return changed, err
			}
		}
		return changed, nil
	}, nil
}
