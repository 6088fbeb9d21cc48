package store

import (
	"fmt"
	"strings"

	"github.com/quorate/quorate/internal/sql/plan"
)

// On PostgreSQL, the functions that use tables have a search_path of their own, which names schemas. After a schema is
// renamed, or a dump is restored under another name, they find no tables or those of the original.

// movedFunctions is among the names of the catalog if that has happened.
const movedFunctions = "moved:functions"

// errMoved says why a schema that has all its objects needs a migration.
var errMoved = fmt.Errorf("%w: its functions look for their tables in another schema, as after the schema was renamed or restored under another name", ErrSchema)

// functionPaths has the path that each function gets when it is made: its own schema or not, and then those of some tables.
// A function with no tables gets the path of the session, which may be "$user" and so cannot be judged.
const functionPaths = `(VALUES` +
	`('` + plan.SendFunction + `',true,ARRAY['quorate_inbox']),` +
	`('quorate_receive',true,ARRAY['quorate_inbox']),` +
	`('quorate_removed',false,ARRAY['quorate_checkpoints','quorate_inbox']),` +
	`('quorate_deleted',false,ARRAY['quorate_journal']),` +
	`('quorate_drop_stream',false,ARRAY['quorate_streams','quorate_inbox','executions']),` +
	`('quorate_others',false,NULL),` +
	`('quorate_relabel',false,NULL)` +
	`) f(name,with_own,tables)`

// sqlFunctionPaths selects those functions, each with the settings that it has and the quoted schemas that it needs today.
// A trigger's function counts even if another of its name comes before it on the session's path.
var sqlFunctionPaths = strings.Join([]string{
	`SELECT p.oid::regprocedure AS signature,p.proconfig AS settings,`,
	`ARRAY(SELECT p.pronamespace::regnamespace::text WHERE f.with_own)||`,
	`ARRAY(SELECT c.relnamespace::regnamespace::text FROM unnest(f.tables) WITH ORDINALITY t(name,place) JOIN pg_class c ON c.oid=to_regclass(t.name) ORDER BY t.place) AS schemas`,
	`FROM ` + functionPaths + ` JOIN pg_proc p ON p.proname=f.name::name WHERE pg_function_is_visible(p.oid)`,
	`OR p.oid IN (SELECT tgfoid FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox')))`,
}, " ")

// sqlMovedFunctions is a part of the query for the catalog. The server writes a path with a comma and a space between its names.
var sqlMovedFunctions = ` UNION ALL SELECT '` + movedFunctions + `' FROM (` + sqlFunctionPaths + `) m,unnest(m.schemas) needed WHERE NOT EXISTS(` +
	`SELECT 1 FROM unnest(m.settings) setting WHERE starts_with(setting,'search_path=') AND strpos(', '||substr(setting,13)||',',', '||needed||',')>0)`

// mendFunctions gives all of them their paths again. It alters them where they are. Making them again would put new ones
// into the first schema of the session's path, without the triggers and the grants of the old ones.
// It writes out the session's path, since Citus refuses FROM CURRENT here.
var mendFunctions = `DO $$DECLARE m record;
BEGIN
	FOR m IN ` + sqlFunctionPaths + ` LOOP
		IF cardinality(m.schemas)=0 THEN
			EXECUTE format('ALTER FUNCTION %s SET search_path=%s',m.signature,(SELECT string_agg(quote_ident(s),',') FROM unnest(current_schemas(false)) s));
		ELSE
			EXECUTE format('ALTER FUNCTION %s SET search_path=%s,pg_temp',m.signature,array_to_string(m.schemas,','));
		END IF;
	END LOOP;
END$$`
