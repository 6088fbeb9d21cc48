package cleanup_test

import (
	"context"
	"fmt"
	"log/slog"
	"path/filepath"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/ncruces/go-sqlite3"
	"go.uber.org/goleak"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// database notes what is done to it.
type database struct {
	engine.Engine
	t     *testing.T
	store *store.Store
	// each is how long it takes to change a row.
	each time.Duration

	mu      sync.Mutex
	largest int64          // rows that a transaction has changed
	read    map[string]int // rows, by the name of the query
	busy    time.Duration
}

func newDatabase(t *testing.T, eng engine.Engine) *database {
	d := &database{Engine: eng, t: t, read: make(map[string]int)}
	check(t, store.Migrate(t.Context(), eng))
	var err error
	d.store, err = store.New(t.Context(), d, store.WithLogger(slog.New(slog.DiscardHandler)))
	check(t, err)
	t.Cleanup(func() { check(t, d.store.Close()) })
	return d
}

func onEachEngine(t *testing.T, test func(t *testing.T, d *database)) {
	compat.EachEngine(t, func(t *testing.T, name string) { test(t, newDatabase(t, compat.NewDatabase(t, name).Open(t))) })
}

func inFakeTime(t *testing.T, test func(t *testing.T, d *database)) {
	faketime.Test(t, func(t *testing.T) {
		eng, err := sqlite.Open(":memory:")
		check(t, err)
		t.Cleanup(func() { check(t, eng.Close()) })
		test(t, newDatabase(t, eng))
	})
}

func (d *database) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := d.Engine.Exec(ctx, stmts)
	var rows int64
	for _, res := range results {
		rows += res.RowsAffected
	}
	took := d.each * time.Duration(rows)
	time.Sleep(took)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.largest, d.busy = max(d.largest, rows), d.busy+took
	return results, err
}

func (d *database) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := d.Engine.Query(ctx, level, stmts)
	d.mu.Lock()
	defer d.mu.Unlock()
	for i := range results {
		d.read[stmts[i].Name] += results[i].Len()
	}
	return results, err
}

func (d *database) tables() cleanup.DB {
	return cleanup.Over(d, time.Minute, func(bool, time.Duration, error) {})
}

// fill inserts n rows, whose values may use the numbers i from 1 to n.
func (d *database) fill(into string, n int, values string, args ...any) {
	d.t.Helper()
	_, err := d.Engine.Exec(d.t.Context(), []engine.Statement{{SQL: fmt.Sprintf(
		"WITH RECURSIVE g(i) AS (SELECT CAST(1 AS BIGINT) UNION ALL SELECT i+1 FROM g WHERE i<%d) INSERT INTO %s SELECT %s FROM g", n, into, fmt.Sprintf(values, args...))}})
	check(d.t, err)
}

// finish adds executions "prefix1" and so on that have finished one after the other.
func (d *database) finish(definition, prefix, status string, n int, from time.Time, apart time.Duration) {
	d.t.Helper()
	d.fill("executions(id,definition_id,version,quorate_listed,quorate_list,quorate_moved,data)", n,
		`'%s'||i,'%s',1,1,'%s',%d+i*%d,'{"context":{},"created_at":1}'`, prefix, definition, status, from.UnixMicro(), apart.Microseconds())
}

func (d *database) wait(definition, prefix string, n int, due int64) {
	d.t.Helper()
	d.fill("quorate_inbox(definition_id,execution_id,slot,due,event)", n, "'%s','%s'||i,0,%d,'{}'", definition, prefix, due)
}

// oldKeys adds the tokens of keys that were sent so long ago.
func (d *database) oldKeys(n int, ago time.Duration) {
	d.t.Helper()
	token, _ := plan.OnceTokens(time.Now().Add(-ago), "")
	d.fill("quorate_sent(token)", n, "'%s'||(i*7919%%1000003)||'0123456789abcdef0123456789'", token) // as long as hashes, and in no order
}

func (d *database) count(table string) int {
	d.t.Helper()
	results, err := d.Engine.Query(d.t.Context(), engine.Linearizable, []engine.Statement{{SQL: "SELECT count(*) AS n FROM " + table}})
	check(d.t, err)
	n, _ := results[0].Row(0)[0].Int()
	return int(n)
}

