package schema

import (
	"github.com/quorate/quorate/internal/sql/plan"
)

// quorate_history has the finished jobs that later ones have replaced at their ids: see plan.EarlierJob. A trigger removes
// them with their id's execution, whoever deletes that. Only retention gets past it, by a row of the ending [plan.Spared].
//
// Each index but the key is partial, so that no planner takes it for a look-up by id.

const (
	historyTable = `CREATE TABLE IF NOT EXISTS quorate_history(execution_id TEXT NOT NULL,ending TEXT NOT NULL,place INTEGER NOT NULL,` +
		`definition_id TEXT NOT NULL,finished INTEGER NOT NULL,job_key TEXT,parent TEXT,behalf TEXT,data TEXT NOT NULL,PRIMARY KEY(execution_id,ending,place))`
	historyByAge    = `CREATE INDEX IF NOT EXISTS quorate_history_finished ON quorate_history(definition_id,ending,finished) WHERE finished>0`
	historyByKey    = `CREATE INDEX IF NOT EXISTS quorate_history_key ON quorate_history(job_key) WHERE job_key IS NOT NULL`
	historyByParent = `CREATE INDEX IF NOT EXISTS quorate_history_parent ON quorate_history(parent) WHERE parent IS NOT NULL`
	historyByBehalf = `CREATE INDEX IF NOT EXISTS quorate_history_behalf ON quorate_history(behalf) WHERE behalf IS NOT NULL`

	historyTriggerName = "quorate_history_deleted"
	// The condition is in a subquery, so that it is not tested for each row.
	historyTrigger = `CREATE TRIGGER IF NOT EXISTS ` + historyTriggerName + ` AFTER DELETE ON executions BEGIN DELETE FROM quorate_history WHERE execution_id=` +
		`(SELECT CAST(old.id AS TEXT) WHERE NOT EXISTS(SELECT 1 FROM quorate_history s WHERE s.execution_id=old.id AND s.ending='` + plan.Spared + `')); END`
	// dropHistoryPostgres is a part of quorate_deleted.
	dropHistoryPostgres = `DELETE FROM quorate_history WHERE execution_id=ANY(ARRAY(SELECT g.id::text COLLATE "C" FROM gone g` +
		` WHERE (SELECT 1 FROM quorate_history s WHERE s.execution_id=g.id::text COLLATE "C" AND s.ending='` + plan.Spared + `' LIMIT 1) IS NULL));`
)
