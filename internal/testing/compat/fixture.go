package compat

import (
	"context"
	"fmt"
	"net/url"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/testing/pgcluster"
)

// A fixture is a SQL dump. Its first line says when it was taken.
const writtenLayout = "-- Written at " + time.RFC3339

// separator ends a statement. A trigger has semicolons within it, but no empty line.
const separator = ";\n\n"

// schemaPlaceholder stands for the name of the PostgreSQL schema that a fixture is restored into.
const schemaPlaceholder = "fixture_schema"

// Fixture is the dump of a database that a release wrote.
type Fixture struct {
	Release, Engine string
	SQL             string
}

// EachFixture runs a subtest for each engine and each release that has recorded this fixture.
func EachFixture(t *testing.T, name string, test func(t *testing.T, f Fixture)) {
	EachEngine(t, func(t *testing.T, engine string) {
		for release, sql := range Recorded(t, name+"."+engine+".sql") {
			t.Run(release, func(t *testing.T) { test(t, Fixture{release, engine, sql}) })
		}
	})
}

// Restore returns a new database with the fixture's content. It skips the test if the clock is
// behind the fixture, whose retries would not be due and whose leases would not have ended.
func (f Fixture) Restore(t testing.TB) Database {
	t.Helper()
	db := NewDatabase(t, f.Engine)
	f.RestoreInto(t, db)
	return db
}

// RestoreInto is Restore for an empty database of the caller's.
func (f Fixture) RestoreInto(t testing.TB, db Database) {
	t.Helper()
	if age := f.Age(t); age < 0 {
		t.Skipf("the clock is %v behind the time at which the fixture was written", -age)
	}
	sql := f.SQL
	if db.Engine == Postgres {
		u, err := url.Parse(db.Address)
		check(t, err)
		sql = strings.ReplaceAll(sql, schemaPlaceholder, u.Query().Get("search_path"))
	}
	db.Script(t, sql)
}

// Age returns how long ago the fixture was written.
func (f Fixture) Age(t testing.TB) time.Duration {
	t.Helper()
	line, _, _ := strings.Cut(f.SQL, "\n")
	written, err := time.Parse(writtenLayout, line)
	check(t, err)
	return time.Since(written)
}

// Script runs SQL statements that each end with a semicolon and an empty line.
func (db Database) Script(t testing.TB, sql string) {
	t.Helper()
	if db.Engine != Postgres {
		eng := db.Open(t)
		check(t, eng.Define(t.Context(), strings.Split(strings.TrimSpace(sql), separator)))
		check(t, eng.Close())
		return
	}
	check(t, db.scriptPostgres(t.Context(), sql))
}

func (db Database) scriptPostgres(ctx context.Context, sql string) error {
	conn, err := pgconn.Connect(ctx, db.Address)
	if err != nil {
		return err
	}
	defer conn.Close(ctx)
	_, err = conn.Exec(ctx, sql).ReadAll()
	return err
}

// RecordFixture records a snapshot of the database. While a program is working on it, that is
// what a crash would leave.
func (db Database) RecordFixture(t testing.TB, name string) {
	t.Helper()
	var dump string
	if db.Engine == Postgres {
		dump = db.dumpPostgres(t)
	} else {
		dump = db.dumpSQLite(t)
	}
	Record(t, name+"."+db.Engine+".sql", time.Now().UTC().Format(writtenLayout)+"\n"+strings.TrimSpace(dump)+"\n")
}

// SchemaOnly returns what pg_dump --schema-only or SQLite's .schema gives.
func (db Database) SchemaOnly(t testing.TB) Fixture {
	written := time.Now().UTC().Format(writtenLayout) + "\n"
	if db.Engine == Postgres {
		return Fixture{Engine: db.Engine, SQL: written + db.dumpPostgres(t, "--schema-only")}
	}
	schema := Texts(t, db.Open(t), `SELECT sql FROM sqlite_master WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite%' ORDER BY rowid`)
	return Fixture{Engine: db.Engine, SQL: written + strings.Join(schema, separator) + separator}
}

func (db Database) dumpSQLite(t testing.TB) string {
	eng := db.Open(t)
	const tables = ` FROM sqlite_master WHERE type='table' AND name NOT LIKE 'sqlite%'`
	queries := []string{"SELECT sql" + tables}
	for _, table := range append(Texts(t, eng, "SELECT name"+tables), "sqlite_sequence") {
		if table == "sqlite_sequence" {
			queries = append(queries, "SELECT 'DELETE FROM sqlite_sequence' AS line")
		}
		columns := Texts(t, eng, `SELECT 'quote("'||name||'")' AS line FROM pragma_table_info('`+table+`')`)
		queries = append(queries, fmt.Sprintf(`SELECT 'INSERT INTO %[1]s VALUES'||group_concat(char(10)||'('||%[2]s||')') AS line FROM %[1]s HAVING count(*)>0`,
			table, strings.Join(columns, "||','||")))
	}
	// Triggers come last, so that restoring fires none.
	queries = append(queries, `SELECT sql FROM sqlite_master WHERE type<>'table' AND sql IS NOT NULL`)
	return strings.Join(Texts(t, eng, queries...), separator) + separator
}

var dumpSettings = regexp.MustCompile(`(?m)^((--|\\|SET |CREATE SCHEMA |SELECT pg_catalog.set_config).*\n+)+`)

// dumpPostgres returns the output of pg_dump, made independent of the schema's name.
func (db Database) dumpPostgres(t testing.TB, flags ...string) string {
	u, err := url.Parse(db.Address)
	check(t, err)
	query := u.Query()
	schema := query.Get("search_path")
	query.Del("search_path")
	u.RawQuery = query.Encode()
	program, err := pgcluster.Program("pg_dump")
	check(t, err)
	args := append(flags, "--no-owner", "--rows-per-insert=100", "--schema", schema, u.String())
	out, err := exec.CommandContext(t.Context(), program, args...).Output()
	check(t, err)
	return strings.ReplaceAll(dumpSettings.ReplaceAllString(string(out), ""), schema, schemaPlaceholder)
}
