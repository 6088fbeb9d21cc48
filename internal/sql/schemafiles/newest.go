package schemafiles

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// stepUp returns the statement that adds the objects which the earlier steps lack or define otherwise.
func stepUp(current migration.Versioned, objects []migration.Object, earlier []step) string {
	var changes, indexes, added []string
	var isLarge string
	for _, o := range objects {
		switch {
		case slices.ContainsFunc(earlier, func(s step) bool { return s.makes(o) }):
		case o.Unless != "":
			indexes = append(indexes, o.DDL)
			isLarge = o.Unless
		default:
			changes = append(changes, cmp.Or(o.Change, o.DDL))
			if o.Change != "" && !slices.ContainsFunc(earlier, func(s step) bool { return s.names(o) }) {
				added = append(added, o.Name)
			}
		}
	}
	changes = append(changes, migration.SettleRights(added)...)
	if len(indexes) > 0 {
		changes = append(changes, fmt.Sprintf(indexesIfSmall, isLarge, script(indexes)))
	}
	changes = append(changes, fmt.Sprintf(`UPDATE quorate_schema SET version=%[1]d WHERE id=1 AND version<%[1]d`, current.Version))
	return fmt.Sprintf(upBlock, current.Version, current.Down.To, patiently(changes))
}

// names reports whether a step has an object in any form.
func (s step) names(o migration.Object) bool {
	return regexp.MustCompile(`\b` + regexp.QuoteMeta(o.Name) + `\b`).MatchString(s.up)
}

// makes reports whether a step has an object as it is now. A table counts whatever its columns, since
// those that were added are objects too.
func (s step) makes(o migration.Object) bool {
	const createTable = `CREATE TABLE (IF NOT EXISTS )?`
	switch {
	case strings.HasPrefix(o.DDL, "CREATE TABLE "):
		return regexp.MustCompile(createTable + o.Name + `\(`).MatchString(s.up)
	case o.Table != "" && regexp.MustCompile(createTable+o.Table+`\((.*,)?`+o.Name+` `).MatchString(s.up):
		return true
	case o.Name == "executions.quorate_executions_id":
		return true // Only a table that another program made needs this index, and no step adopts one.
	}
	return strings.Contains(s.up, o.DDL+";")
}

// stepDown returns the statement that does what "quorate migrate -down" does.
func stepDown(current migration.Versioned) string {
	changes := current.StatementsDown(engine.Traits{Name: "postgres", Dialect: engine.PostgreSQL})
	var refusals strings.Builder // the guards among the changes refuse too, but cannot say why
	for _, o := range current.Down.Obstacles {
		fmt.Fprintf(&refusals, refusal, o.Table, o.Where, strings.ReplaceAll(o.What, "'", "''"))
	}
	return fmt.Sprintf(downBlock, current.Version, migration.PreviousNumber, migration.IsOwnWorker, patiently(changes), refusals.String())
}

func patiently(statements []string) string { return fmt.Sprintf(patientLoop, script(statements)) }

// script does not indent, since the text of a function is part of the catalog.
func script(statements []string) string { return strings.Join(statements, ";\n\n") + ";" }

const upBlock = `-- Upgrades Quorate's tables to version %[1]d, unless they have it. Written by "quorate schema".
DO $quorate$
DECLARE
	recorded bigint := (SELECT version FROM quorate_schema WHERE id=1);
	usual_timeout text := current_setting('lock_timeout');
BEGIN
IF recorded>=%[1]d THEN
	RETURN;
ELSIF recorded IS DISTINCT FROM %[2]d THEN
	RAISE EXCEPTION 'quorate: the tables have version %%, not %[2]d: run "quorate migrate"', recorded;
END IF;
%[3]s
END $quorate$;
`

const downBlock = `-- Returns Quorate's tables to the format of release %[2]s. Written by "quorate schema".
DO $quorate$
DECLARE
	recorded bigint := (SELECT version FROM quorate_schema WHERE id=1);
	usual_timeout text := current_setting('lock_timeout');
BEGIN
IF recorded<%[1]d THEN
	RETURN;
ELSIF recorded>%[1]d THEN
	RAISE EXCEPTION 'quorate: the tables have version %%, made by a newer release: take them down with that one', recorded;
ELSIF EXISTS(SELECT 1 FROM quorate_rwlock_holders WHERE %[3]s AND deadline_us>extract(epoch FROM clock_timestamp())*1000000) THEN
	RAISE EXCEPTION 'quorate: nothing was changed: stop the workers of the release after %[2]s, and wait out the lease of one that was killed';
%[5]sEND IF;
%[4]s
END $quorate$;
`

const refusal = `ELSIF EXISTS(SELECT 1 FROM %[1]s WHERE %[2]s) THEN
	RAISE EXCEPTION USING MESSAGE='quorate: nothing was changed: %[1]s has %[3]s';
`

// patientLoop waits for locks as the engine does, and holds the engine's advisory lock for changes of the schema.
const patientLoop = `-- Whoever needs a table queues behind a statement that waits for it. So each wait is short, and is followed by a pause.
PERFORM set_config('lock_timeout','400ms',true);
LOOP
BEGIN
PERFORM pg_advisory_xact_lock(5791837264019283746);

%s

EXIT;
EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
	RAISE NOTICE 'quorate: a change of the schema waits for another transaction';
	PERFORM pg_sleep(0.5+random());
END;
END LOOP;
PERFORM set_config('lock_timeout',usual_timeout,true);`

const indexesIfSmall = `IF EXISTS(%s) THEN
	RAISE WARNING 'quorate: the inbox is large: run "quorate migrate", which builds its indexes without holding up writes';
ELSE
%s
END IF`
