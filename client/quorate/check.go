package main

import (
	"fmt"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// Why a check can have exceptions, and what to do about them.
const (
	causeBug      = "Keep a copy of the database (quorate backup) and report this: it should never happen."
	causeTriggers = "Rows were written while Quorate's triggers were missing or disabled. With the triggers in place, run:\n  UPDATE executions SET quorate_listed=-1 WHERE quorate_listed<>version"
	causeNoTime   = "Another service saved these without a readable finished_at. That is allowed, but purge and retention keep them."
	causeOrphans  = "Another service deleted executions without these rows, or added rows for missing executions."
	causeStray    = "A sender used the wrong definition for an id. A fleet parks such events: see quorate parked -by error."
	causeNoJSON   = "Another program wrote these. quorate list shows them as unreadable: repair them, or use quorate delete ID."
	causeDamage   = "The file is damaged. Keep a copy of it, and restore a backup."
)

// checks are what should hold in every database, as queries for the number of exceptions.
var checks = []struct {
	what, sql, sqlite, cause string
	harmless                 bool // exceptions raise no alarm
}{
	{"executions are listed as they are stored", `SELECT count(*) AS n FROM executions WHERE quorate_listed<>version`, "", causeTriggers, false},
	{"finished executions say when they finished", `SELECT count(*) AS n FROM executions WHERE quorate_moved=0 AND quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+')`, "", causeNoTime, true},
	{"labels belong to executions", `SELECT count(*) AS n FROM quorate_labels l WHERE NOT EXISTS(SELECT 1 FROM executions e WHERE e.id=l.execution_id)`, "", causeOrphans, false},
	{"timers belong to executions", `SELECT count(*) AS n FROM timers t WHERE NOT EXISTS(SELECT 1 FROM executions e WHERE e.id=t.execution_id)`, "", causeOrphans, false},
	{"a timer of an execution is set once", `SELECT count(*) AS n FROM (SELECT 1 AS one FROM quorate_inbox WHERE name IS NOT NULL AND parked=0 GROUP BY execution_id,name HAVING count(*)>1) q`, "", causeBug, false},
	{"events are for executions of their definition", `SELECT count(*) AS n FROM quorate_inbox i JOIN executions e ON e.id=i.execution_id WHERE e.definition_id<>i.definition_id AND i.definition_id NOT LIKE 'publisher:%'`, "", causeStray, false},
	{"states are JSON", "", `SELECT count(*) AS n FROM executions WHERE NOT json_valid(data)`, causeNoJSON, false},
	{"the file is whole", "", `SELECT count(*) AS n FROM pragma_quick_check WHERE quick_check<>'ok'`, causeDamage, false},
}

// check verifies the database.
func check(c *call) error {
	bad := false
	var causes []string
	t := newTable("", "RESULT", " EXCEPTIONS", "WHAT MUST HOLD")
	for _, k := range checks {
		sql := k.sql
		if sql == "" {
			if sql = k.sqlite; c.engine.Traits().Name != "sqlite" {
				continue
			}
		}
		c.progress.show("checking that %s", k.what)
		results, err := c.engine.Query(c, engine.Linearizable, []engine.Statement{{Name: "check", SQL: sql}})
		if err != nil {
			return fmt.Errorf("check whether %s: %w", k.what, err)
		}
		n, _ := results[0].Fields(0, 1)[0].Int()
		result := "ok"
		if n > 0 {
			if result = "note"; !k.harmless {
				result, bad = "WRONG", true
			}
			causes = append(causes, fmt.Sprintf("Exceptions to %q:\n  %s", k.what, k.cause))
		}
		if c.json {
			if err := c.print(map[string]any{"holds": k.what, "exceptions": n, "result": strings.ToLower(result)}); err != nil {
				return err
			}
		}
		t.add(result, fmt.Sprint(n), k.what)
	}
	if !c.json {
		t.print(c.out)
	}
	for _, cause := range causes {
		c.footer("%s", cause)
	}
	if bad {
		return errAlarm
	}
	return nil
}
