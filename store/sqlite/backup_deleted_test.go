package sqlite

import (
	"bytes"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestBackupHasNothingOfDeletedRows(t *testing.T) {
	onEach(t, func(t *testing.T, e *Engine) {
		// They leave free pages, and free room in pages that stay in use.
		for i := range 30 {
			exec(t, e, put(fmt.Sprint(i, "-alice"), strings.Repeat("alice@example.com ", 1+i*i)), put(fmt.Sprint(i, "-bob"), "bob"))
		}
		exec(t, e, st("DELETE FROM kv WHERE k LIKE '%alice'"))
		path := filepath.Join(t.TempDir(), "copy.db")
		must(t, e.Backup(t.Context(), path))
		content, err := os.ReadFile(path)
		must(t, err)
		if n := bytes.Count(content, []byte("alice")); n > 0 {
			t.Errorf("the copy has a deleted text %d times", n)
		}
		if n := number(t, open(t, path), "SELECT count(*) FROM kv"); n != 30 {
			t.Errorf("the copy has %d rows", n)
		}
	})
}

func TestBackupOfTablesWithAForeignCollationWarns(t *testing.T) {
	path := tempDB(t)
	app, err := sqlite3.Open(path)
	must(t, err)
	must(t, app.CreateCollation("backwards", func(a, b []byte) int { return bytes.Compare(b, a) }))
	must(t, app.Exec(`CREATE TABLE names(name TEXT); CREATE INDEX by_name ON names(name COLLATE backwards); INSERT INTO names VALUES('a'),('b')`))
	must(t, app.Close())
	var log testkit.Buffer
	e := open(t, path, WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
	copied := filepath.Join(t.TempDir(), "copy.db")
	must(t, e.Backup(t.Context(), copied))
	if n := number(t, open(t, copied), "SELECT count(*) FROM names NOT INDEXED"); n != 2 || !strings.Contains(log.String(), "may hold deleted") {
		t.Errorf("the copy has %d rows, and the log %q", n, log.String())
	}
}

func TestBackupBesideTheLogOfAKilledProcessIsRefused(t *testing.T) {
	live := tempDB(t)
	e := openKV(t, live)
	exec(t, e, put("a", 1))
	restored := filepath.Join(t.TempDir(), "fleet.db")
	must(t, e.Backup(t.Context(), restored))
	exec(t, e, put("b", 2))
	log, err := os.ReadFile(live + "-wal")
	must(t, err)
	must(t, os.WriteFile(restored+"-wal", log, 0o600))
	for _, opts := range [][]Option{nil, {WithReadOnly()}} {
		mixed, err := Open(restored, opts...)
		if err == nil {
			must(t, mixed.Close())
			t.Fatal("it was opened")
		}
		wantErr(t, err, errForeignLog)
	}
	must(t, os.Remove(restored+"-wal"))
	if n := number(t, open(t, restored), "SELECT count(*) FROM kv"); n != 1 {
		t.Errorf("the backup has %d", n)
	}
}
