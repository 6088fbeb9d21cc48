//go:build !linux || sqlite3_flock || sqlite3_dotlk

package sqlite

import "io/fs"

// lockedByOtherDriver cannot be found out here.
func lockedByOtherDriver(fs.FileInfo) bool { return false }

func closeSafely(closeAll func() error, _ ...descriptor) error { return closeAll() }
