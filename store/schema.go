package store

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/retry"
	"github.com/quorate/quorate/store/engine"
)

// schemaVersion grows when this library changes what it adds to the tables in a
// way that older versions of it must not write to.
const schemaVersion = 6

// object is a table, column or index that the store needs, and how to make it.
// Tables that others made are adopted as they are; what they lack is added.
type object struct {
	name string // "table", "table.column" or the index's name
	ddl  string
}

// Our commits write what lists need beside the state, together with the version that
// it is of (see list.go). Services in other languages write only the JSON: where a
// row's version moves without that, a trigger looks into the JSON for them. An index
// on a column computed from the JSON would cost every commit two passes over the state,
// the old one and the new one.
//
// quorate_moved says when an execution last moved, coarsely, since an index holds it: see
// summary.go. Each index costs every commit that creates an execution or changes its status,
// so there are two, and lists work with those.
//
// The time of creation tells an execution that was deleted and created again from one
// that went back (see rollback.go). It is not part of an update, so it costs none.
//
// The state is the last column, so that a large one is not in the way of the others.
//
// The inbox has partial indexes, so that an event which is handled at once is in one of them
// only, whose few rows lie together. By it the status of a fleet is found behind a million
// timers. Whatever stays longer is found by its execution too. PostgreSQL, which serves the
// largest fleets, also has an index by slot.
//
// Tables with large rows have a rowid: without one, a row above 1,000 bytes takes a whole page more. The
// journals and replies of a file from before version 6 have none. They work the same, so they are not copied.
//
// AUTOINCREMENT matters: a sequence number is never given twice, so a late
// acknowledgement cannot remove another entry. A new table comes with all
// its columns; the ones added by themselves are for tables that were there.
var schema = []object{
	{"quorate_schema", `CREATE TABLE IF NOT EXISTS quorate_schema(id INTEGER NOT NULL PRIMARY KEY CHECK(id=1),version INTEGER NOT NULL)`},
	{"executions", `CREATE TABLE IF NOT EXISTS executions(id TEXT NOT NULL PRIMARY KEY,definition_id TEXT NOT NULL,version INTEGER NOT NULL,` +
		`commit_token TEXT NOT NULL DEFAULT '',quorate_before TEXT NOT NULL DEFAULT '',quorate_created INTEGER NOT NULL DEFAULT 0,quorate_moved INTEGER NOT NULL DEFAULT 0,quorate_list TEXT NOT NULL DEFAULT '',` +
		`quorate_listed INTEGER NOT NULL DEFAULT -1,quorate_summary TEXT NOT NULL DEFAULT '',data TEXT NOT NULL)`},
	{"outbox", `CREATE TABLE IF NOT EXISTS outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL)`},
	{"processed_events", `CREATE TABLE IF NOT EXISTS processed_events(execution_id TEXT NOT NULL,event_id TEXT NOT NULL,quorate_at INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(execution_id,event_id)) WITHOUT ROWID`},
	{"timers", `CREATE TABLE IF NOT EXISTS timers(execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path)) WITHOUT ROWID`},
	{"spawns", `CREATE TABLE IF NOT EXISTS spawns(seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,context TEXT NOT NULL)`},
	{"trace", `CREATE TABLE IF NOT EXISTS trace(execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,token TEXT,PRIMARY KEY(execution_id,idx)) WITHOUT ROWID`},
	{"quorate_inbox", `CREATE TABLE IF NOT EXISTS quorate_inbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,definition_id TEXT NOT NULL,execution_id TEXT NOT NULL,` +
		`slot INTEGER NOT NULL DEFAULT -1,due INTEGER NOT NULL DEFAULT 0,name TEXT,event TEXT NOT NULL,` +
		`attempts INTEGER NOT NULL DEFAULT 0,retry_at INTEGER NOT NULL DEFAULT 0,parked INTEGER NOT NULL DEFAULT 0,error TEXT,crashes INTEGER NOT NULL DEFAULT 0,replayed INTEGER NOT NULL DEFAULT 0,arrived INTEGER NOT NULL DEFAULT 0,` +
		`checkpoints INTEGER NOT NULL DEFAULT 0,exhausted_after INTEGER NOT NULL DEFAULT 0,exhausted_by TEXT)`},
	{"quorate_checkpoints", checkpointsTable},
	{"quorate_journal", journalTable},
	{"quorate_streams", streamsTable},
	{"quorate_erasing", erasingTable},
	{"quorate_received", `CREATE TABLE IF NOT EXISTS quorate_received(n INTEGER PRIMARY KEY,execution_id TEXT NOT NULL,event_key TEXT,UNIQUE(execution_id,event_key))`},
	{"quorate_replies", `CREATE TABLE IF NOT EXISTS quorate_replies(execution_id TEXT NOT NULL,call_id TEXT NOT NULL,expires INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(execution_id,call_id,expires))`},
	{"quorate_labels", `CREATE TABLE IF NOT EXISTS quorate_labels(execution_id TEXT NOT NULL,name TEXT NOT NULL,value TEXT NOT NULL,PRIMARY KEY(execution_id,name)) WITHOUT ROWID`},
	{"quorate_children", `CREATE TABLE IF NOT EXISTS quorate_children(parent_id TEXT NOT NULL,place INTEGER NOT NULL,child_id TEXT NOT NULL,` +
		`finished INTEGER NOT NULL,bytes INTEGER NOT NULL,data TEXT NOT NULL,PRIMARY KEY(parent_id,place))`},
	{"quorate_sent", `CREATE TABLE IF NOT EXISTS quorate_sent(token TEXT NOT NULL PRIMARY KEY) WITHOUT ROWID`},
	{"quorate_lost", `CREATE TABLE IF NOT EXISTS quorate_lost(id TEXT NOT NULL PRIMARY KEY) WITHOUT ROWID`},

	{"executions.commit_token", `ALTER TABLE executions ADD COLUMN commit_token TEXT NOT NULL DEFAULT ''`},
	{"executions.quorate_before", `ALTER TABLE executions ADD COLUMN quorate_before TEXT NOT NULL DEFAULT ''`},
	{"executions.quorate_created", `ALTER TABLE executions ADD COLUMN quorate_created INTEGER NOT NULL DEFAULT 0`},
	{"executions.quorate_list", `ALTER TABLE executions ADD COLUMN quorate_list TEXT NOT NULL DEFAULT ''`},
	{"executions.quorate_listed", `ALTER TABLE executions ADD COLUMN quorate_listed INTEGER NOT NULL DEFAULT -1`},
	{"executions.quorate_summary", `ALTER TABLE executions ADD COLUMN quorate_summary TEXT NOT NULL DEFAULT ''`},
	{"executions.quorate_moved", `ALTER TABLE executions ADD COLUMN quorate_moved INTEGER NOT NULL DEFAULT 0`},
	{"processed_events.quorate_at", `ALTER TABLE processed_events ADD COLUMN quorate_at INTEGER NOT NULL DEFAULT 0`},
	{"trace.token", `ALTER TABLE trace ADD COLUMN token TEXT`},
	{"quorate_inbox.crashes", `ALTER TABLE quorate_inbox ADD COLUMN crashes INTEGER NOT NULL DEFAULT 0`},
	{"quorate_inbox.replayed", `ALTER TABLE quorate_inbox ADD COLUMN replayed INTEGER NOT NULL DEFAULT 0`},
	{"quorate_inbox.arrived", `ALTER TABLE quorate_inbox ADD COLUMN arrived INTEGER NOT NULL DEFAULT 0`},
	{"quorate_inbox.checkpoints", `ALTER TABLE quorate_inbox ADD COLUMN checkpoints INTEGER NOT NULL DEFAULT 0`},
	{"quorate_inbox.exhausted_after", `ALTER TABLE quorate_inbox ADD COLUMN exhausted_after INTEGER NOT NULL DEFAULT 0`},
	{"quorate_inbox.exhausted_by", `ALTER TABLE quorate_inbox ADD COLUMN exhausted_by TEXT`},

	{"quorate_executions_definition_list", `CREATE INDEX IF NOT EXISTS quorate_executions_definition_list ON executions(definition_id,quorate_list,id)`},
	{"quorate_executions_moved", `CREATE INDEX IF NOT EXISTS quorate_executions_moved ON executions(definition_id,quorate_list,quorate_moved,id)`},
	{"quorate_labels_value", `CREATE INDEX IF NOT EXISTS quorate_labels_value ON quorate_labels(name,value,execution_id)`},
	{"quorate_children_id", `CREATE INDEX IF NOT EXISTS quorate_children_id ON quorate_children(child_id)`},
	{"quorate_processed_at", `CREATE INDEX IF NOT EXISTS quorate_processed_at ON processed_events(quorate_at)`},
	{"quorate_replies_expires", `CREATE INDEX IF NOT EXISTS quorate_replies_expires ON quorate_replies(expires)`},
	{"quorate_streams_parent", streamsByParent},
	{"quorate_timers_due", `CREATE INDEX IF NOT EXISTS quorate_timers_due ON timers(fire_at,execution_id,path)`},
	{"quorate_inbox_parked", `CREATE INDEX IF NOT EXISTS quorate_inbox_parked ON quorate_inbox(seq) WHERE parked=1`},
	{"quorate_inbox_due", `CREATE INDEX IF NOT EXISTS quorate_inbox_due ON quorate_inbox(due,seq) WHERE due>0 AND parked=0`},
	{"quorate_inbox_now", `CREATE INDEX IF NOT EXISTS quorate_inbox_now ON quorate_inbox(definition_id,seq) WHERE due=0 AND parked=0`},
	{"quorate_inbox_name", `CREATE INDEX IF NOT EXISTS quorate_inbox_name ON quorate_inbox(execution_id,name) WHERE name IS NOT NULL OR due>0 OR parked=1`},
	{"quorate_others_inserted", `CREATE TRIGGER IF NOT EXISTS quorate_others_inserted AFTER INSERT` + listTrigger},
	{"quorate_others_updated", `CREATE TRIGGER IF NOT EXISTS quorate_others_updated AFTER UPDATE` + listTrigger},
	{"quorate_inbox_received", receiveTrigger},
	{"quorate_inbox_removed", removedTrigger},
	{"quorate_executions_deleted", deletedTrigger},
	{"quorate_streams_ended", endedTrigger},
	{"quorate_streams_abandoned", abandonedTrigger},
}

