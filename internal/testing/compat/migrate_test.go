//go:build extra

package compat_test

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"sync"
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// quickDatabase is for tests that need many databases.
func quickDatabase(t *testing.T, name string) compat.Database {
	if name == compat.Rqlite && !long {
		return compat.NewDouble(t)
	}
	return compat.NewDatabase(t, name)
}

var long = testkit.Long()

func restore(t *testing.T, f compat.Fixture) compat.Database {
	db := quickDatabase(t, f.Engine)
	f.RestoreInto(t, db)
	return db
}

func firstFixture(t *testing.T, name string) compat.Fixture {
	return libraryFixture(t, firstRelease, name)
}

// catalog describes columns, indexes, triggers, functions, views and versions.
func catalog(t *testing.T, eng engine.Engine) []string {
	queries := []string{
		`SELECT m.name||'.'||p.name||' '||p.type||' '||p."notnull"||' '||p.pk AS line FROM sqlite_master m JOIN pragma_table_info(m.name) p WHERE m.type='table'`,
		`SELECT sql FROM sqlite_master WHERE type<>'table' AND sql IS NOT NULL`,
	}
	if eng.Traits().Dialect == engine.PostgreSQL {
		const here = `=current_schema()::regnamespace`
		queries = []string{
			`SELECT concat_ws(' ',relname||'.'||attname,atttypid::regtype,attnotnull,attcollation) FROM pg_class c JOIN pg_attribute ON attrelid=c.oid WHERE relkind='r' AND attnum>0 AND NOT attisdropped AND relnamespace` + here,
			`SELECT pg_get_indexdef(oid,0,true) FROM pg_class WHERE relkind='i' AND relnamespace` + here,
			`SELECT pg_get_triggerdef(t.oid,true) FROM pg_trigger t JOIN pg_class c ON c.oid=tgrelid WHERE relnamespace` + here,
			`SELECT concat_ws(' ',proname,prosecdef,proacl,replace(prosrc,current_schema(),'SCHEMA')) FROM pg_proc WHERE pronamespace` + here,
			`SELECT pg_get_viewdef(oid) FROM pg_class WHERE relkind='v' AND relnamespace` + here,
		}
	}
	return compat.Texts(t, eng, append(queries, `SELECT 'store '||version AS line FROM quorate_schema`,
		`SELECT component||' '||max(version) AS line FROM quorate_migrations WHERE version>0 GROUP BY component`)...)
}

// content is the catalog and all rows, without the columns that depend on when they were migrated.
func content(t *testing.T, eng engine.Engine) []string {
	list := `SELECT name FROM sqlite_master WHERE type='table'`
	if eng.Traits().Dialect == engine.PostgreSQL {
		list = `SELECT tablename::text FROM pg_tables WHERE schemaname=current_schema()`
	}
	var stmts []engine.Statement
	for _, table := range compat.Texts(t, eng, list) {
		sql := "SELECT * FROM " + table
		if table == "quorate_migrations" {
			sql += " WHERE component NOT LIKE 'store %'" // an identity is random
		}
		stmts = append(stmts, engine.Statement{Name: table, SQL: sql})
	}
	lines := catalog(t, eng)
	for i, rows := range must(eng.Query(t.Context(), engine.Linearizable, stmts))(t) {
		for r := range rows.Len() {
			line := stmts[i].Name
			for c, v := range rows.Row(r) {
				if text, ok := v.Text(); ok {
					line += " " + text
				} else if n, _ := v.Int(); n == 0 || rows.Columns[c] != "quorate_moved" && rows.Columns[c] != "lease_us" {
					line += " " + v.String()
				}
			}
			lines = append(lines, line)
		}
	}
	return lines
}

// write is a transaction that a migration is about to send.
type write struct {
	statements int
	// abortAfter runs n of them and has the database roll back, as it does when a process dies.
	abortAfter func(n int) error
}

// intercepted calls before ahead of each write. An error keeps the write from being sent.
type intercepted struct {
	engine.Engine
	before func(write) error
}

const abort = "DELETE FROM no_such_table"

func (e intercepted) Define(ctx context.Context, ddl []string) error {
	if err := e.before(write{len(ddl), func(n int) error { return e.Engine.Define(ctx, append(ddl[:n:n], abort)) }}); err != nil {
		return err
	}
	return e.Engine.Define(ctx, ddl)
}

func (e intercepted) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if err := e.before(write{len(stmts), func(n int) error {
		_, err := e.Engine.Exec(ctx, append(stmts[:n:n], engine.Statement{SQL: abort}))
		return err
	}}); err != nil {
		return nil, err
	}
	return e.Engine.Exec(ctx, stmts)
}

// expectUpToDate fails the test if a migration finds anything to write.
func expectUpToDate(t *testing.T, eng engine.Engine) {
	t.Helper()
	check(t, store.Migrate(t.Context(), intercepted{eng, func(write) error {
		return &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: errors.New("there should be nothing to write")}
	}}))
}

func expectContent(t *testing.T, eng engine.Engine, want []string) {
	t.Helper()
	if changes := diff(want, content(t, eng)); changes != "" {
		t.Errorf("the database is not as expected:\n%s", changes)
	}
}

