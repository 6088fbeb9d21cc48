package postgres

import (
	"cmp"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/store/engine"
)

// Several commits may share a transaction, yet the application's statements in each must behave as if they had their
// own. Each commit is therefore followed by a boundary, which imitates the end of a transaction. It fires the deferred
// triggers, drops the temporary tables, and resets all settings and the role. The engine never inspects the statements
// to decide what to reset.
//
// RESET ALL is the only way to reset custom settings, which the server does not list. But it also clears state that
// must last: the batch's deadline, and the settings that a pooler has made on its session. A cursor preserves that
// state. Each of its rows performs an action as a side effect, and MOVE runs the next row. A single commit usually
// needs no cursor: see without_cursor.go.
//
// The cursor can preserve a custom setting only if it knows the name. So RESET ALL is used only if nobody else has set
// up the session, or if the application has named its settings. On any other session, only the end of a transaction
// undoes a commit's settings. There a request with several commits is refused, and the store sends each commit
// separately.

// nameBoundary is the Name of the statements that the engine puts around the application's statements.
const nameBoundary = "boundary"

func boundary(sql string, args ...engine.Value) engine.Statement {
	return engine.Statement{Name: nameBoundary, SQL: sql, Args: args}
}

var (
	fireDeferred  = boundary("SET CONSTRAINTS ALL IMMEDIATE")
	dropTemporary = boundary("DISCARD TEMP")
	resetSettings = boundary("RESET ALL")
	nextRow       = boundary("MOVE quorate_commits")

	// refuseOpenCursors fails if a commit has left a cursor open, which could collide with another commit's cursor of
	// the same name. The batch is then split and resent.
	refuseOpenCursors = boundary(`SELECT ('quorate repeats this batch in parts, since a cursor was left open: '||name)::int FROM pg_catalog.pg_cursors` +
		` WHERE name NOT IN ('','quorate_commits') AND name NOT LIKE '<unnamed portal %' AND creation_time>=pg_catalog.now()`)
)

// runsApplication reports whether st runs the application's code, either directly or by firing deferred triggers.
func runsApplication(st *engine.Statement) bool {
	return isApplication(*st) || st.SQL == fireDeferred.SQL || st.SQL == commitAndChain.SQL
}

// cursorRow is the action that one row of the cursor performs. The first row after rowKeep also starts the clock, and
// each later row checks the deadline.
type cursorRow string

const (
	rowKeep    cursorRow = "keep"    // saves the session's settings
	rowRestore cursorRow = "restore" // follows RESET ALL, and applies the settings with which a commit begins
	rowCheck   cursorRow = "check"   // only checks the deadline
)

// checkEvery is the number of a commit's statements between two checks of the deadline.
const checkEvery = 4

// overdue is the text that a statement casts to an integer, in order to fail once the deadline has passed.
const overdue = "quorate repeats this batch with other time limits: "

// overdueFailure returns the failure of statements that have missed their deadline.
func overdueFailure() *failure {
	return &failure{outcome: engine.NotApplied, reason: engine.ErrInterrupted, overdue: true,
		err: errors.New("the application's statements have taken too long for a batch")}
}

// isOverdue reports whether st has failed with err because it checked the deadline and found it passed.
func isOverdue(st *engine.Statement, err error) bool {
	e, ok := errors.AsType[*pgconn.PgError](err)
	return ok && st.Name == nameBoundary && e.Code == "22P02" && strings.Contains(e.Message, overdue)
}

// limits holds the timeouts for the application's statements in one request. Zero means that the engine sets none.
//
// A trigger can catch the error of either timeout, and continue as if it had done its work. But a timeout can only fire
// after that much time has passed. The statements are therefore committed only if together they took less than the
// shorter timeout.
type limits struct {
	lock time.Duration // for each lock
	time time.Duration // for all statements together
}

// deadline returns the shorter timeout, after which the statements must be rolled back. It is zero if neither is set.
func (l limits) deadline() time.Duration {
	if l.lock == 0 || l.time == 0 {
		return max(l.lock, l.time)
	}
	return min(l.lock, l.time)
}

// mayBeCaught reports whether f may result from a timeout whose error a trigger has caught, or replaced with its own.
// took is the duration of the whole request.
func (l limits) mayBeCaught(f *failure, took time.Duration) bool {
	_, refused := errors.AsType[*engine.StatementError](f.err)
	cameLate := l.deadline() > 0 && took >= l.deadline()
	mayBeReplaced := refused && f.inApplication && cameLate
	return f.overdue || mayBeReplaced
}

// sessionState is what the login has learned about a connection's session.
type sessionState struct {
	kept []string // the settings to restore after a commit: identitySettings, and those that others have made
	off  []string // the planner settings that the engine has turned off for the session
	// isPristine is true if no pooler, proxy, login trigger or AfterConnect hook can have made a setting.
	isPristine bool
	// hasTemporary is true if others have created temporary tables, which must not be dropped.
	hasTemporary bool
	// hasCitus is true if the database has the Citus extension.
	hasCitus bool
}

