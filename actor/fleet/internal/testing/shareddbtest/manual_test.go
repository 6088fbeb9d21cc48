//go:build extra

package shareddbtest

import (
	"fmt"
	"os"
	"regexp"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// fromManual returns what the first group of a pattern matches on a page.
func fromManual(t *testing.T, page, pattern string) string {
	t.Helper()
	text, err := os.ReadFile("../../../../../docs/" + page)
	must(t, err)
	found := regexp.MustCompile(pattern).FindSubmatch(text)
	if found == nil {
		t.Fatalf("%s has nothing like %s", page, pattern)
	}
	return string(found[1])
}

func execute(t *testing.T, eng engine.Engine, sql string, args ...engine.Value) {
	t.Helper()
	_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: sql, Args: args}})
	must(t, err)
}

func TestTheManualsInsertStartsAJobOnce(t *testing.T) {
	insert := fromManual(t, "sharing.md", "(?s)### On SQLite and rqlite.*?```sql\\s(.*?);\\s+```")
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		if eng.Traits().Dialect == engine.PostgreSQL {
			return
		}
		f := harness.Open(t, eng)
		fleet.Job(f, "echo", echo)
		for i, value := range jsonValues {
			for range 2 {
				execute(t, eng, insert, query.Args(engine.Text, "echo", fmt.Sprint(i), "key", value)...)
			}
		}
		if n := harness.Count(t, f, "quorate_inbox"); n != len(jsonValues) {
			t.Errorf("%d events for %d jobs", n, len(jsonValues))
		}
		harness.Run(t, f)
		harness.Until(t, "all have run", func() bool { return harness.Count(t, f, "quorate_inbox") == 0 })
		for i, value := range jsonValues {
			row, err := query.First(t.Context(), f.Store().Sync(), "view", `SELECT state AS state,result AS result FROM quorate_jobs WHERE id=?`, engine.Text(fmt.Sprint(i)))
			must(t, err)
			if row.Text(0) != "done" || row.Text(1) != value {
				t.Errorf("the job for %s is %s, with the result %s", value, row.Text(0), row.Text(1))
			}
		}
	})
}

// The view goes by the database's clock, so the times here are far from both the real and the fake one.
func TestDemandCountsWhatAWorkerCouldDoNow(t *testing.T) {
	ofKEDA := fromManual(t, "sizing.md", `query: "(.*)"`)
	const past, future = 200_000_000_000, 200_000_000_000_000
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), harness.Open(t, eng)
		want := func(what string, n int64) {
			t.Helper()
			row, err := query.First(ctx, f.Store().Sync(), "demand", ofKEDA)
			must(t, err)
			if row.Int(0) != n {
				t.Fatalf("%s: the demand is %d, want %d", what, row.Int(0), n)
			}
		}
		add := func(id string, due, retryAt, parked int64) {
			execute(t, eng, fmt.Sprintf(`INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,retry_at,parked,event) VALUES('report','%s',0,%d,%d,%d,'{}')`,
				id, due, retryAt, parked))
		}
		want("nothing waits", 0)
		add("timer", past, 0, 0)
		want("a timer is due", 1)
		add("timer", 0, 0, 0)
		add("timer", 0, 0, 0)
		want("one execution has three events", 1)
		add("retry", 0, past, 0)
		want("a backoff has ended", 2)

		add("later", future, 0, 0)
		add("parked", 0, 0, 1)
		add("backoff", 0, future, 0)
		add("backoff", 0, 0, 0)
		execute(t, eng, `INSERT INTO executions(id,definition_id,version,data) VALUES('suspended','report',1,'{"status":"SUSPENDED"}')`)
		add("suspended", 0, 0, 0)
		_, err := f.Send(ctx, "other", "other", fleet.Start, nil).Await(ctx)
		must(t, err)
		want("others have to wait", 2)
		add("backoff", inboxrow.UrgentAt.UnixMilli(), 0, 0)
		want("an urgent event passes a backoff", 3)

		execute(t, eng, `WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<1200)`+
			` INSERT INTO quorate_inbox(definition_id,execution_id,slot,event) SELECT 'report','report/'||i,0,'{}' FROM g`)
		must(t, f.Pause(ctx, "other"))
		want("many wait", 1203)
		must(t, f.Pause(ctx, "report"))
		want("it is paused", 0)
	})
}
