package postgres

import (
	"context"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// isConcurrent reports whether ddl is one statement that changes an index beside the table's writers.
func isConcurrent(ddl []string) bool {
	return len(ddl) == 1 && (strings.HasPrefix(ddl[0], "CREATE INDEX CONCURRENTLY ") || strings.HasPrefix(ddl[0], "DROP INDEX CONCURRENTLY "))
}

// waitForLocks lifts the engine's limit for the rest of a session, unless a pooler shares that.
var waitForLocks = engine.Statement{SQL: "SELECT pg_catalog.set_config('lock_timeout','0',false) WHERE pg_catalog.current_setting('quorate.session',true)='on'"}

// defineConcurrently sends such a statement by itself, since no transaction may contain it. It waits for older
// transactions without holding up any.
func (e *Engine) defineConcurrently(ctx context.Context, sql string) error {
	return e.do(ctx, "define", waitForServer, func(c *conn) *failure {
		defer func() { c.retired = true }() // with its setting
		if _, f := e.runAfter(c, nil, []engine.Statement{waitForLocks}, engine.NotApplied); f != nil {
			return f
		}
		_, f := e.runAfter(c, nil, []engine.Statement{{SQL: sql}}, engine.Unknown)
		if f != nil {
			// It commits several times, so a failure may leave an invalid index, which another try would accept.
			// Of two sessions at one index, the server ends one with a deadlock, or with "tuple concurrently updated".
			f.outcome = engine.Unknown
			f.retry = noRetry
			if f.code == "40P01" || f.code == "XX000" {
				f.reason = engine.ErrLocked
			}
		}
		return f
	})
}
