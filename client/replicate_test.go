package client_test

import (
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// onBothClusters runs a test on a simulated cluster, and on a real one if there is an rqlited.
func onBothClusters(t *testing.T, test func(t *testing.T, e *client.Engine)) {
	t.Run("simulated", func(t *testing.T) {
		inBubble(t, func(t *testing.T, _ *rqlitetest.Cluster, e *client.Engine) { test(t, e) })
	})
	t.Run("real", func(t *testing.T) {
		_, e := realCluster(t)
		test(t, e)
	})
}

func TestApplicationsSQL(t *testing.T) {
	onBothClusters(t, func(t *testing.T, e *client.Engine) {
		err := e.Define(t.Context(), []string{
			`CREATE TABLE users(id INTEGER PRIMARY KEY,tier TEXT,ends TEXT,r)`,
			`CREATE UNIQUE INDEX by_day ON users(date(ends))`,
			`WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<1000) INSERT INTO users(tier,ends) SELECT 'pro',date('2020-01-01',i||' days') FROM n`,
			`CREATE TABLE stamped(at DEFAULT (unixepoch('now')))`,
		})
		if err != nil {
			t.Fatal(err)
		}
		exec := func(sql string, args ...any) engine.Result {
			t.Helper()
			st := testkit.Statement(sql, args...)
			st.Returning = strings.Contains(sql, "RETURNING")
			results, err := e.Exec(t.Context(), []engine.Statement{st})
			if err != nil {
				t.Fatalf("%s: %v", sql, err)
			}
			return results[0]
		}
		want := func(query, want string) {
			t.Helper()
			if got := strings.TrimSpace(dump(t, e, engine.Linearizable, []string{query})); got != want {
				t.Errorf("%s: %s, want %s", query, got, want)
			}
		}

		// A default is not fixed at the time of its definition.
		want(`SELECT dflt_value FROM pragma_table_info('stamped')`, `["unixepoch('now')"]`)

		// The manual tells how to read such a column as it is stored.
		exec(`CREATE TABLE odd(at DATETIME)`)
		exec(`INSERT INTO odd VALUES('soon'),(60)`)
		want(`SELECT at,+at FROM odd WHERE rowid=1`, `["0001-01-01T00:00:00Z" "soon"]`)
		want(`SELECT at,+at FROM odd WHERE rowid=2`, `["1970-01-01T00:01:00Z" 60]`)

		// INDEXED BY fails unless the expression is still that of the index.
		exec(`CREATE INDEX recent ON users(id) WHERE date(ends)>'2021'`)
		exec(`UPDATE users INDEXED BY recent SET r=0 WHERE date(ends)>'2021'`)
		exec(`INSERT INTO users(ends) VALUES('2020-01-02') ON CONFLICT(date(ends)) DO UPDATE SET tier="free"`)
		want(`SELECT id FROM users WHERE tier='free'`, `[1]`)

		// rqlite returns rows only if its own parser takes the statement.
		for _, sql := range []string{
			`UPDATE users SET r=random(),tier=date(coalesce(NULL,?))||CURRENT_TIME WHERE "id"=2 RETURNING id`,
			`UPDATE users SET r=randomblob(4),tier=datetime(?,'subsec') WHERE id=2 RETURNING id`,
			`INSERT INTO stamped SELECT randomblob(4)||random()||? FROM users ORDER BY random() LIMIT 1 RETURNING rowid`,
		} {
			if r := exec(sql, "now"); r.Len() != 1 {
				t.Errorf("%s: %d rows", sql, r.Len())
			}
		}

		// A column without an alias is named as it is written.
		names := []string{`date(ends)`, `time(tier||?) /* or null */`, `CURRENT_DATE`, `day`, `id`}
		r := exec(`UPDATE users SET r=0 WHERE id=3 RETURNING date(ends), /* first */ time(tier||?) /* or null */ ,CURRENT_DATE,date('now') day,id`, "")
		if !slices.Equal(r.Columns, names) {
			t.Errorf("the columns are %q, want %q", r.Columns, names)
		}

		// The bounds are six standard deviations wide.
		exec(`UPDATE users SET r=random()`)
		for _, bit := range []int{0, 1, 2, 20, 32, 33, 62, 63} {
			want(fmt.Sprintf(`SELECT sum((r>>%d)&1) BETWEEN 400 AND 600 FROM users`, bit), `[1]`)
		}
		if r := exec(`UPDATE users SET r=0 WHERE id IN (SELECT id FROM users WHERE random()%2=0)`); r.RowsAffected < 400 || r.RowsAffected > 600 {
			t.Errorf("%d of 1000 rows were chosen", r.RowsAffected)
		}
		exec(`UPDATE users SET r=s.place FROM (SELECT id,row_number() OVER (ORDER BY random()) AS place FROM users) s WHERE users.id=s.id`)
		want(`SELECT count(DISTINCT r),sum(id<=500 AND r<=500) BETWEEN 200 AND 300 FROM users`, `[1000 1]`)
		if r := exec(`DELETE FROM users WHERE random()%2=0`); r.RowsAffected < 400 || r.RowsAffected > 600 {
			t.Errorf("%d of 1000 rows were deleted", r.RowsAffected)
		}

		// The caller does not see the guards.
		one, all := engine.Statement{SQL: `UPDATE stamped SET at=randomblob(4)`}, engine.Statement{SQL: `UPDATE users SET r=randomblob(4)`}
		for _, bad := range []engine.Statement{all, {SQL: `DELETE FROM nothing`}} {
			_, err = e.Exec(t.Context(), []engine.Statement{one, one, bad, one})
			if refused, ok := errors.AsType[*engine.StatementError](err); !ok || refused.Index != 2 || !errors.Is(err, engine.ErrNotApplied) {
				t.Errorf("%s: %v", bad.SQL, err)
			}
		}
	})
}

func TestCommitsWithTimesAndRandomValues(t *testing.T) {
	onBothClusters(t, func(t *testing.T, e *client.Engine) {
		s, err := store.New(t.Context(), e)
		if err != nil {
			t.Fatal(err)
		}
		err = e.Define(t.Context(), []string{`CREATE TABLE users(plan TEXT,ends TEXT,code TEXT)`, `INSERT INTO users(plan,ends) VALUES('pro','2020-01-31'),('pro','2020-03-01')`})
		if err != nil {
			t.Fatal(err)
		}
		for sql, want := range map[string]string{
			`DELETE FROM users WHERE paln<>'pro' AND ends<date(?)`:                                                     "no such column: paln",
			`UPDATE users SET code=hex(randomblob(8)) WHERE ends<date(?)`:                                              "cannot give several rows random values",
			`UPDATE users SET code=(SELECT sum(random()%9) FROM users) WHERE ends<date(?)`:                             "cannot give several rows random values",
			`WITH RECURSIVE n(i) AS (SELECT ? UNION SELECT random()%2 FROM n) INSERT INTO users(plan) SELECT i FROM n`: "cannot give several rows random values",
			`INSERT INTO users(plan) SELECT ? FROM users a JOIN users b ON random()>0`:                                 "cannot give several rows random values",
			`UPDATE users SET code=total_changes() WHERE ends<date(?)`:                                                 `cannot run "UPDATE users`,
			`UPDATE users SET code=CURRENT_TIMESTAMP WHERE ends<date(?,'+1 month')`:                                    "<nil>",
			`DELETE FROM users WHERE plan LIKE 'pr!%' ESCAPE '!' AND ends<date(?)`:                                     "<nil>",
		} {
			c := &store.Commit{Execution: store.NewExecution("user")}
			c.Exec(sql, "2030-01-01")
			if _, err := s.Commit(t.Context(), c); !strings.Contains(fmt.Sprint(err), want) {
				t.Errorf("%s: %v, want %s", sql, err, want)
			}
		}
		if got := dump(t, e, engine.Linearizable, []string{`SELECT count(*) FROM users WHERE code=datetime(code)`}); got != "[2]\n\n" {
			t.Errorf("users with a time: %s", got)
		}
	})
}

func TestWarnsOfTriggersThatLetNodesDiffer(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
		if _, err := c.Exec(t.Context(), `CREATE TABLE theirs(at DEFAULT CURRENT_TIMESTAMP)`); err != nil {
			t.Fatal(err)
		}
		var log testkit.Buffer
		e := open(t, c, client.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
		if _, err := store.New(t.Context(), e); err != nil {
			t.Fatal(err)
		}
		for range 2 {
			err := e.Define(t.Context(), []string{
				`CREATE TABLE IF NOT EXISTS plain(date DATETIME(6),random,day AS (date(date)))`,
				`CREATE TABLE IF NOT EXISTS drawn(id DEFAULT (hex(randomblob(8))))`,
				`CREATE TRIGGER IF NOT EXISTS touch AFTER INSERT ON plain BEGIN SELECT 1; UPDATE plain SET date=datetime('now'); END`,
			})
			if err != nil {
				t.Fatal(err)
			}
		}
		got := log.String()
		if !strings.Contains(got, "the trigger touch reads the clock") || strings.Count(got, "level=WARN") != 1 {
			t.Errorf("want one warning, of the trigger:\n%s", got)
		}
	})
}