// hasOnlyLoginSettings reports whether resetting all settings, the user and the role restores the session.
func (s *sessionState) hasOnlyLoginSettings() bool {
	return s.isPristine && slices.Equal(s.kept, identitySettings)
}

// sessionOrigin returns the backend's process id, and the numbers of login triggers, temporary relations and extensions
// named citus. A pooler or proxy reports a different process id to its client, which reveals it.
var sessionOrigin = engine.Statement{SQL: "SELECT pg_backend_pid(),(SELECT count(*) FROM pg_event_trigger WHERE evtevent='login' AND evtenabled<>'D')," +
	"(SELECT count(*) FROM pg_class WHERE pg_my_temp_schema()<>0 AND relnamespace=pg_my_temp_schema())," +
	"(SELECT count(*) FROM pg_extension WHERE extname='citus')"}

// noteOrigin records the result of sessionOrigin. reportedPID is the process id that the client received at login.
func (s *sessionState) noteOrigin(origin engine.Result, reportedPID uint32, pooled bool) {
	if len(origin.Values) != 4 {
		return
	}
	process, loginTriggers, temporary, citus := origin.Values[0], origin.Values[1], origin.Values[2], origin.Values[3]
	isDirect := !pooled && process == engine.Int(int64(reportedPID))
	s.isPristine = isDirect && loginTriggers == engine.Int(0)
	s.hasTemporary = temporary != engine.Int(0)
	s.hasCitus = citus != engine.Int(0)
}

// sessionSettings lists the settings that were made after the session began.
var sessionSettings = engine.Statement{SQL: "SELECT name FROM pg_catalog.pg_settings WHERE source OPERATOR(pg_catalog.=) 'session'"}

var settingName = regexp.MustCompile(`^[A-Za-z_][\w.]{0,127}$`)

// identitySettings determine the session's user and role. Their order matters, because setting the first resets the
// second.
var identitySettings = []string{"session_authorization", "role"}

// newSessionState builds the state from the results of sessionSettings (found) and setPlanner (planner).
func newSessionState(found, planner engine.Result, pooled bool) sessionState {
	s := sessionState{kept: slices.Clone(identitySettings)}
	if pooled { // a pooler sets these only on sessions that need it, so found may lack them
		s.kept = append(s.kept, "client_encoding", "DateStyle", "TimeZone", "application_name")
		// Without a RESET ALL, a function that sets one of these would break the session for all its later clients.
		s.kept = append(s.kept, "search_path", "default_transaction_read_only")
	}
	for _, v := range found.Values {
		name, _ := v.Text()
		if settingName.MatchString(name) && !strings.HasPrefix(name, "transaction_") && !slices.Contains(s.kept, name) {
			s.kept = append(s.kept, name)
		}
	}
	for _, v := range planner.Values {
		if name, _ := v.Text(); slices.Contains(plannerOff, name) {
			s.off = append(s.off, name)
		}
	}
	return s
}

// form selects the statements that the engine puts around a commit's statements.
type form uint8

const (
	withCursor      form = iota // the general form: see addCommits
	withoutCursor               // nothing must survive RESET ALL: see without_cursor.go
	withoutBoundary             // only a real COMMIT follows: see without_boundary.go
)

// isolation describes how the commits of one request are isolated from each other and from the engine.
type isolation struct {
	limits  limits
	session sessionState
	// mayReset is true if RESET ALL is safe, because the engine can restore every setting that must last.
	mayReset bool
	several  bool // the request has more than one commit
	form     form
	// local holds the transaction-level settings with which each commit begins, in addition to the session's.
	local map[string]string
	// off names the planner settings that the engine has turned off for this transaction only.
	off        []string
	deferrable *deferrable
}

// sessionOf returns the state of c's session, with the names from WithSessionSettings added to the kept settings.
func (e *Engine) sessionOf(c *conn) sessionState {
	s := c.session
	s.kept = slices.Concat(s.kept, e.opts.sessionSettings)
	return s
}

// newIsolation returns the isolation for a request on c. It reads the deferrable constraints if they are out of date.
func (e *Engine) newIsolation(c *conn, l limits, several, mayReset bool) (_ *isolation, f *failure) {
	iso := &isolation{limits: l, session: e.sessionOf(c), mayReset: mayReset, several: several, local: make(map[string]string)}
	if !several && iso.session.hasOnlyLoginSettings() {
		iso.form = withoutCursor
	}
	given := e.pool.servers[0].local
	e.addLoginSettings(iso.local)
	iso.off = e.plannerOffPerTransaction()
	iso.local["lock_timeout"] = cmp.Or(given["lock_timeout"], "0")
	if l.lock > 0 {
		iso.local["lock_timeout"] = millis(l.lock)
	}
	iso.deferrable, f = e.readDeferrable(c)
	return iso, f
}

