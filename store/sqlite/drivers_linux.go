//go:build !sqlite3_flock && !sqlite3_dotlk

package sqlite

import (
	"bytes"
	"io/fs"
	"os"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

// lockedByOtherDriver reports whether this process holds a POSIX lock on a file, without opening
// it. The engine's own locks are open file description (OFD) locks.
func lockedByOtherDriver(file fs.FileInfo) bool {
	fds, _ := os.ReadDir("/proc/self/fd")
	for _, fd := range fds {
		if is, err := os.Stat("/proc/self/fd/" + fd.Name()); err != nil || !os.SameFile(is, file) {
			continue
		}
		if locks, _ := os.ReadFile("/proc/self/fdinfo/" + fd.Name()); bytes.Contains(locks, []byte(" POSIX ")) {
			return true
		}
	}
	return false
}

// closeSafely calls closeAll, which closes files and must not panic. If another driver holds locks
// on the first of them, the descriptors stay open without locks of their own, and a goroutine closes
// them once that driver is done.
func closeSafely(closeAll func() error, files ...descriptor) error {
	if len(files) == 0 {
		return closeAll()
	}
	var err error
	done := make(chan struct{})
	releaseCaller := sync.OnceFunc(func() { close(done) })
	go func() {
		defer releaseCaller()
		pin(files, nil, func(fds []uintptr) {
			err = closeAll()
			for i, fd := range fds {
				_ = files[i].Close() // in case closeAll failed
				_ = setLock(fd, unix.F_UNLCK, 0, 0)
			}
			for len(fds) > 0 && !shutOutOtherDrivers(fds[0]) {
				releaseCaller()
				for sharedWithOtherDriver(fds[0]) {
					time.Sleep(time.Second)
				}
			}
		})
	}()
	<-done
	return err
}

// pin calls f with the descriptors of files, up to the first that is not open. Package os puts off
// closing them until f returns, and then closes the first one last.
func pin(files []descriptor, fds []uintptr, f func(fds []uintptr)) {
	if len(files) > 0 {
		raw, err := files[0].SyscallConn()
		if err == nil && raw.Control(func(fd uintptr) { pin(files[1:], append(fds, fd), f) }) == nil {
			return
		}
	}
	f(fds)
}

// pendingByte is where SQLite checks, before it locks a database, that no writer is waiting.
const pendingByte = 1 << 30

// shutOutOtherDrivers reports whether fd can be closed. If so, and if fd is open for writing, no
// driver can lock the database between this check and the closing.
func shutOutOtherDrivers(fd uintptr) bool {
	for range 20 {
		if setLock(fd, unix.F_WRLCK, pendingByte, 1) != unix.EAGAIN {
			break
		}
		time.Sleep(time.Millisecond)
	}
	if sharedWithOtherDriver(fd) {
		_ = setLock(fd, unix.F_UNLCK, pendingByte, 1)
		return false
	}
	return true
}

// sharedWithOtherDriver is lockedByOtherDriver for an open file.
func sharedWithOtherDriver(fd uintptr) bool {
	// The kernel names only one of the locks on a file, which often settles it.
	lock := unix.Flock_t{Type: unix.F_WRLCK}
	if unix.FcntlFlock(fd, unix.F_OFD_GETLK, &lock) == nil {
		if lock.Type == unix.F_UNLCK {
			return false
		}
		if int(lock.Pid) == os.Getpid() {
			return true
		}
	}
	file, err := os.Stat("/proc/self/fd/" + strconv.Itoa(int(fd)))
	return err == nil && lockedByOtherDriver(file)
}

// setLock changes an OFD lock without waiting. A length of 0 reaches to the end of the file.
func setLock(fd uintptr, kind int16, start, length int64) error {
	return unix.FcntlFlock(fd, unix.F_OFD_SETLK, &unix.Flock_t{Type: kind, Start: start, Len: length})
}
