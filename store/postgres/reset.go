package postgres

import (
	"slices"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// The application's statements may change the session, and the engine's own statements depend on it. So if they end
// with a real COMMIT, a second transaction resets the session. That one is chained to the first. If it fails, the
// connection is closed within a transaction, so a pooler ends the session instead of lending it to another client.
//
// The session's own settings, such as its role, are noted before the application's statements, and made again in the
// reset. The setting quorate.kept carries them, so that both transactions fit into one round trip. If the application
// wipes that setting, the reset fails. If the reset itself must wipe it first, the client carries the settings, which
// takes a second round trip. Two Sync messages are never sent at once: PgBouncer may then give one client another's reply.

var commitAndChain = boundary("COMMIT AND CHAIN")

// commitAndReset commits statements, and then resets the session. The commit stands whatever becomes of the reset.
func (e *Engine) commitAndReset(c *conn, list framed, iso *isolation) ([]engine.Result, *failure) {
	kept, _ := iso.keptSettings()
	noteKept := boundary("SELECT pg_catalog.set_config('quorate.kept'," + kept + "::text,false)")
	runAndReset := func(c *conn, setup, stmts []engine.Statement) ([]engine.Result, *failure) {
		// The wake-ups follow the reset. In the chained transaction, their failure would undo it.
		split := splitWakeUps(stmts)
		var after []engine.Statement
		if !iso.wipesKeptSettings() {
			restore := iso.restoreKept("pg_catalog.current_setting('quorate.kept')")
			after = slices.Concat(iso.resetSession(restore), limitWakeUps(split.wakeUps))
		}
		results, f := split.rejoin(e.runBlockUpTo(c, slices.Insert(setup, 0, noteKept), split.rest, commitAndChain, after))
		if f != nil {
			c.retired = c.retired || f.outcome != engine.NotApplied
			return nil, f
		}
		if iso.wipesKeptSettings() {
			restore := iso.restoreKept("?", results[0].Values...)
			_, f = e.commitAndThen(c, iso.resetSession(restore), limitWakeUps(split.wakeUps))
		}
		c.retired = c.retired || f != nil || !c.isIdle()
		return results[1:], nil
	}
	return list.unframe(e.runConfirmedBy(runAndReset, c, list.first, list.stmts))
}

// wipesKeptSettings reports whether the reset's RESET ALL wipes settings that must be made again. It leaves the identity alone.
func (iso *isolation) wipesKeptSettings() bool {
	return iso.mayReset && !slices.Equal(iso.session.kept, identitySettings)
}

// restoreKept returns the statement that makes the session's own settings again. source is an expression for their values.
func (iso *isolation) restoreKept(source string, args ...engine.Value) engine.Statement {
	_, steps := iso.keptSettings()
	return boundary("SELECT ARRAY["+strings.Join(steps, ",")+"]::text FROM CAST("+source+" AS text[]) kept", args...)
}

// resetSession returns the statements of the chained transaction.
func (iso *isolation) resetSession(restore engine.Statement) []engine.Statement {
	stmts := []engine.Statement{closeCursors}
	if !iso.session.hasTemporary {
		stmts = append(stmts, dropTemporary)
	}
	switch {
	case iso.wipesKeptSettings():
		stmts = append(stmts, resetSettings, restore)
	case iso.mayReset:
		stmts = append(stmts, restore, resetSettings)
	default:
		stmts = append(stmts, restore)
	}
	if len(iso.session.off) > 0 {
		stmts = append(stmts, iso.resume())
	}
	return append(stmts, commitTx)
}
