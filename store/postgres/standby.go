package postgres

import (
	"errors"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store/engine"
)

// PostgreSQL commits locally first, and then waits for its synchronous standby. If that wait is cancelled, the commit
// is reported as a success and becomes visible, although a failover would lose it. A repeated request then finds its
// work done, writes nothing, and so waits for nothing. Neither request may count as a success.
//
// The engine detects the first case by the server's warning. For the second, it follows a write that changes no row by
// committing an empty WAL message, which does wait. It does the same for Resolve, Ping, flow.Result and each poll for
// replies, but only while synchronous_standby_names is set.

var errUnconfirmed = errors.New("the synchronous standby has not confirmed the transaction")

// notice watches for warnings that another server has not confirmed a commit. It recognises them by their routine,
// because they have no codes of their own, and their texts depend on the server's language.
func (c *conn) notice(_ *pgconn.PgConn, n *pgconn.Notice) {
	switch n.Routine {
	case "SyncRepWaitForLSN":
		c.unconfirmed = true
	case "FinishRemoteTransactionCommit":
		c.log.Warn("quorate: a worker of Citus has not confirmed a commit, so readers may miss its rows until Citus recovers it; with only one phase, a retry may apply them twice",
			"warning", n.Message)
	}
}

const (
	// sqlServerID distinguishes servers behind a pooler, which may switch between two transactions.
	sqlServerID = "extract(epoch FROM pg_postmaster_start_time())::text"
	// sqlBarrier writes an empty WAL record, which needs no table. Its commit waits until the
	// standby has that record, and thus all earlier ones.
	sqlBarrier = "SELECT pg_logical_emit_message(true,'quorate','')::text WHERE " + sqlServerID + "=?"
)

// hasStandby returns the server's id if commits wait for a standby, and no row otherwise.
var hasStandby = engine.Statement{SQL: "SELECT " + sqlServerID + " WHERE current_setting('synchronous_standby_names')<>''"}

// runConfirmed runs stmts in one transaction. It succeeds only if the synchronous standby, if there is one, has
// everything that they wrote or read. The statements in first precede the transaction's settings.
func (e *Engine) runConfirmed(c *conn, first, stmts []engine.Statement) ([]engine.Result, *failure) {
	return e.runConfirmedBy(e.runBlock, c, first, stmts)
}

// blockRunner runs a write in a transaction, like [Engine.runBlock].
type blockRunner func(c *conn, setup, stmts []engine.Statement) ([]engine.Result, *failure)

// runConfirmedBy is runConfirmed with a custom function to run the transaction.
func (e *Engine) runConfirmedBy(runBlock blockRunner, c *conn, first, stmts []engine.Statement) ([]engine.Result, *failure) {
	pooled := e.unprepared.Load()
	guard, f := e.beforeWrite(c)
	if f != nil {
		return nil, f
	}
	setup, f := e.compressionSettings(c, stmts)
	if f != nil {
		return nil, f
	}
	setup = slices.Concat(first, guard, setup)
	if pooled {
		setup = append(append(setup, e.writeSettings(lockTimeout(), enginectx.ByIndex.In(c.caller))...), hasStandby)
	}
	all, f := runBlock(c, setup, stmts)
	if f != nil {
		return nil, f
	}
	own, results := all[:len(setup)], all[len(setup):]
	if slices.ContainsFunc(results, func(r engine.Result) bool { return r.RowsAffected > 0 }) {
		return results, nil // the commit itself has waited for the standby
	}
	if !pooled { // the server cannot have changed, so ask only now, which spares ordinary writes the query
		if own, f = e.runAfter(c, nil, []engine.Statement{hasStandby}, engine.Unknown); f != nil {
			return nil, notConfirmed(engine.Unknown, f.err)
		}
	}
	return results, e.awaitStandby(c, own[len(own)-1], engine.Unknown)
}

// awaitStandby waits until the standby has everything that a server has committed. server is that server's result for
// hasStandby. outcome is the outcome to report if the wait fails.
func (e *Engine) awaitStandby(c *conn, server engine.Result, outcome engine.Outcome) *failure {
	if server.Len() == 0 {
		return nil
	}
	results, f := e.runAfter(c, e.writeSettings("0", false), []engine.Statement{{SQL: sqlBarrier, Args: server.Row(0)}}, outcome)
	switch {
	case f != nil:
		return notConfirmed(outcome, f.err)
	case results[len(results)-1].Len() == 0:
		return notConfirmed(outcome, errors.New("the pooler has switched to another server"))
	}
	return nil
}

// notConfirmed returns the failure of a wait for the standby. It does not wrap cause, which could be mistaken for the
// refusal of a caller's statement.
func notConfirmed(outcome engine.Outcome, cause error) *failure {
	return &failure{outcome: outcome, reason: engine.ErrUnavailable, unconfirmed: true, err: fmt.Errorf("confirm replication: %v", cause)}
}
