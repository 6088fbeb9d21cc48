package sqlite

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestFileMountedAloneIsRefused(t *testing.T) {
	testkit.WithOwnMounts(t, func() {
		host, inside := t.TempDir(), t.TempDir()
		mount := func(name string) string {
			source, target := filepath.Join(host, name), filepath.Join(inside, name)
			for _, path := range []string{source, target} {
				f, err := os.OpenFile(path, os.O_CREATE, 0o600)
				if err != nil {
					t.Fatal(err)
				}
				f.Close()
			}
			testkit.Mount(t, source, target, "", syscall.MS_BIND, "")
			return target
		}
		alone, link := mount(`my \fleet.db`), tempDB(t)
		if err := os.Symlink(alone, link); err != nil {
			t.Fatal(err)
		}
		for _, path := range []string{alone, link} {
			for _, opt := range []Option{nil, WithReadOnly()} {
				e, err := Open(path, opt)
				if err == nil {
					e.Close()
					t.Fatalf("%s was opened", path)
				}
				wantErr(t, err, engine.ErrUnavailable, engine.ErrNotApplied)
				if !strings.Contains(err.Error(), "mount its folder") {
					t.Errorf("no cure: %v", err)
				}
			}
		}

		// A log that is mounted too outlives the container.
		if err := openKV(t, filepath.Join(host, "all.db")).Close(); err != nil {
			t.Fatal(err)
		}
		together := mount("all.db")
		mount("all.db-wal")
		mount("all.db-shm")
		exec(t, openKV(t, together), put("a", 1))

		folder := t.TempDir()
		testkit.Mount(t, host, folder, "", syscall.MS_BIND, "")
		if n := number(t, open(t, filepath.Join(folder, "all.db")), "SELECT count(*) FROM kv"); n != 1 {
			t.Errorf("%d rows, want 1", n)
		}
		if !isListedAsMount(alone) || isListedAsMount(filepath.Join(folder, "all.db")) {
			t.Error("older kernels would get another answer")
		}
	})
}
