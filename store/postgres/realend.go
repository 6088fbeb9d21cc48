package postgres

import (
	"errors"
	"slices"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// The boundary behind a commit only imitates the end of a transaction, and can refuse what COMMIT would take. For
// example, no constraint is deferred any longer while its deferred triggers run. So the boundary never has the last
// word: a commit that it refuses is sent once more, and ends with COMMIT alone.
//
// Nothing can check the clock or reset the session in that transaction. So it runs without the engine's limits, as a
// slow write does, and a second transaction resets the session. That one is chained to the first, so that a pooler
// cannot lend the session to another client in between.

var (
	closeOwnCursor = boundary("CLOSE quorate_commits")
	commitAndChain = boundary("COMMIT AND CHAIN")
)

// isRefusedByBoundary reports whether the server has refused one of the statements around those of a commit. f may be nil.
func isRefusedByBoundary(f *failure) bool {
	if f == nil || !f.ofBoundary {
		return false
	}
	_, isRefused := errors.AsType[*engine.StatementError](f.err)
	// The server's statement_timeout does not hold for the triggers that COMMIT runs.
	haveTriggersTimedOut := f.ofApplication && f.code == "57014"
	return isRefused || haveTriggersTimedOut
}

// runToRealEnd runs a request with a single commit, behind whose statements there is no boundary.
func (e *Engine) runToRealEnd(c *conn, stmts []engine.Statement, mayReset bool) ([]engine.Result, *failure) {
	iso, f := e.newIsolation(c, limits{}, false, mayReset)
	if f != nil {
		return nil, f
	}
	iso.form = realEnd
	return e.commitAndReset(c, frame(stmts, allowance{}, iso), iso)
}

// commitAndReset commits statements, and then resets the session in a round trip of its own.
func (e *Engine) commitAndReset(c *conn, list framed, iso *isolation) ([]engine.Result, *failure) {
	kept, _ := iso.keptSettings()
	readKept := boundary("SELECT " + kept + "::text")
	runAndReset := func(c *conn, setup, stmts []engine.Statement) ([]engine.Result, *failure) {
		// The wake-ups follow the reset. In the chained transaction, their failure would undo it.
		split := splitWakeUps(stmts)
		results, f := split.rejoin(e.runBlockUpTo(c, slices.Insert(setup, 0, readKept), split.rest, commitAndChain, nil))
		if f != nil {
			c.retired = c.retired || f.outcome != engine.NotApplied
			return nil, f
		}
		// The commit stands in any case. PgBouncer ends a session whose client leaves within a transaction.
		if _, f := e.commitAndWake(c, iso.resetSession(results[0].Values), split.wakeUps); f != nil {
			c.retired = true
		}
		return results[1:], nil
	}
	return list.unframe(e.runConfirmedBy(runAndReset, c, list.first, list.stmts))
}

// resetSession returns the statements of the chained transaction. kept is the row with the session's own settings.
func (iso *isolation) resetSession(kept []engine.Value) []engine.Statement {
	stmts := []engine.Statement{closeCursors}
	if iso.mayReset {
		stmts = append(stmts, resetSettings)
	}
	if !iso.session.hasTemporary {
		stmts = append(stmts, dropTemporary)
	}
	_, steps := iso.keptSettings()
	restore := boundary("SELECT ARRAY["+strings.Join(steps, ",")+"]::text FROM CAST(? AS text[]) kept", kept...)
	stmts = append(stmts, restore)
	if len(iso.session.off) > 0 {
		stmts = append(stmts, iso.resume())
	}
	return append(stmts, end)
}

// addLastCommit begins a commit as addCommits does, and leaves its end to the server.
func (f *framed) addLastCommit(stmts []engine.Statement, iso *isolation) {
	f.first = []engine.Statement{iso.declare([]row{rowKeep, rowRestore}), nextRow}
	if iso.mayReset {
		f.add(resetSettings)
	} else {
		f.add(asOnTheServer)
	}
	f.add(nextRow)
	f.add(closeOwnCursor)
	f.stmts = append(f.stmts, stmts...)
}
