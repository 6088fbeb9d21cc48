package schema

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

const (
	sqlSchemaObjectsPostgres = `SELECT c.relname::text AS name FROM pg_class c WHERE pg_table_is_visible(c.oid)` +
		` UNION ALL SELECT c.relname||'.'||a.attname FROM pg_class c JOIN pg_attribute a ON a.attrelid=c.oid AND a.attnum>0 AND NOT a.attisdropped` +
		` WHERE c.relkind IN ('r','p') AND c.relname IN ` + ownTables + ` AND pg_table_is_visible(c.oid)` +
		` UNION ALL SELECT t.tgname::text FROM pg_trigger t WHERE t.tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox')) AND NOT t.tgisinternal` +
		` UNION ALL SELECT p.proname::text FROM pg_proc p WHERE p.proname IN ('quorate_deleted','quorate_drop_stream','quorate_json','quorate_json_type','quorate_micros','quorate_others','quorate_receive','quorate_relabel','quorate_removed','quorate_send','quorate_value') AND pg_function_is_visible(p.oid)` +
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

// catalog is what a database has of the schema.
type catalog struct {
	has     map[string]bool // by the names of objects
	missing []object
	version int64 // on record, 0 if none
	// searchLater tells that the search indexes do not count as missing.
	searchLater bool
	citus       citusRisks
}

// lacks reports whether an object has to be made. A new table comes with its columns.
func (c catalog) lacks(o object) bool {
	table, _, isColumn := strings.Cut(o.name, ".")
	comesWithTable := isColumn && !c.has[table]
	putOff := c.searchLater && isSearchIndex(o)
	return !c.has[o.name] && !comesWithTable && !putOff
}

// lostTable returns a table that the recorded version has and the database lacks, or "". An empty one in its place would
// hide the loss of its rows.
func (c catalog) lostTable(d engine.Dialect) string {
	version := cmp.Or(c.version, c.markedVersion())
	if version == 0 || version > Version {
		return ""
	}
	// The version was read after the names, so only the mark shows that those are from after an upgrade.
	isCurrent := version == Version && c.has[versionMark.name]
	for _, o := range objectsFor(d, tableObjects) {
		isInEveryVersion := slices.ContainsFunc(required, func(column string) bool { return strings.HasPrefix(column, o.name+".") })
		if strings.HasPrefix(o.ddl, "CREATE TABLE ") && !c.has[o.name] && (isCurrent || isInEveryVersion) {
			return o.name
		}
	}
	return ""
}

// readNames returns the names of the database's schema objects, with columns as "table.column". The set also has markers
// for an object's condition, such as "elsewhere:TABLE".
func (m *Migrator) readNames(ctx context.Context) (map[string]bool, error) {
	sql := sqlSchemaObjects + sqlOutdatedSQLite
	if m.dialect() == engine.PostgreSQL {
		sql = sqlSchemaObjectsPostgres + sqlMovedFunctions + sqlOutdatedPostgres
	}
	results, err := m.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: sql}})
	if err != nil {
		return nil, err
	}
	if results[0].Column("name") != 0 {
		return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrProtocol, Err: errors.New(`column "name" is missing`)}
	}
	there := make(map[string]bool)
	for _, row := range query.RowsOf(results[0]) {
		there[row.Text(0)] = true
	}
	return there, nil
}

// readCatalog returns which objects the database has and lacks, and its recorded version. It fails if another application's
// table is in the way, if one of ours is lost, or if Citus has distributed one.
func (m *Migrator) readCatalog(ctx context.Context) (catalog, error) {
	there, err := m.readNames(ctx)
	if err != nil {
		return catalog{}, err
	}
	for _, column := range required {
		if table, name, _ := strings.Cut(column, "."); there[table] && !there[column] {
			if there["elsewhere:"+table] { // It is in a later schema of the search_path, so ours can be created in the first.
				delete(there, table)
				continue
			}
			return catalog{}, fmt.Errorf("%w: the table %s is another application's, it has no column %s: use a database or schema of its own", engine.ErrSchema, table, name)
		}
	}
	found := catalog{has: there}
	if found.citus, err = m.checkCitus(ctx, there); err != nil {
		return catalog{}, err
	}
	if there["quorate_schema"] {
		if found.version, err = m.readVersion(ctx); err != nil {
			return catalog{}, err
		}
	}
	if table := found.lostTable(m.dialect()); table != "" {
		return catalog{}, fmt.Errorf("%w: the table %s is missing: %s", engine.ErrSchema, table, migration.LostTableHint)
	}
	if found.searchLater, err = m.leavesSearchIndexes(ctx, found); err != nil {
		return catalog{}, err
	}
	for _, o := range schemaOf(m.dialect()) {
		if found.lacks(o) {
			found.missing = append(found.missing, o)
		}
	}
	return found, nil
}

// readVersion returns the one on record, or 0.
func (m *Migrator) readVersion(ctx context.Context) (int64, error) {
	results, err := m.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: sqlSchemaVersion}})
	if err != nil || results[0].Len() == 0 {
		return 0, err
	}
	version, ok := results[0].Row(0)[0].Int()
	if !ok {
		return 0, fmt.Errorf("%w: version is not a number", engine.ErrSchema)
	}
	return version, nil
}
