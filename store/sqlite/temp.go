package sqlite

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/util/vfsutil"
	"github.com/ncruces/go-sqlite3/vfs"
)

// Temporary files spill beside the database, since a container may have no other folder.

// tempMemory is how much of a temporary file stays in memory: enough for the statement journals of
// usual commits. With temp_store=MEMORY there would be no limit, and a large index could not be built.
const tempMemory = 4 << 20

// tempBuffers holds empty files in memory. Each large commit has a statement journal, which would otherwise grow anew.
var tempBuffers = sync.Pool{New: func() any { return new(vfsutil.SliceFile) }}

// tempFiles is the file system of one connection. SQLite does not say which database a temporary file
// is for, so only such a one can put it beside that database.
type tempFiles struct {
	vfs.VFSFilename
	c *conn
}

var tempSerial atomic.Int64

// registerFiles makes the file system of a new connection, and returns its name.
func (c *conn) registerFiles() string {
	name := c.e.opts.vfs + "-files-" + strconv.FormatInt(tempSerial.Add(1), 10)
	vfs.Register(name, tempFiles{vfs.Find(c.e.opts.vfs).(vfs.VFSFilename), c})
	return name
}

func (v tempFiles) OpenFilename(name *vfs.Filename, flags vfs.OpenFlag) (vfs.File, vfs.OpenFlag, error) {
	if name == nil {
		return &tempFile{File: tempBuffers.Get().(*vfsutil.SliceFile), of: v}, flags, nil
	}
	return v.VFSFilename.OpenFilename(name, flags)
}

// create makes a file in the first folder that allows it. The database's is preferred, since the
// system's is often small, or counts as a container's memory.
func (v tempFiles) create() (f *os.File, err error) {
	folders := []string{filepath.Dir(v.c.e.target), os.TempDir()}
	if chosen := os.Getenv("SQLITE_TMPDIR"); chosen != "" {
		folders = []string{chosen}
	} else if v.c.e.opts.readOnly {
		slices.Reverse(folders)
	}
	for _, folder := range folders {
		if f, err = os.CreateTemp(folder, ".quorate-temp-*"); err == nil {
			return f, nil
		}
	}
	v.c.call.noTemp = fmt.Errorf("no temporary file can be made in %q, name another folder in SQLITE_TMPDIR: %v", folders, err)
	return nil, err
}

// tempFile holds a statement journal, a sort or an intermediate table.
type tempFile struct {
	vfs.File // in memory; empty once disk is set
	of       tempFiles
	disk     *os.File
	unlinked bool // Windows removes no file that is open
}

func (f *tempFile) WriteAt(p []byte, off int64) (n int, err error) {
	if f.disk == nil && off+int64(len(p)) <= tempMemory {
		return f.File.WriteAt(p, off)
	}
	if f.disk == nil {
		err = f.spill()
	}
	if err == nil {
		n, err = f.disk.WriteAt(p, off)
	}
	if isFull(err) {
		err = vfs.SystemError(err, sqlite3.FULL)
	}
	return n, err
}

// spill moves the file to the disk. If that fails, it is still whole in memory.
func (f *tempFile) spill() (err error) {
	if f.disk, err = f.of.create(); err != nil {
		return err
	}
	f.unlinked = os.Remove(f.disk.Name()) == nil
	if _, err := f.disk.Write(*f.File.(*vfsutil.SliceFile)); err != nil {
		_ = f.closeDisk()
		return err
	}
	f.File = new(vfsutil.SliceFile)
	return nil
}

func (f *tempFile) ReadAt(p []byte, off int64) (int, error) {
	if f.disk == nil {
		return f.File.ReadAt(p, off)
	}
	return f.disk.ReadAt(p, off)
}

func (f *tempFile) Truncate(size int64) error {
	if f.disk == nil {
		return f.File.Truncate(size)
	}
	return f.disk.Truncate(size)
}

func (f *tempFile) Size() (int64, error) {
	if f.disk == nil {
		return f.File.Size()
	}
	return f.disk.Seek(0, io.SeekEnd)
}

func (f *tempFile) Close() error {
	if buffer := f.File.(*vfsutil.SliceFile); cap(*buffer) > 0 {
		f.File = new(vfsutil.SliceFile)
		*buffer = (*buffer)[:0]
		tempBuffers.Put(buffer)
	}
	return f.closeDisk()
}

func (f *tempFile) closeDisk() error {
	disk := f.disk
	if disk == nil {
		return nil
	}
	f.disk = nil
	if !f.unlinked {
		defer os.Remove(disk.Name())
	}
	return disk.Close()
}