func (d *database) want(table string, n int) {
	d.t.Helper()
	if got := d.count(table); got != n {
		d.t.Errorf("%d rows in %s, want %d", got, table, n)
	}
}

func (d *database) send(key string) {
	d.t.Helper()
	e := store.Send{DefinitionID: "d", ExecutionID: "x", Event: store.Event{ID: store.NewID(), Kind: "k"}}
	w, err := d.store.PrepareSend(e)
	if key != "" {
		w, err = d.store.PrepareSendOnce(key, e)
	}
	check(d.t, err)
	d.store.Apply(d.t.Context(), []*store.Write{w}, func(_ int, err error) { check(d.t, err) })
}

// retain runs retention until the test ends, and returns what it reports.
func (d *database) retain(definition string, keep time.Duration) <-chan error {
	reports := make(chan error, 1)
	var running sync.WaitGroup
	running.Go(func() {
		r := cleanup.Retention{Definition: definition, Ending: cleanup.Done, Keep: keep}
		r.Run(d.t.Context(), d.tables(), func(err error) {
			select {
			case reports <- err:
			default:
			}
		})
	})
	d.t.Cleanup(running.Wait)
	return reports
}

func (d *database) await(table string, n int) {
	d.t.Helper()
	compat.Await(d.t, fmt.Sprint(n), func() string { return fmt.Sprint(d.count(table)) })
}

func (d *database) look(definitions ...string) cleanup.Report {
	d.t.Helper()
	report, err := cleanup.Look(d.t.Context(), d.tables(), definitions)
	check(d.t, err)
	return report
}

const day = 24 * time.Hour

func TestExpiredRowsGoInSmallTransactionsOfTheirOwn(t *testing.T) {
	testkit.Slow(t)
	onEachEngine(t, func(t *testing.T, d *database) {
		const expired = 12_000
		d.oldKeys(expired, 5*day)
		d.fill("quorate_sent(token)", 2000, "'0000'||i")
		replies := func(n int, at time.Duration) {
			d.fill("quorate_replies(execution_id,call_id,expires,data)", n, "'x','%d/'||i,%d,'{}'", at, time.Now().Add(at).UnixMilli())
		}
		replies(2000, -time.Hour) // all at one time, which a page cannot end behind
		replies(3, time.Hour)
		if d.send("k"); d.largest > 10 {
			t.Errorf("a send has changed %d rows", d.largest)
		}
		if got := d.look().Unswept; got != "replies, tokens of requests, Once keys" {
			t.Errorf("unswept: %q", got)
		}

		var sweepers sync.WaitGroup
		for range 2 {
			sweepers.Go(func() {
				for s := new(cleanup.Sweeper); d.count("quorate_sent")+d.count("quorate_replies") > 8; {
					if err := s.Sweep(t.Context(), d.tables()); err != nil {
						t.Error(err)
						return
					}
				}
			})
		}
		sweepers.Wait()
		if d.largest > 5000 {
			t.Errorf("a transaction has changed %d rows", d.largest)
		}
		d.want("quorate_replies", 3)
		d.send("k")
		d.want("quorate_inbox", 1)
		if got := d.look().Unswept; got != "" {
			t.Errorf("unswept afterwards: %q", got)
		}
	})
}

func TestKeysFromASlowClockGoAtTheNextSweep(t *testing.T) {
	onEachEngine(t, func(t *testing.T, d *database) {
		var s cleanup.Sweeper
		check(t, s.Sweep(t.Context(), d.tables()))
		d.oldKeys(10, 5*day)
		check(t, s.Sweep(t.Context(), d.tables()))
		d.want("quorate_sent", 0)
	})
}

