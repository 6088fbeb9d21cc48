package schema

import "github.com/quorate/quorate/internal/sql/inboxrow"

// An event's checkpoints share a scope: the sequence number that the event had when it got its first.
// The inbox's column checkpoints holds it, and a replay copies it to the event's new row. A trigger
// removes the checkpoints with the last row that names their scope, whoever deletes that row.

const (
	checkpointsTable = `CREATE TABLE IF NOT EXISTS quorate_checkpoints(execution_id TEXT NOT NULL,scope INTEGER NOT NULL,name TEXT NOT NULL,` +
		`revision INTEGER NOT NULL,stored_at INTEGER NOT NULL,bytes INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,scope,name))`

	dropCheckpoints = `DELETE FROM quorate_checkpoints WHERE execution_id=old.execution_id AND scope=old.checkpoints AND ` + isLastOfScope + `;`
	isLastOfScope   = `(old.parked=0 OR NOT EXISTS(` +
		`SELECT 1 FROM quorate_inbox i WHERE i.execution_id=old.execution_id AND ` + inboxrow.SQLLasting + ` AND i.checkpoints=old.checkpoints))`

	whenRemoved            = ` quorate_inbox_removed AFTER DELETE ON quorate_inbox FOR EACH ROW WHEN (old.checkpoints>0) `
	removedTrigger         = `CREATE TRIGGER IF NOT EXISTS` + whenRemoved + `BEGIN ` + dropCheckpoints + ` END`
	removedTriggerPostgres = `CREATE OR REPLACE TRIGGER` + whenRemoved + `EXECUTE FUNCTION quorate_removed()`

	// Somebody who deletes an event by hand may have another search_path.
	quorateRemoved = `DO $do$BEGIN
CREATE OR REPLACE FUNCTION quorate_removed() RETURNS trigger LANGUAGE plpgsql AS
$$BEGIN
	` + dropCheckpoints + `
	RETURN NULL;
END$$;
EXECUTE format('ALTER FUNCTION quorate_removed() SET search_path=%s,%s,pg_temp',
	(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_checkpoints'::regclass),
	(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_inbox'::regclass));
END$do$`
)
