package coordination

import (
	"crypto/rand"
	"encoding/hex"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
)

// Machines that were restored from one snapshot have the same boot id and namespaces, but cannot see each other's
// processes. A missing process therefore proves a death only on the machine where that process ran. To identify that
// machine, each process writes a random mark into a file there.
//
// Each user has one file of marks. A mark's first digits determine its offset in the file, so nothing ever has to be
// removed. If a mark is overwritten or cannot be written, other processes merely wait for the lease to expire.

const (
	markFolder = "/dev/shm" // in memory, so no other machine has it mounted
	markFile   = "quorate-processes-"
	markSize   = 12

	// Any user could have put a symbolic link or a pipe at the file's path.
	markFlags = syscall.O_NOFOLLOW | syscall.O_NONBLOCK
)

// leaveMark returns a new mark, and tries to write it into this user's file in folder. hasMark shows whether it
// succeeded.
func leaveMark(folder string) string {
	random := make([]byte, markSize/2)
	_, _ = rand.Read(random) // it never fails
	mark := hex.EncodeToString(random)
	f, err := os.OpenFile(filepath.Join(folder, markFile+strconv.Itoa(os.Geteuid())), os.O_WRONLY|os.O_CREATE|markFlags, 0o644)
	if err != nil {
		return mark
	}
	defer f.Close()
	var file syscall.Stat_t
	if syscall.Fstat(int(f.Fd()), &file) == nil && int(file.Uid) == os.Geteuid() && file.Nlink == 1 {
		_, _ = f.WriteAt([]byte(mark), placeOf(mark))
	}
	return mark
}

// hasMark reports whether a process of any user has left a mark in a folder.
func hasMark(folder, mark string) bool {
	if len(mark) != markSize {
		return false
	}
	files, _ := filepath.Glob(filepath.Join(folder, markFile+"*"))
	for _, name := range files {
		f, err := os.OpenFile(name, os.O_RDONLY|markFlags, 0)
		if err != nil {
			continue
		}
		found := make([]byte, markSize)
		_, err = f.ReadAt(found, placeOf(mark))
		_ = f.Close()
		if err == nil && string(found) == mark {
			return true
		}
	}
	return false
}

// placeOf returns the offset of a mark in a file of marks.
func placeOf(mark string) int64 {
	n, _ := strconv.ParseUint(mark[:4], 16, 16) // a malformed mark gets the offset 0
	return int64(n) * markSize
}
