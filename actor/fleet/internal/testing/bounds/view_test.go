//go:build extra

package bounds

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Fewer jobs match than the limit allows, so it saves no work. Statistics are missing, or from the beginning, or fresh.
func TestLooksAtTheViewAreFlatInTheNumberOfJobs(t *testing.T) {
	testkit.Slow(t)
	const view = `SELECT id AS id,state AS state,error AS error FROM quorate_jobs WHERE `
	looks := map[string]int{
		`definition='mail' AND state IN ('parked','failed') LIMIT 20`:                       10,
		`definition='mail' AND state IN ('parked','failed') ORDER BY sent_at DESC LIMIT 20`: 10,
		`definition='mail' AND (state='parked' OR state='failed') LIMIT 20`:                 10,
		`definition='other' AND id='other/parked/3'`:                                        1,
		`id='other/parked/3'`: 1,
	}
	for name, open := range map[string]func(testing.TB, *record) engine.Engine{onSQLite: openSQLite, onPostgres: openPostgres} {
		for _, analyzeAt := range []int{0, 5, 200} {
			if name == onSQLite && analyzeAt > 0 { // the store keeps SQLite from going by statistics
				continue
			}
			t.Run(fmt.Sprint(name, "/", analyzeAt), func(t *testing.T) {
				r, ctx := newRecord(), t.Context()
				eng := open(t, r)
				w := &world{T: t, ctx: ctx, eng: eng}
				w.ok(store.Migrate(ctx, eng))
				if name == onPostgres {
					w.ok(eng.Define(ctx, []string{`ALTER TABLE executions SET (autovacuum_enabled=false)`, `ALTER TABLE quorate_inbox SET (autovacuum_enabled=false)`}))
				}
				var read []map[string]int
				from := 1
				for _, to := range []int{5, 200, 2000} {
					r.begin("")
					must(eng.Exec(ctx, jobsOfTwoDefinitions(from, to)))
					from = to + 1
					if to == analyzeAt {
						w.ok(eng.Define(ctx, []string{`ANALYZE executions,quorate_inbox`}))
					}
					r.begin("look")
					now := make(map[string]int)
					for look, want := range looks {
						before := r.total()
						if got := must(eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: view + look}}))[0].Len(); got != want {
							t.Errorf("%s finds %d rows, want %d", look, got, want)
						}
						now[look] = r.total() - before
					}
					read = append(read, now)
				}
				for look := range looks {
					if name == onPostgres && analyzeAt == 0 && strings.Contains(look, "AND id=") {
						continue // without any statistics, the key ties with the indexes of executions by definition
					}
					small, large := read[1][look], read[2][look]
					t.Logf("%s reads %d rows, and %d beside ten times the jobs", look, small, large)
					if small == 0 || large > small+20 {
						t.Errorf("%s is not flat", look)
					}
				}
			})
		}
	}
}

// jobsOfTwoDefinitions adds jobs in each state, with some numbers. Of mail's, only the first five are parked or failed.
func jobsOfTwoDefinitions(from, to int) (stmts []engine.Statement) {
	numbers := fmt.Sprintf(`WITH RECURSIVE g(i) AS (SELECT CAST(%d AS BIGINT) UNION ALL SELECT i+1 FROM g WHERE i<%d) `, from, to)
	for _, definition := range []string{"mail", "other"} {
		all := jobsInEachState(definition, "i", time.Now())
		failed := strings.NewReplacer("/done/", "/failed/", "DONE", "FAILED").Replace(all[len(all)-1])
		for _, sql := range append(all, failed) {
			if isInTrouble := sql == failed || strings.Contains(sql, "/parked/"); isInTrouble && definition == "mail" {
				sql += ` WHERE i<=5`
			}
			stmts = append(stmts, engine.Statement{SQL: numbers + sql})
		}
	}
	return stmts
}