// required are the columns that make a table ours, whoever created it.
var required = []string{
	"executions.id", "executions.definition_id", "executions.data", "executions.version",
	"outbox.seq", "outbox.target_id", "outbox.event",
	"processed_events.execution_id", "processed_events.event_id",
	"timers.execution_id", "timers.path", "timers.fire_at",
	"spawns.seq", "spawns.parent_id", "spawns.child_id", "spawns.root_path", "spawns.context",
	"trace.execution_id", "trace.idx", "trace.entry",
}

const ownTables = `('executions','outbox','processed_events','timers','spawns','trace','quorate_inbox')`

// PostgreSQL's differ in what has to do with JSON: it has a function that reads a
// field of a text which may not be JSON, and triggers call functions. Its lists
// need the byte order of ids, whatever the collation of a table that others made;
// one of ours has it already: see sqlSchemaObjectsPostgres. What keeps commits
// apart from an earlier send of themselves is the number of the transaction that
// wrote the row.
var schemaPostgres = []object{
	{"quorate_schema", `CREATE TABLE IF NOT EXISTS quorate_schema(id bigint NOT NULL PRIMARY KEY CHECK(id=1),version bigint NOT NULL)`},
	{"executions", `CREATE TABLE IF NOT EXISTS executions(id text COLLATE "C" NOT NULL PRIMARY KEY,definition_id text COLLATE "C" NOT NULL,version bigint NOT NULL,` +
		`commit_token text COLLATE "C" NOT NULL DEFAULT '',quorate_before text COLLATE "C" NOT NULL DEFAULT '',quorate_created bigint NOT NULL DEFAULT 0,quorate_moved bigint NOT NULL DEFAULT 0,quorate_list text COLLATE "C" NOT NULL DEFAULT '',` +
		`quorate_listed bigint NOT NULL DEFAULT -1,quorate_summary text COLLATE "C" NOT NULL DEFAULT '',quorate_tx xid8,data text COLLATE "C" NOT NULL) WITH (fillfactor=60)`},
	{"outbox", `CREATE TABLE IF NOT EXISTS outbox(seq bigint GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY,target_id text COLLATE "C",event text COLLATE "C" NOT NULL)`},
	{"processed_events", `CREATE TABLE IF NOT EXISTS processed_events(execution_id text COLLATE "C" NOT NULL,event_id text COLLATE "C" NOT NULL,quorate_at bigint NOT NULL DEFAULT 0,PRIMARY KEY(execution_id,event_id))`},
	{"timers", `CREATE TABLE IF NOT EXISTS timers(execution_id text COLLATE "C" NOT NULL,path text COLLATE "C" NOT NULL,fire_at double precision NOT NULL,PRIMARY KEY(execution_id,path))`},
	{"spawns", `CREATE TABLE IF NOT EXISTS spawns(seq bigint GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY,parent_id text COLLATE "C" NOT NULL,child_id text COLLATE "C" NOT NULL,` +
		`root_path text COLLATE "C" NOT NULL,context text COLLATE "C" NOT NULL)`},
	{"trace", `CREATE TABLE IF NOT EXISTS trace(execution_id text COLLATE "C" NOT NULL,idx bigint NOT NULL,entry text COLLATE "C" NOT NULL,token text COLLATE "C",PRIMARY KEY(execution_id,idx))`},

	{"quorate_inbox", `CREATE TABLE IF NOT EXISTS quorate_inbox(seq bigint GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY,definition_id text COLLATE "C" NOT NULL,` +
		`execution_id text COLLATE "C" NOT NULL,slot bigint NOT NULL DEFAULT -1,due bigint NOT NULL DEFAULT 0,name text COLLATE "C",event text COLLATE "C" NOT NULL,` +
		`attempts bigint NOT NULL DEFAULT 0,retry_at bigint NOT NULL DEFAULT 0,parked bigint NOT NULL DEFAULT 0,error text COLLATE "C",crashes bigint NOT NULL DEFAULT 0,replayed bigint NOT NULL DEFAULT 0,arrived bigint NOT NULL DEFAULT 0,` +
		`checkpoints bigint NOT NULL DEFAULT 0,exhausted_after bigint NOT NULL DEFAULT 0,exhausted_by text COLLATE "C")`},
	{"quorate_checkpoints", checkpointsTablePostgres},
	{"quorate_journal", journalTablePostgres},
	{"quorate_streams", streamsTablePostgres},
	{"quorate_erasing", erasingTablePostgres},
	{"quorate_received", `CREATE TABLE IF NOT EXISTS quorate_received(n bigint GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY,execution_id text COLLATE "C" NOT NULL,event_key text COLLATE "C",UNIQUE(execution_id,event_key))`},
	{"quorate_replies", `CREATE TABLE IF NOT EXISTS quorate_replies(execution_id text COLLATE "C" NOT NULL,call_id text COLLATE "C" NOT NULL,expires bigint NOT NULL,data text COLLATE "C" NOT NULL,PRIMARY KEY(execution_id,call_id,expires))`},
	{"quorate_labels", `CREATE TABLE IF NOT EXISTS quorate_labels(execution_id text COLLATE "C" NOT NULL,name text COLLATE "C" NOT NULL,value text COLLATE "C" NOT NULL,PRIMARY KEY(execution_id,name))`},
	{"quorate_children", `CREATE TABLE IF NOT EXISTS quorate_children(parent_id text COLLATE "C" NOT NULL,place bigint NOT NULL,child_id text COLLATE "C" NOT NULL,` +
		`finished bigint NOT NULL,bytes bigint NOT NULL,data text COLLATE "C" NOT NULL,PRIMARY KEY(parent_id,place))`},
	{"quorate_sent", `CREATE TABLE IF NOT EXISTS quorate_sent(token text COLLATE "C" NOT NULL PRIMARY KEY,tx xid8 NOT NULL DEFAULT pg_current_xact_id())`},

	{"executions.commit_token", `ALTER TABLE executions ADD COLUMN IF NOT EXISTS commit_token text COLLATE "C" NOT NULL DEFAULT ''`},
	{"executions.quorate_before", `ALTER TABLE executions ADD COLUMN IF NOT EXISTS quorate_before text COLLATE "C" NOT NULL DEFAULT ''`},
	{"executions.quorate_created", `ALTER TABLE executions ADD COLUMN IF NOT EXISTS quorate_created bigint NOT NULL DEFAULT 0`},
	{"executions.quorate_list", `ALTER TABLE executions ADD COLUMN IF NOT EXISTS quorate_list text COLLATE "C" NOT NULL DEFAULT ''`},
	{"executions.quorate_listed", `ALTER TABLE executions ADD COLUMN IF NOT EXISTS quorate_listed bigint NOT NULL DEFAULT -1`},
	{"executions.quorate_summary", `ALTER TABLE executions ADD COLUMN IF NOT EXISTS quorate_summary text COLLATE "C" NOT NULL DEFAULT ''`},
	{"executions.quorate_tx", `ALTER TABLE executions ADD COLUMN IF NOT EXISTS quorate_tx xid8`},
	{"executions.quorate_moved", `ALTER TABLE executions ADD COLUMN IF NOT EXISTS quorate_moved bigint NOT NULL DEFAULT 0`},
	{"processed_events.quorate_at", `ALTER TABLE processed_events ADD COLUMN IF NOT EXISTS quorate_at bigint NOT NULL DEFAULT 0`},
	{"trace.token", `ALTER TABLE trace ADD COLUMN IF NOT EXISTS token text COLLATE "C"`},
	{"quorate_inbox.crashes", `ALTER TABLE quorate_inbox ADD COLUMN IF NOT EXISTS crashes bigint NOT NULL DEFAULT 0`},
	{"quorate_inbox.replayed", `ALTER TABLE quorate_inbox ADD COLUMN IF NOT EXISTS replayed bigint NOT NULL DEFAULT 0`},
	{"quorate_inbox.arrived", `ALTER TABLE quorate_inbox ADD COLUMN IF NOT EXISTS arrived bigint NOT NULL DEFAULT 0`},
	{"quorate_inbox.checkpoints", `ALTER TABLE quorate_inbox ADD COLUMN IF NOT EXISTS checkpoints bigint NOT NULL DEFAULT 0`},
	{"quorate_inbox.exhausted_after", `ALTER TABLE quorate_inbox ADD COLUMN IF NOT EXISTS exhausted_after bigint NOT NULL DEFAULT 0`},
	{"quorate_inbox.exhausted_by", `ALTER TABLE quorate_inbox ADD COLUMN IF NOT EXISTS exhausted_by text COLLATE "C"`},

	{"quorate_json", quorateJSON},
	{"quorate_json_type", quorateJSONType},
	{"quorate_micros", quorateMicros},
	{"quorate_others", quorateOthers},
	{"quorate_others_inserted", `CREATE OR REPLACE TRIGGER quorate_others_inserted BEFORE INSERT` + listTriggerPostgres},
	{"quorate_others_updated", `CREATE OR REPLACE TRIGGER quorate_others_updated BEFORE UPDATE` + listTriggerPostgres},
	{"quorate_receive", quorateReceive},
	{"quorate_inbox_received", `CREATE OR REPLACE TRIGGER quorate_inbox_received BEFORE INSERT ON quorate_inbox FOR EACH ROW WHEN ` + isForeignEvent + ` EXECUTE FUNCTION quorate_receive()`},
	{"quorate_removed", quorateRemoved},
	{"quorate_inbox_removed", removedTriggerPostgres},
	{"quorate_deleted", quorateDeleted},
	{"quorate_executions_deleted", deletedTriggerPostgres},
	{"quorate_drop_stream", quorateDropStream},
	{"quorate_streams_ended", endedTriggerPostgres},
	{"quorate_streams_abandoned", abandonedTriggerPostgres},
	{"quorate_relabel", quorateRelabel},
	{"quorate_relabel_inserted", `CREATE OR REPLACE TRIGGER quorate_relabel_inserted AFTER INSERT ON executions FOR EACH ROW WHEN (NEW.commit_token='') EXECUTE FUNCTION quorate_relabel()`},
	{"quorate_relabel_updated", `CREATE OR REPLACE TRIGGER quorate_relabel_updated AFTER UPDATE ON executions FOR EACH ROW WHEN (NEW.commit_token=OLD.commit_token) EXECUTE FUNCTION quorate_relabel()`},
	{"executions.quorate_executions_id", `CREATE INDEX IF NOT EXISTS quorate_executions_id ON executions(id COLLATE "C")`},
	{"quorate_executions_definition_list", `CREATE INDEX IF NOT EXISTS quorate_executions_definition_list ON executions(definition_id,quorate_list,id COLLATE "C")`},
	{"quorate_executions_moved", `CREATE INDEX IF NOT EXISTS quorate_executions_moved ON executions(definition_id,quorate_list,quorate_moved,id COLLATE "C")`},
	{"quorate_labels_value", `CREATE INDEX IF NOT EXISTS quorate_labels_value ON quorate_labels(name,value,execution_id)`},
	{"quorate_children_id", `CREATE INDEX IF NOT EXISTS quorate_children_id ON quorate_children(child_id)`},
	{"quorate_processed_at", `CREATE INDEX IF NOT EXISTS quorate_processed_at ON processed_events(quorate_at)`},
	{"quorate_replies_expires", `CREATE INDEX IF NOT EXISTS quorate_replies_expires ON quorate_replies(expires)`},
	{"quorate_streams_parent", streamsByParent},
	{"quorate_timers_due", `CREATE INDEX IF NOT EXISTS quorate_timers_due ON timers(fire_at,execution_id COLLATE "C",path COLLATE "C")`},
	{"quorate_inbox_parked", `CREATE INDEX IF NOT EXISTS quorate_inbox_parked ON quorate_inbox(seq) WHERE parked=1`},
	{"quorate_inbox_due", `CREATE INDEX IF NOT EXISTS quorate_inbox_due ON quorate_inbox(due,seq) WHERE due>0 AND parked=0`},
	// The expression keeps statements that look for a number from choosing this index.
	{"quorate_inbox_slot", `CREATE INDEX IF NOT EXISTS quorate_inbox_slot ON quorate_inbox(slot,(seq+0))`},
	{"quorate_inbox_now", `CREATE INDEX IF NOT EXISTS quorate_inbox_now ON quorate_inbox(definition_id,seq) WHERE due=0 AND parked=0`},
	{"quorate_inbox_name", `CREATE INDEX IF NOT EXISTS quorate_inbox_name ON quorate_inbox(execution_id,name) WHERE name IS NOT NULL OR due>0 OR parked=1`},
}

