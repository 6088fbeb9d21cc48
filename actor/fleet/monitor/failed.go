package monitor

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// failed returns what has ended with an error, the most frequent first: jobs and runs by definition, and then the
// executions that are left. The index of errors knows neither definitions nor the earlier jobs of an id.
func (h *Handler) failed(ctx context.Context, census joblist.Census, indexed []store.ErrorCount) (groups []failing, err error) {
	var latest []tables.Failure
	if census.Sum()[jobrows.Failed].N > 0 {
		if latest, err = joblist.LatestFailures(ctx, h.fleet.Store().Sync(), lookedAt); err != nil {
			return nil, err
		}
	}
	at := make(map[[2]string]int)
	listed := make(map[string]int) // executions, by their error in the index
	for _, row := range latest {
		row.Error = joblist.BeginningOf(row.Error)
		key := [2]string{row.Definition, joblist.CauseOf(row.Error)}
		i, isKnown := at[key]
		if !isKnown {
			i, at[key] = len(groups), len(groups)
			groups = append(groups, failedLike(row))
		}
		groups[i].N++
		listed[row.Group]++
	}
	slices.SortStableFunc(groups, func(a, b failing) int { return b.N - a.N })
	for _, g := range indexed {
		rest := failing{Kind: "failed", Error: g.Error, Thing: "execution", Count: g.Count}
		if n := listed[g.Error]; n > 0 {
			rest.N, rest.Thing = g.N-n, "other execution"
		}
		if rest.N > 0 && record.Causes(g.Error) == nil { // the others are listed by their steps and events
			groups = append(groups, rest)
		}
	}
	return groups, nil
}

func failedLike(row tables.Failure) failing {
	group := failing{Kind: "failed", DefinitionID: row.Definition, Error: row.Error, Thing: "execution"} // unless it is known to be a job
	if row.IsRun {
		group.Thing = "run"
	}
	return group
}

// Cause returns the value of the filter that selects exactly this group among the failed jobs of its definition.
func (f failing) Cause() string { return joblist.CauseOf(f.Error) }
