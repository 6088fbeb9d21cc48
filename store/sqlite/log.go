package sqlite

import (
	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/vfs"
)

// logFile is the write-ahead log of one connection. SQLite writes each page with two system calls;
// during COMMIT, a logFile joins them into a few large ones.
//
// That is safe only with synchronous=FULL, where SQLite syncs a transaction's frames before it shows
// them to other connections. Buffering ends at that sync, since padding may follow it.
type logFile struct {
	*file
	buffering bool
	pending   []byte
	offset    int64 // of pending
}

// maxPending is the size of the writes, about.
const maxPending = 128 << 10

// logHeaderSize is what SQLite writes and syncs before the frames, when the log starts over.
const logHeaderSize = 32

// bufferLog begins to buffer the log of the open write transaction. It returns nil if that is not safe.
func (c *conn) bufferLog() *logFile {
	if c.e.memory || c.e.opts.durability == Normal {
		return nil
	}
	journal, _ := c.db.FileControl("", sqlite3.FCNTL_JOURNAL_POINTER)
	log, ok := journal.(*logFile)
	if ok {
		log.buffering = true
	}
	return log
}

// discard ends buffering after COMMIT. What a failed one has left must never be written: the lock is
// gone, so that part of the log may be another writer's.
func (f *logFile) discard() { f.buffering, f.pending = false, f.pending[:0] }

func (f *logFile) flush() (err error) {
	if p := f.pending; len(p) > 0 {
		f.pending = p[:0]
		_, err = f.file.WriteAt(p, f.offset)
	}
	return err
}

func (f *logFile) WriteAt(p []byte, off int64) (int, error) {
	if !f.buffering {
		return f.file.WriteAt(p, off)
	}
	if off != f.offset+int64(len(f.pending)) || len(f.pending) >= maxPending {
		if err := f.flush(); err != nil {
			return 0, err
		}
		f.offset = off
	}
	f.pending = append(f.pending, p...)
	return len(p), nil
}

func (f *logFile) Sync(flags vfs.SyncFlag) error {
	f.buffering = f.buffering && f.offset == 0 && len(f.pending) == logHeaderSize
	if err := f.flush(); err != nil {
		return err
	}
	return f.file.Sync(flags)
}

// ReadAt is called during the COMMIT of a transaction that has outgrown the cache, to renew checksums.
func (f *logFile) ReadAt(p []byte, off int64) (int, error) {
	if err := f.flush(); err != nil {
		return 0, err
	}
	return f.file.ReadAt(p, off)
}

func (f *logFile) Size() (int64, error) {
	if err := f.flush(); err != nil {
		return 0, err
	}
	return f.file.Size()
}

func (f *logFile) Truncate(size int64) error {
	if err := f.flush(); err != nil {
		return err
	}
	return f.file.Truncate(size)
}
