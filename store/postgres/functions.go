package postgres

import (
	"fmt"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// settingFunctions names some of the application's functions whose text makes a setting. Lower oids are the server's.
var settingFunctions = engine.Statement{SQL: `SELECT p.oid::regprocedure::text FROM pg_catalog.pg_proc p WHERE p.oid>=16384` +
	` AND p.prosrc||coalesce(pg_catalog.pg_get_function_sqlbody(p.oid),'') ~* ?` +
	` AND NOT EXISTS(SELECT FROM pg_catalog.pg_depend WHERE classid=p.tableoid AND objid=p.oid AND deptype='e') ORDER BY p.oid DESC LIMIT 10`,
	Args: []engine.Value{engine.Text(`\m(set_config\M|set\s+((local|session|role)\s+[^=\s]|\w+\.\w))`)}}

// warnOfSettings looks for such functions when commits share a session that cannot be reset between them.
// It looks once a minute, or once a day after it has found some.
func (e *Engine) warnOfSettings(c *conn) *failure {
	now, due := time.Now(), e.functionsDue.Load()
	if now.Unix() < due || !e.functionsDue.CompareAndSwap(due, now.Add(time.Minute).Unix()) {
		return nil
	}
	names, f := e.inquire(c, settingFunctions)
	if len(names) > 0 {
		e.functionsDue.Store(now.Add(24 * time.Hour).Unix())
		e.opts.logger.Warn("quorate: if a step's SQL or its triggers call these functions, their settings reach other executions", "functions", fmt.Sprint(names),
			"cure", "connect without a pooler and without SQL in AfterConnect, or keep the settings local and call set_config in such a step, which gives it a transaction of its own")
	}
	return f
}
