//go:build extra

package transfer

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func exec(t testing.TB, eng engine.Engine, sql string, args ...any) {
	t.Helper()
	_, err := eng.Exec(t.Context(), []engine.Statement{testkit.Statement(sql, args...)})
	must(t, err)
}

func newEngine(t *testing.T, name string) engine.Engine { return compat.NewDatabase(t, name).Open(t) }

// borrowed is an engine that stays open.
type borrowed struct{ engine.Engine }

func (borrowed) Close() error                                  { return nil }
func (b borrowed) open(context.Context) (engine.Engine, error) { return b, nil }

func run(t *testing.T, from, to engine.Engine) (Report, error) {
	return Copy(t.Context(), borrowed{from}.open, borrowed{to}.open, func(string, string, int64, int64) {})
}

const insertEvent = `INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('d','x',?)`

// small returns a SQLite database with rows of another service, which the target's triggers would change.
func small(t *testing.T) engine.Engine {
	eng := newEngine(t, compat.SQLite)
	_, err := store.New(t.Context(), eng)
	must(t, err)
	exec(t, eng, `INSERT INTO executions(id,definition_id,version,data) VALUES('x','d',1,'{"status":"FAILED","error":"try 3"}')`)
	exec(t, eng, insertEvent, `{"id":"waiting","kind":"k"}`)
	exec(t, eng, insertEvent, `{"id":"handled","kind":"k","data":{}}`)
	exec(t, eng, `DELETE FROM quorate_inbox WHERE seq=2`)
	return eng
}

// dump prints all of a SQLite database without the code under test.
func dump(t *testing.T, eng engine.Engine) []string {
	t.Helper()
	lines := []string{strings.Join(compat.Texts(t, eng, `SELECT sql FROM sqlite_master WHERE type='trigger' ORDER BY rowid`), ";")}
	for _, name := range compat.Texts(t, eng, `SELECT name FROM sqlite_master WHERE type='table' AND name<>'quorate_migrations'`) {
		results, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: `SELECT * FROM ` + name}})
		must(t, err)
		for i := range results[0].Len() {
			lines = append(lines, fmt.Sprint(name, results[0].Row(i)))
		}
	}
	slices.Sort(lines)
	return lines
}

func wantDump(t *testing.T, eng engine.Engine, want []string) {
	t.Helper()
	if got := dump(t, eng); !slices.Equal(got, want) {
		t.Errorf("\n got %.200q\nwant %.200q", got, want)
	}
}

// fill puts awkward values into every column of every table, and returns the number of tables.
func fill(t *testing.T, eng engine.Engine) int {
	must(t, store.Migrate(t.Context(), eng))
	tables := compat.Texts(t, eng, `SELECT name FROM sqlite_master WHERE type='table' AND name NOT IN ('sqlite_sequence','quorate_schema','quorate_migrations','quorate_lost')`)
	for _, name := range tables {
		for i, text := range []string{"", "x'00'", "é\U0001F600 \"?\\\r\n"} {
			var args []any
			for k, kind := range compat.Texts(t, eng, `SELECT type FROM pragma_table_info('`+name+`')`) {
				n := 1<<53 + 1 + int64(100*i+k)
				args = append(args, map[string]any{"TEXT": text, "INTEGER": n, "BIGINT": n, "REAL": 1766e6 + float64(i)/3}[kind])
			}
			exec(t, eng, `INSERT INTO `+name+` VALUES(?`+strings.Repeat(",?", len(args)-1)+`)`, args...)
		}
	}
	exec(t, eng, `UPDATE sqlite_sequence SET seq=seq+1000`)
	return len(tables)
}

func TestThereAndBack(t *testing.T) {
	source := small(t)
	tables := fill(t, source)
	want := dump(t, source)
	for name, open := range map[string]func(*testing.T) engine.Engine{
		"rqlite":   func(t *testing.T) engine.Engine { return newEngine(t, compat.Rqlite) },
		"postgres": func(t *testing.T) engine.Engine { return newEngine(t, compat.Postgres) },
		"lost answers": func(t *testing.T) engine.Engine {
			c := rqlitetest.Start(t, rqlitetest.Nodes(1), rqlitetest.LogLimit(0))
			var writes atomic.Int64
			fault := c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute, If: func(*rqlitetest.Request) bool { return writes.Add(1)%5 == 0 }}, rqlitetest.ResetApplied())
			t.Cleanup(func() {
				if fault.Hits() < 5 {
					t.Errorf("only %d answers were lost", fault.Hits())
				}
			})
			return compat.Database{Engine: compat.Rqlite, Address: c.URLs()[0]}.Open(t)
		},
	} {
		t.Run(name, func(t *testing.T) {
			there, back := open(t), newEngine(t, compat.SQLite)
			for _, way := range [][2]engine.Engine{{source, there}, {there, back}} {
				if report, err := run(t, way[0], way[1]); err != nil || len(report.Rows) != tables || report.LeftOut != nil {
					t.Fatalf("%+v, %v; want %d tables", report, err, tables)
				}
			}
			wantDump(t, back, want)
		})
	}
	wantDump(t, source, want)
}

