package sqlite

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/ncruces/go-sqlite3/vfs/memdb"

	failures "github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/store/engine"
)

// inMemory is the path of a database in memory.
const inMemory = ":memory:"

// Engine is a SQLite database. It implements [engine.Transactor] and
// [engine.Notifier]. All its methods are safe for concurrent use.
type Engine struct {
	path   string      // absolute
	target string      // path without symbolic links; the log is beside it
	shared string      // name of the memory that connections share, if in memory
	memory bool        // there is no file
	info   os.FileInfo // of the open file
	opts   options

	writer      writer
	committing  sync.RWMutex // held while COMMIT runs
	readers     readers
	checkpoints checkpoints
	listeners   listeners
	fullness    failures.Fullness

	closing   atomic.Bool
	done      chan struct{} // closed when closing begins
	closeOnce sync.Once
	closeErr  error
}

var _ engine.Engine = (*Engine)(nil)

// memorySerial numbers the databases in memory, so that no two share one.
var memorySerial atomic.Int64

// Open opens the database file at path, and creates it if necessary (see [WithMustExist]). The
// directory must exist. The path ":memory:" creates a private in-memory database, which lasts until
// [Engine.Close].
//
// Open does not modify an existing database. The first write permanently switches the file to WAL
// mode. Open waits for a locked file up to the busy timeout, so several processes can open or
// create the same file concurrently.
//
// An invalid option fails with an [*engine.InvalidError]. Any other error is an [*engine.Error]
// with one of these reasons:
//
//   - [engine.ErrReadOnly] if the file or its directory is not writable.
//   - [engine.ErrProtocol] if the file is not a SQLite database.
//   - [engine.ErrUnavailable] otherwise. For example, the directory is missing, path is a
//     directory, or the file stays locked.
//
// To prevent data loss, Open also fails with ErrUnavailable if it detects one of these mistakes:
//
//   - The file is mounted into a container without its -wal and -shm files. Mount its directory.
//   - The file was restored from a backup, but the old database's -wal file is still next to it.
//   - Another SQLite driver in this process has locked the file.
func Open(path string, opts ...Option) (*Engine, error) {
	o, err := newOptions(path, opts)
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", path, err)
	}
	e := &Engine{path: path, opts: o, done: make(chan struct{})}
	e.writer.slot = make(chan struct{}, 1)
	e.readers.slots = make(chan struct{}, o.readers)
	e.checkpoints.wake = make(chan struct{}, 1)
	e.checkpoints.stopped = make(chan struct{})
	if err := e.open(); err != nil {
		return nil, err
	}
	return e, nil
}

// File returns a source that opens the database file at path with [Open]. Pass it to actor.Open,
// fleet.Open or store.Open.
func File(path string, opts ...Option) engine.Source {
	return func(context.Context) (engine.Engine, error) {
		e, err := Open(path, opts...)
		if err != nil {
			return nil, err // not a nil *Engine in an interface
		}
		return e, nil
	}
}

func (e *Engine) open() error {
	if err := e.locate(); err != nil {
		fail := &engine.Error{Op: "connect", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: fmt.Errorf("open %s: %w", e.path, err)}
		if errors.Is(err, fs.ErrPermission) {
			fail.Reason = engine.ErrReadOnly
		}
		return fail
	}
	ctx := context.Background()
	r := writerRole
	if e.opts.readOnly {
		r = readerRole
	}
	c, err := e.openConn(ctx, r)
	if err != nil {
		if e.memory {
			memdb.Delete(e.shared)
		}
		return e.openFailed(ctx, "connect", err)
	}
	if e.opts.readOnly {
		e.readers.idle = append(e.readers.idle, c)
	} else {
		e.writer.conn = c
	}
	if e.memory || e.opts.readOnly {
		close(e.checkpoints.stopped)
	} else {
		go e.checkpointer()
	}
	return nil
}

// locate finds the file that the path names, and creates it if there is none.
func (e *Engine) locate() error {
	if e.path == inMemory {
		e.memory = true
		e.shared = "quorate-" + strconv.FormatInt(memorySerial.Add(1), 10)
		memdb.Create(e.shared, nil) // stays until Delete, even without connections
		return nil
	}
	switch {
	case e.path == "":
		return errors.New("the path is empty")
	case strings.HasPrefix(e.path, "file:"):
		return errors.New("a URI is not supported, give the path of a file or \":memory:\"")
	case strings.ContainsRune(e.path, 0):
		return errors.New("the path contains a NUL character")
	}
	// Connections are opened later too, when the working folder may have changed.
	abs, err := filepath.Abs(e.path)
	if err != nil {
		return err
	}
	e.path = abs
	info, err := os.Stat(abs)
	switch {
	case errors.Is(err, fs.ErrNotExist) && !e.opts.mustExist && !e.opts.readOnly:
		err = createFile(abs, e.opts.mode)
	case err != nil:
	case info.IsDir():
		err = errors.New("the path is a folder")
	case !info.Mode().IsRegular():
		err = errors.New("the path is not a regular file")
	case lockedByOtherDriver(info):
		err = errOtherDriver
	}
	if err != nil {
		return err
	}
	if e.target, err = filepath.EvalSymlinks(abs); err != nil {
		return err
	}
	if isMount(e.target) && !(isMount(e.target+"-wal") && isMount(e.target+"-shm")) {
		return errMountedAlone
	}
	if hasForeignLog(e.target) {
		return errForeignLog
	}
	return nil
}

