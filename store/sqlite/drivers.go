package sqlite

import (
	"errors"
	"io"
	"syscall"

	"github.com/ncruces/go-sqlite3/util/vfsutil"
	"github.com/ncruces/go-sqlite3/vfs"
)

// Drivers built on SQLite's C code take POSIX locks, and a process loses all its POSIX locks on a
// file when it closes any descriptor of that file. Such a driver would go on writing unprotected.
// So every descriptor of a database or of its shared memory is closed through closeSafely.

var errOtherDriver = errors.New("another SQLite driver in this process holds locks on the file; " +
	"open it with github.com/ncruces/go-sqlite3/driver instead, or use two files")

// descriptor is an open file of the operating system. Closing it twice is harmless.
type descriptor interface {
	syscall.Conn
	io.Closer
}

// descriptorsOf returns those of a database file: its own, then that of its shared memory.
func descriptorsOf(f vfs.File) []descriptor {
	db, ok := vfsutil.UnwrapFile[interface {
		vfs.File
		descriptor
	}](f)
	if !ok {
		return nil
	}
	if shm, ok := vfsutil.WrapSharedMemory(f).(descriptor); ok {
		return []descriptor{db, shm}
	}
	return []descriptor{db}
}

// closeFile closes a file on which another driver may hold locks.
func closeFile(f descriptor) error { return closeSafely(f.Close, f) }
