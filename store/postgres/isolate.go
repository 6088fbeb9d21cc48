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

// Commits share a transaction, yet the application's statements in each must behave as in one of their own.
// So what ends a transaction follows each commit: its deferred triggers fire, its temporary tables go, and
// all settings and the role are reset. Nothing depends on what the statements are seen to do.
//
// RESET ALL is the only way to reset settings that the server does not list. It also wipes what has to last:
// the deadline of the batch, and the settings that a pooler has made on its session. A cursor carries those
// across. Each of its rows does a job as a side effect, and MOVE runs the next one. A lone commit mostly needs no cursor: see lone.go.
//
// The cursor can carry a setting that the server does not list only if it is told the name. So RESET ALL is for a session
// that nobody else has prepared, or whose settings the application has named. On any other, only the end of a transaction
// undoes a commit's settings. There a request with several commits is refused, and the store sends each by itself.

// nameBoundary is the name of the statements around those of a commit.
const nameBoundary = "boundary"

func boundary(sql string, args ...engine.Value) engine.Statement {
	return engine.Statement{Name: nameBoundary, SQL: sql, Args: args}
}

var (
	fireDeferred  = boundary("SET CONSTRAINTS ALL IMMEDIATE")
	dropTemporary = boundary("DISCARD TEMP")
	resetSettings = boundary("RESET ALL")
	nextRow       = boundary("MOVE quorate_commits")

	// An open cursor would be in the way of another commit's of that name. Such a batch goes again in parts.
	refuseOpenCursors = boundary(`SELECT ('quorate repeats this batch in parts, since a cursor was left open: '||name)::int FROM pg_catalog.pg_cursors` +
		` WHERE name NOT IN ('','quorate_commits') AND name NOT LIKE '<unnamed portal %' AND creation_time>=pg_catalog.now()`)
)

// runsApplication reports whether a statement runs code of the application.
func runsApplication(st *engine.Statement) bool {
	return isApplication(*st) || st.SQL == fireDeferred.SQL || st.SQL == commitAndChain.SQL
}

// row is a job of the cursor. The first row after rowKeep starts the clock, and each later one checks it.
type cursorRow string

const (
	rowKeep    cursorRow = "keep"    // notes the settings of the session
	rowRestore cursorRow = "restore" // follows RESET ALL, and makes the settings with which a commit begins
	rowCheck   cursorRow = "check"   // does no more than that
)

// checkEvery is after how many statements of one commit the clock is checked.
const checkEvery = 4

// overdue is the text whose cast fails once the deadline has passed.
const overdue = "quorate repeats this batch with other time limits: "

// overdueFailure is that of statements which have missed their deadline.
func overdueFailure() *failure {
	return &failure{outcome: engine.NotApplied, reason: engine.ErrInterrupted, overdue: true,
		err: errors.New("the application's statements have taken too long for a batch")}
}

// isOverdue reports whether err is that of the deadline.
func isOverdue(st *engine.Statement, err error) bool {
	e, ok := errors.AsType[*pgconn.PgError](err)
	return ok && st.Name == nameBoundary && e.Code == "22P02" && strings.Contains(e.Message, overdue)
}

// limits are those of the application's statements in one request. Zero is no limit of the engine's.
//
// A trigger can catch the error of either limit, and go on as if it had done its work. But a limit has
// struck only if that much time has passed. So the statements count only if all of them together have
// taken less than the shorter one.
type limits struct {
	lock time.Duration // for each lock
	time time.Duration // for all statements together
}

// deadline returns the time after which the statements do not count, or zero.
func (l limits) deadline() time.Duration {
	if l.lock == 0 || l.time == 0 {
		return max(l.lock, l.time)
	}
	return min(l.lock, l.time)
}

// mayBeCaught reports whether a failure may be no more than the doing of a limit whose error a trigger has
// caught, or has replaced with one of its own. took is the time of the whole request.
func (l limits) mayBeCaught(f *failure, took time.Duration) bool {
	_, refused := errors.AsType[*engine.StatementError](f.err)
	cameLate := l.deadline() > 0 && took >= l.deadline()
	mayBeReplaced := refused && f.inApplication && cameLate
	return f.overdue || mayBeReplaced
}

// sessionState is what the login has found out about the settings of a connection.
type sessionState struct {
	kept []string // the names of those that others have made, and RESET ALL would undo
	off  []string // the names of those that the engine has turned off
	// isPristine tells that no pooler, proxy or login trigger can have made a setting.
	isPristine bool
	// hasTemporary tells that others have made temporary tables, which have to stay.
	hasTemporary bool
	// hasCitus tells that the database has that extension.
	hasCitus bool
}

