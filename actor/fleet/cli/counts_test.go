//go:build extra

package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// waiting stores n starts at once, as another service would. An error parks them.
func (s *shop) waiting(definition string, n int, due time.Duration, failure string) {
	s.Helper()
	var at, parked int64
	if due > 0 {
		at = time.Now().Add(due).UnixMilli()
	}
	if failure != "" {
		parked = 1
	}
	_, err := s.fleet.Store().Sync().Engine().Exec(s.Context(), []engine.Statement{{
		SQL: `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<?2)
			INSERT INTO quorate_inbox(definition_id,execution_id,event,due,parked,attempts,error)
			SELECT ?1,?1||?3||?5||'/'||i,'{"id":"e'||?2||'-'||i||'","kind":"start","data":{}}',?3,?4,?4,?5 FROM n`,
		Args: []engine.Value{engine.Text(definition), engine.Int(int64(n)), engine.Int(at), engine.Int(parked), engine.Text(failure)},
	}})
	s.must(err)
	time.Sleep(2 * time.Second)
}

func TestCountsGoBeyondAThousand(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(s *shop) {
		stop := s.deploy(mailing)
		stop()
		s.waiting("mail", 1470, time.Hour, "")
		s.waiting("mail", 1015, 0, "refused")
		s.waiting("unknown", 1001, 0, "")

		s.cli("status", `mail +- +1,470 +0 +0 +0 +1,015 `, "1,015 jobs parked", `unknown +\S+ +0 +1,001 `)
		s.cli("status -json", `"Parked":{"N":1000,"More":true}`)
		s.browse("?", "1,015 parked,", "1,470 scheduled", "1,001 queued", `! 0\+`)
		s.browse("?view=list", "all 3,486 ", "parked 1,015 ")
		s.browse("?view=jobs", "1,470 scheduled")
		s.matches("the metrics", scrape(s.T, newMetrics(s.fleet)), []string{
			`quorate_jobs_exact{quorate_definition="mail",quorate_state="parked"} 1015`,
			`quorate_jobs_exact{quorate_definition="mail",quorate_state="queued"} 0`,
		})
	})
}

func TestEachDefinitionThatFailsHasARowInTheOverview(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) { mailWithoutInvoices(f) })
		s.waiting("oldest", 3, 0, "forgotten")
		for letter := 'a'; letter < 'q'; letter++ {
			s.waiting("old", 64, 0, "dead letter "+string(letter))
		}
		s.mail("ann", "invoice", "invoice")
		s.browse("?", "more errors in .*oldest")
		s.browse("?errors=all", "2 no address jobs of mail have failed", "of oldest are parked", "dead letter", "and 3 more")
	})
}

// meteredEngine lets each read take some fake time, and adds up that time and the bytes of the results.
type meteredEngine struct {
	leftOpen
	busy, bytes atomic.Int64
}

func (m *meteredEngine) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	took := 10 * time.Millisecond
	if stmts[0].Name == "count jobs exactly" {
		took = time.Second
	}
	time.Sleep(took)
	m.busy.Add(int64(took))
	results, err := m.leftOpen.Query(ctx, level, stmts)
	for _, row := range query.RowsOf(results...) {
		for i := range row {
			m.bytes.Add(int64(len(row.Text(i))))
		}
	}
	return results, err
}

// meter opens the web UI anew, on such an engine.
func (s *shop) meter() *meteredEngine {
	m := &meteredEngine{leftOpen: leftOpen{s.fleet.Store().Sync().Engine()}}
	s.db = func(context.Context) (engine.Engine, error) { return m, nil }
	s.serve()
	time.Sleep(2 * time.Second)
	return m
}

func TestAnOpenOverviewTakesLittleOfTheDatabasesTime(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(s *shop) {
		s.waiting("mail", 1100, 0, "")
		db := s.meter()
		s.browse("?", "1,100 queued", "!Counts above")
		s.waiting("mail", 7, 0, "refused")
		s.waiting("mail", 100, 0, "")
		time.Sleep(5 * time.Second)
		s.browse("?part=body", "0 parked", `Counted \S+ ago`)
		s.browse("?", "7 parked", "1,100 queued", `Counts above 1,000 are \S+ old`)

		db.busy.Store(0)
		const open = 150 * time.Second
		for began := time.Now(); time.Since(began) < open; time.Sleep(2 * time.Second) {
			s.browse("?part=body")
		}
		if busy := time.Duration(db.busy.Load()); busy > open/50 {
			t.Errorf("the database was busy for %v of %v, want at most 2 %%", busy, open)
		}
		s.browse("?part=body", "1,200 queued")
	})
}

func TestPagesReadNoInputsThatTheyDoNotShow(t *testing.T) {
	inShop(t, func(s *shop) {
		refuse := func(context.Context, string) (int, error) { return 0, fleet.Permanent(errors.New("too large")) }
		input := strings.Repeat("x", 64<<10)
		s.deploy(func(f *fleet.Fleet) {
			for name, option := range map[string]fleet.Option{"failed": fleet.WithoutParking(), "parked": nil} {
				job := fleet.Job(f, name, refuse, option)
				for i := range 6 {
					job.Send(s.Context(), fmt.Sprint(name, i%3), input)
				}
			}
		})
		time.Sleep(5 * time.Second)
		db := s.meter()
		for view, want := range map[string]string{"?": "6 too large jobs of failed", "?view=jobs": "6 failed", "?view=events": `parked2 start no\. \d+, sent .* \d+s ago 1× too large`} {
			time.Sleep(2 * time.Second)
			db.bytes.Store(0)
			s.browse(view, want)
			if read := int(db.bytes.Load()); read >= len(input) {
				t.Errorf("%s has read %d bytes, want less than one input", view, read)
			}
		}
	})
}
