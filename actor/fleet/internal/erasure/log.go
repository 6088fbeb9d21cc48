package erasure

import (
	"context"
	"errors"

	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store/engine"
)

// emptyLog empties SQLite's write-ahead log. It runs even if nothing was found, because an earlier call may have
// stopped after removing the rows.
//
// A log that stays in use is not an error. A replicator such as Litestream never releases the log, so an erasure that
// is repeated until it succeeds would never end.
func (e *Erasure) emptyLog(ctx context.Context) error {
	err := cleanup.EmptyLog(ctx, e.db)
	if !errors.Is(err, engine.ErrUnavailable) {
		return err
	}
	e.Log.Warn("fleet: another connection is using SQLite's write-ahead log, so the files may still hold erased data; "+
		"erase again when its transaction has ended", "error", err)
	if e.StillLogged != nil {
		e.StillLogged()
	}
	return nil
}
