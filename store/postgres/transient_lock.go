package postgres

import (
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/store/engine"
)

// The limit on waiting also covers locks that the server takes for a moment, above all to add a page to a
// table. When it lacks processors, writers line up there for longer than that. No write is to blame, and
// parts with shorter limits would lengthen the line until little else gets done. So the request goes again as
// it is, with a longer limit each time.
const minTransientLockWait, maxTransientLockWait = 400 * time.Millisecond, 1600 * time.Millisecond

// The error does not name the lock, but it has a context if the wait was for the writer of a row. That
// leaves the locks on tables, and the line of those who wait for a row.
var lastingLocks = engine.Statement{SQL: `SELECT EXISTS(SELECT FROM pg_locks WHERE database=(SELECT oid FROM pg_database WHERE datname=current_database()) AND pg_table_is_visible(relation)` +
	` AND (locktype='tuple' OR locktype='relation' AND mode IN ('ShareLock','ShareRowExclusiveLock','ExclusiveLock','AccessExclusiveLock')))::int`}

// mayTakeAnyLock reports whether lastingLocks cannot tell what a statement has waited for.
func mayTakeAnyLock(st *engine.Statement) bool {
	return runsApplication(st) || strings.Contains(st.SQL, "pg_advisory")
}

// wasCrowded reports whether a request that would be parted has waited for a lock that no transaction keeps.
func (e *Engine) waitedForTransientLock(c *conn, stage heldup.Stage, f *failure) bool {
	hasShortLimit := stage.State != heldup.Unmanaged && !stage.IsBlocked()
	if !f.mayBeTransientLock || !hasShortLimit {
		return false
	}
	found, _ := e.queryOptional(c, lastingLocks) // f stands if there is no answer
	return len(found) == 1 && found[0] == engine.Int(0)
}