// separatesCommits reports whether a boundary can undo all that a commit may leave to the next one.
func (iso *isolation) separatesCommits() bool {
	return iso.mayReset && !iso.session.hasTemporary && !iso.deferrable.forbidsSharing
}

// warnOfUnsharedSteps logs why a boundary cannot separate commits, and how to fix that.
func (e *Engine) warnOfUnsharedSteps(iso *isolation) {
	reason := "a pooler, a proxy, a login trigger or AfterConnect may have prepared the session"
	fix := "remove postgres.WithSharedTransactions() to run them side by side, or add postgres.WithSessionSettings() to let them share batches"
	const onlyOwn = "remove postgres.WithSharedTransactions() to run them side by side; postgres.WithSessionSettings() does not help here"
	switch {
	case iso.session.hasTemporary:
		reason, fix = "others have made temporary tables on the session", onlyOwn
	case iso.deferrable.forbidsSharing:
		reason, fix = "the database's deferrable constraints cannot be kept apart in a batch", onlyOwn
	}
	e.opts.logger.Warn("quorate: steps with SQL are committed one at a time, which is slow", "reason", reason, "cure", fix)
}

// keptSettings returns SQL expressions that save and restore the session's own settings. array yields their current
// values. Each expression in restore sets one of them from such an array, which must be named kept.
func (iso *isolation) keptSettings() (array string, restore []string) {
	var values []string
	for i, name := range iso.session.kept {
		current := "pg_catalog.current_setting('" + name + "',true)"
		kept := "kept[" + strconv.Itoa(i+1) + "]"
		step := "pg_catalog.set_config('" + name + "'," + kept + ",false)"
		// identitySettings are always set: RESET ALL skips them, and a local value may hide a changed session value.
		if i >= len(identitySettings) {
			step = "CASE WHEN " + current + "<>" + kept + " THEN " + step + " END"
		}
		values = append(values, current)
		restore = append(restore, step)
	}
	return "ARRAY[" + strings.Join(values, ",") + "]", restore
}

// declare returns the statement that opens the cursor with the given rows. It must precede the transaction's settings,
// or the cursor would save them as the session's.
func (iso *isolation) declare(rows []cursorRow) engine.Statement {
	var args []engine.Value
	param := func(text string) string {
		args = append(args, engine.Text(text))
		return "?"
	}
	var sql strings.Builder
	sql.WriteString("DECLARE quorate_commits NO SCROLL CURSOR FOR SELECT ")
	if deadline := iso.limits.deadline(); deadline > 0 {
		// The server runs the subquery once, when it first needs its value.
		sql.WriteString("CASE WHEN job<>'keep' AND pg_catalog.clock_timestamp()>=(SELECT pg_catalog.clock_timestamp()+" +
			param(millis(deadline)+"ms") + "::interval) THEN ('" + overdue + "'||job)::int END,")
	}
	if iso.several {
		sql.WriteString(sqlRefuseOwnTriggers + ",")
	}
	kept, steps := iso.keptSettings()
	local, localArgs := iso.localSteps()
	steps = append(steps, local...)
	args = append(args, localArgs...)
	var jobs strings.Builder
	for _, r := range rows {
		jobs.WriteString("," + string(r))
	}
	// An expression in FROM is computed once, before the first row.
	sql.WriteString("CASE WHEN job='restore' THEN ARRAY[" + strings.Join(steps, ",") + "] END" +
		" FROM pg_catalog.unnest(" + param("{"+jobs.String()[1:]+"}") + "::text[]) job,CAST(" + kept + " AS text[]) kept")
	return boundary(sql.String(), args...)
}

// localSteps returns the expressions that apply a commit's transaction-level settings, and their arguments.
func (iso *isolation) localSteps() (steps []string, args []engine.Value) {
	for _, name := range slices.Sorted(maps.Keys(iso.local)) {
		steps = append(steps, "pg_catalog.set_config('"+name+"',?,true)")
		args = append(args, engine.Text(iso.local[name]))
	}
	if iso.limits.time > 0 { // a lower statement_timeout on the server remains in force
		// The limit varies at random, so as a literal it would need a hundred prepared statements.
		limit := engine.Text(millis(iso.limits.time) + "ms")
		steps = append(steps, "CASE WHEN pg_catalog.current_setting('statement_timeout')::interval NOT BETWEEN '1ms' AND ?::interval"+
			" THEN pg_catalog.set_config('statement_timeout',?,true) END")
		args = append(args, limit, limit)
	}
	return steps, args
}

// resume returns the statement that restores the engine's own lock timeout and planner settings after the application's
// statements.
func (iso *isolation) resume() engine.Statement {
	sql := "SELECT pg_catalog.set_config('lock_timeout',?,true)" // commits that notify queue for a lock
	for _, name := range iso.session.off {
		sql += ",pg_catalog.set_config('" + name + "','0',false)"
	}
	for _, name := range iso.off {
		sql += ",pg_catalog.set_config('" + name + "','0',true)"
	}
	return boundary(sql, engine.Text(lockTimeout()))
}
