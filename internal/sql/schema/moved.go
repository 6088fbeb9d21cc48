package schema

import (
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// On PostgreSQL, the functions that use tables name the schemas of those, in their search_path or in their code. After a schema is
// renamed, or a dump is restored under another name, they find no tables or those of the original.

// movedFunctions is among the names of the catalog if that has happened.
const movedFunctions = "moved:functions"

// errMoved says why a schema that has all its objects needs a migration.
var errMoved = fmt.Errorf("%w: its functions look for their tables in another schema, as after the schema was renamed or restored under another name", engine.ErrSchema)

// functionPaths has, for each function that runs with its caller's rights, the tables whose schemas are its path.
// A function with no tables gets the path of the session, which may be "$user" and so cannot be judged.
const functionPaths = `(VALUES` +
	`('quorate_removed',ARRAY['quorate_checkpoints','quorate_inbox']),` +
	`('quorate_others',NULL),` +
	`('quorate_relabel',NULL)` +
	`) f(name,tables)`

// isFunctionInUse is about a row p of pg_proc. A trigger's function counts even if another of its name comes before it on
// the session's path.
const isFunctionInUse = `(pg_function_is_visible(p.oid)` +
	` OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))))`

// sqlFunctionPaths selects those functions, each with the settings that it has and the quoted schemas that it needs today.
const sqlFunctionPaths = `SELECT p.oid::regprocedure AS signature,p.proconfig AS settings,` +
	`ARRAY(SELECT c.relnamespace::regnamespace::text FROM unnest(f.tables) WITH ORDINALITY t(name,place) JOIN pg_class c ON c.oid=to_regclass(t.name) ORDER BY t.place) AS schemas` +
	` FROM ` + functionPaths + ` JOIN pg_proc p ON p.proname=f.name::name WHERE ` + isFunctionInUse

// sqlMovedFunctions is a part of the query for the catalog. The server writes a path with a comma and a space between its
// names. In the code of a [migration.Definer], a space comes before each table.
var sqlMovedFunctions = ` UNION ALL SELECT '` + movedFunctions + `' FROM (` + sqlFunctionPaths + `) m,unnest(m.schemas) needed WHERE NOT EXISTS(` +
	`SELECT 1 FROM unnest(m.settings) setting WHERE starts_with(setting,'search_path=') AND strpos(', '||substr(setting,13)||',',', '||needed||',')>0)` +
	` UNION ALL SELECT '` + movedFunctions + `' FROM ` + tablesOfDefiners() + ` JOIN pg_proc p ON p.proname=d.function::name JOIN pg_class c ON c.oid=to_regclass(d.name)` +
	` WHERE ` + isFunctionInUse + ` AND strpos(p.prosrc,' '||c.relnamespace::regnamespace||'.'||d.name)=0`

var definers = []migration.Definer{quorateReceive, quorateDeleted, quorateDropStream, quorateSend}

func definerObject(d migration.Definer) object { return object{d.Name, d.Create()} }

// tablesOfDefiners returns a table d with a row for each table that such a function uses.
func tablesOfDefiners() string {
	var rows []string
	all := slices.Clone(definers)
	for _, set := range declared.All {
		all = append(all, set.Function)
	}
	for _, d := range all {
		for _, table := range d.Tables {
			rows = append(rows, `('`+d.Name+`','`+table+`')`)
		}
	}
	return `(VALUES` + strings.Join(rows, ",") + `) d(function,name)`
}

// mendFunctions returns the statements that let all of them find their tables again.
func mendFunctions() []string {
	ddl := []string{mendPaths}
	for _, d := range definers {
		ddl = append(ddl, inPlace(definerObject(d)))
	}
	for _, set := range declared.All {
		ddl = append(ddl, fmt.Sprintf(ifFunctionExists, set.Function.Name, inPlace(definerObject(set.Function))))
	}
	return ddl
}

const ifFunctionExists = `DO $exists$BEGIN
IF EXISTS(SELECT 1 FROM pg_proc p WHERE p.proname='%s' AND ` + isFunctionInUse + `) THEN
%s;
END IF;
END$exists$`

// mendPaths writes out the session's path, since Citus refuses FROM CURRENT here.
const mendPaths = `DO $$DECLARE m record;
BEGIN
	FOR m IN ` + sqlFunctionPaths + ` LOOP
		IF cardinality(m.schemas)=0 THEN
			EXECUTE format('ALTER FUNCTION %s SET search_path=%s',m.signature,(SELECT string_agg(quote_ident(s),',') FROM unnest(current_schemas(false)) s));
		ELSE
			EXECUTE format('ALTER FUNCTION %s SET search_path=%s,pg_temp',m.signature,array_to_string(m.schemas,','));
		END IF;
	END LOOP;
END$$`
