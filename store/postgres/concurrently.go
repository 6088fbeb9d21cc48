package postgres

import (
	"context"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// isConcurrent reports whether ddl is a single statement that creates or drops an index without blocking writers.
func isConcurrent(ddl []string) bool {
	return len(ddl) == 1 && (strings.HasPrefix(ddl[0], "CREATE INDEX CONCURRENTLY ") || strings.HasPrefix(ddl[0], "DROP INDEX CONCURRENTLY "))
}

// waitForLocks removes the engine's lock timeout for the rest of the session, unless a pooler shares the session.
var waitForLocks = engine.Statement{SQL: "SELECT pg_catalog.set_config('lock_timeout','0',false) WHERE pg_catalog.current_setting('quorate.session',true)='on'"}

// defineConcurrently runs a statement that isConcurrent accepts. It is sent alone, because no transaction may contain
// it. The statement waits for older transactions, but blocks none.
func (e *Engine) defineConcurrently(ctx context.Context, sql string) error {
	return e.do(ctx, "define", waitForServer, func(c *conn) *failure {
		defer func() { c.retired = true }() // waitForLocks must not affect later calls
		if _, f := e.runAfter(c, nil, []engine.Statement{waitForLocks}, engine.NotApplied); f != nil {
			return f
		}
		_, f := e.runAfter(c, nil, []engine.Statement{{SQL: sql}}, engine.Unknown)
		if f != nil {
			// The statement commits several times, so a failure may leave an invalid index, which a retry would accept.
			// If two sessions work on one index, the server aborts one with a deadlock, or with "tuple concurrently
			// updated".
			f.outcome = engine.Unknown
			f.retry = noRetry
			if f.code == "40P01" || f.code == "XX000" {
				f.reason = engine.ErrLocked
			}
		}
		return f
	})
}
