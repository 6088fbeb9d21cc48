package migration

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// On PostgreSQL, a database's default privileges may give each new object to a role that is not meant to use Quorate,
// such as an anonymous one. An operator keeps that role out of the tables by row security, or by taking its rights back.
// Neither covers an object that comes later, and the views and quorate_send work with their owner's rights: see guard.go.
//
// Such a role is called an outsider here. One that has got no more than the right to call quorate_send, or to read a
// view, is none: somebody has chosen that.

// grants has a row g for each right that a role has on one of our tables, views and functions with their owner's rights.
var grants = `(SELECT o.*,a.grantee,a.privilege_type AS privilege,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END AS role FROM (` +
	`SELECT relname::text AS name,'TABLE '||oid::regclass AS target,relnamespace AS home,relowner AS owner,coalesce(relacl,acldefault('r',relowner)) AS acl,` +
	runsAsOwner("reloptions") + ` AS as_owner` +
	` FROM pg_class WHERE relname=ANY(%[1]s) AND relkind IN ('r','p','v') AND pg_table_is_visible(oid)` +
	` UNION ALL SELECT proname::text,'FUNCTION '||oid::regprocedure,pronamespace,proowner,coalesce(proacl,acldefault('f',proowner)),true` +
	` FROM pg_proc WHERE proname=ANY(%[1]s) AND prosecdef AND pg_function_is_visible(oid)` +
	`) o,aclexplode(o.acl) a) g`

// runsAsOwner tells by a view's options that it works with its owner's rights.
func runsAsOwner(options string) string {
	return `NOT EXISTS(SELECT 1 FROM pg_options_to_table(` + options + `) WHERE CASE WHEN option_name='security_invoker' THEN option_value::boolean END)`
}

func grantsOn(names ...string) string {
	return fmt.Sprintf(grants, `'{`+strings.Join(names, ",")+`}'::name[]`)
}

// These are about the role of a row g, a table t, and a policy y.
const (
	passesPolicies = `EXISTS(SELECT 1 FROM pg_roles r WHERE r.oid=g.grantee AND (r.rolbypassrls OR pg_has_role(r.oid,t.relowner,'USAGE')))`
	appliesToRole  = `EXISTS(SELECT 1 FROM unnest(y.polroles) named WHERE CASE WHEN named=0 THEN true WHEN g.grantee<>0 THEN pg_has_role(g.grantee,named,'USAGE') END)`
	isForAllRows   = `(` + condition + `='true' OR ` + onlyNamesRoles + ` AND ` + namesRole + `)`
)

// A policy such as USING (current_user='app') opens all rows to the roles that it names. The tables' owner cannot evaluate
// it as another role, so it is recognised in the form in which the server prints it. Any other condition may hide rows.
const (
	condition = `pg_get_expr(y.polqual,y.polrelid)`
	literal   = `'''(?:[^'']|'''')*'''`
	// skeleton is the condition with a # for each literal, and without casts, brackets and spaces.
	skeleton   = `regexp_replace(regexp_replace(` + condition + `,` + literal + `,'#','g'),'::name|::text|[][() ]','','g')`
	ownName    = `(CURRENT_USER|CURRENT_ROLE|SESSION_USER|USER)`
	comparison = `(` + ownName + `=(#|ANYARRAY#(,#)*)|#=` + ownName + `)`

	onlyNamesRoles = skeleton + `~'^` + comparison + `(OR` + comparison + `)*$'`
	namesRole      = `ARRAY[quote_literal(pg_get_userbyid(g.grantee))] IN (SELECT regexp_matches(` + condition + `,` + literal + `,'g'))`
)

// isOutsider is about the role of a row g. letsIn tells which of the policies y that apply to it count as a way in.
func isOutsider(letsIn string) string {
	const (
		mayRead       = `has_table_privilege(g.grantee,t.oid,'SELECT')`
		getsNewTables = `EXISTS(SELECT 1 FROM pg_default_acl d,aclexplode(d.defaclacl) n WHERE d.defaclobjtype='r' AND d.defaclrole=g.owner` +
			` AND d.defaclnamespace IN (0,g.home) AND n.grantee=g.grantee AND n.privilege_type='SELECT')`
	)
	hasPolicy := `EXISTS(SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND y.polpermissive AND y.polcmd IN ('*','r') AND ` + appliesToRole + ` AND ` + letsIn + `)`
	isKeptOut := `CASE WHEN ` + mayRead + ` THEN t.relrowsecurity AND NOT ` + passesPolicies + ` AND NOT ` + hasPolicy + ` ELSE ` + getsNewTables + ` END`
	return `g.grantee<>g.owner AND EXISTS(SELECT 1 FROM pg_class t WHERE t.oid IN (to_regclass('executions'),to_regclass('quorate_inbox')) AND ` + isKeptOut + `)`
}

// SettleRights returns the statements that give objects which an upgrade has just made the rights of the older ones.
func SettleRights(added []string) (ddl []string) {
	if slices.Contains(added, historyTable) {
		ddl = append(ddl, GrantLikeExecutions(historyTable))
	}
	return append(ddl, closeToOutsiders(added))
}

const historyTable = "quorate_history"

