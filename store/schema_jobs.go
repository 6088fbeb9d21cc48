package store

import (
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// jobObjects returns the views and the function for other programs, and what those need. They come after all tables and columns.
func jobObjects(d engine.Dialect) []object {
	jobs := object{jobrows.ViewName, jobrows.View(d)}
	demand := object{jobrows.DemandName, jobrows.Demand(d)}
	if d != engine.PostgreSQL {
		return []object{jobs, demand}
	}
	return []object{
		{"quorate_value", quorateValue},
		jobs,
		demand,
		{plan.SendCalls, plan.CreateSendCalls},
		{plan.SendFunction, plan.CreateSendFunction},
	}
}

// quorateValue defines quorate_value(data, field): the JSON value for which the field stands, or null.
const quorateValue = `CREATE OR REPLACE FUNCTION quorate_value(data text,field text) RETURNS jsonb` + readField + `
	DECLARE j jsonb;
	BEGIN
		j:=v::jsonb;
		IF jsonb_typeof(j)<>'object' THEN
			RETURN j;
		ELSIF j<>'{}' AND j-'` + inboxrow.Packed + `'='{}' THEN
			RETURN j->'` + inboxrow.Packed + `';
		END IF;
		RETURN j;
	EXCEPTION WHEN data_exception THEN
		RETURN NULL;
	END;
END$$`

// stepDown leads to the version of the release [migration.Previous]. It loses only what rows say of earlier attempts.
var stepDown = &migration.Step{To: 6, Ready: migration.AwaitWorkers, SQL: func(traits engine.Traits) []string {
	ddl := []string{`DROP VIEW IF EXISTS ` + jobrows.ViewName, `DROP VIEW IF EXISTS ` + jobrows.DemandName}
	if traits.Dialect == engine.PostgreSQL {
		ddl = append(ddl,
			`DROP FUNCTION IF EXISTS quorate_value(text,text)`,
			`DROP FUNCTION IF EXISTS `+plan.SendSignature,
			`DROP SEQUENCE IF EXISTS `+plan.SendCalls,
		)
	}
	return append(ddl,
		`DROP INDEX IF EXISTS `+indexStarts,
		`DROP INDEX IF EXISTS `+indexTouched,
		`DROP INDEX IF EXISTS `+indexTried,
		`ALTER TABLE quorate_inbox DROP COLUMN max_attempts`,
		`ALTER TABLE quorate_inbox DROP COLUMN earlier_errors`,
	)
}}
