package monitor

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// failed returns what has ended with an error, the most frequent first: jobs and runs by definition, and then the
// executions that are left. The index of errors knows neither definitions nor the earlier jobs of an id.
func (h *Handler) failed(ctx context.Context, census joblist.CountsByDefinition, indexed []store.ErrorCount) (groups []failing, err error) {
	var latest []tables.Failure
	if census.Sum()[jobrows.Failed].N > 0 {
		if latest, err = joblist.LatestFailures(ctx, h.fleet.Store().Sync(), mostGrouped); err != nil {
			return nil, err
		}
	}
	listed := make(map[string]int) // executions, by their error in the index
	for _, row := range latest {
		job := failing{Kind: "failed", DefinitionID: row.Definition, Error: row.Error, Thing: "execution", Count: store.Count{N: 1}} // unless it is known to be a job
		if row.IsRun {
			job.Thing = "run"
		}
		groups = append(groups, job)
		listed[row.Group]++
	}
	groups = byPattern(groups)
	var unlisted []store.ErrorCount
	for _, g := range indexed {
		switch n := listed[g.Error]; {
		case record.Causes(g.Error) != nil: // these are listed by their steps and events
		case n == 0:
			unlisted = append(unlisted, g)
		case n < g.N:
			groups = append(groups, failing{Kind: "failed", Error: g.Error, Thing: "other execution", Count: store.Count{N: g.N - n, More: g.More}})
		}
	}
	kinds, err := selection.Executions{}.SplitByKind(ctx, h.fleet, unlisted)
	for _, k := range kinds {
		groups = append(groups, failing{Kind: "failed", Error: k.Error, Thing: "execution", Count: k.Count})
	}
	return groups, err
}

// byPattern groups failures by definition and error pattern (see [errortext.Patterns]), the largest group first.
func byPattern(failures []failing) (groups []failing) {
	texts := make([]string, len(failures))
	for i, f := range failures {
		texts[i] = f.Error
	}
	patterns := errortext.Patterns(texts)
	at := make(map[[2]string]int) // the index in groups, by definition and pattern
	for _, f := range failures {
		pattern := patterns[f.Error]
		key := [2]string{f.DefinitionID, pattern}
		if _, isKnown := at[key]; !isKnown {
			at[key] = len(groups)
			groups = append(groups, failing{Kind: f.Kind, DefinitionID: f.DefinitionID, Error: pattern, Thing: f.Thing, texts: make(map[string]int)})
		}
		group := &groups[at[key]]
		plus(&group.Count, f.Count)
		group.texts[errortext.Literal(f.Error)] += f.N
	}
	slices.SortStableFunc(groups, func(a, b failing) int { return b.N - a.N })
	return groups
}
