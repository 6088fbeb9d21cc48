package postgres

import (
	"errors"

	"github.com/quorate/quorate/store/engine"
)

// The boundary behind a commit only imitates the end of a transaction, and can refuse what COMMIT would take. For
// example, no constraint is deferred any longer while its deferred triggers run. So the boundary never has the last
// word: a commit that it refuses is sent once more, and ends with COMMIT alone.
//
// Nothing can check the clock or reset the session in that transaction. So it runs without the engine's limits, as a
// slow write does, and a second transaction resets the session: see reset.go.

var closeOwnCursor = boundary("CLOSE quorate_commits")

// isRefusedByBoundary reports whether the server has refused one of the statements around those of a commit. f may be nil.
func isRefusedByBoundary(f *failure) bool {
	if f == nil || !f.inBoundary {
		return false
	}
	_, isRefused := errors.AsType[*engine.StatementError](f.err)
	// The server's statement_timeout does not hold for the triggers that COMMIT runs.
	haveTriggersTimedOut := f.inApplication && f.code == "57014"
	return isRefused || haveTriggersTimedOut
}

// runToRealEnd runs a request with a single commit, behind whose statements there is no boundary.
func (e *Engine) runWithoutBoundary(c *conn, stmts []engine.Statement, mayReset bool) ([]engine.Result, *failure) {
	iso, f := e.newIsolation(c, limits{}, false, mayReset)
	if f != nil {
		return nil, f
	}
	iso.form = withoutBoundary
	return e.commitAndReset(c, frame(stmts, allowance{}, iso), iso)
}

// addLastCommit begins a commit as addCommits does, and leaves its end to the server.
func (f *framed) addCommitWithoutBoundary(stmts []engine.Statement, iso *isolation) {
	f.first = []engine.Statement{iso.declare([]cursorRow{rowKeep, rowRestore}), nextRow}
	if iso.mayReset {
		f.add(resetSettings)
	} else {
		f.add(useServerSettings)
	}
	f.add(nextRow)
	f.add(closeOwnCursor)
	f.stmts = append(f.stmts, stmts...)
}
