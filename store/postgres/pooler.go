package postgres

import (
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/store/engine"
)

// A pooler in transaction mode shares sessions among its clients, so it refuses or ignores settings at login. Behind a
// pooler, each transaction therefore begins by applying the settings itself.

var errSettingsIgnored = errors.New("the settings of the session have not reached the server")

// perTransaction lists the settings of a connection string that each transaction applies behind a pooler. Other
// settings are sent at login, because they may be meant for the pooler itself.
var perTransaction = []string{"search_path", "role", "lock_timeout", "statement_timeout", "idle_in_transaction_session_timeout", "synchronous_commit", "extra_float_digits", "bytea_output"}

var (
	// optionWord matches an argument in the parameter "options", with the -c before it.
	optionWord   = regexp.MustCompile(`(?s)(-c\s*|--)?((?:\\.|\S)+)`)
	optionEscape = regexp.MustCompile(`(?s)\\(.)`)
)

// optionSetting returns the name and value in a match of optionWord. ok is false if the match is not a setting.
func optionSetting(word []string) (name, value string, ok bool) {
	name, value, ok = strings.Cut(optionEscape.ReplaceAllString(word[2], "$1"), "=")
	if !ok || word[1] == "" {
		return "", "", false
	}
	return strings.ToLower(strings.ReplaceAll(name, "-", "_")), value, true
}

// splitSettings divides the parameters of a connection string into those for a pooler's login and
// those for each transaction.
func splitSettings(params map[string]string) (login, local map[string]string) {
	login, local = maps.Clone(params), make(map[string]string)
	var rest []string
	for _, m := range optionWord.FindAllStringSubmatch(params["options"], -1) {
		if name, value, ok := optionSetting(m); ok && slices.Contains(perTransaction, name) {
			local[name] = value
		} else {
			rest = append(rest, m[0])
		}
	}
	login["options"] = strings.Join(rest, " ")
	if len(rest) == 0 {
		delete(login, "options")
	}
	for name, value := range params { // as on the server, these win over "options"
		if lower := strings.ToLower(name); slices.Contains(perTransaction, lower) {
			local[lower] = value
			delete(login, name)
		}
	}
	return login, local
}

// setLocal returns a statement that applies settings for the rest of its transaction, or none if settings is empty.
func setLocal(settings map[string]string) []engine.Statement {
	if len(settings) == 0 {
		return nil
	}
	s := engine.Statement{Name: nameLocal, SQL: "SELECT " + strings.Repeat(",pg_catalog.set_config(?,?,true)", len(settings))[1:]}
	for name, value := range settings {
		s.Args = append(s.Args, engine.Text(name), engine.Text(value))
	}
	return []engine.Statement{s}
}

// readSettings returns the statements with which a read-only transaction must begin. There are none without a pooler.
// For byIndex, see enginectx.ByIndex.
func (e *Engine) readSettings(byIndex bool) []engine.Statement {
	if !e.unprepared.Load() {
		return nil
	}
	settings := maps.Clone(e.pool.servers[0].local)
	if byIndex {
		e.addPlannerSettings(settings)
	}
	return setLocal(settings)
}

// plannerOffPerTransaction returns the settings in plannerOff that each of Quorate's own transactions must turn off,
// because a pooler shares the session. It omits any that the connection string sets, and returns nil without a pooler.
func (e *Engine) plannerOffPerTransaction() []string {
	if !e.unprepared.Load() {
		return nil
	}
	isGiven := func(name string) bool { return e.pool.servers[0].login[name] != "" }
	return slices.DeleteFunc(slices.Clone(plannerOff), isGiven)
}

func (e *Engine) addPlannerSettings(settings map[string]string) {
	for _, name := range e.plannerOffPerTransaction() {
		settings[name] = "0"
	}
}

// switchPlanner returns the statement that switches between the engine's planner settings and the server's, or none if
// nothing must change. Behind a pooler, it precedes each call in an interactive transaction, where Quorate's statements
// alternate with the application's.
func (t *tx) switchPlanner(byIndex bool) []engine.Statement {
	names := t.e.plannerOffPerTransaction()
	if byIndex == t.byIndex || len(names) == 0 {
		return nil
	}
	t.byIndex = byIndex
	value := "NULL"
	if byIndex {
		value = "'0'"
	}
	var calls []string
	for _, name := range names {
		calls = append(calls, "pg_catalog.set_config('"+name+"',"+value+",true)")
	}
	return []engine.Statement{{SQL: "SELECT " + strings.Join(calls, ",")}}
}

// writeSettings returns the statements with which a writing transaction must begin. They set lock_timeout to
// lockMillis, where "0" means no limit, unless the connection string sets it.
func (e *Engine) writeSettings(lockMillis string, byIndex bool) []engine.Statement {
	given := e.pool.servers[0].local
	settings := make(map[string]string)
	if given["lock_timeout"] == "" {
		settings["lock_timeout"] = lockMillis
	}
	e.addLoginSettings(settings)
	if byIndex {
		e.addPlannerSettings(settings)
	}
	return setLocal(settings)
}

// addLoginSettings adds the settings that a writing transaction must apply behind a pooler, because the login could
// not.
func (e *Engine) addLoginSettings(settings map[string]string) {
	if !e.unprepared.Load() {
		return
	}
	s := e.pool.servers[0]
	maps.Copy(settings, s.local)
	maps.Copy(settings, s.serverProbing)        // the link that fails may be the pooler's own
	settings["client_min_messages"] = "warning" // see conn.notice
}

// poolerRefusal reports whether a pooler has refused a login for a reason that waiting will not fix. It matches the
// message, because PgBouncer gives all its errors the same code. reason may be nil even if final is true.
func poolerRefusal(e *pgconn.PgError) (final bool, reason error) {
	has := func(text string) bool { return e.Code == "08P01" && strings.Contains(e.Message, text) }
	if has("authentication failed") {
		return true, engine.ErrUnauthorized
	}
	return has("unsupported startup parameter") || has("no such database"), nil
}