func TestReturningNeedsNoSpace(t *testing.T) {
	onBothClusters(t, func(t *testing.T, e *client.Engine) {
		if err := e.Define(t.Context(), []string{`CREATE TABLE notes(body)`, `INSERT INTO notes VALUES('')`}); err != nil {
			t.Fatal(err)
		}
		const body = "returning\nsoon"
		for _, clause := range []string{
			"RETURNING\n\tbody", "returning\r\nbody", "RETURNING\tbody", "RETURNING*", "RETURNING(body)", `RETURNING"body"`,
			"RETURNING/**/body", "RETURNING--all\nbody", "WHERE date('now')>'' RETURNING\nbody",
		} {
			update := engine.Statement{SQL: "UPDATE notes SET body='" + body + "'\n" + clause, Returning: true}
			results, err := e.Exec(t.Context(), []engine.Statement{update})
			if err != nil || !slices.Equal(results[0].Values, testkit.Values(body)) {
				t.Errorf("%q returned %v, %v", clause, results, err)
			}
		}
	})
}

func TestConcurrentWritesShareOneReadOfTheSchema(t *testing.T) {
	const readTime = 100 * time.Millisecond
	// INDEXED BY fails unless the client knows of the index, and leaves its expression unchanged.
	update := []engine.Statement{{SQL: `UPDATE t INDEXED BY recent SET n=1 WHERE date(id)>'2021'`}}
	for name, c := range map[string]struct {
		firstTimeout time.Duration
		reads        int
	}{
		"the first writer waits":    {time.Minute, 1},
		"the first writer gives up": {readTime / 2, 2},
	} {
		inBubble(t, func(t *testing.T, cluster *rqlitetest.Cluster, e *client.Engine) {
			if err := open(t, cluster).Define(t.Context(), []string{`CREATE INDEX recent ON t(n) WHERE date(id)>'2021'`}); err != nil {
				t.Fatal(err)
			}
			cluster.ResetLog()
			var writers sync.WaitGroup
			// The marks keep the writers from starting the read in the background.
			writers.Go(func() { _, _ = e.Exec(enginectx.ByIndex.Mark(within(t, c.firstTimeout)), update) })
			time.Sleep(time.Millisecond)
			for range 60 {
				writers.Go(func() {
					if _, err := e.Exec(enginectx.ByIndex.Mark(t.Context()), update); err != nil {
						t.Errorf("%s: %v", name, err)
					}
				})
			}
			writers.Wait()
			reads := 0
			for _, entry := range cluster.LogOf(rqlitetest.KindQuery) {
				if strings.Contains(string(entry.Body), "pragma_index_info") {
					reads++
				}
			}
			if reads != c.reads {
				t.Errorf("%s: the schema was read %d times, want %d", name, reads, c.reads)
			}
		}, rqlitetest.Latency(0, readTime))
	}
}
