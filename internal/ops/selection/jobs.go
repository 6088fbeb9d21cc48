package selection

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// A job that has not ended is a queued execution, whatever its state. So a filter by state looks in two places: first
// among the starts in the inbox, and then among the stored executions. A cursor says in which of them it stands.
const (
	amongJobs   = "jobs:"
	amongStored = "stored:"
)

// seeksJobs reports whether q selects jobs that have not ended by their state.
func (q Executions) seeksJobs() bool {
	return q.step == "" && jobrows.State(q.state).IsOpen() && q.hasQueued()
}

// withoutQueued returns q for the stored executions alone.
func (q Executions) withoutQueued() Executions {
	q.Status = slices.DeleteFunc(slices.Clone(q.Status), func(s store.Status) bool { return s == fleet.StatusQueued })
	return q
}

// pageByState is page for a filter that seeks jobs.
func (q Executions) pageByState(ctx context.Context, f *fleet.Fleet) (store.Page, error) {
	stored := q.withoutQueued()
	cursor, isAmongJobs := strings.CutPrefix(q.Cursor, amongJobs)
	if q.Cursor != "" && !isAmongJobs {
		stored.Cursor = strings.TrimPrefix(q.Cursor, amongStored)
		return stored.page(ctx, f)
	}
	q.Cursor = cursor
	page, err := hidden.Of(f).JobsInState(ctx, q.ListQuery, jobrows.State(q.state), q.keepsErrorOfJob)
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

// errorsByState is Errors for a filter that seeks jobs. No index has their errors, so it reads the first ones.
func (q Executions) errorsByState(ctx context.Context, f *fleet.Fleet) ([]store.ErrorCount, error) {
	const mostRead = 10_000
	found, more, err := q.Find(ctx, f, mostRead)
	groups := make(map[string]int)
	for _, it := range found {
		if it.Error != "" {
			groups[store.ErrorGroup(it.Error)]++
		}
	}
	var counts []store.ErrorCount
	for text, n := range groups {
		counts = append(counts, store.ErrorCount{Error: text, Count: store.Count{N: n, More: more}})
	}
	slices.SortFunc(counts, func(a, b store.ErrorCount) int { return cmp.Or(b.N-a.N, strings.Compare(a.Error, b.Error)) })
	return counts, err
}

// jobStates returns, by id, the states of the jobs that wait at the queued executions of a list: see [jobrows.StatesAt].
func jobStates(ctx context.Context, f *fleet.Fleet, list []store.Summary) (map[string][]jobrows.State, error) {
	var ids []string
	for _, it := range list {
		if it.Status == fleet.StatusQueued {
			ids = append(ids, it.ID)
		}
	}
	return jobrows.StatesAt(ctx, f.Store().Sync(), ids)
}

// spareOtherJobs takes those out of a list at whose id the action would end a job that is not in the selected state. An
// action goes to an id, and so to all jobs that wait there.
func (q Executions) spareOtherJobs(ctx context.Context, f *fleet.Fleet, a fleet.Action, list []store.Summary) ([]store.Summary, error) {
	endsJobs := a == fleet.ActionCancel || a == fleet.ActionTerminate || a == fleet.ActionDelete
	if !endsJobs || !q.seeksJobs() {
		return list, nil
	}
	states, err := jobStates(ctx, f, list)
	if err != nil {
		return nil, err
	}
	isOther := func(s jobrows.State) bool { return s != jobrows.State(q.state) }
	return slices.DeleteFunc(slices.Clone(list), func(it store.Summary) bool { return slices.ContainsFunc(states[it.ID], isOther) }), nil
}
