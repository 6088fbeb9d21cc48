//go:build extra

package compat_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// The tables are the previous release's, so this also shows that an upgrade replaces the view.
func TestAJoinWithTheViewReadsOnlyItsOwnJobs(t *testing.T) {
	t.Parallel()
	const (
		numbers = `WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<2000) `
		join    = `SELECT j.state AS state FROM orders o JOIN quorate_jobs j ON j.id=o.job`
	)
	explain := map[string]string{compat.SQLite: "EXPLAIN QUERY PLAN ", compat.Postgres: "EXPLAIN "}
	readsAll := regexp.MustCompile(`(?m)^SCAN [qe]\b|Seq Scan on (quorate_inbox|executions)|Scan using \w+ on (quorate_inbox q|executions e)(_\d+)? .*\n *Filter`)
	for name := range explain {
		t.Run(name, func(t *testing.T) {
			db := restore(t, libraryFixture(t, release05, name))
			eng := db.Open(t)
			check(t, store.Migrate(t.Context(), eng))
			db.Script(t, strings.Join([]string{
				`CREATE TABLE orders(job TEXT)`,
				`INSERT INTO orders VALUES('queued/7'),('done/7')`,
				numbers + `INSERT INTO quorate_inbox(definition_id,execution_id,slot,event) SELECT 'mail','queued/'||i,0,'{"kind":"start","data":{}}' FROM g`,
				numbers + `INSERT INTO executions(id,definition_id,version,quorate_listed,commit_token,quorate_list,data)` +
					` SELECT 'done/'||i,'mail',1,1,'0','DONE','{"history":{"quorate_reusable":true}}' FROM g`,
				`ANALYZE orders`, `ANALYZE executions`, `ANALYZE quorate_inbox`,
			}, ";\n\n"))
			expect(t, "states", "[done queued]", compat.Texts(t, eng, join+" ORDER BY 1"))

			var plan strings.Builder
			for _, row := range query.RowsOf(must(eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: explain[name] + join}}))(t)...) {
				plan.WriteString(row.Text(len(row)-1) + "\n")
			}
			if scan := readsAll.FindString(plan.String()); scan != "" || plan.Len() == 0 {
				t.Errorf("the plan has %.200q:\n%s", scan, &plan)
			}
		})
	}
}
