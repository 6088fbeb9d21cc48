package bounds

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/store/engine"
)

// looks are the commands and pages that people on call use first.
var looks = []string{
	"status", "list -newest", "?", "?view=steps", "?view=steps&definition=trip",
	"?view=executions", "?view=executions&order=newest", "?view=executions&order=oldest", "?view=executions&definition=trip&order=newest",
	"?view=executions&definition=mail&order=newest", "?view=executions&status=queued", "?view=executions&status=failed", "?view=executions&when=idle%2024h",
	"?view=executions&step=rest&state=sleeping", "?view=executions&state=retrying", "?view=executions&error=no%20route",
	"?view=events", "?view=events&state=retrying", "?view=schedules", "?view=workers", "?view=limits", "?view=audit", "?id=trip/5000", "?id=mail/1", "?find=trip/77",
}

// Compare reports what each look costs beside large numbers of sleeping runs and their timers, relative to small
// ones: in rows read and in time. Both are medians of turns.
func Compare(b *testing.B, small, large int, cli CLI) {
	compare(b, small, large, looks, copiesOfRuns, cli)
}

// copier returns the statements that add rows. numbers begins each, and defines a table g of the numbers i.
type copier func(numbers string) []engine.Statement

func copiesOfRuns(numbers string) []engine.Statement {
	return []engine.Statement{
		{SQL: numbers + `INSERT INTO executions(id,definition_id,version,quorate_listed,commit_token,quorate_list,quorate_summary,quorate_created,quorate_moved,data)` +
			` SELECT 'trip/'||i,definition_id,version,quorate_listed,commit_token,quorate_list,quorate_summary,quorate_created-i,quorate_moved-i,` +
			`replace(data,'trip/0','trip/'||i) FROM executions,g WHERE id='trip/0'`},
		{SQL: numbers + `INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event)` +
			` SELECT definition_id,'trip/'||i,slot,due+i,name,event FROM quorate_inbox,g WHERE execution_id='trip/0' AND name IS NOT NULL`},
	}
}

func compare(b *testing.B, small, large int, looks []string, copies copier, cli CLI) {
	for name, open := range map[string]func(testing.TB, *record) engine.Engine{onSQLite: openSQLite, onPostgres: openPostgres} {
		b.Run(name, func(b *testing.B) {
			sites := [2]*site{newSite(b, open, small, copies), newSite(b, open, large, copies)}
			for _, look := range looks {
				b.Run(look, func(b *testing.B) {
					var rows, took [2][]float64
					for b.Loop() {
						for i, s := range sites {
							before, began := s.record.total(), time.Now()
							s.look(b, look, cli)
							rows[i], took[i] = append(rows[i], float64(s.record.total()-before)), append(took[i], time.Since(began).Seconds())
						}
					}
					b.ReportMetric(median(rows[1]), "rows")
					b.ReportMetric(median(rows[1])/max(1, median(rows[0])), "×rows")
					b.ReportMetric(median(took[1])*1e9, "ns/op")
					b.ReportMetric(median(took[1])/median(took[0]), "×time")
				})
			}
		})
	}
}

func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }

// site is a database whose workers have left.
type site struct {
	eng    engine.Engine
	record *record
	fleet  *fleet.Fleet
	ui     *monitor.Handler
}

// leftOpen outlasts the fleets that use it.
type leftOpen struct{ engine.Engine }

func (leftOpen) Close() error { return nil }

func (s *site) source(context.Context) (engine.Engine, error) { return leftOpen{s.eng}, nil }