// Where no fleet runs, those who send keep the table of tokens steady.
func TestSendersCleanUpAfterThemselves(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		cluster := rqlitetest.Start(t, rqlitetest.Nodes(1), rqlitetest.InMemoryNetwork(), rqlitetest.LogLimit(0))
		eng, err := client.Open(t.Context(), cluster.URLs(), client.WithDialContext(cluster.DialContext))
		check(t, err)
		t.Cleanup(func() { check(t, eng.Close()) })
		d := newDatabase(t, eng)
		d.oldKeys(20_000, 5*day)
		for minute := range 30 {
			d.send("")
			d.send(fmt.Sprint(minute))
			time.Sleep(time.Minute)
		}
		if own := d.count("quorate_sent WHERE token<'~'"); own < 11 || own > 14 {
			t.Errorf("the tokens of %d minutes are there", own)
		}
		if left := d.count("quorate_sent WHERE token>'~'"); left > 19_000 || left < 10_000 {
			t.Errorf("%d rows of keys are left: a sender does its share, not all", left)
		}
	})
}

func TestRetentionLooksAtItsOwnBacklogOnce(t *testing.T) {
	testkit.Slow(t)
	onEachEngine(t, func(t *testing.T, d *database) {
		const finished, backlog = 1600, 6000
		old := time.Now().Add(-2 * time.Hour)
		d.finish("job", "done-", "DONE", finished/2, old, 0)
		d.finish("job", "child-", "CANCELLED+", finished/2, old, time.Microsecond)
		d.finish("job", "failed-", "FAILED", 1, old, 0)
		d.finish("job", "new-", "DONE", 1, time.Now(), 0)
		d.finish("other", "other-", "DONE", 1, old, 0)
		d.wait("other", "o-", backlog, 0)
		d.wait("job", "j-", backlog, 0)
		d.wait("job", "done-", 2, 0)                                 // behind the backlog
		d.wait("job", "child-", 3, 1)                                // urgent
		d.wait("job", "done-70", 9, time.Now().Add(day).UnixMilli()) // goes with its execution
		d.fill("spawns(parent_id,child_id,root_path,context)", 1, "'done-99','c','p','{}'")
		d.retain("job", time.Hour)
		d.await("executions", 2+3+3)
		d.want("executions WHERE id IN ('done-1','done-2','child-1','child-2','child-3')", 5)
		d.want("quorate_inbox", 2*backlog+5)
		d.want("spawns", 0)
		d.mu.Lock()
		defer d.mu.Unlock()
		if n := d.read["backlog"]; n < backlog || n >= 2*backlog && d.read["expired executions"] == finished {
			t.Errorf("%d due events were read", n)
		}
	})
}

func TestRetentionTakesMoreOnlyToKeepUp(t *testing.T) {
	testkit.Slow(t)
	for name, c := range map[string]struct {
		apart       time.Duration
		least, most float64
	}{"a backlog that shrinks": {time.Second, 0.09, 0.11}, "one that would grow": {12 * time.Millisecond, 0.8, 1}} {
		t.Run(name, func(t *testing.T) {
			inFakeTime(t, func(t *testing.T, d *database) {
				d.each = 10 * time.Millisecond
				d.finish("job", "x", "DONE", 5000, time.Now().Add(-day), c.apart)
				began := time.Now()
				for d.retain("job", time.Hour); d.count("executions") > 0; {
					time.Sleep(time.Second)
				}
				d.mu.Lock()
				defer d.mu.Unlock()
				if share := d.busy.Seconds() / time.Since(began).Seconds(); share < c.least || share > c.most {
					t.Errorf("it has taken %.2f of the time", share)
				}
			})
		})
	}
}

func TestLongHistoriesGoFewAtATime(t *testing.T) {
	inFakeTime(t, func(t *testing.T, d *database) {
		d.fill("executions(id,definition_id,version,quorate_listed,quorate_list,quorate_moved,data)", 10, `'x'||i,'job',2000,2000,'DONE',1000,'{"created_at":1}'`)
		d.fill("processed_events(execution_id,event_id)", 20_000, "'x'||(1+i%%10),i")
		d.retain("job", time.Hour)
		d.await("processed_events", 0)
		d.mu.Lock()
		defer d.mu.Unlock()
		if d.largest > 5000 {
			t.Errorf("a transaction has changed %d rows", d.largest)
		}
	})
}

