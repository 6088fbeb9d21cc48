package standing

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
)

const (
	counted   = 1000 // runs with one error
	mostSteps = 20   // groups of a definition
	// The sample of endings is the latest of a definition, within a time.
	endings, endedWithin = cleanup.Endings, cleanup.Lately
)

// Report is how the executions of a definition stand.
type Report struct {
	Steps    []Group
	Retrying store.Count
	// Ended is the size of the sample of those that were done or have failed. Failed counts the latter.
	Ended, Failed int
}

// Definitions returns the one that a filter names, or else those that have executions, by one look into an index for each.
func Definitions(ctx context.Context, s *store.Store, filter string) ([]string, error) {
	if filter != "" {
		return []string{filter}, nil
	}
	return tables.Executions{Store: s}.Definitions(ctx)
}

// Unstored is what is known of the endings of a definition that no execution shows.
type Unstored struct {
	// Removed is when the latest execution finished that retention has removed.
	Removed time.Time
	// Succeeded is when the latest jobs did that have left no record.
	Succeeded []time.Time
}

// Look returns a report for each definition.
func Look(ctx context.Context, s *store.Store, definitions []string, unstored map[string]Unstored) (map[string]*Report, error) {
	reports, err := lookAtEndings(ctx, s, definitions, unstored)
	if err != nil {
		return nil, fmt.Errorf("read the latest finished executions: %w", err)
	}
	runs, _, err := HeldUp(ctx, s, definitions, counted)
	for _, g := range Groups(runs) {
		r := reports[g.DefinitionID]
		if len(r.Steps) < mostSteps {
			r.Steps = append(r.Steps, g)
		}
		if !g.Hung {
			r.Retrying = store.Count{N: r.Retrying.N + g.Runs.N, More: r.Retrying.More || g.Runs.More}
		}
	}
	return reports, err
}

// AddTo counts the runs that retry as retrying. Their timers have counted as delayed.
func (r *Report) AddTo(b *store.Backlog) {
	n := b.Retrying.N + r.Retrying.N
	b.Retrying = store.Count{N: min(n, counted), More: b.Retrying.More || r.Retrying.More || n > counted}
	if !b.Delayed.More {
		b.Delayed.N = max(0, b.Delayed.N-r.Retrying.N)
	}
}

func lookAtEndings(ctx context.Context, s *store.Store, definitions []string, unstored map[string]Unstored) (map[string]*Report, error) {
	now := clock.Now(s.Engine())
	samples := make([]tables.EndedSince, len(definitions))
	for i, name := range definitions {
		samples[i] = tables.EndedSince{Definition: name, Time: unstored[name].sampleStart(now)}
	}
	stored, err := tables.Executions{Store: s}.LatestEndings(ctx, samples, endings)
	if err != nil {
		return nil, err
	}
	reports := make(map[string]*Report)
	for i, name := range definitions {
		var all []tables.Ending
		for _, t := range unstored[name].Succeeded {
			if t.After(samples[i].Time) {
				all = append(all, tables.Ending{At: t})
			}
		}
		reports[name] = countLatest(append(all, stored[i]...))
	}
	return reports, nil
}

// sampleStart returns after when endings count. Before a removal, one kind of ending may be all that is left.
func (u Unstored) sampleStart(now time.Time) time.Time {
	if now.Sub(u.Removed) < endedWithin {
		return u.Removed
	}
	return now.Add(-endedWithin)
}

// countLatest returns the report on the latest of some endings.
func countLatest(all []tables.Ending) *Report {
	slices.SortStableFunc(all, func(a, b tables.Ending) int { return b.At.Compare(a.At) })
	r := &Report{Ended: min(len(all), endings)}
	for _, e := range all[:r.Ended] {
		if e.Failed {
			r.Failed++
		}
	}
	return r
}
