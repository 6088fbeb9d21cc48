package schema

import (
	"fmt"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// isReplaceable reports whether an upgrade defines the object anew. PostgreSQL's triggers only call functions, and stay.
func (o object) isReplaceable() bool {
	return o.sqliteKind() != "" || strings.Contains(o.ddl, "CREATE OR REPLACE FUNCTION ") || strings.HasPrefix(o.ddl, "CREATE OR REPLACE VIEW ")
}

// sqliteKind is TRIGGER or VIEW for those objects of SQLite, which has no statement that replaces them.
func (o object) sqliteKind() string {
	for _, kind := range []string{"TRIGGER", "VIEW"} {
		if strings.HasPrefix(o.ddl, "CREATE "+kind+" ") {
			return kind
		}
	}
	return ""
}

// standsAlone reports whether PostgreSQL puts the object into the first schema of the path, and not into that of a table.
func (o object) standsAlone() bool {
	for _, attached := range []string{"ALTER TABLE ", "CREATE INDEX ", "CREATE OR REPLACE TRIGGER "} {
		if strings.HasPrefix(o.ddl, attached) {
			return false
		}
	}
	return true
}

// replace returns the statements that give a trigger, function or view another definition. It keeps its rights.
func replace(d engine.Dialect, o object) []string {
	if d == engine.PostgreSQL {
		return []string{inPlace(o)}
	}
	return []string{`DROP ` + o.sqliteKind() + ` IF EXISTS ` + o.name, o.ddl}
}

// inPlace returns a statement for PostgreSQL that runs an object's own in the right schema, whichever is first on the
// path. A function or view that is there is replaced where it is, since triggers, grants and other programs refer to that
// one. Anything else is made beside the inbox.
func inPlace(o object) string { return fmt.Sprintf(inPlaceBlock, o.name, o.ddl) }

// inPlaceBlock gives a view its options back, such as security_invoker, since replacing a view clears them.
const inPlaceBlock = `DO $place$DECLARE
	usual_path text:=current_setting('search_path');
	home_schema name;
	view_options text;
BEGIN
FOR home_schema,view_options IN
	WITH present(home,options) AS (
		SELECT p.pronamespace,NULL FROM pg_proc p WHERE p.proname='%[1]s' AND ` + isFunctionInUse + `
		UNION SELECT relnamespace,array_to_string(reloptions,',') FROM pg_class WHERE oid=to_regclass('%[1]s') AND relkind='v'
	)
	SELECT nspname,options FROM present JOIN pg_namespace n ON n.oid=home
	UNION ALL SELECT nspname,NULL FROM pg_class c JOIN pg_namespace n ON n.oid=relnamespace WHERE c.oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM present)
LOOP
IF home_schema<>current_schema() THEN
	PERFORM set_config('search_path',quote_ident(home_schema)||','||usual_path,true);
END IF;
%[2]s;
IF view_options IS NOT NULL THEN
	EXECUTE 'ALTER VIEW %[1]s SET ('||view_options||')';
END IF;
PERFORM set_config('search_path',usual_path,true);
END LOOP;
END$place$`
