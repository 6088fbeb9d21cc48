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

// Durability is what a commit survives.
type Durability uint8

const (
	// Full durability, the default: an acknowledged commit survives a crash of the
	// process, of the operating system, and a loss of power. Each transaction waits
	// for the disk once (PRAGMA synchronous=FULL). On macOS that includes the drive's
	// cache (PRAGMA fullfsync), which takes much longer than a plain sync there.
	Full Durability = iota

	// Normal durability: an acknowledged commit survives a crash of the process. A
	// crash of the operating system or a loss of power may take back the latest
	// commits, newest first, but never damages the database (PRAGMA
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

// Option changes a default of [Open].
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

// WithDurability sets what a commit survives. The default is [Full].
func WithDurability(d Durability) Option { return func(o *options) { o.durability = d } }

// WithBusyTimeout sets how long an operation waits for a file that another
// connection, in this process or another, keeps locked. After that it fails with
// [engine.ErrUnavailable] and was not applied. Its context may end the wait earlier.
// The default is 5 s.
func WithBusyTimeout(d time.Duration) Option { return func(o *options) { o.busyTimeout = d } }

// WithReaders sets how many connections read at once, at most 64. They are opened
// when first needed, and kept. The default is GOMAXPROCS, but at least 2 and at most
// 4.
func WithReaders(n int) Option { return func(o *options) { o.readers = n } }

// WithMaxResponse sets how many bytes the rows of one call may take in memory. A call
// that yields more fails with [engine.ErrTooLarge] and was not applied. The default is
// 256 MiB.
func WithMaxResponse(bytes int64) Option { return func(o *options) { o.maxResponse = bytes } }

// WithFileMode sets the permissions of a database file that [Open] creates, whatever
// the umask. The default is 0600. A file that exists keeps its own. Its log and
// shared memory always have the permissions of the database. Windows ignores it.
func WithFileMode(mode fs.FileMode) Option { return func(o *options) { o.mode = mode } }

// WithMustExist makes [Open] fail with [fs.ErrNotExist] if there is no file, instead
// of creating one.
func WithMustExist() Option { return func(o *options) { o.mustExist = true } }

// WithReadOnly opens an existing file for reading only. It needs no permission to
// write, works beside processes that write, and changes nothing; writes fail with
// [engine.ErrReadOnly]. While no process writes, no file is created beside the
// database. Only after a crash, when a log is left over, SQLite may need to create
// its shared memory to read it.
func WithReadOnly() Option { return func(o *options) { o.readOnly = true } }

// WithLogger sets where the engine logs what no caller learns: connections it had to
// replace, checkpoints that failed, a log that others keep from shrinking. The default
// is [slog.Default].
func WithLogger(l *slog.Logger) Option { return func(o *options) { o.logger = l } }
