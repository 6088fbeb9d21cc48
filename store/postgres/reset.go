package postgres

import (
	"slices"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// The application's statements may change the session, on which the engine's own statements depend. If they end with a
// real COMMIT, a second transaction therefore resets the session. It is chained to the first. If the reset fails, the
// connection is closed inside a transaction, so a pooler ends the session instead of lending it to another client.
//
// The session's own settings, such as its role, are saved before the application's statements, and restored by the
// reset. They are saved in the setting quorate.kept, so that both transactions fit into one round trip. If the
// application clears that setting, the reset fails. If the reset's own RESET ALL must clear it first, the client holds
// the values instead, which takes a second round trip. Two Sync messages are never sent at once, because PgBouncer may
// then give one client another client's reply.

var commitAndChain = boundary("COMMIT AND CHAIN")

// commitAndReset commits the statements in list, and then resets the session. If the reset fails, the commit remains
// valid and the connection is retired.
func (e *Engine) commitAndReset(c *conn, list framed, iso *isolation) ([]engine.Result, *failure) {
	kept, _ := iso.keptSettings()
	noteKept := boundary("SELECT pg_catalog.set_config('quorate.kept'," + kept + "::text,false)")
	runAndReset := func(c *conn, setup, stmts []engine.Statement) ([]engine.Result, *failure) {
		// The wake-ups follow the reset. Inside the chained transaction, their failure would roll the reset back.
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

// wipesKeptSettings reports whether the reset runs a RESET ALL that clears settings which must be restored. RESET ALL
// does not affect identitySettings.
func (iso *isolation) wipesKeptSettings() bool {
	return iso.mayReset && !slices.Equal(iso.session.kept, identitySettings)
}

// restoreKept returns the statement that restores the session's own settings. source is an SQL expression for the array
// of their saved values.
func (iso *isolation) restoreKept(source string, args ...engine.Value) engine.Statement {
	_, steps := iso.keptSettings()
	return boundary("SELECT ARRAY["+strings.Join(steps, ",")+"]::text FROM CAST("+source+" AS text[]) kept", args...)
}

// resetSession returns the statements of the chained transaction, including its COMMIT. restore comes from restoreKept.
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
