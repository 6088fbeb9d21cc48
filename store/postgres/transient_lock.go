package postgres

import (
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/store/engine"
)

// lock_timeout also covers transient locks, which the server takes for a moment, above all to add a page to a table. On
// a server that is short of CPU, writers can queue for those until they time out. No write is to blame, and splitting
// the request into parts with shorter timeouts would lengthen the queue until little else gets done. So the request is
// resent unchanged, with a timeout that doubles from the first of these values to the second.
const minTransientLockWait, maxTransientLockWait = 400 * time.Millisecond, 1600 * time.Millisecond

// lastingLocks returns 1 if a transaction holds or awaits a lock that could have blocked a write. The error of a lock
// timeout does not name the lock, but it has a context if the wait was for the writer of a row. So this query only has
// to cover table locks and the queues for rows.
var lastingLocks = engine.Statement{SQL: `SELECT EXISTS(SELECT FROM pg_locks WHERE database=(SELECT oid FROM pg_database WHERE datname=current_database()) AND pg_table_is_visible(relation)` +
	` AND (locktype='tuple' OR locktype='relation' AND mode IN ('ShareLock','ShareRowExclusiveLock','ExclusiveLock','AccessExclusiveLock')))::int`}

// mayTakeAnyLock reports whether st may wait for locks that lastingLocks does not cover.
func mayTakeAnyLock(st *engine.Statement) bool {
	return runsApplication(st) || strings.Contains(st.SQL, "pg_advisory")
}

// waitedForTransientLock reports whether a request that its sender would split has timed out on a transient lock.
func (e *Engine) waitedForTransientLock(c *conn, stage heldup.Stage, f *failure) bool {
	hasShortLimit := stage.State != heldup.Unmanaged && !stage.IsBlocked()
	if !f.mayBeTransientLock || !hasShortLimit {
		return false
	}
	found, _ := e.queryOptional(c, lastingLocks) // without an answer, f counts as an ordinary lock timeout
	return len(found) == 1 && found[0] == engine.Int(0)
}
