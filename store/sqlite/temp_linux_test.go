package sqlite

import (
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestTemporaryFilesOnSmallAndReadOnlyMounts(t *testing.T) {
	testkit.Slow(t)
	testkit.WithOwnMounts(t, func() {
		data, small, roomy := t.TempDir(), t.TempDir(), t.TempDir()
		testkit.Mount(t, "tmpfs", data, "tmpfs", 0, "")
		testkit.Mount(t, "tmpfs", small, "tmpfs", 0, "size=1m")
		withoutTempFolder(t)
		path := filepath.Join(data, "q.db")
		sort := func(e *Engine) error {
			_, err := e.Query(t.Context(), engine.Linearizable, []engine.Statement{st(sortKV)})
			return err
		}

		e := openKV(t, path)
		fillKV(t, e)
		t.Setenv("TMPDIR", small)
		if err := sort(e); err != nil {
			t.Error("beside a small temporary folder:", err)
		}
		t.Setenv("SQLITE_TMPDIR", small)
		wantErr(t, sort(e), engine.ErrFull)
		if err := e.Close(); err != nil {
			t.Fatal(err)
		}

		testkit.Mount(t, "", data, "", syscall.MS_REMOUNT|syscall.MS_RDONLY, "")
		withoutTempFolder(t)
		e = open(t, path, WithReadOnly())
		if err := sort(e); err == nil || !strings.Contains(err.Error(), "SQLITE_TMPDIR") {
			t.Error("without any folder:", err)
		}
		t.Setenv("TMPDIR", roomy)
		if err := sort(e); err != nil {
			t.Error("in a read-only folder:", err)
		}
	})
}
