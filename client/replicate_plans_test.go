package client_test

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func execEach(t *testing.T, e *client.Engine, texts ...string) {
	t.Helper()
	for _, sql := range texts {
		if _, err := e.Exec(t.Context(), []engine.Statement{{SQL: sql}}); err != nil {
			t.Errorf("%s: %v", sql, err)
		}
	}
}

func wantRow(t *testing.T, e *client.Engine, query, want string) {
	t.Helper()
	if got := strings.TrimSpace(dump(t, e, engine.Linearizable, []string{query})); got != want {
		t.Errorf("%s: %s, want %s", query, got, want)
	}
}

const createVisits = `CREATE TABLE visits(at TEXT,millis INTEGER,data TEXT)`

// INDEXED BY fails for a partial index unless the statement still has its expression.
func TestAWriteUsesAnIndexOnADate(t *testing.T) {
	onBothClusters(t, func(t *testing.T, e *client.Engine) {
		execEach(t, e, createVisits)
		for i, c := range []struct{ indexed, written string }{
			{`date(millis/1000,'unixepoch')`, `date(millis/1000,'unixepoch')`},
			{`datetime(millis/1e3,'auto')`, `DATETIME((visits."Millis" / 1e3),'auto')`},
			{`date(json_extract(data,'$.at'))`, `date(json_extract(data,'$.at'))`},
			{`strftime('%Y',data->>'at')`, `strftime('%Y',data ->> 'at')`},
		} {
			execEach(t, e,
				fmt.Sprintf(`CREATE INDEX i%d ON visits(at) WHERE %s>'2021'`, i, c.indexed),
				fmt.Sprintf(`DELETE FROM visits INDEXED BY i%d WHERE %s>'2021'`, i, c.written))
		}
	})
}

func TestAWriteUsesAnIndexThatOthersHaveMadeSinceOpen(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, other *client.Engine) {
		e := open(t, c)
		execEach(t, other, createVisits)
		for _, column := range []string{"at", "data"} {
			execEach(t, other, fmt.Sprintf(`CREATE INDEX by_%s ON visits(millis) WHERE date(%[1]s)>'2021'`, column))
			execEach(t, e, fmt.Sprintf(`DELETE FROM visits INDEXED BY by_%s WHERE date(%[1]s)>'2021'`, column))
			time.Sleep(time.Second)
		}
		before := e.Stats().Probes
		for range 10 {
			execEach(t, e, `DELETE FROM visits WHERE date(millis)>'2021'`)
		}
		if looks := e.Stats().Probes - before; looks != 1 {
			t.Errorf("ten writes without an index have looked at the schema %d times, want once", looks)
		}
	})
}

func TestASubqueryGivesAllRowsOneRandomValue(t *testing.T) {
	onBothClusters(t, func(t *testing.T, e *client.Engine) {
		s, err := store.New(t.Context(), e)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		execEach(t, e, `CREATE TABLE codes(v,end)`, `INSERT INTO codes(end) VALUES(1),(2),(3)`)
		for value, isForAll := range map[string]bool{
			`lower(hex(randomblob(8)))`:                      true,
			`lower(hex(randomblob(8))) AS code`:              true,
			`hex(randomblob(8)) code`:                        true,
			`CAST(random() AS TEXT) COLLATE NOCASE LIMIT 1`:  true,
			`CASE WHEN random() IS NOT NULL THEN 'some' END`: true,
			`hex(randomblob(8))||end`:                        false,
			`CASE WHEN end THEN random() END`:                false,
			`random() AS r WHERE 1 AND "end"`:                false,
		} {
			c := &store.Commit{Execution: store.NewExecution("code")}
			c.Exec(`UPDATE codes SET v=NULL`)
			c.Exec(`UPDATE codes SET v=(SELECT ` + value + `)`)
			_, err := s.Commit(t.Context(), c)
			switch {
			case isForAll && err == nil:
				wantRow(t, e, `SELECT count(v),count(DISTINCT v) FROM codes`, `[3 1]`)
			case isForAll:
				t.Errorf("%s: %v", value, err)
			case !strings.Contains(fmt.Sprint(err), "cannot give several rows random values"):
				t.Errorf("%s: %v, want a refusal", value, err)
			}
		}
	})
}

var lottery = []string{
	`CREATE TABLE tickets(id INTEGER PRIMARY KEY,rank INTEGER,note TEXT)`,
	`WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<100) INSERT INTO tickets SELECT i,101-i,'' FROM n`,
	`CREATE TABLE keyed(id INTEGER PRIMARY KEY) WITHOUT ROWID`,
	`INSERT INTO keyed SELECT id FROM tickets`,
	`CREATE VIEW shown AS SELECT id FROM tickets`,
	`CREATE TABLE winners(id)`,
}

// A node that has gathered statistics may read a table in another order. Here an index has that effect.
func TestRandomChoosesTheSameRowsByAnyPlan(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		execEach(t, e, lottery...)
		execEach(t, e, `INSERT INTO winners SELECT id FROM tickets AS t WHERE rank>0 ORDER BY random() LIMIT 9`)
		writes := c.LogOf(rqlitetest.KindExecute)
		var sent [][]string
		if err := json.Unmarshal(writes[len(writes)-1].Body, &sent); err != nil {
			t.Fatal(err)
		}
		execEach(t, e, `CREATE INDEX by_rank ON tickets(rank)`, sent[0][0])
		wantRow(t, e, `SELECT count(*),count(DISTINCT id) FROM winners`, `[18 9]`)
	})
}

// drawings give three rows values of their own. Each tells whether those depend on the plan.
var drawings = map[string]bool{
	`SELECT id FROM main.Tickets ORDER BY random() LIMIT 3`:                           false,
	`SELECT random() FROM tickets WHERE id<=(SELECT min(id)+2 FROM tickets)`:          false,
	`SELECT id FROM keyed ORDER BY random() LIMIT 3`:                                  true,
	`SELECT id FROM shown ORDER BY random() LIMIT 3`:                                  true,
	`SELECT id FROM tickets JOIN keyed USING(id) ORDER BY random() LIMIT 3`:           true,
	`SELECT random() FROM tickets GROUP BY id%3`:                                      true,
	`SELECT random()+count(*) FROM tickets WHERE id<0 UNION ALL VALUES(1),(2)`:        true,
	`WITH tickets(id) AS (VALUES(1),(2),(3)) SELECT random() FROM tickets WHERE id>0`: true,
}

func TestRandomNeedsNoRowids(t *testing.T) {
	onBothClusters(t, func(t *testing.T, e *client.Engine) {
		execEach(t, e, lottery...)
		for drawing := range drawings {
			execEach(t, e, `DELETE FROM winners`, `INSERT INTO winners `+drawing)
			wantRow(t, e, `SELECT count(DISTINCT id) FROM winners`, `[3]`)
		}
	})
}

func TestWarnsOfRandomValuesThatDependOnThePlan(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, other *client.Engine) {
		execEach(t, other, lottery...)
		warns := func(drawing string) bool {
			var log testkit.Buffer
			execEach(t, open(t, c, client.WithLogger(slog.New(slog.NewTextHandler(&log, nil)))), `INSERT INTO winners `+drawing)
			return strings.Contains(log.String(), "a write to winners") && strings.Contains(log.String(), "as arguments")
		}
		for drawing, want := range drawings {
			if got := warns(drawing); got != want {
				t.Errorf("%s: a warning is %t, want %t", drawing, got, want)
			}
		}
		if !warns(`SELECT randomblob(8) FROM tickets ORDER BY rank LIMIT 1`) {
			t.Error("no warning of a blob for one of several rows")
		}
	})
}
