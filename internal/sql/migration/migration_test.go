package migration_test

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// database opens engines on one database, and shows its tables.
type database struct {
	open   func(t *testing.T) engine.Engine
	schema string // a query that shows the columns and indexes of the tables
}

// engines are the databases that every test runs on.
func engines(t *testing.T, test func(t *testing.T, fresh func(t *testing.T) database)) {
	const sqliteSchema = "SELECT m.name AS name,p.name AS col,p.type AS type,p.\"notnull\" AS nn,p.pk AS pk FROM sqlite_master m JOIN pragma_table_info(m.name) p" +
		" WHERE m.type='table' AND m.name LIKE 'part%' UNION ALL SELECT m.name,m.tbl_name,'index',0,0 FROM sqlite_master m WHERE m.type='index' AND m.name LIKE 'part%' ORDER BY 1,2"
	const postgresSchema = `SELECT c.relname::text AS name,a.attname::text AS col,format_type(a.atttypid,a.atttypmod) AS type,a.attnotnull AS nn,a.attcollation::regcollation::text AS collation FROM pg_class c` +
		` JOIN pg_attribute a ON a.attrelid=c.oid AND a.attnum>0 WHERE pg_table_is_visible(c.oid) AND c.relname LIKE 'part%' AND c.relkind IN ('r','i') ORDER BY 1,2`
	t.Run("sqlite", func(t *testing.T) {
		test(t, func(t *testing.T) database {
			path := filepath.Join(t.TempDir(), "test.db")
			return database{schema: sqliteSchema, open: func(t *testing.T) engine.Engine {
				eng, err := sqlite.Open(path)
				return closing(t, eng, err)
			}}
		})
	})
	t.Run("rqlitetest", func(t *testing.T) {
		test(t, func(t *testing.T) database {
			cluster := rqlitetest.Start(t, rqlitetest.LogLimit(0))
			return database{schema: sqliteSchema, open: func(t *testing.T) engine.Engine {
				eng, err := client.Open(t.Context(), cluster.URLs())
				return closing(t, eng, err)
			}}
		})
	})
	t.Run("postgres", func(t *testing.T) {
		postgrestest.Require(t)
		test(t, func(t *testing.T) database {
			url := postgrestest.Schema(t)
			return database{schema: postgresSchema, open: func(t *testing.T) engine.Engine {
				eng, err := postgres.Open(t.Context(), url)
				return closing(t, eng, err)
			}}
		})
	})
}

func closing(t *testing.T, eng engine.Engine, err error) engine.Engine {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := eng.Close(); err != nil {
			t.Error(err)
		}
	})
	return eng
}

// versions are the statements of each version of a component; the last are the newest.
var versions = [][]string{
	{`CREATE TABLE IF NOT EXISTS part(id TEXT NOT NULL,n BIGINT NOT NULL,PRIMARY KEY(id))`},
	{
		`CREATE TABLE IF NOT EXISTS part(id TEXT NOT NULL,n BIGINT NOT NULL,colour TEXT NOT NULL DEFAULT 'none',PRIMARY KEY(id))`,
		`ALTER TABLE part ADD COLUMN colour TEXT NOT NULL DEFAULT 'none'`,
		`CREATE INDEX IF NOT EXISTS part_colour ON part(colour,id)`,
		`CREATE TABLE IF NOT EXISTS part_log(id TEXT NOT NULL,seq BIGINT NOT NULL,PRIMARY KEY(id,seq))`,
	},
}

func migrate(ctx context.Context, eng engine.Engine, name string, version int, ddl []string) error {
	return migration.Component{Name: name, Version: version, DDL: ddl}.Run(ctx, eng)
}

func run(t *testing.T, eng engine.Engine, version int) {
	t.Helper()
	if err := migrate(t.Context(), eng, "parts", version, versions[version-1]); err != nil {
		t.Fatal(err)
	}
}

func exec(t *testing.T, eng engine.Engine, sql string) {
	t.Helper()
	if _, err := eng.Exec(t.Context(), []engine.Statement{{SQL: sql}}); err != nil {
		t.Fatal(err)
	}
}

func ask(t *testing.T, eng engine.Engine, sql string) string {
	t.Helper()
	res, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: sql}})
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	for i := range res[0].Len() {
		fmt.Fprintln(&b, res[0].Row(i))
	}
	return b.String()
}