func schemaOf(d engine.Dialect) []object {
	if d == engine.PostgreSQL {
		return slices.Concat(schemaPostgres, searchIndexes(d))
	}
	return slices.Concat(schema, searchIndexes(d))
}

const (
	sqlSchemaObjectsPostgres = `SELECT c.relname::text AS name FROM pg_class c WHERE pg_table_is_visible(c.oid)` +
		` UNION ALL SELECT c.relname||'.'||a.attname FROM pg_class c JOIN pg_attribute a ON a.attrelid=c.oid AND a.attnum>0 AND NOT a.attisdropped` +
		` WHERE c.relkind IN ('r','p') AND c.relname IN ` + ownTables + ` AND pg_table_is_visible(c.oid)` +
		` UNION ALL SELECT t.tgname::text FROM pg_trigger t WHERE t.tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox')) AND NOT t.tgisinternal` +
		` UNION ALL SELECT p.proname::text FROM pg_proc p WHERE p.proname IN ('quorate_deleted','quorate_drop_stream','quorate_json','quorate_json_type','quorate_micros','quorate_others','quorate_receive','quorate_relabel','quorate_removed') AND pg_function_is_visible(p.oid)` +
		// A table further down the search_path leaves room for ours in the first schema. Not so on
		// the default path, where ours would hide it from the application too.
		` UNION ALL SELECT 'elsewhere:'||c.relname FROM pg_class c JOIN pg_namespace n ON n.oid=c.relnamespace WHERE c.relname IN ` + ownTables +
		` AND pg_table_is_visible(c.oid) AND n.nspname<>current_schema() AND current_setting('search_path') NOT LIKE '"$user"%'` +
		` UNION ALL SELECT 'invalid:'||c.relname FROM pg_index i JOIN pg_class c ON c.oid=i.indexrelid WHERE i.indrelid=to_regclass('quorate_inbox') AND NOT i.indisvalid` +
		// The primary key orders by bytes, if its column does.
		` UNION ALL SELECT 'executions.quorate_executions_id' FROM pg_attribute a JOIN pg_collation l ON l.oid=a.attcollation` +
		` WHERE a.attrelid=to_regclass('executions') AND a.attname='id' AND l.collname='C'` +
		` UNION ALL SELECT 'executions.quorate_executions_id' WHERE to_regclass('quorate_executions_id') IS NOT NULL`
)

