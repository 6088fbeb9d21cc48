package postgres

import (
	"errors"

	"github.com/quorate/quorate/store/engine"
)

// The boundary after a commit only imitates the end of a transaction, and can refuse what COMMIT would accept. For
// example, no constraint is deferred any longer while the boundary runs the deferred triggers. A boundary's refusal is
// therefore never final: the commit is sent once more, followed only by a real COMMIT.
//
// Nothing can check the clock or reset the session in that transaction. So it runs without the engine's timeouts, like
// a slow write, and a second transaction resets the session: see reset.go.

var closeOwnCursor = boundary("CLOSE quorate_commits")

// isRefusedByBoundary reports whether f is the server's refusal of a boundary statement. f may be nil.
func isRefusedByBoundary(f *failure) bool {
	if f == nil || !f.inBoundary {
		return false
	}
	_, isRefused := errors.AsType[*engine.StatementError](f.err)
	// statement_timeout applies to the triggers that a boundary fires, but not to those that COMMIT fires.
	haveTriggersTimedOut := f.inApplication && f.code == "57014"
	return isRefused || haveTriggersTimedOut
}

// runWithoutBoundary runs a request with a single commit, whose statements are followed by COMMIT instead of a
// boundary.
func (e *Engine) runWithoutBoundary(c *conn, stmts []engine.Statement, mayReset bool) ([]engine.Result, *failure) {
	iso, f := e.newIsolation(c, limits{}, false, mayReset)
	if f != nil {
		return nil, f
	}
	iso.form = withoutBoundary
	return e.commitAndReset(c, frame(stmts, allowance{}, iso), iso)
}

// addCommitWithoutBoundary adds the application's statements with the same preamble as addCommits, but with no boundary
// after them.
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