func TestDisturbedMigration(t *testing.T) {
	testkit.LongOnly(t)
	t.Parallel()
	compat.EachFixture(t, "library", func(t *testing.T, f compat.Fixture) {
		eng, writes := restore(t, f).Open(t), 0
		check(t, store.Migrate(t.Context(), intercepted{eng, func(write) error { writes++; return nil }}))
		if f.Release == firstRelease && writes < 10 {
			t.Fatalf("only %d writes", writes)
		}
		expectUpToDate(t, eng)
		want := content(t, eng)

		t.Run("together", func(t *testing.T) {
			db := restore(t, f)
			engines := []engine.Engine{db.Open(t), db.Open(t), db.Open(t)}
			var wg sync.WaitGroup
			for _, eng := range engines {
				wg.Go(func() {
					if err := store.Migrate(t.Context(), eng); err != nil {
						t.Error(err)
					}
				})
			}
			wg.Wait()
			expectContent(t, engines[0], want)
		})
		// The engines share the writes among them, unless QUORATE_LONG is set.
		engines := []string{compat.SQLite, compat.Rqlite, compat.Postgres}
		for at := range writes {
			if !long && engines[at%len(engines)] != f.Engine {
				continue
			}
			t.Run(fmt.Sprint("write ", at), func(t *testing.T) { interrupt(t, restore(t, f), at, want) })
		}
	})
}

// interrupt stops a migration within one of its writes, which to the database is a kill. A second
// process must finish it. Then the first turns out to have been merely slow: it must succeed too,
// and leave alone what the second has changed meanwhile.
func interrupt(t *testing.T, db compat.Database, at int, want []string) {
	ctx, second, writes := t.Context(), db.Open(t), 0
	check(t, store.Migrate(ctx, intercepted{db.Open(t), func(w write) error {
		if writes++; writes != at+1 {
			return nil
		}
		for n := 1; n <= w.statements; n++ {
			if long || n == w.statements {
				if err := w.abortAfter(n); !strings.Contains(fmt.Sprint(err), "no_such_table") {
					t.Fatalf("abort after %d statements: %v", n, err)
				}
			}
		}
		check(t, store.Migrate(ctx, second))
		expectContent(t, second, want)
		must(second.Exec(ctx, []engine.Statement{
			{SQL: `UPDATE quorate_ws_runs SET body='{"status":"succeeded"}'`},
			{SQL: `UPDATE quorate_locks SET token='',deadline_us=0`},
			{SQL: `DELETE FROM quorate_ws_documents`},
		}))(t)
		want = content(t, second)
		return nil
	}}))
	if writes <= at {
		t.Fatal("the migration was not interrupted")
	}
	expectContent(t, second, want)
}

func TestSchemaSQLEqualsMigrate(t *testing.T) {
	t.Parallel()
	compat.EachEngine(t, func(t *testing.T, name string) {
		migrated := quickDatabase(t, name).Open(t)
		check(t, store.Migrate(t.Context(), migrated))
		db := compat.NewDatabase(t, name)
		db.Script(t, must(store.SchemaSQL(name))(t))
		scripted := db.Open(t)
		expectUpToDate(t, scripted)
		expectContent(t, scripted, content(t, migrated))
		first, _, _ := strings.Cut(must(store.SchemaSQL(name))(t), ";")
		if err := migrated.Define(t.Context(), []string{first}); !strings.Contains(fmt.Sprint(err), "already exists") {
			t.Errorf("the script on existing tables: %v", err)
		}
	})
}

func TestLongLogIsMigratedInPages(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := restore(t, firstFixture(t, name))
		db.Script(t, `WITH RECURSIVE more(n) AS (SELECT 3 UNION ALL SELECT n+1 FROM more WHERE n<150)
INSERT INTO quorate_ws_events SELECT tenant_id,workspace_id,n,'e-'||n,event_type,ts,clock,token,entry,event FROM quorate_ws_events,more WHERE seq=1`)
		eng, refused := db.Open(t), 0
		check(t, store.Migrate(t.Context(), intercepted{eng, func(w write) error {
			if w.statements > 200 {
				refused++
				return &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrTooLarge}
			}
			return nil
		}}))
		expect(t, "refused pages, converted events", "1 300", refused, len(compat.Texts(t, eng, `SELECT event_id FROM quorate_ws_events WHERE headers LIKE '{"actor":%'`)))
	})
}

func TestDamagedRowStopsMigrationAndLosesNothing(t *testing.T) {
	t.Parallel()
	f := firstFixture(t, compat.SQLite)
	db := restore(t, f)
	db.Script(t, `UPDATE quorate_ws_runs SET body='!'||body WHERE id='r-2'`)
	eng := db.Open(t)
	if err := store.Migrate(t.Context(), eng); !errors.Is(err, store.ErrSchema) || !strings.Contains(err.Error(), `run "r-2" in workspace "shop" of tenant "acme"`) {
		t.Fatal(err)
	}
	db.Script(t, `UPDATE quorate_ws_runs SET body=substr(body,2) WHERE id='r-2'`)
	useWorkspaces(t, eng, f)
}

// 17c8888 added its tables to those of c144bab, but converted nothing.
func TestWorkspacesThatBothReleasesOpened(t *testing.T) {
	t.Parallel()
	for _, name := range []string{compat.SQLite, compat.Postgres} {
		t.Run(name, func(t *testing.T) {
			f := firstFixture(t, name)
			eng := restore(t, f).Open(t)
			ddl := strings.Split(strings.TrimSpace(compat.Recorded(t, "ddl.workspace."+name+".txt")["17c8888"]), "\n")[1:]
			check(t, eng.Define(t.Context(), ddl))
			useWorkspaces(t, eng, f)
		})
	}
}

func TestTablesFurtherDownTheSearchPathAreUpgraded(t *testing.T) {
	t.Parallel()
	f := firstFixture(t, compat.Postgres)
	old := must(url.Parse(restore(t, f).Address))(t).Query().Get("search_path")
	db := compat.NewDatabase(t, compat.Postgres)
	db.Address += "," + old
	eng := db.Open(t)
	useWorkspaces(t, eng, f)
	useCoordination(t, eng, f)
}
