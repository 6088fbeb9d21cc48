package sqlite

import (
	"cmp"
	"io/fs"
	"log/slog"
	"runtime"
	"time"

	"github.com/quorate/quorate/internal/base/option"
	"github.com/quorate/quorate/store/engine"
)

// Durability specifies which failures an acknowledged commit survives.
type Durability uint8

const (
	// Full, the default, makes commits survive a process crash, an operating system crash and a
	// power failure. Each transaction waits for one fsync (PRAGMA synchronous=FULL). On macOS, it
	// also flushes the drive's cache (PRAGMA fullfsync), which takes much longer.
	Full Durability = iota

	// Normal makes commits survive a process crash. An operating system crash or a power failure
	// may lose the most recent commits, but never corrupts the database (PRAGMA
	// synchronous=NORMAL).
	Normal
)

// String returns the name of d.
func (d Durability) String() string {
	switch d {
	case Full:
		return "full"
	case Normal:
		return "normal"
	}
	return "invalid"
}

// Option configures an engine in [Open] or [File].
type Option func(*options)

type options struct {
	durability  Durability
	busyTimeout time.Duration
	readers     int
	maxResponse int64
	mode        fs.FileMode
	mustExist   bool
	readOnly    bool
	logger      *slog.Logger
	vfs         string // SQLite's name of the file system
}

// maxReaders bounds WithReaders: each reader is a SQLite of its own with its own
// page cache.
const maxReaders = 64

func newOptions(path string, opts []Option) (options, error) {
	o := options{vfs: filesName}
	option.Apply(&o, opts)
	invalid := func(field, reason string) (options, error) {
		return o, &engine.InvalidError{Field: field, Reason: reason}
	}
	switch {
	case o.durability > Normal:
		return invalid("WithDurability", "is neither Full nor Normal")
	case o.readers > maxReaders:
		return invalid("WithReaders", "is above 64")
	case o.mode&^fs.ModePerm != 0 || o.mode != 0 && o.mode&0o600 != 0o600:
		return invalid("WithFileMode", "is not a set of permissions with which the owner can read and write")
	case o.readOnly && path == inMemory:
		return invalid("WithReadOnly", "needs a file")
	case o.mustExist && path == inMemory:
		return invalid("WithMustExist", "needs a file")
	}
	o.mode = cmp.Or(o.mode, 0o600)
	o.logger = cmp.Or(o.logger, slog.Default())
	return o, cmp.Or(
		option.Default("WithBusyTimeout", &o.busyTimeout, 5*time.Second),
		option.Default("WithReaders", &o.readers, max(2, min(4, runtime.GOMAXPROCS(0)))),
		option.Default("WithMaxResponse", &o.maxResponse, 256<<20),
	)
}

// WithDurability sets which failures an acknowledged commit survives. The default is [Full].
func WithDurability(d Durability) Option { return func(o *options) { o.durability = d } }

// WithBusyTimeout sets how long an operation waits for a file that another
// connection, in this process or another, keeps locked. After that it fails with
// [engine.ErrUnavailable] and was not applied. Its context may end the wait earlier.
// The default is 5 s.
func WithBusyTimeout(d time.Duration) Option { return func(o *options) { o.busyTimeout = d } }

// WithReaders sets the number of read connections, at most 64. They are opened on demand, and stay
// open. The default is GOMAXPROCS, but at least 2 and at most 4.
func WithReaders(n int) Option { return func(o *options) { o.readers = n } }

// WithMaxResponse sets how many bytes the rows of one call may take in memory. A call
// that yields more fails with [engine.ErrTooLarge] and was not applied. The default is
// 256 MiB.
func WithMaxResponse(bytes int64) Option { return func(o *options) { o.maxResponse = bytes } }

// WithFileMode sets the permissions of a database file that [Open] creates, regardless of the
// umask. The default is 0600. An existing file keeps its permissions, and the -wal and -shm files
// always get those of the database. The option has no effect on Windows.
func WithFileMode(mode fs.FileMode) Option { return func(o *options) { o.mode = mode } }

// WithMustExist makes [Open] fail with [fs.ErrNotExist] if there is no file, instead
// of creating one.
func WithMustExist() Option { return func(o *options) { o.mustExist = true } }

// WithReadOnly opens an existing file for reading only, which needs no write permission. Writes
// fail with [engine.ErrReadOnly], but other processes can keep writing. While no process is
// writing, the engine creates no files next to the database. The exception is a log left over from
// a crash, for which SQLite may have to create the -shm file.
func WithReadOnly() Option { return func(o *options) { o.readOnly = true } }

// WithLogger sets the logger for background problems, such as replaced connections, failed
// checkpoints or a write-ahead log that cannot shrink. The default is [slog.Default].
func WithLogger(l *slog.Logger) Option { return func(o *options) { o.logger = l } }
