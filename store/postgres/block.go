package postgres

import (
	"errors"
	"slices"

	"github.com/quorate/quorate/store/engine"
)

// beginBlock opens an explicit transaction. The server treats all statements before a Sync as one transaction even
// without BEGIN, but extensions may not. Citus would commit a statement for a single shard at once.
var beginBlock = engine.Statement{SQL: "BEGIN"}

// runBlock is runAfter for a write, which it puts between BEGIN and COMMIT. A single statement is sent without them,
// because it needs neither and may not allow them, like VACUUM.
func (e *Engine) runBlock(c *conn, setup, stmts []engine.Statement) ([]engine.Result, *failure) {
	if len(setup)+len(stmts) == 1 {
		return e.runAfter(c, setup, stmts, engine.Unknown)
	}
	split := splitWakeUps(stmts)
	if len(split.rest) == 0 { // There is no write to protect, so the caller learns of a failure.
		return e.runBlockUpTo(c, setup, stmts, commitTx, nil)
	}
	return split.rejoin(e.runBlockUpTo(c, setup, split.rest, commitTx, limitWakeUps(split.wakeUps)))
}

// runBlockUpTo runs BEGIN, setup, stmts and commit, which is a form of COMMIT. The statements in after follow: see
// commitAndThen. It returns the results of setup and stmts.
func (e *Engine) runBlockUpTo(c *conn, setup, stmts []engine.Statement, commit engine.Statement, after []engine.Statement) ([]engine.Result, *failure) {
	list := slices.Concat([]engine.Statement{beginBlock}, setup, stmts, []engine.Statement{commit})
	results, f := e.commitAndThen(c, list, after)
	if f != nil && f.inDescribe && c.isIdle() {
		results, f = e.runInPieces(c, list, after)
	}
	if f == nil {
		return results[1 : len(list)-1], nil
	}
	// After a COMMIT AND CHAIN that may have succeeded, a rollback would hand a pooler a session that was not reset.
	c.retired = c.retired || f.outcome != engine.NotApplied && commit.SQL == commitAndChain.SQL
	if !c.retired && !c.wasInterrupted() { // otherwise the connection is closed, which ends the transaction
		c.rollbackIfOpen()
	}
	return nil, adjustStatementIndex(f, 1+len(setup), len(stmts))
}

// runInPieces runs list in several round trips, so that each statement is described only after the earlier ones have
// run. Those may create its table, or set the search path or role by which the table is found.
func (e *Engine) runInPieces(c *conn, list, after []engine.Statement) ([]engine.Result, *failure) {
	var results []engine.Result
	for from := 0; from < len(list); {
		to := from + 1
		for to < len(list) && !hasAdapting(&list[to]) {
			to++
		}
		piece, f := e.runPiece(c, list, after, from, to)
		if f != nil {
			return nil, f
		}
		results, from = append(results, piece...), to
	}
	return results, nil
}

// runPiece runs list[from:to], where list ends with COMMIT. The statements in after follow the last piece.
func (e *Engine) runPiece(c *conn, list, after []engine.Statement, from, to int) (results []engine.Result, f *failure) {
	if to == len(list) {
		results, f = e.commitAndThen(c, list[from:], after)
	} else {
		results, f = e.runAfter(c, nil, list[from:to], engine.NotApplied)
	}
	if f != nil {
		if refused, ok := errors.AsType[*engine.StatementError](f.err); ok {
			refused.Index += from
		}
	}
	return results, f
}
