package sqlite

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/internal/base/bell"
)

// Sizes of the write-ahead log, in pages of 4 KiB.
const (
	// checkpointPages is the growth of the log that is worth a checkpoint.
	checkpointPages = 2000
	// restartPages is the length of the log above which the writer has to pause, if the
	// log cannot start over otherwise.
	restartPages = 2 * checkpointPages
	// restartWait is how long it pauses for readers at most, for each restartPages of
	// the log, and restartWaitMax for any length.
	restartWait    = 100 * time.Millisecond
	restartWaitMax = time.Second
	// remainderPages is what a checkpoint may leave for the writer's pause.
	remainderPages = 250
	// alarmPages is the length of the log that is worth a warning: 64 MiB.
	alarmPages = 16 << 10
	// alarmInterval is the pause between two attempts to cut such a log while it does not grow.
	alarmInterval = time.Second
	// journalSizeLimit is the length in bytes to which the log file is cut when it starts
	// over.
	journalSizeLimit = "16777216"
)

// checkpoints moves the log into the database, with its own goroutine and connection.
type checkpoints struct {
	pages atomic.Int64 // length of the log after the last commit
	last  atomic.Int64 // length of the log at the last attempt
	// nextRestart is the length above which the writer is asked to pause. Only the
	// goroutine uses it.
	nextRestart int
	wake        chan struct{} // capacity 1
	stopped     chan struct{}
}

// watch makes a connection report the length of the log after each commit. The hook
// replaces SQLite's own checkpoint inside COMMIT.
func (k *checkpoints) watch(db *sqlite3.Conn) {
	db.WALHook(func(_ *sqlite3.Conn, _ string, pages int) error {
		k.pages.Store(int64(pages))
		return nil
	})
}

// consider is called after each commit. It wakes the goroutine if the log has grown
// enough, and never blocks.
func (k *checkpoints) consider() {
	if !k.due() {
		return
	}
	bell.Ring(k.wake)
}

// due reports whether the log has grown enough since the last attempt.
func (k *checkpoints) due() bool {
	pages, last := k.pages.Load(), k.last.Load()
	if pages < last {
		// The log has started over.
		last = 0
		k.last.Store(0)
	}
	return pages-last >= checkpointPages
}

// checkpointer runs until the engine closes.
func (e *Engine) checkpointer() {
	k := &e.checkpoints
	defer close(k.stopped)
	k.nextRestart = restartPages
	var c *conn
	defer func() {
		if c != nil {
			_ = c.close()
		}
	}()
	alarmed := false
	for {
		var again <-chan time.Time
		if alarmed {
			again = time.After(alarmInterval)
		}
		select {
		case <-e.done:
			return
		case <-again:
		case <-k.wake:
			if !k.due() {
				continue // it has been done since
			}
		}
		if c == nil {
			var err error
			if c, err = e.openConn(context.Background(), checkpointRole); err != nil {
				c = nil
				if !e.closing.Load() {
					e.opts.logger.Warn("sqlite: failed to open a connection for checkpoints; the write-ahead log may grow until a retry succeeds", "path", e.path, "error", err)
				}
				k.last.Store(k.pages.Load())
				continue
			}
		}
		length, err := e.checkpoint(c, alarmed)
		k.last.Store(length)
		if err != nil && !isBusy(err) && codeOf(err) != sqlite3.INTERRUPT {
			e.opts.logger.Warn("sqlite: checkpoint failed", "path", e.path, "error", err)
			_ = c.close()
			c = nil
		}
		if length > alarmPages != alarmed {
			if alarmed = !alarmed; alarmed {
				e.opts.logger.Warn("sqlite: the write-ahead log does not shrink; a read transaction of another program may be open, or the disk is slow",
					"path", e.path, "pages", length)
			}
		}
	}
}

// checkpoint makes the log start over, if that keeps nobody waiting for long. It returns
// the length that the log still has. With cut, it also empties the file.
func (e *Engine) checkpoint(c *conn, cut bool) (length int64, err error) {
	defer func() {
		if v := recover(); v != nil {
			err = &errPanic{v}
		}
	}()
	k := &e.checkpoints
	var log, done int
	for range 3 {
		before := done
		if log, done, err = c.db.WALCheckpoint("main", sqlite3.CHECKPOINT_PASSIVE); err != nil {
			return k.pages.Load(), err
		}
		if log < restartPages {
			k.nextRestart = restartPages
		}
		if log-done <= remainderPages || done == before {
			break
		}
	}
	mode, wait := sqlite3.CHECKPOINT_RESTART, min(restartWait*time.Duration(log)/restartPages, restartWaitMax)
	if cut {
		mode = sqlite3.CHECKPOINT_TRUNCATE
	}
	if log < k.nextRestart {
		if !cut || log-done > remainderPages {
			return int64(log), nil
		}
		wait = restartWait // the reader that held the log has probably gone
	}
	// While the writer pauses, the rest is copied. Readers that begin then find everything
	// in the database and do not use the log, so the wait ends when the older ones have
	// finished. One that does not finish, perhaps of another program, gets more and more
	// room.
	select {
	case e.writer.slot <- struct{}{}:
	case <-e.done:
		return int64(log), nil
	}
	defer func() { <-e.writer.slot }()
	c.waitSince = time.Time{}
	c.busyTimeout = wait
	if _, _, err = c.db.WALCheckpoint("main", mode); err != nil {
		pages := k.pages.Load()
		k.nextRestart = int(pages + pages/2)
		return pages, err
	}
	k.nextRestart = restartPages
	k.pages.Store(0)
	return 0, nil
}
