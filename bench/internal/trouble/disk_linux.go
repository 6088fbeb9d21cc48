package trouble

import (
	"context"
	"errors"
	"fmt"
	"syscall"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
)

const roomyDisk = "size=1g"

// MountDisk gives the file of SQLite a disk of its own, so that filling it harms nobody else. It comes before the
// file's first use.
func (d *Database) MountDisk() error {
	if err := syscall.Mount("tmpfs", d.dir, "tmpfs", 0, roomyDisk); err != nil {
		return fmt.Errorf(`a disk for SQLite cannot be mounted; run this under "unshare --map-root-user --mount": %w`, err)
	}
	d.unmount = func() error { return syscall.Unmount(d.dir, syscall.MNT_DETACH) }
	return nil
}

// fillDisk shrinks that disk to what it holds, for a while.
func (d *Database) fillDisk(ctx context.Context, length time.Duration) error {
	resize := func(size string) error { return syscall.Mount("", d.dir, "", syscall.MS_REMOUNT, size) }
	var err error
	for range 100 {
		var disk syscall.Statfs_t
		if err = syscall.Statfs(d.dir, &disk); err == nil {
			err = resize(fmt.Sprint("nr_blocks=", disk.Blocks-disk.Bfree))
		}
		if !errors.Is(err, syscall.EINVAL) { // which says that the files have grown meanwhile
			break
		}
	}
	if err != nil {
		return err
	}
	retry.Sleep(ctx, length)
	return resize(roomyDisk)
}
