//go:build linux && cgo

package drivertest

import (
	"database/sql"
	"errors"
	"log/slog"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	_ "github.com/mattn/go-sqlite3"
	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

const (
	create = `CREATE TABLE IF NOT EXISTS notes(body BLOB)`
	insert = `INSERT INTO notes VALUES(randomblob(5000))`
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func openEngine(t *testing.T, path string) *sqlite.Engine {
	t.Helper()
	e, err := sqlite.Open(path, sqlite.WithLogger(slog.New(slog.DiscardHandler)))
	must(t, err)
	t.Cleanup(func() { e.Close() })
	must(t, e.Define(t.Context(), []string{create}))
	return e
}

func openApp(t *testing.T, path string) *sql.DB {
	t.Helper()
	db, err := sql.Open("sqlite3", path+"?_journal_mode=WAL&_busy_timeout=60000")
	must(t, err)
	t.Cleanup(func() { db.Close() })
	run(t, db, create)
	return db
}

func run(t *testing.T, db *sql.DB, statement string) {
	t.Helper()
	if _, err := db.Exec(statement); err != nil {
		t.Error(err)
	}
}

func wantIntact(t *testing.T, path string, rows int64) {
	t.Helper()
	res, err := openEngine(t, path).Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: `PRAGMA integrity_check`}, {SQL: `SELECT count(*) FROM notes`}})
	must(t, err)
	check, _ := res[0].Values[0].Text()
	if n, _ := res[1].Values[0].Int(); check != "ok" || n != rows {
		t.Errorf("integrity %q, %d of %d rows", check, n, rows)
	}
}

func wantRefused(t *testing.T, path string, opts ...sqlite.Option) {
	t.Helper()
	e, err := sqlite.Open(path, append(opts, sqlite.WithBusyTimeout(time.Second))...)
	if err == nil {
		e.Close()
	}
	if !errors.Is(err, engine.ErrNotApplied) || !strings.Contains(err.Error(), "another SQLite driver") || strings.Contains(err.Error(), "locked for") {
		t.Errorf("Open returned %v, want a refusal without waiting", err)
	}
}

func TestApplicationOpensFirst(t *testing.T) {
	path := filepath.Join(t.TempDir(), "app.db")
	app := openApp(t, path)
	run(t, app, insert)
	wantRefused(t, path)
	wantRefused(t, path, sqlite.WithReadOnly())
	run(t, app, insert)
	must(t, app.Close())
	wantIntact(t, path, 2)
}

func TestApplicationOutlivesTheEngine(t *testing.T) {
	path := filepath.Join(t.TempDir(), "app.db")
	e := openEngine(t, path)
	must(t, e.Ping(t.Context()))
	app := openApp(t, path)
	var writers sync.WaitGroup
	for range 20 {
		writers.Go(func() { run(t, app, insert) })
		writers.Go(func() {
			if _, err := e.Exec(t.Context(), []engine.Statement{{SQL: insert}}); err != nil {
				t.Error(err)
			}
		})
	}
	writers.Wait()
	must(t, e.Close())
	run(t, app, insert)
	wantRefused(t, path)
	run(t, app, insert)
	must(t, app.Close())
	wantIntact(t, path, 42)
}

// A backup opens and closes a connection while the engine runs.
func TestBackupLeavesTheApplicationItsWriteLock(t *testing.T) {
	path := filepath.Join(t.TempDir(), "app.db")
	e := openEngine(t, path)
	app := openApp(t, path)
	rival, err := sqlite3.Open(path)
	must(t, err)
	defer rival.Close()
	tx, err := app.Begin()
	must(t, err)
	_, err = tx.Exec(insert)
	must(t, err)

	must(t, e.Backup(t.Context(), path+".copy"))
	if err := rival.Exec(insert); !errors.Is(err, sqlite3.BUSY) {
		t.Errorf("a write during the application's transaction returned %v, want busy", err)
	}
	must(t, tx.Commit())
	must(t, app.Close())
	wantIntact(t, path, 1)
}