const (
	// SQLite ignores the case of names. A view or an index can be in a table's way too.
	sqlSchemaObjects = `SELECT lower(name) AS name FROM sqlite_master WHERE type<>'trigger' OR name LIKE 'quorate%'` +
		` UNION ALL SELECT lower(m.name||'.'||p.name) FROM sqlite_master m JOIN pragma_table_xinfo(m.name) p WHERE m.type='table' AND lower(m.name) IN ` + ownTables
	sqlSchemaVersion = `SELECT version AS version FROM quorate_schema WHERE id=1`
)

// ensureSchema creates what is missing. It reads first, so that a worker that
// starts beside a thousand others writes nothing when all is there; each
// statement is idempotent, so that workers that start together do not disturb each
// other. Afterwards it looks again: others may have made a table meanwhile,
// without the columns that this one adds.
func (s *Store) ensureSchema(ctx context.Context) error {
	const passes = 8
	tried, defined, repair := false, false, false
	pause := retry.Pauses()
	for pass := 1; ; pass++ {
		found, err := s.readCatalog(ctx)
		if err != nil {
			return fmt.Errorf("read schema: %w", err)
		}
		older := found.version < schemaVersion
		s.canSearch = found.canSearch()
		repair = repair || found.needsRepair()
		ddl := s.changes(found, older && !defined)
		switch {
		case found.version > schemaVersion:
			return fmt.Errorf("%w: version %d was made by a newer release, this one knows up to %d", ErrSchema, found.version, schemaVersion)
		case found.has["quorate_copy"]:
			return fmt.Errorf(`%w: a copy into this database is unfinished: run "quorate copy" again`, ErrSchema)
		case s.mustExist && found.version == 0:
			return fmt.Errorf("%w: the database has no executions of Quorate; if it is the right one, %s", ErrSchema, migrateHint)
		case s.mustExist && (len(found.missing) > 0 || older):
			return fmt.Errorf("%w: an earlier version made it, and this one has not worked on it yet: %s", ErrSchema, migrateHint)
		case s.mustExist, len(ddl) == 0 && !tried && !found.has[upgradeMarker]:
			return nil
		case len(ddl) == 0:
			if err := s.recordVersion(ctx, found, repair); err != nil || !found.has[upgradeMarker] {
				return err
			}
			return s.finishUpgrade(ctx)
		case pass > passes:
			return fmt.Errorf("create schema: %w: this had no effect: %.80s", ErrSchema, ddl[0])
		}
		tried = true
		var refused *engine.StatementError
		err = s.eng.Define(ctx, ddl)
		switch {
		case err == nil:
			defined = true
			s.log.Debug("quorate: schema created or completed", "engine", s.traits.Name, "statements", len(ddl))
		case pass == passes || errors.Is(err, engine.ErrUnauthorized) || !errors.As(err, &refused) && engine.OutcomeOf(err) == engine.NotApplied,
			!retry.Sleep(ctx, pause.NextBackOff()):
			return fmt.Errorf("create schema: %w", needsMigration(err))
		}
	}
}

