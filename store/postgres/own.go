package postgres

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// A commit that has asked for a real transaction gets nothing of the imitation in isolate.go: no boundary, no clock,
// and none of the engine's limits. Its statements run with the server's settings, and COMMIT follows them.
//
// The session is reset afterwards as in realend.go, since the engine's own statements depend on it. That takes a second
// round trip. Two transactions are never sent at once: PgBouncer may then give one client another's reply.

func beginsOwnTransaction(st engine.Statement) bool { return st.Name == appsql.OwnName }

// runOwn runs a request with one such commit.
func (e *Engine) runOwn(c *conn, stmts []engine.Statement, mayReset bool) ([]engine.Result, *failure) {
	iso := &isolation{session: e.sessionOf(c), mayReset: mayReset}
	first := slices.IndexFunc(stmts, beginsOwnTransaction)
	list := framed{stmts: make([]engine.Statement, 0, len(stmts)+1)}
	list.stmts = append(list.stmts, stmts[:first]...)
	list.add(e.liftSettings(c))
	list.stmts = append(list.stmts, stmts[first:]...)
	list.stmts[first+1].Name = appsql.Name
	return e.commitAndReset(c, list, iso)
}

// liftSettings returns the statement that undoes the engine's settings for the rest of the transaction.
func (e *Engine) liftSettings(c *conn) engine.Statement {
	sql := "SELECT pg_catalog.set_config('lock_timeout',?,true),pg_catalog.set_config('default_toast_compression',NULL,true)"
	for _, name := range c.session.off {
		sql += ",pg_catalog.set_config('" + name + "',NULL,true)"
	}
	return engine.Statement{SQL: sql, Args: []engine.Value{engine.Text(cmp.Or(e.pool.servers[0].local["lock_timeout"], "0"))}}
}