func TestReportOnRetention(t *testing.T) {
	inFakeTime(t, func(t *testing.T, d *database) {
		want := func(late time.Duration, kept int) {
			t.Helper()
			if got := d.look("job").Definitions[0]; got.Late.Round(time.Hour) != late || got.Kept != kept {
				t.Errorf("%+v, want %v and %d", got, late, kept)
			}
		}
		define := func(ddl string) { check(t, d.Define(t.Context(), []string{ddl})) }
		d.finish("job", "x", "DONE", 1200, time.Now().Add(-50*time.Hour), 0)
		d.wait("job", "x", 1, 0)
		want(0, cleanup.Many+1)

		define(`CREATE TRIGGER kept BEFORE DELETE ON executions WHEN old.id='x7' BEGIN SELECT raise(ABORT,'an invoice refers to it'); END`)
		reports := d.retain("job", day)
		if err := <-reports; !strings.Contains(err.Error(), `"x7"`) {
			t.Error(err)
		}
		time.Sleep(5 * time.Minute)
		d.want("executions", 2)
		want(26*time.Hour, 0)

		// One that stays for its event is not late. It goes when that has, however old it is.
		define(`DROP TRIGGER kept`)
		time.Sleep(5 * time.Minute)
		d.want("executions", 1)
		want(0, 0)
		define(`DELETE FROM quorate_inbox`)
		time.Sleep(2 * time.Minute)
		d.want("executions", 0)
	})
}

func TestReportWhenRetentionHasStopped(t *testing.T) {
	inFakeTime(t, func(t *testing.T, d *database) {
		run := func(keep time.Duration) cleanup.Definition {
			ctx, stop := context.WithTimeout(t.Context(), time.Second)
			defer stop()
			r := cleanup.Retention{Definition: "job", Ending: cleanup.Done, Keep: keep}
			r.Run(ctx, d.tables(), func(err error) { t.Error(err) })
			time.Sleep(3 * day)
			return d.look("job").Definitions[0]
		}
		d.finish("job", "x", "DONE", 7, time.Now(), 0)
		if got := run(day); got.Late.Round(time.Hour) != 2*day || got.Kept != 0 {
			t.Errorf("with nobody at work: %+v", got)
		}
		if got := run(0); !reflect.DeepEqual(got, cleanup.Definition{Kept: 7}) {
			t.Errorf("after a program without retention: %+v", got)
		}
	})
}

func TestReportNamesAnOldSnapshot(t *testing.T) {
	db := compat.Database{Engine: compat.Postgres, Address: pgcluster.NewPrimary(t).URL()} // transactions are counted by the server
	d := newDatabase(t, db.Open(t))
	session := func(sql string) *pgconn.PgConn {
		conn, err := pgconn.Connect(t.Context(), db.Address)
		check(t, err)
		t.Cleanup(func() { conn.Close(context.Background()) })
		_, err = conn.Exec(t.Context(), sql).ReadAll()
		check(t, err)
		return conn
	}
	dump := session("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1")
	if got := d.look().Pinned; got != "" {
		t.Errorf("at once: %s", got)
	}
	session("SET synchronous_commit=off; CREATE TEMP TABLE t(i int); DO $$BEGIN FOR i IN 1..100001 LOOP BEGIN INSERT INTO t VALUES(i); RAISE EXCEPTION ''; EXCEPTION WHEN OTHERS THEN END; END LOOP; END$$")
	if got := d.look().Pinned; !strings.Contains(got, fmt.Sprintf("pid %d has held back vacuum", dump.PID())) {
		t.Errorf("100,000 transactions later: %q", got)
	}
}

func TestReportTellsOfALongReader(t *testing.T) {
	testkit.LongOnly(t)
	path := filepath.Join(t.TempDir(), "test.db")
	d := newDatabase(t, compat.Database{Engine: compat.SQLite, Address: path}.Open(t))
	if got := d.look().Pinned; got != "" {
		t.Errorf("at once: %s", got)
	}
	reader, err := sqlite3.Open(path)
	check(t, err)
	defer reader.Close()
	check(t, reader.Exec("BEGIN; SELECT count(*) FROM trace"))
	for round := range 10 {
		d.fill("trace(execution_id,idx,entry)", 14, "'%d',i,zeroblob(1<<20)", round)
	}
	if got := d.look().Pinned; !strings.Contains(got, "a long reader") {
		t.Errorf("140 MiB later: %q", got)
	}
	check(t, reader.Exec("COMMIT"))
	compat.Await(t, "", func() string { return d.look().Pinned })
}
