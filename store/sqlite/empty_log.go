package sqlite

import (
	"context"
	"time"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

const (
	emptyLogOp = "empty the write-ahead log"
	// emptyLogPatience is how long emptyLog keeps trying while other connections use the log.
	emptyLogPatience = 2 * time.Second
)

// emptyLog copies the write-ahead log into the database, and truncates it. Writers have to pause during an attempt,
// so each attempt waits only briefly for readers.
func (e *Engine) emptyLog(ctx context.Context) error {
	if e.memory {
		return nil
	}
	for began := time.Now(); ; {
		inUse, err := e.tryToEmptyLog(ctx)
		if !inUse || time.Since(began) > emptyLogPatience {
			return err
		}
		retry.Sleep(ctx, restartWait) // The next attempt reports the end of ctx.
	}
}

func (e *Engine) tryToEmptyLog(ctx context.Context) (inUse bool, _ error) {
	if err := e.acquireWriter(ctx, emptyLogOp); err != nil {
		return false, err
	}
	defer func() { <-e.writer.slot }()
	c, fail := e.takeWriter(ctx, emptyLogOp)
	if fail != nil {
		return false, fail
	}
	inUse, fail = c.truncateLog(ctx)
	e.checkWriter(c, fail)
	if fail != nil {
		return inUse, fail
	}
	e.checkpoints.pages.Store(0)
	return false, nil
}

func (c *conn) truncateLog(ctx context.Context) (inUse bool, fail *engine.Error) {
	defer c.rest(emptyLogOp, engine.NotApplied, &fail)
	defer func(usual time.Duration) { c.busyTimeout = usual }(c.busyTimeout)
	c.call.Context, c.waitSince, c.busyTimeout = ctx, time.Time{}, restartWait
	if _, _, err := c.db.WALCheckpoint("main", sqlite3.CHECKPOINT_TRUNCATE); err != nil {
		return isBusy(err), c.failed(emptyLogOp, -1, err)
	}
	// Cached pages still have what [databaseFile] has left out, and would bring it back into the log.
	if err := c.db.ReleaseMemory(); err != nil {
		return false, c.failed(emptyLogOp, -1, err)
	}
	return false, nil
}