func TestAnOlderSchemaBecomesLikeANewOneAndKeepsItsRows(t *testing.T) {
	engines(t, func(t *testing.T, fresh func(t *testing.T) database) {
		db := fresh(t)
		eng := db.open(t)
		run(t, eng, 2)
		want := ask(t, eng, db.schema)
		if !strings.Contains(want, "colour") || !strings.Contains(want, "part_log") {
			t.Fatalf("the new schema is %s", want)
		}
		if eng.Traits().Dialect == engine.PostgreSQL && strings.Count(want, `"\"C\""`) < 4 {
			t.Errorf("texts are not in the order of their bytes: %s", want)
		}
		eng = fresh(t).open(t)
		run(t, eng, 1)
		exec(t, eng, "INSERT INTO part(id,n) VALUES('a',7)")
		run(t, eng, 2)
		if got := ask(t, eng, db.schema); got != want {
			t.Errorf("upgraded:\n%swant\n%s", got, want)
		}
		if got := ask(t, eng, "SELECT id AS id,n AS n,colour AS colour FROM part"); got != "[\"a\" 7 \"none\"]\n" {
			t.Errorf("rows %s", got)
		}
	})
}

func TestManyMayStartAtOnce(t *testing.T) {
	engines(t, func(t *testing.T, fresh func(t *testing.T) database) {
		db := fresh(t)
		var open []engine.Engine
		for range 3 {
			open = append(open, db.open(t))
		}
		var wg sync.WaitGroup
		for i := range 12 {
			wg.Go(func() {
				if err := migrate(t.Context(), open[i%len(open)], "parts", 2, versions[1]); err != nil {
					t.Error(err)
				}
			})
		}
		wg.Wait()
		if got := ask(t, open[0], "SELECT version AS v FROM quorate_migrations WHERE component='parts'"); got != "[2]\n" {
			t.Errorf("on record are %s", got)
		}
	})
}

func TestASchemaOfANewerReleaseIsRefusedAndLeftAlone(t *testing.T) {
	engines(t, func(t *testing.T, fresh func(t *testing.T) database) {
		db := fresh(t)
		eng := db.open(t)
		run(t, eng, 2)
		exec(t, eng, "DROP TABLE part") // the newer release may not need it
		want := ask(t, eng, db.schema)
		if err := migrate(t.Context(), eng, "parts", 1, versions[0]); !errors.Is(err, engine.ErrSchema) {
			t.Errorf("got %v", err)
		}
		if got := ask(t, eng, db.schema); got != want {
			t.Errorf("it made %s", got)
		}
		// Another component's versions are its own.
		if err := migrate(t.Context(), eng, "others", 1, nil); err != nil {
			t.Error(err)
		}
	})
}

func TestADroppedTableIsRefusedByItsName(t *testing.T) {
	engines(t, func(t *testing.T, fresh func(t *testing.T) database) {
		eng := fresh(t).open(t)
		run(t, eng, 2)
		exec(t, eng, "DROP TABLE part_log")
		if err := migrate(t.Context(), eng, "parts", 2, versions[1]); !errors.Is(err, engine.ErrSchema) || !strings.Contains(err.Error(), "part_log") {
			t.Errorf("got %v", err)
		}
	})
}

func TestALostAnswerIsAskedForAgain(t *testing.T) {
	for _, before := range []bool{true, false} {
		eng, err := sqlite.Open(":memory:")
		closing(t, eng, err)
		losses := 2 // So many writes get no answer, before or after they were applied.
		link := &wire.Wire{Engine: eng}
		link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if losses == 0 {
				return send()
			}
			losses--
			if !before {
				_, err := send()
				if err != nil {
					return nil, err
				}
			}
			return nil, &engine.Error{Op: "exec", Outcome: engine.Unknown}
		})
		err = migrate(t.Context(), link, "parts", 2, versions[1])
		if err != nil {
			t.Fatal(err)
		}
		if got := ask(t, eng, "SELECT version AS v FROM quorate_migrations"); got != "[2]\n" {
			t.Errorf("on record are %s", got)
		}
	}
}

func TestAStatementThatIsRefusedIsAnError(t *testing.T) {
	engines(t, func(t *testing.T, fresh func(t *testing.T) database) {
		eng := fresh(t).open(t)
		var refused *engine.StatementError
		if err := migrate(t.Context(), eng, "parts", 1, []string{"CREATE INDEX IF NOT EXISTS i ON nowhere(a)"}); !errors.As(err, &refused) {
			t.Errorf("got %v", err)
		}
	})
}

// SQLite notices such a column only when it runs the statement, not when it compiles it.
func TestAddingAColumnThatAnotherProcessHasJustAdded(t *testing.T) {
	engines(t, func(t *testing.T, fresh func(t *testing.T) database) {
		db := fresh(t)
		slow, quick := db.open(t), db.open(t)
		run(t, slow, 1)
		run(t, quick, 2)
		add := "ALTER TABLE part ADD COLUMN colour TEXT"
		if slow.Traits().Dialect == engine.PostgreSQL {
			add = "ALTER TABLE part ADD COLUMN IF NOT EXISTS colour TEXT"
		}
		if err := slow.Define(t.Context(), []string{add}); err != nil {
			t.Error(err)
		}
	})
}
