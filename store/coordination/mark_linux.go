package coordination

import (
	"crypto/rand"
	"encoding/hex"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
)

// Machines that were restored from one snapshot have the same boot id and namespaces, and none has the
// others' processes. So that a process is missing proves its end only where it has left its mark.
//
// Each user has one file of marks, in which a mark's first digits choose its place. So nothing has to be
// removed. A mark that was overwritten, or could not be written, only makes others wait for the lease.

const (
	markFolder = "/dev/shm" // in memory, so no other machine has it mounted
	markFile   = "quorate-processes-"
	markSize   = 12

	// Anybody may have put a link or a pipe there.
	markFlags = syscall.O_NOFOLLOW | syscall.O_NONBLOCK
)

// leaveMark returns a new mark, which it has tried to write into a folder.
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

func placeOf(mark string) int64 {
	n, _ := strconv.ParseUint(mark[:4], 16, 16) // other text is compared with the first place
	return int64(n) * markSize
}
