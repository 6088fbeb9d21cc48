package erasure

import (
	"context"
	"errors"

	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store/engine"
)

// emptyLog runs even if nothing was found, because an earlier call may have removed the rows and no more.
//
// A log that stays in use is no error. A replicator such as Litestream never lets go of it, so an erasure that is
// repeated until it succeeds would never end.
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
