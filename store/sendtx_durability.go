package store

import (
	"context"
	"database/sql"
	"runtime"

	"github.com/quorate/quorate/store/engine"
)

// warnIfLessDurable says, once, that a SQLite transaction will not wait for the disk as the store's
// own do. That is the recommended driver's default, and cannot be changed within a transaction.
func (s *Store) warnIfLessDurable(ctx context.Context, tx engine.Execer) {
	reader, ok := tx.(interface {
		QueryRowContext(context.Context, string, ...any) *sql.Row
	})
	if !ok || s.sawUnsyncedTx.Load() {
		return
	}
	ask := "SELECT synchronous>=2 FROM pragma_synchronous"
	if runtime.GOOS == "darwin" {
		ask = "SELECT synchronous>=2 AND fullfsync FROM pragma_synchronous, pragma_fullfsync"
	}
	var synced bool
	if reader.QueryRowContext(ctx, ask).Scan(&synced) != nil || synced {
		return
	}
	own, err := s.query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT synchronous FROM pragma_synchronous"}})
	if err != nil || s.sawUnsyncedTx.Swap(true) {
		return
	}
	if level, _ := own[0].Fields(0, 1)[0].Int(); level >= 2 {
		s.log.Warn("store: a power cut can undo a committed SendTx, since its transaction does not wait for the disk as Send does",
			"cure", "open the *sql.DB as file:NAME?_pragma=synchronous(full)&_pragma=fullfsync(on)")
	}
}
