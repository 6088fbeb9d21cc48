package postgres

import (
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// The server plans a cursor anew in each transaction, which costs a lone step a tenth of its time. The cursor of
// isolate.go is needed only if something has to outlast RESET ALL. With a single commit on a session that has no
// settings but those of its login, nothing has. There prepared statements do the jobs of its rows.

// The login has given the session its user and role. To reset the first can reset the second.
var (
	resetUser = boundary("RESET SESSION AUTHORIZATION")
	resetRole = boundary("RESET ROLE")
)

// closeCursors has to come before dropTemporary, since a table cannot be dropped while a cursor reads it. A batch
// with an open cursor goes again in parts, and so comes here too.
var closeCursors = boundary("CLOSE ALL")

// sqlClock is the present in seconds. Unlike a timestamp's, its text means the same under any settings.
const sqlClock = "EXTRACT(epoch FROM pg_catalog.clock_timestamp())"

// sqlCheckClock fails if the commit began more than its parameter's milliseconds ago. If the application has wiped the
// setting, the time counts from the start of the transaction, which was earlier.
const sqlCheckClock = "SELECT CASE WHEN " + sqlClock + ">=?::numeric/1000+COALESCE(NULLIF(pg_catalog.current_setting('quorate.began',true),'')::numeric," +
	"EXTRACT(epoch FROM pg_catalog.now())) THEN ('" + overdue + "'||pg_catalog.clock_timestamp()::text)::int END"

// addLoneCommit is addCommits without a cursor.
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

// addClockCheck adds a form of sqlCheckClock, if there is a deadline.
func (f *framed) addClockCheck(sql string, l limits) {
	if deadline := l.deadline(); deadline > 0 {
		f.add(boundary(sql, engine.Text(millis(deadline))))
	}
}

// localSettings returns the statement that makes the settings with which a commit begins, and starts its clock.
func (iso *isolation) localSettings() engine.Statement {
	steps, args := iso.localSteps()
	steps = append(steps, "pg_catalog.set_config('quorate.began',"+sqlClock+"::text,true)")
	return boundary("SELECT "+strings.Join(steps, ","), args...)
}
