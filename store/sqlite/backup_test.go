package sqlite

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// TestBackupIsOneMomentOfALiveDatabase copies a database while amounts move between its
// rows.
func TestBackupIsOneMomentOfALiveDatabase(t *testing.T) {
	testkit.SlowConcurrent(t)
	onEach(t, func(t *testing.T, e *Engine) {
		filler := strings.Repeat("x", 100_000)
		for i := range 200 { // more than one step
			exec(t, e, put(string(rune('A'+i)), filler))
		}
		exec(t, e, put("from", 1000), put("to", 0))
		ctx, cancel := context.WithCancel(t.Context())
		var wg sync.WaitGroup
		wg.Go(func() {
			for ctx.Err() == nil {
				exec2(t, e, st("UPDATE kv SET v = v - 1 WHERE k = 'from'"), st("UPDATE kv SET v = v + 1 WHERE k = 'to'"))
			}
		})
		path := filepath.Join(t.TempDir(), "copy.db")
		err := e.Backup(t.Context(), path)
		cancel()
		wg.Wait()
		must(t, err)
		info, err := os.Stat(path)
		must(t, err)
		if got := info.Mode().Perm(); got != 0o600 && runtime.GOOS != "windows" { // Windows has no such modes.
			t.Errorf("mode %o", got)
		}
		if entries, _ := os.ReadDir(filepath.Dir(path)); len(entries) != 1 {
			t.Errorf("left %v", entries)
		}
		copied := open(t, path)
		if n := number(t, copied, "SELECT sum(v) FROM kv WHERE k IN ('from', 'to')"); n != 1000 {
			t.Errorf("the sum is %d: not one moment", n)
		}
		if res := query(t, copied, st("PRAGMA integrity_check"))[0].Values[0]; res != engine.Text("ok") {
			t.Errorf("integrity check: %v", res)
		}
		exec(t, copied, put("new", 1))
	})
}

func TestBackupLeavesNothingIfItFails(t *testing.T) {
	e := openKV(t, tempDB(t))
	exec(t, e, put("a", 1))
	dir := t.TempDir()
	there := filepath.Join(dir, "there.db")
	must(t, os.WriteFile(there, []byte("precious"), 0o600))
	err := e.Backup(t.Context(), there)
	if wantErr(t, err, fs.ErrExist, engine.ErrNotApplied); errors.Is(err, engine.ErrUnavailable) {
		t.Errorf("the database is blamed: %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	wantErr(t, e.Backup(ctx, filepath.Join(dir, "new.db")), context.Canceled, engine.ErrNotApplied)
	wantErr(t, e.Backup(t.Context(), filepath.Join(dir, "missing", "new.db")), fs.ErrNotExist, engine.ErrNotApplied)
	if b, _ := os.ReadFile(there); string(b) != "precious" {
		t.Error("a file was replaced")
	}
	if entries, _ := os.ReadDir(dir); len(entries) != 1 {
		t.Errorf("left %v", entries)
	}
	must(t, e.Close())
	wantErr(t, e.Backup(t.Context(), filepath.Join(dir, "new.db")), engine.ErrClosed)
}
