package postgres

import (
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/plan"
	"github.com/quorate/quorate/store/engine"
)

// settingFunctions names some of the application's functions whose text makes a setting. The server lists no settings of the
// application's own, so they can be neither seen nor undone between two commits. Lower oids are the server's.
var settingFunctions = engine.Statement{SQL: `SELECT p.oid::regprocedure::text FROM pg_catalog.pg_proc p WHERE p.oid>=16384` +
	` AND p.prosrc||coalesce(pg_catalog.pg_get_function_sqlbody(p.oid),'') ~* ?` +
	` AND NOT EXISTS(SELECT FROM pg_catalog.pg_depend WHERE classid=p.tableoid AND objid=p.oid AND deptype='e') ORDER BY p.oid DESC LIMIT 10`,
	Args: []engine.Value{engine.Text(`\m(set_config\M|set\s+((local|session|role)\s+[^=\s]|\w+\.\w))`)}}

// warnOfSettings looks for such functions while the statements of several commits share transactions: once a minute,
// or once a day after it has found some.
func (e *Engine) warnOfSettings(c *conn, stmts []engine.Statement) *failure {
	now, due := time.Now(), e.functionsDue.Load()
	if now.Unix() < due || !slices.ContainsFunc(stmts, func(st engine.Statement) bool { return st.Name == plan.TurnName }) ||
		!e.functionsDue.CompareAndSwap(due, now.Add(time.Minute).Unix()) {
		return nil
	}
	names, f := e.inquire(c, settingFunctions)
	if len(names) > 0 {
		e.functionsDue.Store(now.Add(24 * time.Hour).Unix())
		e.opts.logger.Warn("quorate: if a step's SQL or its triggers call these functions, their settings reach other executions", "functions", fmt.Sprint(names),
			"cure", "keep the settings local, and call set_config in such a step, which gives it a transaction of its own")
	}
	return f
}