// catalog is what a database has of the schema.
type catalog struct {
	has     map[string]bool // by the names of objects
	missing []object
	version int64 // on record, 0 if none
	// searchLater tells that the search indexes do not count as missing.
	searchLater bool
}

// lacks reports whether an object has to be made. A new table comes with its columns.
func (c catalog) lacks(o object) bool {
	table, _, isColumn := strings.Cut(o.name, ".")
	return !c.has[o.name] && (!isColumn || c.has[table]) && !(c.searchLater && isSearchIndex(o))
}

// readCatalog fails if another application's table is in the way.
func (s *Store) readCatalog(ctx context.Context) (catalog, error) {
	objects := sqlSchemaObjects
	if s.traits.Dialect == engine.PostgreSQL {
		objects = sqlSchemaObjectsPostgres
	}
	results, err := s.ask(ctx, engine.Linearizable, []engine.Statement{{SQL: objects}})
	if err != nil {
		return catalog{}, err
	}
	rows, err := checkedRows(results[0], "name")
	if err != nil {
		return catalog{}, err
	}
	there := make(map[string]bool)
	for _, row := range rows {
		there[row.Text(0)] = true
	}
	for _, column := range required {
		if table, name, _ := strings.Cut(column, "."); there[table] && !there[column] {
			if there["elsewhere:"+table] {
				delete(there, table)
				continue
			}
			return catalog{}, fmt.Errorf("%w: the table %s is another application's, it has no column %s: use a database or schema of its own", ErrSchema, table, name)
		}
	}
	found := catalog{has: there}
	if there["quorate_schema"] {
		if found.version, err = s.readVersion(ctx); err != nil {
			return catalog{}, err
		}
	}
	if found.searchLater, err = s.leavesSearchIndexes(ctx, found); err != nil {
		return catalog{}, err
	}
	for _, o := range schemaOf(s.traits.Dialect) {
		if found.lacks(o) {
			found.missing = append(found.missing, o)
		}
	}
	return found, nil
}

// readVersion returns the one on record, or 0.
func (s *Store) readVersion(ctx context.Context) (int64, error) {
	results, err := s.ask(ctx, engine.Linearizable, []engine.Statement{{SQL: sqlSchemaVersion}})
	if err != nil || results[0].Len() == 0 {
		return 0, err
	}
	version, ok := results[0].Row(0)[0].Int()
	if !ok {
		return 0, fmt.Errorf("%w: version is not a number", ErrSchema)
	}
	return version, nil
}
