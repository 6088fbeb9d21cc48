package postgres

import (
	"errors"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store/engine"
)

// PostgreSQL commits locally first, and then waits for its synchronous standby. If that wait is
// cancelled, the commit is reported as a success and becomes visible, although a failover would
// lose it. A repeated request then finds its work done, writes nothing, and so waits for nothing.
// This file keeps both from counting as a success.
//
// So after a write that changes no row it commits an empty WAL message, which does wait. It does the same for
// Resolve, Ping, flow.Result and each poll for replies, and only while synchronous_standby_names is set.

var errUnconfirmed = errors.New("the synchronous standby has not confirmed the transaction")

// notice watches for the warnings of a commit that another server has not confirmed. They have no
// codes of their own, and their texts depend on the server's language.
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
	// sqlServerID tells servers apart behind a pooler, which may switch between two transactions.
	sqlServerID = "extract(epoch FROM pg_postmaster_start_time())::text"
	// sqlBarrier writes an empty WAL record, which needs no table. Its commit waits until the
	// standby has that record, and thus all earlier ones.
	sqlBarrier = "SELECT pg_logical_emit_message(true,'quorate','')::text WHERE " + sqlServerID + "=?"
)

// hasStandby returns the server's id if commits wait for a standby, and no row otherwise.
var hasStandby = engine.Statement{SQL: "SELECT " + sqlServerID + " WHERE current_setting('synchronous_standby_names')<>''"}

// runConfirmed runs statements in one transaction. It succeeds only if the synchronous standby,
// if there is one, has all that they wrote or read. first go before the transaction's settings.
func (e *Engine) runConfirmed(c *conn, first, stmts []engine.Statement) ([]engine.Result, *failure) {
	return e.runConfirmedBy(e.runBlock, c, first, stmts)
}

// blockRunner does what [Engine.runBlock] does.
type blockRunner func(c *conn, setup, stmts []engine.Statement) ([]engine.Result, *failure)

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
		return results, nil // its own commit has waited
	}
	if !pooled { // the server is still the same, so ordinary writes are spared the question
		if own, f = e.runAfter(c, nil, []engine.Statement{hasStandby}, engine.Unknown); f != nil {
			return nil, notConfirmed(engine.Unknown, f.err)
		}
	}
	return results, e.awaitStandby(c, own[len(own)-1], engine.Unknown)
}

// awaitStandby waits until the standby has all that a server has committed. server is its answer
// to hasStandby, and outcome is that of a failure.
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

// notConfirmed does not wrap its cause, which could pass for the refusal of a caller's statement.
func notConfirmed(outcome engine.Outcome, cause error) *failure {
	return &failure{outcome: outcome, reason: engine.ErrUnavailable, unconfirmed: true, err: fmt.Errorf("confirm replication: %v", cause)}
}