// sessionOrigin returns the server's process, and the numbers of login triggers, temporary relations and extensions named citus.
// A pooler or proxy tells its client another process than the server has.
var sessionOrigin = engine.Statement{SQL: "SELECT pg_backend_pid(),(SELECT count(*) FROM pg_event_trigger WHERE evtevent='login' AND evtenabled<>'D')," +
	"(SELECT count(*) FROM pg_class WHERE pg_my_temp_schema()<>0 AND relnamespace=pg_my_temp_schema())," +
	"(SELECT count(*) FROM pg_extension WHERE extname='citus')"}

// noteOrigin reads the result of sessionOrigin. told is the process that the login has named.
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

// sessionSettings names the settings that were made after the session began.
var sessionSettings = engine.Statement{SQL: "SELECT name FROM pg_catalog.pg_settings WHERE source OPERATOR(pg_catalog.=) 'session'"}

var settingName = regexp.MustCompile(`^[A-Za-z_][\w.]{0,127}$`)

// identity is the settings that tell who the session is. To set the first resets the second.
var identitySettings = []string{"session_authorization", "role"}

// newSessionState reads the results of sessionSettings and setPlanner.
func newSessionState(found, planner engine.Result, pooled bool) sessionState {
	s := sessionState{kept: slices.Clone(identitySettings)}
	if pooled { // the pooler makes these only on sessions that need it
		s.kept = append(s.kept, "client_encoding", "DateStyle", "TimeZone", "application_name")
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

// form is what stands around the statements of a commit.
type form uint8

const (
	withCursor      form = iota
	withoutCursor        // nothing has to be carried, so there is no cursor: see lone.go
	withoutBoundary      // no boundary follows them: see realend.go
)

// isolation is how the commits of one request are kept apart.
type isolation struct {
	limits  limits
	session sessionState
	// mayReset tells that RESET ALL wipes nothing that the cursor does not carry.
	mayReset bool
	several  bool // the request has more than one commit
	form     form
	// local are the settings with which each commit begins, beside those of the session.
	local map[string]string
	// off are the planner's settings that the engine has turned off for the transaction alone.
	off        []string
	deferrable *deferrable
}

// sessionOf returns the state of c's session, whose kept settings include those that the application has named.
func (e *Engine) sessionOf(c *conn) sessionState {
	s := c.session
	s.kept = slices.Concat(s.kept, e.opts.sessionSettings)
	return s
}

// newIsolation returns that of a request on c.
func (e *Engine) newIsolation(c *conn, l limits, several, mayReset bool) (_ *isolation, f *failure) {
	iso := &isolation{limits: l, session: e.sessionOf(c), mayReset: mayReset, several: several, local: make(map[string]string)}
	hasOnlyLoginSettings := c.session.isPristine && slices.Equal(iso.session.kept, identitySettings)
	if !several && hasOnlyLoginSettings {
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

// warnOfUnsharedSteps says why a boundary does not separate commits, and what helps.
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

// keptSettings returns the expression for an array of the session's own settings, and those that make the settings again
// from such an array, which they call kept.
func (iso *isolation) keptSettings() (array string, restore []string) {
	var values []string
	for i, name := range iso.session.kept {
		current := "pg_catalog.current_setting('" + name + "',true)"
		kept := "kept[" + strconv.Itoa(i+1) + "]"
		step := "pg_catalog.set_config('" + name + "'," + kept + ",false)"
		// RESET ALL leaves the identity alone, where a local value may hide one for the session.
		if i >= len(identitySettings) {
			step = "CASE WHEN " + current + "<>" + kept + " THEN " + step + " END"
		}
		values = append(values, current)
		restore = append(restore, step)
	}
	return "ARRAY[" + strings.Join(values, ",") + "]", restore
}

// declare returns the statement that opens the cursor. It has to come before the transaction's settings.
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

// localSteps returns the expressions that make the transaction's settings for a commit, with their arguments.
func (iso *isolation) localSteps() (steps []string, args []engine.Value) {
	for _, name := range slices.Sorted(maps.Keys(iso.local)) {
		steps = append(steps, "pg_catalog.set_config('"+name+"',?,true)")
		args = append(args, engine.Text(iso.local[name]))
	}
	if iso.limits.time > 0 { // a lower limit of the server's stays
		// The limit varies at random, so as a literal it would need a hundred prepared statements.
		limit := engine.Text(millis(iso.limits.time) + "ms")
		steps = append(steps, "CASE WHEN pg_catalog.current_setting('statement_timeout')::interval NOT BETWEEN '1ms' AND ?::interval"+
			" THEN pg_catalog.set_config('statement_timeout',?,true) END")
		args = append(args, limit, limit)
	}
	return steps, args
}

// resume returns the statement that gives the session back to the engine.
func (iso *isolation) resume() engine.Statement {
	sql := "SELECT pg_catalog.set_config('lock_timeout',?,true)" // commits that notify take turns at a lock
	for _, name := range iso.session.off {
		sql += ",pg_catalog.set_config('" + name + "','0',false)"
	}
	for _, name := range iso.off {
		sql += ",pg_catalog.set_config('" + name + "','0',true)"
	}
	return boundary(sql, engine.Text(lockTimeout()))
}
