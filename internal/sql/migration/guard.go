package migration

import (
	"fmt"
	"strings"
)

// The views and quorate_send work with their owner's rights, so that a reader or sender needs none on a table. But a role
// may have got the right to use them by default privileges, and row security may be enabled on the tables at any time. So
// each of them begins with a guard, which refuses a role that the tables keep out:
//
//   - A role that has the right on the table itself is kept out if row security hides any rows from it.
//   - A role that lacks that right is kept out if default privileges give it new tables, and new objects of the guarded
//     kind. Otherwise somebody has granted it the view or the function on purpose.
//
// A guard ignores a role that has no right on the guarded object. That role has come through the application's own view or
// function, whose owner has the right.

// guardMark is in the text of each guard, and not in the views and the function of earlier releases.
const guardMark = "kept_out"

// guard describes what one view or function does for its caller.
type guard struct {
	caller    string // an expression for the name of the caller's role
	mayUse    string // a condition: the role g.grantee has the right on the object
	tables    []string
	privilege string // on the tables
	// command and rule select the policies y for that privilege, and their condition.
	command, rule string
	kind          string // of the object, as in pg_default_acl
}

// keptOut returns the FROM and WHERE of a query that has a row if the caller must be refused.
func (u guard) keptOut() string {
	opensAllRows := strings.ReplaceAll(isForAllRows, "y.polqual", u.rule)
	isLetIn := `(SELECT bool_or(polpermissive AND is_open) AND bool_and(polpermissive OR is_open) FROM (` +
		`SELECT y.polpermissive,` + opensAllRows + ` IS TRUE AS is_open FROM pg_policy y` +
		` WHERE y.polrelid=t.oid AND y.polcmd IN ('*','` + u.command + `') AND ` + appliesToRole + `) policies) IS TRUE`
	// PUBLIC never gets quorate_send by default.
	givenByDefault := `ARRAY(SELECT d.defaclobjtype::text FROM pg_default_acl d,aclexplode(d.defaclacl) n` +
		` WHERE d.defaclrole=t.relowner AND d.defaclnamespace IN (0,t.relnamespace) AND n.privilege_type IN ('SELECT','EXECUTE')` +
		` AND CASE WHEN n.grantee=0 THEN d.defaclobjtype='r' ELSE pg_has_role(g.grantee,n.grantee,'USAGE') END)`
	return `FROM (SELECT to_regrole(quote_ident(` + u.caller + `))::oid AS grantee) g,pg_class t` +
		` WHERE t.oid IN ('` + strings.Join(u.tables, `'::regclass,'`) + `'::regclass)` +
		` AND CASE WHEN pg_has_role(g.grantee,t.relowner,'USAGE') THEN false` +
		` WHEN has_table_privilege(g.grantee,t.oid,'` + u.privilege + `') THEN t.relrowsecurity AND NOT ` + passesPolicies + ` AND NOT ` + isLetIn +
		` ELSE ` + givenByDefault + `@>'{r,` + u.kind + `}' END AND ` + u.mayUse
}

// GuardView adds a guard to the CREATE statement of a view that shows rows of these tables. It spares a view with the
// option security_invoker, to which the server applies the policies itself.
func GuardView(name, create string, tables ...string) string {
	u := guard{caller: "current_user", tables: tables, privilege: "SELECT", command: "r", rule: "y.polqual", kind: "r",
		mayUse: `EXISTS(SELECT 1 FROM pg_class v WHERE v.relname='` + name + `' AND has_any_column_privilege(g.grantee,v.oid,'SELECT') AND ` + runsAsOwner("v.reloptions") + `)`}
	head, query, _ := strings.Cut(create, " AS ")
	// A view cannot raise an error, but a cast can fail.
	refusal := `CAST('permission denied for view ` + name + `: Quorate''s tables do not show all rows to '||current_user AS boolean)`
	return fmt.Sprintf(`%s AS SELECT * FROM (%s) unless_%s WHERE (SELECT %s %s LIMIT 1) IS NULL`, head, query, guardMark, refusal, u.keptOut())
}

// GuardSend adds a guard to the code of quorate_send.
func GuardSend(code string) string {
	// The function's owner is the current user there. The owner's own calls are spared the query.
	const caller = `coalesce(nullif(current_setting('role'),'none'),session_user)`
	u := guard{caller: caller, tables: []string{"quorate_inbox"}, privilege: "INSERT", command: "a", rule: "coalesce(y.polwithcheck,y.polqual)", kind: "f",
		mayUse: `EXISTS(SELECT 1 FROM pg_proc p WHERE p.proname='quorate_send' AND has_function_privilege(g.grantee,p.oid,'EXECUTE'))`}
	declarations, statements, _ := strings.Cut(code, "\nBEGIN")
	return declarations + `
BEGIN
	IF ` + caller + `<>current_user THEN
		IF EXISTS(SELECT 1 AS ` + guardMark + ` ` + u.keptOut() + `) THEN
			RAISE insufficient_privilege USING MESSAGE='permission denied for function quorate_send: Quorate''s tables do not accept all events from '||` + caller + `;
		END IF;
	END IF;` + statements
}

// Unguarded selects the name and owner of each view or function that an earlier release has made without a guard. It reads
// the start of a view's stored rule, since pg_get_viewdef would wait for locks.
const Unguarded = `SELECT c.relname::text AS name,c.relowner AS owner FROM pg_class c JOIN pg_rewrite r ON r.ev_class=c.oid AND r.rulename='_RETURN'` +
	` WHERE c.oid IN (to_regclass('quorate_jobs'),to_regclass('quorate_job_history'),to_regclass('quorate_demand'))` +
	` AND strpos(substr(r.ev_action::text,1,20000),'` + guardMark + `')=0` +
	` UNION ALL SELECT proname::text,proowner FROM pg_proc WHERE proname='quorate_send' AND pg_function_is_visible(oid) AND strpos(prosrc,'` + guardMark + `')=0`
