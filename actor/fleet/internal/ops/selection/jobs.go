package selection

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// A job that has not ended is a queued execution, whatever its state, unless its id is suspended. So a filter by state looks in two places: first
// among the starts in the inbox, and then among the stored executions. A cursor says in which of them it stands.
const (
	amongJobs   = "jobs:"
	amongStored = "stored:"
)

// seeksJobs reports whether q selects jobs that have not ended by their state.
func (q Executions) seeksJobs() bool {
	return q.step == "" && q.jobState().IsOpen() && q.hasQueued()
}

// withoutQueued returns q for the stored executions alone.
func (q Executions) withoutQueued() Executions {
	q.Status = slices.DeleteFunc(slices.Clone(q.Status), func(s store.Status) bool { return s == fleet.StatusQueued })
	return q
}

// pageByState is page for a filter that seeks jobs.
func (q Executions) pageByState(ctx context.Context, f *fleet.Fleet) (page store.Page, err error) {
	stored := q.withoutQueued()
	cursor, isAmongJobs := strings.CutPrefix(q.Cursor, amongJobs)
	if q.Cursor != "" && !isAmongJobs {
		stored.Cursor = strings.TrimPrefix(q.Cursor, amongStored)
		return stored.page(ctx, f)
	}
	q.Cursor = cursor
	if q.takesJobs(q.jobState()) {
		page, err = hidden.Of(f).JobsInState(ctx, q.ListQuery, q.jobState(), q.seeksFirstEvents(), q.keepsErrorOfJob)
	}
	if q.onlyIDs != nil {
		page.Items = slices.DeleteFunc(page.Items, func(it store.Summary) bool { return !q.onlyIDs[it.ID] })
	}
	switch {
	case page.Next != "":
		page.Next = amongJobs + page.Next
	case err == nil && len(stored.Status) > 0:
		page.Next = amongStored
	}
	return page, err
}

func (q Executions) keepsErrorOfJob(text string) bool {
	return errortext.Contains(text, q.contains) && (q.Error == "" || q.isError(text))
}

// errorsByState is errorExamples for a filter that seeks jobs. No index has their errors, so it reads the first ones.
func (q Executions) errorsByState(ctx context.Context, f *fleet.Fleet) ([]example, error) {
	const mostRead = 10_000
	found, more, err := q.Find(ctx, f, mostRead)
	return errorsOf(found, more), err
}

// mayBeJob reports whether a listed execution may stand for jobs that have not ended.
func mayBeJob(it *store.Summary) bool {
	isHeld := it.Status == store.StatusSuspended && it.ActivePath == "" // a run has a position
	return it.Status == fleet.StatusQueued || isHeld
}

// jobStates returns, by id, the states of the jobs and first events that wait at the executions of a list: see [standing.StatesAt].
func jobStates(ctx context.Context, f *fleet.Fleet, list []store.Summary) (map[string][]jobrows.State, error) {
	open := slices.DeleteFunc(slices.Clone(list), func(it store.Summary) bool { return !mayBeJob(&it) })
	return standing.StatesAt(ctx, f.Store().Sync(), open)
}

// spareOtherJobs takes those out of a list at whose id the action would end or remove a job that is not in the selected
// state. An action goes to an id, and so to all its jobs.
func (q Executions) spareOtherJobs(ctx context.Context, f *fleet.Fleet, a fleet.Action, list []store.Summary) (kept []store.Summary, _ error) {
	endsJobs := a == fleet.ActionCancel || a == fleet.ActionTerminate || a == fleet.ActionDelete
	if !endsJobs || !q.goesByJobs() {
		return list, nil
	}
	states, err := jobStates(ctx, f, list)
	if err != nil {
		return nil, err
	}
	isOther := func(s jobrows.State) bool { return !q.takesJobs(s) }
	for i, load := range loadAll(ctx, f, list) {
		x, err := load.Await(ctx)
		isUnreadable := errors.Is(err, store.ErrInvalidData) || errors.Is(err, store.ErrInvalid) // the action decides
		if err != nil && !isUnreadable && !errors.Is(err, store.ErrNotFound) {
			return nil, err
		}
		it := list[i]
		// Later jobs go on without a parked one, so the record at its id may be the latest result there.
		hasLaterEnd := err == nil && q.state == State(jobrows.Parked) && x.Status.Finished() && x.CreatedAt.After(it.CreatedAt)
		if !hasLaterEnd && !slices.ContainsFunc(states[it.ID], isOther) {
			kept = append(kept, it)
		}
	}
	return kept, nil
}
