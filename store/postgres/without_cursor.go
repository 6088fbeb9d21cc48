package postgres

import (
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// The server plans a cursor anew in each transaction, which costs a single step a tenth of its time. The cursor of
// isolate.go is needed only if some state must survive RESET ALL. None must if the request has a single commit, and the
// session has only the settings of its login. Prepared statements then do the work of the cursor's rows.

// These statements restore the login's user and role. Resetting the user can reset the role, so it comes first.
var (
	resetUser = boundary("RESET SESSION AUTHORIZATION")
	resetRole = boundary("RESET ROLE")
)

// closeCursors must precede dropTemporary, because a table cannot be dropped while a cursor reads it. A batch that
// leaves a cursor open is split, so its commits end up here too.
var closeCursors = boundary("CLOSE ALL")

// sqlClock is the current time in seconds. Unlike the text of a timestamp, its text does not depend on any setting.
const sqlClock = "EXTRACT(epoch FROM pg_catalog.clock_timestamp())"

// sqlCheckClock fails if the commit began too long ago. Its parameter is the limit in milliseconds. If the application
// has cleared quorate.began, the time counts from the start of the transaction, which was earlier.
const sqlCheckClock = "SELECT CASE WHEN " + sqlClock + ">=?::numeric/1000+COALESCE(NULLIF(pg_catalog.current_setting('quorate.began',true),'')::numeric," +
	"EXTRACT(epoch FROM pg_catalog.now())) THEN ('" + overdue + "'||pg_catalog.clock_timestamp()::text)::int END"

// addCommitWithoutCursor adds the application's statements of a single commit, with a boundary that needs no cursor.
func (f *framed) addCommitWithoutCursor(stmts []engine.Statement, iso *isolation) {
	settings := iso.localSettings()
	f.add(resetSettings)
	f.add(settings)
	for i, st := range stmts {
		if i > 0 && i%checkEvery == 0 {
			f.addClockCheck(sqlCheckClock, iso.limits)
		}
		f.stmts = append(f.stmts, st)
	}
	f.add(iso.deferrable.fire...)
	f.add(iso.deferrable.verify...)
	f.add(closeCursors)
	if !iso.session.hasTemporary {
		f.add(dropTemporary)
	}
	f.add(resetUser)
	f.add(resetRole)
	f.addClockCheck(sqlCheckClock, iso.limits)
	f.add(resetSettings)
	f.add(settings)
	f.add(iso.resume())
}

// addClockCheck adds sql, which is sqlCheckClock or sqlCheckClockAtCommit, if l has a deadline.
func (f *framed) addClockCheck(sql string, l limits) {
	if deadline := l.deadline(); deadline > 0 {
		f.add(boundary(sql, engine.Text(millis(deadline))))
	}
}

// localSettings returns the statement that applies the settings with which a commit begins, and starts its clock.
func (iso *isolation) localSettings() engine.Statement {
	steps, args := iso.localSteps()
	steps = append(steps, "pg_catalog.set_config('quorate.began',"+sqlClock+"::text,true)")
	return boundary("SELECT "+strings.Join(steps, ","), args...)
}
