//go:build unix

package sqlite

import (
	"errors"
	"io/fs"
	"os"
	"syscall"

	"golang.org/x/sys/unix"
)

// leadsTo reports whether path leads to the file that info describes. It is os.SameFile
// with less to allocate, since every commit asks.
func leadsTo(path string, info os.FileInfo) (bool, error) {
	want, ok := info.Sys().(*syscall.Stat_t)
	if !ok {
		return false, errors.ErrUnsupported
	}
	var is unix.Stat_t
	err := unix.Stat(path, &is)
	for err == unix.EINTR {
		err = unix.Stat(path, &is)
	}
	return uint64(is.Dev) == uint64(want.Dev) && uint64(is.Ino) == uint64(want.Ino), err
}

// shareMode gives the file at path the permissions and the group of the database, and
// the owner too where we may. It creates the file if there is none, closed to others
// until that is done. What it cannot change, it leaves: SQLite then says what is wrong.
func shareMode(path, db string) {
	want, err := os.Stat(db)
	if err != nil {
		return
	}
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		if is, err := os.Lstat(path); err != nil || !is.Mode().IsRegular() || is.Mode().Perm() == want.Mode().Perm() {
			return
		}
		f, err = os.OpenFile(path, os.O_RDONLY|syscall.O_NOFOLLOW, 0)
	}
	if err != nil {
		return
	}
	if owner, ok := want.Sys().(*syscall.Stat_t); ok {
		if f.Chown(int(owner.Uid), int(owner.Gid)) != nil {
			_ = f.Chown(-1, int(owner.Gid))
		}
	}
	_ = f.Chmod(want.Mode().Perm())
	_ = closeFile(f)
}
