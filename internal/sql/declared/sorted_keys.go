package declared

import (
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// SortedKeys has the sorted keys of records: see package keys. It needs the tables of [Keys].
var SortedKeys = &Set{
	Component: migration.Component{Name: "sorted_keys", Version: 1, DDL: []string{
		`CREATE TABLE IF NOT EXISTS quorate_sorted_keys(execution_id TEXT NOT NULL,name TEXT NOT NULL,value TEXT NOT NULL,is_unique BIGINT NOT NULL,` +
			`PRIMARY KEY(execution_id,name,value)) WITHOUT ROWID`,
		`CREATE INDEX IF NOT EXISTS quorate_sorted_keys_value ON quorate_sorted_keys(name,value,execution_id)`,
		`CREATE UNIQUE INDEX IF NOT EXISTS quorate_sorted_keys_unique ON quorate_sorted_keys(value,name) WHERE is_unique=1`,
		`CREATE TABLE IF NOT EXISTS quorate_sorted_fields(definition_id TEXT NOT NULL,field TEXT NOT NULL,is_unique BIGINT NOT NULL,` +
			`name TEXT NOT NULL UNIQUE,ready BIGINT NOT NULL,steps TEXT NOT NULL,PRIMARY KEY(definition_id,field,is_unique)) WITHOUT ROWID`,
		// It serves both forms, and is here because the tables of plain keys must stay as release 0.14 knows them.
		`CREATE TABLE IF NOT EXISTS quorate_keys_checked(name TEXT NOT NULL PRIMARY KEY,has_gaps BIGINT NOT NULL) WITHOUT ROWID`,
	}},
	List: "quorate_sorted_fields",
	// The view is a subroutine. Its trigger uses a record's keys twice, which are computed and compiled once.
	SQLiteView: Trigger{Name: "quorate_sorted_keys_wanted", Text: `AS SELECT '' AS id,'' AS name,'' AS field,0 AS is_unique,'' AS keys WHERE 0`},
	SQLite: []Trigger{
		// INSERT OR REPLACE does not run the trigger for deletions, so a new row may find keys under its id.
		{Name: "quorate_sorted_keys_inserted", Text: `AFTER INSERT ON executions BEGIN DELETE FROM quorate_sorted_keys WHERE execution_id=new.id; ` + wantSortedKeys},
		{Name: "quorate_sorted_keys_updated", Text: `AFTER UPDATE OF ` + keyColumns + ` ON executions BEGIN DELETE FROM quorate_sorted_keys` +
			` WHERE (old.id<>new.id OR old.definition_id<>new.definition_id) AND execution_id IN (old.id,new.id); ` + wantSortedKeys},
		{Name: "quorate_sorted_keys_deleted", Text: `AFTER DELETE ON executions BEGIN DELETE FROM quorate_sorted_keys WHERE execution_id=old.id; END`},
		{Name: "quorate_sorted_keys_stored", Text: storeSortedKeys},
	},
	Function: keysFunction{
		name: "quorate_set_sorted_keys", keys: "quorate_sorted_keys", fields: "quorate_sorted_fields",
		rows: SortedRows(engine.PostgreSQL, "context", "f.steps"), field: `'<'||f.field||'>'`, isUnique: "is_unique=1", uniqueColumn: ",uniques[i]::int",
	}.definer(),
	Columns: keyColumns,
}

// AsObject returns an expression of SQLite, which has no lateral join, for the result of [PlainRows] or [SortedRows]. It is
// a JSON object with the verdict of each key.
func AsObject(rows string) string {
	return `(SELECT json_group_object(value,verdict) FROM (` + rows + `))`
}

var wantSortedKeys = `INSERT INTO quorate_sorted_keys_wanted SELECT new.id,f.name,'<'||f.field||'>',f.is_unique,` +
	AsObject(SortedRows(engine.SQLite, "new.data", "f.steps")) + ` FROM quorate_sorted_fields f WHERE f.definition_id=new.definition_id; END`

// storeSortedKeys leaves the rows of unchanged keys alone, so that most updates write no page of the indexes.
var storeSortedKeys = `INSTEAD OF INSERT ON quorate_sorted_keys_wanted BEGIN` +
	` DELETE FROM quorate_sorted_keys WHERE execution_id=new.id AND name||''=new.name` +
	` AND NOT EXISTS(SELECT 1 FROM json_each(new.keys) j WHERE j.key=quorate_sorted_keys.value AND j.value*new.is_unique=is_unique);` +
	` INSERT INTO quorate_sorted_keys SELECT new.id,new.name,CASE WHEN j.value>` + Exclusive.sql() + ` THEN ` + raise(refusalFor("j.value")+`||new.field`) +
	` ELSE ` + raiseIfTaken("j.key", `quorate_sorted_keys k WHERE j.value*new.is_unique AND k.value=j.key AND k.name=new.name AND k.is_unique=1 AND k.execution_id<>new.id`, "new.field") +
	` END,j.value*new.is_unique FROM json_each(new.keys) j WHERE true ON CONFLICT(execution_id,name,value) DO NOTHING; END`
