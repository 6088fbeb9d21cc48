package sqlite

import (
	"os"

	"golang.org/x/sys/unix"
)

// leastRoom is less than most commits add to the log.
const leastRoom = 32 << 10

// lacksRoom reports whether the disk of a file can be written, but is full for this user.
func lacksRoom(path string) bool {
	var disk unix.Statfs_t
	if unix.Statfs(path, &disk) != nil || disk.Blocks == 0 || disk.Flags&unix.ST_RDONLY != 0 {
		return false
	}
	free := disk.Bavail
	if os.Geteuid() == 0 {
		free = disk.Bfree
	}
	return free <= leastRoom/uint64(max(1, disk.Bsize))
}
