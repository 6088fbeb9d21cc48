package sqlite

import (
	"errors"
	"io"
	"os"
)

var errForeignLog = errors.New("the -wal file beside it is that of another database, as when a backup is copied over the file of a process that was killed. " +
	"SQLite would mix the two: move the -wal and -shm files away")

// hasForeignLog reports whether a file that is not in WAL mode has a log with frames. A copy from [Engine.Backup] is not in that mode
// before its first write. SQLite changes the header before it begins a log, and removes the log before it changes the header back.
func hasForeignLog(path string) bool {
	hasLog := func() bool {
		info, err := os.Stat(path + "-wal")
		return err == nil && info.Size() > 0
	}
	if !hasLog() {
		return false
	}
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer closeFile(f)
	// The header's byte 18 is 1 with a rollback journal, and 2 in WAL mode.
	var header [20]byte
	if _, err := io.ReadFull(f, header[:]); err != nil {
		return false
	}
	return header[18] == 1 && hasLog()
}
