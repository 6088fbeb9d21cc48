package sqlite

import (
	"sync/atomic"
	"testing"

	"github.com/ncruces/go-sqlite3/util/vfsutil"
	"github.com/ncruces/go-sqlite3/vfs"
)

// syncCounter is the usual file system. It counts the syncs that macOS would leave in the
// drive's cache, and the others.
type syncCounter struct {
	vfs.VFSFilename
	plain, full atomic.Int64
}

type countedFile struct {
	vfs.File
	in *syncCounter
}

func (v *syncCounter) OpenFilename(name *vfs.Filename, flags vfs.OpenFlag) (vfs.File, vfs.OpenFlag, error) {
	f, flags, err := v.VFSFilename.OpenFilename(name, flags)
	return countedFile{f, v}, flags, err
}

func (f countedFile) SharedMemory() vfs.SharedMemory { return vfsutil.WrapSharedMemory(f.File) }
func (f countedFile) Unwrap() vfs.File               { return f.File }

func (f countedFile) Sync(flags vfs.SyncFlag) error {
	if flags&vfs.SYNC_FULL == vfs.SYNC_FULL {
		f.in.full.Add(1)
	} else {
		f.in.plain.Add(1)
	}
	return f.File.Sync(flags)
}

func TestEverySyncReachesTheDisk(t *testing.T) {
	for _, d := range []Durability{Full, Normal} {
		t.Run(d.String(), func(t *testing.T) {
			syncs := &syncCounter{VFSFilename: vfs.Find("os").(vfs.VFSFilename)}
			vfs.Register("quorate-syncs", files{syncs})
			defer vfs.Unregister("quorate-syncs")
			e := openKV(t, tempDB(t), WithDurability(d), func(o *options) { o.vfs = "quorate-syncs" })
			step := func(name string, wantSync bool, err func() error) {
				before := syncs.full.Load()
				if err := err(); err != nil {
					t.Fatal(name, err)
				}
				if full, plain := syncs.full.Load()-before, syncs.plain.Swap(0); plain > 0 || full > 0 != wantSync {
					t.Errorf("%s: %d full and %d plain syncs", name, full, plain)
				}
			}
			step("commit", d == Full, func() error { exec(t, e, put("a", 1)); return nil })
			step("backup", true, func() error { return e.Backup(t.Context(), tempDB(t)) })
			step("checkpoint", true, e.Close)
		})
	}
}
