package schema

import "github.com/quorate/quorate/internal/sql/migration"

// The journal of a workflow is written by its execution's commits, and read by actor/fleet/internal/format/runlog.
// A trigger removes it with the execution, whoever deletes that.

const (
	journalTable = `CREATE TABLE IF NOT EXISTS quorate_journal(execution_id TEXT NOT NULL,place INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,place))`

	whenDeleted            = ` quorate_executions_deleted AFTER DELETE ON executions `
	deletedTrigger         = `CREATE TRIGGER IF NOT EXISTS` + whenDeleted + `BEGIN DELETE FROM quorate_journal WHERE execution_id=old.id; END`
	deletedTriggerPostgres = `CREATE OR REPLACE TRIGGER` + whenDeleted + `REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION quorate_deleted()`
)

// quorateDeleted runs with its owner's rights, so that deleting an execution needs none on these tables. Its plan is
// cached, perhaps while the table is empty.
var quorateDeleted = migration.Definer{
	Name:   "quorate_deleted",
	Header: `() RETURNS trigger SET enable_seqscan=off`,
	Tables: []string{"quorate_journal", "quorate_history"},
	Body: `BEGIN
	DELETE FROM quorate_journal WHERE execution_id=ANY(ARRAY(SELECT id::text COLLATE "C" FROM gone));
	` + dropHistoryPostgres + `
	RETURN NULL;
END`,
}
