package sqlite

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"time"
)

// snapshot is the state of a database file that no process uses. A file in WAL mode
// cannot be read under locks without files beside it. So if it is opened for reading only
// and there is no log, it is read without locks, and each read counts only if nothing has
// changed when it is over.
type snapshot struct{ info os.FileInfo }

// clockTick is more than the times of files are apart.
const clockTick = 20 * time.Millisecond

// atRest returns the state of the file at path, or nil if it is in use or not in WAL mode.
func atRest(path string) *snapshot {
	f, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer closeFile(f)
	// The header's bytes 18 and 19 are 2 in WAL mode.
	var header [20]byte
	info, err := f.Stat()
	if _, rerr := io.ReadFull(f, header[:]); err != nil || rerr != nil || header[18] != 2 {
		return nil
	}
	// Within one tick of the file system's clock, a second change would not show.
	if age := time.Since(info.ModTime()); age >= 0 && age < clockTick {
		time.Sleep(clockTick - age)
	}
	if s := (&snapshot{info}); s.still(path) {
		return s
	}
	return nil
}

// still reports whether nobody has used the file since.
func (s *snapshot) still(path string) bool {
	// A process that writes creates the log first and removes it last.
	info, err := os.Stat(path)
	if err != nil {
		return false
	}
	unchanged := os.SameFile(info, s.info) && info.Size() == s.info.Size() && info.ModTime().Equal(s.info.ModTime())
	if !unchanged {
		return false
	}
	_, err = os.Stat(path + "-wal")
	return errors.Is(err, fs.ErrNotExist)
}
