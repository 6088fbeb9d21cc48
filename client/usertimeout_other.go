//go:build !linux

package client

import (
	"syscall"
	"time"
)

// setUserTimeout does nothing on this platform, so only the attempt timeout detects a broken network path.
func setUserTimeout(syscall.RawConn, time.Duration) error { return nil }