func TestDatabasesOfReleases(t *testing.T) {
	compat.EachFixture(t, "library", func(t *testing.T, f compat.Fixture) {
		testkit.LongOnly(t)
		source, target := f.Restore(t).Open(t), newEngine(t, compat.SQLite)
		const schemaVersion = `SELECT CAST(version AS TEXT) AS n FROM quorate_schema`
		current := newEngine(t, compat.SQLite)
		must(t, store.Migrate(t.Context(), current))
		hasTodaysSchema := slices.Equal(compat.Texts(t, source, schemaVersion), compat.Texts(t, current, schemaVersion))
		if !hasTodaysSchema {
			_, err := run(t, source, target)
			testkit.WantErr(t, err, store.ErrSchema)
			must(t, store.Migrate(t.Context(), source))
		}
		report, err := run(t, source, target)
		if err != nil || report.Rows["executions"] == 0 || report.Rows["quorate_ws_documents"] == 0 {
			t.Errorf("%+v, %v", report, err)
		}
		t.Log("left out:", report.LeftOut)
	})
}

// The target's triggers work again, know what the source had received, and reuse no number.
func TestSendingContinues(t *testing.T) {
	testkit.Slow(t)
	compat.EachEngine(t, func(t *testing.T, name string) {
		target := newEngine(t, name)
		_, err := run(t, small(t), target)
		must(t, err)
		exec(t, target, insertEvent, `{"id":"new","kind":"k"}`)
		exec(t, target, insertEvent, `{"id":"handled","kind":"k","data":{}}`)
		if got := compat.Texts(t, target, `SELECT CAST(seq AS TEXT) AS n FROM quorate_inbox ORDER BY seq`); !slices.Equal(got, []string{"1", "3"}) {
			t.Errorf("the inbox has the events %v", got)
		}
	})
}

func TestJournalsOfWorkflows(t *testing.T) {
	testkit.Slow(t)
	compat.EachEngine(t, func(t *testing.T, name string) {
		source, target := small(t), newEngine(t, name)
		exec(t, source, `INSERT INTO quorate_journal(execution_id,place,data) VALUES('x',0,'input'),('x',1,'step')`)
		_, err := run(t, source, target)
		must(t, err)
		const journal = `SELECT data FROM quorate_journal ORDER BY place`
		copied := compat.Texts(t, target, journal)
		exec(t, target, `DELETE FROM executions`)
		if left := compat.Texts(t, target, journal); !slices.Equal(copied, []string{"input", "step"}) || len(left) != 0 {
			t.Errorf("copied: %v; left after a delete: %v", copied, left)
		}
	})
}

// mortal is a target that stops for good after some writes, also within a list of DDL.
type mortal struct {
	engine.Engine
	left int
}

var errKilled = &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: errors.New("killed")}

func (m *mortal) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if m.left--; m.left < 0 {
		return nil, errKilled
	}
	return m.Engine.Exec(ctx, stmts)
}

func (m *mortal) Define(ctx context.Context, ddl []string) error {
	for _, sql := range ddl {
		if m.left--; m.left < 0 {
			return errKilled
		}
		if err := m.Engine.Define(ctx, []string{sql}); err != nil {
			return err
		}
	}
	return nil
}

// Each run gets one write further than the one before.
func TestResumesAfterAnyWrite(t *testing.T) {
	testkit.Slow(t)
	source, target := small(t), newEngine(t, compat.SQLite)
	must(t, store.Migrate(t.Context(), target))
	for writes := 1; ; writes++ {
		_, err := run(t, source, &mortal{target, writes})
		if err == nil && writes > 10 {
			break
		}
		if !errors.Is(err, errKilled) {
			t.Fatalf("after %d writes: %v", writes, err)
		}
		_, err = store.New(t.Context(), target)
		testkit.WantErr(t, err, store.ErrSchema)
	}
	if report, err := run(t, source, &mortal{target, 0}); err != nil || report.Written != 0 {
		t.Errorf("a finished copy, once more: %+v, %v", report, err)
	}
	wantDump(t, target, dump(t, source))

	exec(t, target, `UPDATE quorate_inbox SET attempts=1`)
	_, err := run(t, source, &mortal{target, 0})
	testkit.WantErr(t, err, ErrOtherData)
}

