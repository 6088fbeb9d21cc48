//go:build extra

package bounds

import (
	"cmp"
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/store/engine"
)

// BenchmarkOpenOverview reports for how much of the time an open overview keeps the database busy beside a million jobs. On
// the way there it checks the pages of tenants. Large counts are repeated only after minutes, so run it with -benchtime 300x,
// which is ten minutes.
func BenchmarkOpenOverview(b *testing.B) {
	if testing.Short() {
		b.Skip("filling the tables takes minutes")
	}
	const refreshInterval = 2 * time.Second // as in the page's script
	for name, open := range map[string]func(testing.TB, *record) engine.Engine{onSQLite: openSQLite, onPostgres: openPostgres} {
		b.Run(name, func(b *testing.B) {
			s := newSite(b, open, 0, nil)
			wantFlatPages(b, s.record, s.fleet, adderOfJobs(b, s.record, s.eng), cmp.Or(*manyJobs, 1_000_000))

			var busy atomic.Int64
			viewer := s.timed(b, &busy)
			for b.Loop() {
				viewer.look(b, "?part=body", nil)
				time.Sleep(refreshInterval)
			}
			b.ReportMetric(100*float64(busy.Load())/float64(b.Elapsed()), "%busy")
		})
	}
}

// timed returns another web UI on the database, which adds up how long its requests take. It counts no rows, since that takes time too.
func (s *site) timed(b *testing.B, busy *atomic.Int64) *site {
	around := func(ctx context.Context, stmts []engine.Statement, next request) ([]engine.Result, error) {
		began := time.Now()
		defer func() { busy.Add(int64(time.Since(began))) }()
		return next(ctx, stmts)
	}
	viewer := &site{eng: &wrapped{s.eng.(*wrapped).Transactor, around, directly}}
	viewer.fleet = must(fleet.Open(b.Context(), viewer.source, fleet.WithLogger(quiet)))
	b.Cleanup(func() { check(b, viewer.fleet.Close(context.Background())) })
	viewer.ui = must(monitor.New(viewer.fleet, monitor.WithAccess(mayChange)))
	b.Cleanup(func() { check(b, viewer.ui.Close()) })
	busy.Store(0)
	return viewer
}
