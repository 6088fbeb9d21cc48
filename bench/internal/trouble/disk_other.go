//go:build !linux

package trouble

import (
	"context"
	"errors"
	"time"
)

var errNoDisk = errors.New("a disk for SQLite can be mounted only on Linux")

// MountDisk fails on this system.
func (d *Database) MountDisk() error { return errNoDisk }

func (d *Database) fillDisk(context.Context, time.Duration) error { return errNoDisk }
