package compat

import (
	"path/filepath"
	"testing"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

// The engines, as the names of fixtures spell them.
const (
	SQLite   = "sqlite"
	Rqlite   = "rqlite"
	Postgres = "postgres"
)

// Database is a database that lasts as long as a test.
type Database struct {
	Engine  string
	Address string // a path or URL
}

// EachEngine runs a subtest for each engine.
func EachEngine(t *testing.T, test func(t *testing.T, name string)) {
	for _, name := range []string{SQLite, Rqlite, Postgres} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, name)
		})
	}
}

// NewDatabase returns an empty database. For rqlite it is a real node if RQLITED is set,
// and the double otherwise. For PostgreSQL the test is skipped if there is no server.
func NewDatabase(t testing.TB, name string) Database {
	t.Helper()
	switch name {
	case SQLite:
		return Database{name, filepath.Join(t.TempDir(), "test.db")}
	case Postgres:
		db := Database{name, postgrestest.Schema(t)}
		db.Script(t, "DROP VIEW sqlite_master; DROP FUNCTION json_extract,typeof(text),typeof(double precision)")
		return db
	}
	if !testkit.HasRqlited() {
		if Recording() {
			t.Fatal("recording needs a real rqlited")
		}
		return NewDouble(t)
	}
	cluster, err := rqlited.Start(t.Context(), rqlited.Options{Nodes: 1})
	check(t, err)
	t.Cleanup(func() { check(t, cluster.Close()) })
	return Database{name, cluster.URLs()[0]}
}

// NewDouble returns an empty database on the double of rqlite, which starts at once.
func NewDouble(t testing.TB) Database {
	return Database{Rqlite, rqlitetest.Start(t, rqlitetest.Nodes(1), rqlitetest.LogLimit(0)).URLs()[0]}
}

// Open opens an engine of its own, as another process would. It is closed when the test ends.
func (db Database) Open(t testing.TB) engine.Engine {
	t.Helper()
	var eng engine.Engine
	var err error
	switch db.Engine {
	case SQLite:
		eng, err = sqlite.Open(db.Address, sqlite.WithDurability(sqlite.Normal))
	case Rqlite:
		eng, err = client.Open(t.Context(), []string{db.Address})
	default:
		eng, err = postgres.Open(t.Context(), db.Address)
	}
	check(t, err)
	t.Cleanup(func() { check(t, eng.Close()) })
	return eng
}

// Texts runs queries on one snapshot and returns the first column of all their rows.
func Texts(t testing.TB, eng engine.Engine, queries ...string) []string {
	t.Helper()
	var stmts []engine.Statement
	for _, sql := range queries {
		stmts = append(stmts, engine.Statement{SQL: sql})
	}
	results, err := eng.Query(t.Context(), engine.Linearizable, stmts)
	check(t, err)
	var texts []string
	for _, result := range results {
		for i := range result.Len() {
			text, ok := result.Row(i)[0].Text()
			if !ok {
				t.Fatalf("%v is not a text", result.Row(i)[0])
			}
			texts = append(texts, text)
		}
	}
	return texts
}