var errMountedAlone = errors.New("the file is mounted alone, but the latest commits are in a file beside it, " +
	"which the container neither shares nor keeps: mount its folder instead")

// fileURI names a file for SQLite. Separators are escaped too, so that the file system gets the
// path as it is. From the usual file:///C:/x the library would take /C:/x, which Windows refuses.
func fileURI(path, fileSystem string) string {
	return "file:" + url.PathEscape(path) + "?vfs=" + fileSystem
}

// createFile creates an empty file with the given permissions, which SQLite takes for
// an empty database. Another process may be faster.
func createFile(path string, mode fs.FileMode) error {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return errors.Join(f.Chmod(mode), closeFile(f)) // whatever the umask has taken away
}

// openFailed builds the error of a connection that could not be opened.
func (e *Engine) openFailed(ctx context.Context, op string, err error) *engine.Error {
	switch {
	case ctx.Err() != nil:
		return ended(op, ctx)
	case e.closing.Load():
		return closed(op)
	case isBusy(err):
		return e.busy(op, e.opts.busyTimeout)
	}
	if p, ok := errors.AsType[*errPanic](err); ok {
		return panicked(op, engine.NotApplied, p.value)
	}
	fail := failure(op, -1, err)
	if fail.Reason == nil {
		fail.Reason = engine.ErrUnavailable
	}
	fail.Err = fmt.Errorf("open %s: %w", e.path, err)
	return fail
}

// retire closes a connection whose state is in doubt. The next call opens another one.
func (e *Engine) retire(c *conn, what string, cause *engine.Error) {
	attrs := []any{"path", e.path, "connection", what}
	if cause != nil {
		attrs = append(attrs, "cause", cause)
	}
	if err := c.close(); err != nil {
		attrs = append(attrs, "close", err)
	}
	e.opts.logger.Warn("sqlite: connection replaced", attrs...)
}

// usable returns an error if the engine is closed or ctx has ended.
func (e *Engine) usable(op string, ctx context.Context) error {
	switch {
	case e.closing.Load():
		return closed(op)
	case ctx.Err() != nil:
		return ended(op, ctx)
	}
	return nil
}

// acquire takes a place in slot, under ctx. Waiting callers get one in order.
func (e *Engine) acquire(ctx context.Context, op string, slot chan struct{}) error {
	if err := e.usable(op, ctx); err != nil {
		return err
	}
	select {
	case slot <- struct{}{}:
	default:
		select {
		case slot <- struct{}{}:
		case <-ctx.Done():
			return ended(op, ctx)
		case <-e.done:
			return closed(op)
		}
	}
	if err := e.usable(op, ctx); err != nil {
		<-slot
		return err
	}
	return nil
}

// Traits returns the engine's capabilities and limits, which the store uses to size its batches.
// The engine has one writer, and the number of readers set by [WithReaders].
func (e *Engine) Traits() engine.Traits {
	return engine.Traits{
		Name:             "sqlite",
		MaxParams:        32766,
		RowsPerStatement: 1,
		Counts:           true,
		MaxBatchBytes:    maxBatchBytes,
		Writers:          1,
		Readers:          e.opts.readers,
	}
}

const maxBatchBytes = 4 << 20

// Close interrupts running calls, which fail with [engine.ErrClosed], and waits for them. A COMMIT
// that has started is completed, and an open interactive transaction is rolled back. Close then
// copies the write-ahead log into the database file, unless another process is using it, and closes
// the file. An in-memory database is discarded. It is safe to call Close more than once.
func (e *Engine) Close() error {
	e.closeOnce.Do(func() {
		e.closing.Store(true)
		close(e.done)
		<-e.checkpoints.stopped
		// The slots are not given back.
		for range e.opts.readers {
			e.readers.slots <- struct{}{}
		}
		e.writer.mu.Lock()
		open := e.writer.open
		e.writer.mu.Unlock()
		if open != nil {
			open.abort()
		}
		e.writer.slot <- struct{}{}
		e.listeners.pacer.Flush()
		for _, c := range e.readers.idle {
			_ = c.close()
		}
		e.readers.idle = nil
		if c := e.writer.conn; c != nil {
			// The last connection to a file checkpoints it and removes the log.
			if err := c.close(); err != nil {
				e.closeErr = &engine.Error{Op: "close", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: err}
			}
			e.writer.conn = nil
		}
		if e.memory {
			memdb.Delete(e.shared)
		}
	})
	return e.closeErr
}
