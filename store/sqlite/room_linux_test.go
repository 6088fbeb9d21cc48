package sqlite

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// On a full disk the workers cannot even store that it is full.
func TestAReaderSeesThatTheDiskIsFull(t *testing.T) {
	testkit.WithOwnMounts(t, func() {
		dir := t.TempDir()
		testkit.Mount(t, "tmpfs", dir, "tmpfs", 0, "size=1m")
		path, ballast := filepath.Join(dir, "q.db"), filepath.Join(dir, "ballast")
		openKV(t, path)
		reader, err := Open(path, WithReadOnly())
		if err != nil {
			t.Fatal(err)
		}
		defer reader.Close()
		if os.WriteFile(ballast, make([]byte, 1<<20), 0o600) == nil {
			t.Fatal("the disk has room")
		}
		wantErr(t, reader.Trouble(), engine.ErrFull)
		if err := os.Remove(ballast); err != nil {
			t.Fatal(err)
		}
		if why := reader.Trouble(); why != nil {
			t.Errorf("with room: %v", why)
		}
	})
}
