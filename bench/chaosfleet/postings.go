package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// A posting is a job that writes a row for the tenant that it carries, and asks for that tenant's tally: a unique job
// that counts the rows. Each tenant gets only a few, so that many tallies are the last.
const (
	posting, tally = "posting", "tally"

	postingsTable = "CREATE TABLE IF NOT EXISTS chaos_postings (job TEXT NOT NULL, tenant TEXT NOT NULL)"
	talliesTable  = "CREATE TABLE IF NOT EXISTS chaos_tallies (tenant TEXT NOT NULL PRIMARY KEY, counted BIGINT NOT NULL, runs BIGINT NOT NULL)"

	postingsDone, talliesSaved = "postings", "runs that Unique has saved"
)

// posts reports whether the run has postings. A short one hardly gets to share the slots of two more definitions.
func (r *run) posts() bool { return r.cfg.upgradeFrom == "" && r.workers.Duration >= 30*time.Second }

func (w *worker) definePostings() {
	// It fails attempts that have asked for all they want.
	unlucky := fleet.WithMiddleware(func(ctx context.Context, next func(context.Context) error) error {
		err := next(ctx)
		if err == nil && fleet.Current(ctx).Attempt == 1 && rand.N(4) == 0 {
			return errChance
		}
		return err
	})
	count := fleet.Job(w.f, tally, func(ctx context.Context, _ struct{}) (none struct{}, _ error) {
		tenant := fleet.Carried(ctx, "tenant")
		n, err := fleet.Memo(ctx, "count", func(ctx context.Context, _ string) (int64, error) {
			res, err := w.f.Store().Sync().Engine().Query(ctx, engine.Linearizable, []engine.Statement{{
				SQL: "SELECT count(*) AS n FROM chaos_postings WHERE tenant=?", Args: []engine.Value{engine.Text(tenant)},
			}})
			if err != nil {
				return 0, fleet.Again(w.Lease / 10)
			}
			n, _ := res[0].Row(0)[0].Int()
			return n, nil
		})
		if err != nil {
			return none, err
		}
		retry.Sleep(ctx, rand.N(w.Lease/10))
		return none, fleet.Exec(ctx, "INSERT INTO chaos_tallies(tenant,counted,runs) VALUES($1,$2,1) ON CONFLICT(tenant) DO UPDATE SET counted=$2,runs=chaos_tallies.runs+1", tenant, n)
	}, unlucky)
	fleet.Job(w.f, posting, func(ctx context.Context, _ struct{}) (none struct{}, _ error) {
		tenant := fleet.Carried(ctx, "tenant")
		return none, errors.Join(
			fleet.Exec(ctx, "INSERT INTO chaos_postings(job,tenant) VALUES($1,$2)", fleet.Current(ctx).ID, tenant),
			fleet.SendTo(ctx, count, tenant+"/tally", none, fleet.Unique()))
	}, unlucky)
}

func (w *worker) sendPostings(ctx context.Context) {
	for n := 0; retry.Sleep(ctx, rand.N(w.Lease/25)); n++ {
		tenant := fmt.Sprint("tenant.", w.Name, ".", n/8)
		w.f.Send(fleet.Carry(ctx, "tenant", tenant), posting, fmt.Sprint(tenant, "/", n), fleet.Start, nil)
	}
}

// checkPostings wants one row for each posting that is done, and a tally that has begun after the last.
func (r *run) checkPostings(ctx context.Context, rows []row) error {
	written, tallies := make(map[string]posted), make(map[string]int64)
	err := r.each(ctx, "(SELECT job,min(tenant) AS tenant,count(*) AS n FROM chaos_postings GROUP BY job) p", "job,tenant,n", engine.Text(""), func(v []engine.Value) error {
		n, _ := v[2].Int()
		written[text(v[0])] = posted{text(v[1]), n}
		return nil
	})
	err = errors.Join(err, r.each(ctx, "chaos_tallies", "tenant,counted,runs", engine.Text(""), func(v []engine.Value) error {
		counted, _ := v[1].Int()
		runs, _ := v[2].Int()
		tallies[text(v[0])] = counted
		r.report.Count(talliesSaved, int(counted-runs))
		return nil
	}))
	if err == nil {
		judgePostings(rows, written, tallies, r.report)
	}
	return err
}

// posted is what one job has written.
type posted struct {
	tenant string
	rows   int64
}

func judgePostings(rows []row, written map[string]posted, tallies map[string]int64, report *trouble.Report) {
	want, done := make(map[string]int64), 0
	for _, r := range rows {
		if r.definition != posting {
			continue
		}
		tenant, _, _ := strings.Cut(r.id, "/")
		if want[tenant], done = want[tenant]+1, done+1; written[r.id] != (posted{tenant, 1}) {
			report.Violated("%s has written %+v", r.id, written[r.id])
		}
	}
	if report.Count(postingsDone, done); len(written) > done {
		report.Violated("%d postings have written a row, and %d are done", len(written), done)
	}
	for tenant, n := range want {
		if tallies[tenant] != n {
			report.Violated("the last tally of %s has counted %d of %d postings", tenant, tallies[tenant], n)
		}
	}
}