func TestChangesDuringTheCopy(t *testing.T) {
	for side, want := range [][]error{{ErrLive, ErrOtherData}, {ErrDiffers, ErrDiffers}} {
		sides := []engine.Engine{small(t), newEngine(t, compat.SQLite)}
		_, err := Copy(t.Context(), borrowed{sides[0]}.open, borrowed{sides[1]}.open, func(step, table string, _, _ int64) {
			if step == "copying" && table == "quorate_inbox" {
				exec(t, sides[side], `UPDATE quorate_inbox SET error=''`)
			}
		})
		testkit.WantErr(t, err, want[0])
		_, err = run(t, sides[0], sides[1])
		testkit.WantErr(t, err, want[1])
	}
}

func TestValuesThatWouldChange(t *testing.T) {
	testkit.Slow(t)
	for _, c := range []struct{ from, to, values, want string }{
		{compat.SQLite, compat.SQLite, `'x',1,CAST(x'e9' AS TEXT)`, "UTF-8"},
		{compat.Rqlite, compat.SQLite, `'x',1,CAST(x'e9' AS TEXT)`, "UTF-8"},
		{compat.SQLite, compat.SQLite, `'x','one','{}'`, "no valid integer"},
		{compat.SQLite, compat.Postgres, `'x',1,char(0)`, "NUL"},
	} {
		t.Run(c.from+" "+c.want, func(t *testing.T) {
			source, target := newEngine(t, c.from), newEngine(t, c.to)
			_, err := store.New(t.Context(), source)
			must(t, err)
			exec(t, source, `INSERT INTO trace(execution_id,idx,entry) VALUES(`+c.values+`)`)
			if _, err := run(t, source, target); !errors.Is(err, ErrValue) || !strings.Contains(err.Error(), `trace ["x"`) || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%v, want the row and %q", err, c.want)
			}
			exec(t, source, `UPDATE trace SET idx=1,entry='{}'`)
			_, err = run(t, source, target)
			must(t, err)
		})
	}
}

func TestOtherSchemas(t *testing.T) {
	source, target := small(t), newEngine(t, compat.SQLite)
	must(t, store.Migrate(t.Context(), source))
	exec(t, source, `UPDATE quorate_migrations SET version=version-100`)
	_, err := run(t, source, target)
	testkit.WantErr(t, err, store.ErrSchema)
	exec(t, source, `UPDATE quorate_migrations SET version=version+100`)
	must(t, source.Define(t.Context(), []string{`CREATE TABLE customers(id)`, `ALTER TABLE executions ADD COLUMN tenant TEXT`}))
	if report, err := run(t, source, target); err != nil || !slices.Equal(report.LeftOut, []string{"customers", "executions.tenant"}) {
		t.Errorf("%+v, %v", report, err)
	}
}

func TestBatchesAreBoundedInBytes(t *testing.T) {
	db := database{small(t), "source"}
	for i, size := range []int{batchBytes / 3, batchBytes / 3, batchBytes + 1, 1} {
		exec(t, db, `INSERT INTO trace(execution_id,idx,entry) VALUES('x',?,?)`, i, strings.Repeat("a", size))
	}
	tables, err := db.catalog(t.Context(), visible)
	must(t, err)
	var batches []int
	must(t, db.scan(t.Context(), tables["trace"], nil, func(rows []row) error {
		batches = append(batches, len(rows))
		return nil
	}))
	if !slices.Equal(batches, []int{2, 1, 1}) {
		t.Errorf("batches of %v rows", batches)
	}
}

func FuzzPosition(f *testing.F) {
	for _, seed := range []string{`["a\u0000","9007199254740993"]`, `["a","b"]`, `["a"]`, `null`, ``} {
		f.Add(seed)
	}
	trace := table{name: "trace", columns: []column{{"id", engine.KindText}, {"idx", engine.KindInt}}, keys: 2}
	f.Fuzz(func(t *testing.T, text string) {
		j := &journal{positions: map[string]string{"trace": text}}
		if key, err := j.position(trace); err == nil {
			j.positions["trace"] = row(j.advance(trace, key).Args).text(2)
			if again, err := j.position(trace); err != nil || !slices.Equal(again, key) {
				t.Errorf("%v came back as %v, %v", key, again, err)
			}
		}
	})
}
