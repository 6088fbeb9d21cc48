package sqlite

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// withoutTempFolder takes the system's temporary folder away.
func withoutTempFolder(t *testing.T) {
	missing := filepath.Join(t.TempDir(), "missing")
	t.Setenv("TMPDIR", missing)
	t.Setenv("TMP", missing)
	t.Setenv("SQLITE_TMPDIR", "")
}

// fillKV writes 20 MB, more than a connection's cache and a temporary file's memory hold.
func fillKV(t *testing.T, e *Engine) {
	exec(t, e, st("INSERT INTO kv SELECT value, printf('%.*c', 100000, 'x')||value FROM generate_series(1, 200)"))
}

const sortKV = "SELECT sum(length(v) > 100000 AND n > 0) FROM (SELECT v, row_number() OVER (ORDER BY v DESC) AS n FROM kv)"

func TestNeedsNoTemporaryFolder(t *testing.T) {
	testkit.Slow(t)
	path, backup := tempDB(t), tempDB(t)
	withoutTempFolder(t)
	e := openKV(t, path)
	fillKV(t, e)
	t.Run("statement journal", func(t *testing.T) {
		exec(t, e, put("small", 1), st("UPDATE kv SET k = k||'a', v = 'y'||v WHERE rowid = 1"))
		exec(t, e, st("DELETE FROM kv WHERE k = 'small'"), st("UPDATE kv SET k = k||'b', v = 'y'||v WHERE rowid <= 60"))
	})
	t.Run("sort", func(t *testing.T) {
		if n := number(t, e, sortKV); n != 200 {
			t.Errorf("%d rows, want 200", n)
		}
	})
	t.Run("read-only sort of a backup", func(t *testing.T) {
		if err := e.Backup(t.Context(), backup); err != nil {
			t.Fatal(err)
		}
		if n := number(t, open(t, backup, WithReadOnly()), "SELECT count(DISTINCT v) FROM kv"); n != 200 {
			t.Errorf("%d rows, want 200", n)
		}
		if left, _ := os.ReadDir(filepath.Dir(backup)); len(left) != 1 {
			t.Errorf("the folder has %v", left)
		}
	})
	t.Run("index", func(t *testing.T) {
		define(t, e, "CREATE INDEX by_v ON kv(v)")
		if n := number(t, e, "SELECT count(*) FROM pragma_integrity_check WHERE integrity_check <> 'ok'"); n != 0 {
			t.Errorf("%d faults", n)
		}
	})
}
