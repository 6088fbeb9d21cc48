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
// The reset must restore the session's own settings, such as its role. If possible it follows in the same round trip:
//
//   - A session that has only the settings of its login needs nothing saved.
//   - If the reset runs no RESET ALL, as behind a pooler, the settings are saved on the server in quorate.kept. If the
//     application clears that, it may also have cleared what the pooler has set, so the reset rightly fails.
//   - Otherwise RESET ALL would clear quorate.kept, so the client holds the values. That takes a second round trip. Two Sync
//     messages are never sent at once, because PgBouncer may then give one client another client's reply.

var commitAndChain = boundary("COMMIT AND CHAIN")

// commitAndReset commits the statements in list, and then resets the session. If the reset fails, the commit remains
// valid and the connection is retired.
func (e *Engine) commitAndReset(c *conn, list framed, iso *isolation) ([]engine.Result, *failure) {
	var save, restore []engine.Statement // restore stays nil if the client holds the values
	if !iso.session.hasOnlyLoginSettings() {
		kept, _ := iso.keptSettings()
		save = append(save, boundary("SELECT pg_catalog.set_config('quorate.kept',"+kept+"::text,false)"))
	}
	switch {
	case save == nil:
		restore = []engine.Statement{resetUser, resetRole}
	case !iso.mayReset:
		restore = iso.restoreKept("pg_catalog.current_setting('quorate.kept')")
	}
	runAndReset := func(c *conn, setup, stmts []engine.Statement) ([]engine.Result, *failure) {
		// The wake-ups follow the reset. Inside the chained transaction, their failure would roll the reset back.
		split := splitWakeUps(stmts)
		wakeUps := limitWakeUps(split.wakeUps)
		var after []engine.Statement
		if restore != nil {
			after = append(iso.resetSession(restore), wakeUps...)
		}
		results, f := split.rejoin(e.runBlockUpTo(c, slices.Concat(save, setup), split.rest, commitAndChain, after))
		if f != nil {
			return nil, f
		}
		if restore == nil {
			_, f = e.commitAndThen(c, iso.resetSession(iso.restoreKept("?", results[0].Values...)), wakeUps)
		}
		c.retired = c.retired || f != nil || !c.isIdle()
		return results[len(save):], nil
	}
	return list.unframe(e.runConfirmedBy(runAndReset, c, list.first, list.stmts))
}

// restoreKept returns what restores the session's own settings. source is an SQL expression for the array of their saved
// values.
func (iso *isolation) restoreKept(source string, args ...engine.Value) []engine.Statement {
	_, steps := iso.keptSettings()
	return []engine.Statement{boundary("SELECT ARRAY["+strings.Join(steps, ",")+"]::text FROM CAST("+source+" AS text[]) kept", args...)}
}

// resetSession returns the statements of the chained transaction, including restore and its COMMIT.
func (iso *isolation) resetSession(restore []engine.Statement) []engine.Statement {
	stmts := []engine.Statement{closeCursors}
	if iso.mayReset {
		stmts = append(stmts, resetSettings)
	}
	if !iso.session.hasTemporary {
		stmts = append(stmts, dropTemporary)
	}
	stmts = append(stmts, restore...)
	if len(iso.session.off) > 0 {
		stmts = append(stmts, iso.resume())
	}
	return append(stmts, commitTx)
}