func newSite(b *testing.B, open func(testing.TB, *record) engine.Engine, n int, copies copier) *site {
	ctx, s := b.Context(), &site{record: newRecord()}
	s.eng = open(b, s.record)
	s.work(b)
	ifPostgres := func(ddl ...string) {
		if s.eng.Traits().Dialect == engine.PostgreSQL {
			check(b, s.eng.Define(ctx, ddl))
		}
	}
	// After a vacuum, reads of an index alone would count no rows.
	ifPostgres(`ALTER TABLE executions SET (autovacuum_enabled=false)`, `ALTER TABLE quorate_inbox SET (autovacuum_enabled=false)`)
	for from := 1; from < n; from += 10_000 {
		numbers := fmt.Sprintf(`WITH RECURSIVE g(i) AS (SELECT CAST(%d AS BIGINT) UNION ALL SELECT i+1 FROM g WHERE i<%d) `, from, min(from+10_000, n)-1)
		must(s.eng.Exec(ctx, copies(numbers)))
	}
	ifPostgres(`ANALYZE executions,quorate_inbox`)
	s.fleet = must(fleet.Open(ctx, s.source, fleet.WithLogger(quiet)))
	s.ui = must(monitor.New(s.fleet, monitor.WithAccess(mayChange)))
	b.Cleanup(func() { check(b, errors.Join(s.ui.Close(), s.fleet.Close(context.Background()))) })
	s.record.begin("look")
	return s
}

// work leaves a sleeping run to copy, a schedule, and a few executions in each kind of trouble.
func (s *site) work(b *testing.B) {
	const each = 60
	ctx, noRoute := b.Context(), errors.New("no route")
	f := must(fleet.Open(ctx, s.source, fleet.WithLogger(quiet)))
	flow.Define(f, "trip", func(r *flow.Run, _ struct{}) (int, error) { return 0, flow.Sleep(r, "rest", 300*day) })
	for name, attempts := range map[string]int{"order": 5, "refund": 1} {
		flow.Define(f, name, func(r *flow.Run, _ struct{}) (int, error) {
			return flow.Do(r, "charge", func(context.Context, string) (int, error) { return 0, noRoute }, fleet.WithMaxAttempts(attempts), fleet.WithRetryPause(day))
		})
	}
	fleet.Job(f, "mail", func(context.Context, struct{}) (int, error) { return 0, fleet.Permanent(noRoute) })
	fleet.On(fleet.Define[struct{}](f, "tidy"), fleet.Start, func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
		s.Cron("nightly", "@every 24h", "")
		return nil
	})
	start := func(definition string, i int, opts ...fleet.SendOption) *actor.DoneFuture {
		return f.Send(ctx, definition, fmt.Sprint(definition, "/", i), fleet.Start, nil, opts...)
	}
	sent := []*actor.DoneFuture{start("trip", 0), start("tidy", 0)}
	for i := range each {
		sent = append(sent, start("order", i), start("refund", i), start("mail", i), start("mail", each+i, fleet.At(time.Now().Add(day))))
	}
	must(actor.AwaitAll(ctx, sent...))
	go func() { _ = f.Run(context.Background()) }() // until Close
	for due := []engine.Statement{{SQL: `SELECT seq FROM quorate_inbox WHERE due=0 AND parked=0`}}; must(s.eng.Query(ctx, engine.Linearizable, due))[0].Len() > 0; {
		time.Sleep(50 * time.Millisecond)
	}
	check(b, f.Close(ctx))
}

func (s *site) look(b *testing.B, look string, cli CLI) {
	if strings.HasPrefix(look, "SELECT ") {
		if found := must(s.eng.Query(b.Context(), engine.Linearizable, []engine.Statement{{SQL: look}})); found[0].Len() != 1 {
			b.Fatalf("%s finds %d rows", look, found[0].Len())
		}
		return
	}
	if look[0] != '?' {
		check(b, cli(b.Context(), s.source, strings.Fields(look)...))
		return
	}
	ui := s.ui
	if look == "?" || look == "?view=jobs" || strings.HasPrefix(look, "?view=list") { // a handler keeps what those show for a second
		ui = must(monitor.New(s.fleet, monitor.WithAccess(mayChange)))
		defer func() { check(b, ui.Close()) }()
	}
	answer := httptest.NewRecorder()
	ui.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/"+look, nil))
	if answer.Code >= http.StatusBadRequest {
		b.Fatalf("status %d: %s", answer.Code, answer.Body)
	}
}

func mayChange(*http.Request) monitor.Access { return monitor.Change }

func check(b *testing.B, err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}
