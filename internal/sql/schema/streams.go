package schema

import "github.com/quorate/quorate/internal/sql/migration"

// A stream is written by package fleet: see plan.StreamRow. Triggers remove it, whoever deletes the rows:
// with its execution, or with the event that has written to it last if that leaves no execution. Such an
// event has a scope, as one with checkpoints has.

const (
	streamsTable = `CREATE TABLE IF NOT EXISTS quorate_streams(execution_id TEXT NOT NULL,place INTEGER NOT NULL,next_place INTEGER NOT NULL,` +
		`scope INTEGER NOT NULL,token TEXT NOT NULL,parent TEXT,entry TEXT NOT NULL,PRIMARY KEY(execution_id,place))`
	streamsByParent = `CREATE INDEX IF NOT EXISTS quorate_streams_parent ON quorate_streams(parent,execution_id) WHERE parent IS NOT NULL`

	whenEnded            = ` quorate_streams_ended AFTER DELETE ON executions `
	endedTrigger         = `CREATE TRIGGER IF NOT EXISTS` + whenEnded + `BEGIN DELETE FROM quorate_streams WHERE execution_id=old.id; END`
	endedTriggerPostgres = `CREATE OR REPLACE TRIGGER` + whenEnded + `REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION quorate_drop_stream()`

	// The conditions are in a subquery, so that they are not tested for each row of the stream.
	dropAbandoned = `DELETE FROM quorate_streams WHERE execution_id=(SELECT old.execution_id WHERE` +
		` (SELECT scope FROM quorate_streams WHERE execution_id=old.execution_id ORDER BY place DESC LIMIT 1)=old.checkpoints` +
		` AND NOT EXISTS(SELECT 1 FROM executions WHERE id=old.execution_id) AND ` + isLastOfScope + `);`

	whenAbandoned            = ` quorate_streams_abandoned AFTER DELETE ON quorate_inbox FOR EACH ROW WHEN (old.checkpoints>0) `
	abandonedTrigger         = `CREATE TRIGGER IF NOT EXISTS` + whenAbandoned + `BEGIN ` + dropAbandoned + ` END`
	abandonedTriggerPostgres = `CREATE OR REPLACE TRIGGER` + whenAbandoned + `EXECUTE FUNCTION quorate_drop_stream()`
)

// quorateDropStream runs with its owner's rights, since a role of an earlier release has none on the table.
var quorateDropStream = migration.Definer{
	Name:   "quorate_drop_stream",
	Header: `() RETURNS trigger SET enable_seqscan=off`,
	Tables: []string{"quorate_streams", "quorate_inbox", "executions"},
	Body: `BEGIN
	IF TG_LEVEL='ROW' THEN
		` + dropAbandoned + `
	ELSE
		DELETE FROM quorate_streams WHERE execution_id=ANY(ARRAY(SELECT id::text COLLATE "C" FROM gone));
	END IF;
	RETURN NULL;
END`,
}

// quorate_erasing has the descendants that an erasure has found, until it is complete: see cleanup.Erasure.
const erasingTable = `CREATE TABLE IF NOT EXISTS quorate_erasing(target TEXT NOT NULL,execution_id TEXT NOT NULL,chosen INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(target,execution_id)) WITHOUT ROWID`