// GrantLikeExecutions returns a statement for roles that got their rights table by table. Whoever may work on all rows of
// executions gets the same rights on a new table that goes with it, such as the history, into which commits move jobs.
func GrantLikeExecutions(table string) string {
	const (
		policy     = `SELECT 1 FROM pg_policy y WHERE y.polrelid=t.oid AND ` + appliesToRole
		isLetIn    = `EXISTS(` + policy + ` AND y.polpermissive AND y.polcmd='*' AND ` + isForAllRows + `) AND NOT EXISTS(` + policy + ` AND NOT y.polpermissive)`
		hasAllRows = `EXISTS(SELECT 1 FROM pg_class t WHERE t.oid='executions'::regclass AND (NOT t.relrowsecurity OR ` + passesPolicies + ` OR ` + isLetIn + `))`
	)
	isNoOwner := `g.grantee<>(SELECT relowner FROM pg_class WHERE oid='` + table + `'::regclass)`
	return `DO $$DECLARE wanted record;
BEGIN
	FOR wanted IN SELECT g.privilege,g.role FROM ` + grantsOn("executions") +
		` WHERE g.privilege IN ('SELECT','INSERT','UPDATE','DELETE') AND ` + isNoOwner + ` AND ` + hasAllRows + ` LOOP
		EXECUTE format('GRANT %s ON ` + table + ` TO %s',wanted.privilege,wanted.role);
	END LOOP;
END$$`
}

// closeToOutsiders returns a statement that takes from outsiders what they have got on objects that were just made.
// A role with any policy keeps its rights, since that may be the application's own.
func closeToOutsiders(added []string) string {
	return `DO $$DECLARE unwanted record;
BEGIN
	FOR unwanted IN SELECT DISTINCT g.target,g.role FROM ` + grantsOn(added...) + ` WHERE ` + isOutsider("true") + ` LOOP
		EXECUTE format('REVOKE ALL ON %s FROM %s',unwanted.target,unwanted.role);
	END LOOP;
END$$`
}

// Surroundings is who and what else is in a PostgreSQL database. All names are quoted for SQL.
type Surroundings struct {
	// Senders and Readers are the roles that have a right by which one starts jobs, or reads their inputs and results.
	Senders, Readers []string
	// Outsiders are those of them that the tables keep from some or all rows, and that a view or quorate_send lets in
	// because it has no guard yet.
	Outsiders []string
	// OtherSchemas have tables of Quorate too, and may be the ones that were meant: they are on the path, or no path was given.
	OtherSchemas []string
	// WithoutHistory has the session's own role if that may commit, but lacks a right on quorate_history. An upgrade gives
	// none where it cannot tell that the role may see all rows.
	WithoutHistory []string
}

// What to tell an operator of [Surroundings].
const (
	AdviceOnOutsiders = "Quorate's tables keep them out, but they can read all jobs or start any" +
		` until the tables' owner has run "quorate migrate"`
	AdviceOnHistory = "a job that follows a failed one at its id cannot end until the tables' owner has run:" +
		" GRANT SELECT,INSERT,UPDATE,DELETE ON quorate_history TO "
	AdviceOnSchemas = "processes that use those tables do not see the work in these." +
		" Give all processes of a fleet postgres.WithSchema, or a search_path that has their schema, and no other with Quorate's tables"
)

var sqlSurroundings = `SELECT 'sender' AS kind,g.role AS name FROM ` + grantsOn("quorate_send", "quorate_inbox") + ` WHERE g.privilege IN ('EXECUTE','INSERT')` +
	` UNION SELECT 'reader',g.role FROM ` + grantsOn("quorate_jobs", "quorate_job_history", "quorate_inbox", "executions", "quorate_history") + ` WHERE g.privilege='SELECT'` +
	` UNION SELECT 'outsider',g.role FROM ` + grantsOn("quorate_send", "quorate_jobs", "quorate_job_history") + ` WHERE g.privilege IN ('EXECUTE','SELECT') AND g.as_owner` +
	` AND g.name IN (SELECT name FROM (` + Unguarded + `) u) AND ` + isOutsider(isForAllRows) +
	` UNION SELECT 'without history',quote_ident(current_user) FROM unnest('{SELECT,INSERT}'::text[]) needed` +
	` WHERE has_table_privilege(to_regclass('executions'),'UPDATE') AND NOT has_table_privilege(to_regclass('` + historyTable + `'),needed)` +
	` UNION SELECT 'schema',quote_ident(n.nspname) FROM pg_class c JOIN pg_namespace n ON n.oid=c.relnamespace` +
	` WHERE c.relname='quorate_inbox' AND c.oid<>to_regclass('quorate_inbox')` +
	` AND (n.nspname=ANY(current_schemas(false)) OR starts_with(current_setting('search_path'),'"$user"')) ORDER BY 1,2`

// LookAround returns the surroundings of the tables. On other engines than PostgreSQL there are none.
func LookAround(ctx context.Context, eng engine.Engine) (Surroundings, error) {
	if eng.Traits().Dialect != engine.PostgreSQL {
		return Surroundings{}, nil
	}
	results, err := eng.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, []engine.Statement{{Name: "surroundings", SQL: sqlSurroundings}})
	if err != nil {
		return Surroundings{}, fmt.Errorf("read who may use the tables: %w", err)
	}
	names := make(map[string][]string)
	for _, row := range query.RowsOf(results...) {
		names[row.Text(0)] = append(names[row.Text(0)], row.Text(1))
	}
	return Surroundings{names["sender"], names["reader"], names["outsider"], names["schema"], names["without history"]}, nil
}
