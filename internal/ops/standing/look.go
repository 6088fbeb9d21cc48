package standing

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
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
func Definitions(ctx context.Context, s *store.Store, filter string) (names []string, _ error) {
	if filter != "" {
		return []string{filter}, nil
	}
	rows, err := query.Rows(ctx, s, "definitions", `WITH RECURSIVE d(x) AS (SELECT min(definition_id) FROM executions UNION ALL`+
		` SELECT (SELECT min(n.definition_id) FROM executions n WHERE n.definition_id>d.x) FROM d WHERE d.x IS NOT NULL) SELECT x AS x FROM d WHERE x<>''`)
	for _, row := range rows {
		names = append(names, row.Text(0))
	}
	return names, err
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
		return nil, fmt.Errorf("look at the latest endings: %w", err)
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
	var latest []string
	for _, list := range []string{"DONE", "DONE+", "FAILED", "FAILED+"} {
		latest = append(latest, `SELECT * FROM (SELECT quorate_list,quorate_moved FROM executions WHERE definition_id=?1 AND quorate_list='`+list+
			`' AND quorate_moved>?2 ORDER BY quorate_moved DESC LIMIT ?3) p`)
	}
	sql := `SELECT quorate_list AS list,quorate_moved AS moved FROM (` + strings.Join(latest, ` UNION ALL `) + ` ORDER BY quorate_moved DESC LIMIT ?3) q`
	now := clock.Now(s.Engine())
	stmts := make([]engine.Statement, len(definitions))
	for i, name := range definitions {
		since := engine.Int(unstored[name].sampleStart(now).UnixMicro())
		stmts[i] = engine.Statement{Name: "latest endings", SQL: sql, Args: []engine.Value{engine.Text(name), since, engine.Int(endings)}}
	}
	results, err := query.All(ctx, s, stmts...)
	if err != nil {
		return nil, err
	}
	reports := make(map[string]*Report)
	for i, name := range definitions {
		var all []ending
		since := unstored[name].sampleStart(now)
		for _, t := range unstored[name].Succeeded {
			if t.After(since) {
				all = append(all, ending{at: t})
			}
		}
		for _, row := range query.RowsOf(results[i]) {
			all = append(all, ending{at: time.UnixMicro(row.Int(1)), failed: strings.HasPrefix(row.Text(0), "FAILED")})
		}
		reports[name] = countLatest(all)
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

type ending struct {
	at     time.Time
	failed bool
}

// countLatest returns the report on the latest of some endings.
func countLatest(all []ending) *Report {
	slices.SortStableFunc(all, func(a, b ending) int { return b.at.Compare(a.at) })
	r := &Report{Ended: min(len(all), endings)}
	for _, e := range all[:r.Ended] {
		if e.failed {
			r.Failed++
		}
	}
	return r
}
