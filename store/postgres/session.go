package postgres

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/store/engine"
)

// minVersion is the oldest supported major version of PostgreSQL.
const minVersion = 14

// connect opens a connection to this host, and checks it. It turns a panic of the driver into an error. A connection
// that fails a check is discarded through the pool, so that Close waits for the driver's cleanup.
func (s *server) connect(ctx context.Context, pooled bool, p *pool) (_ *conn, err error) {
	o := p.e.opts
	ctx, cancel := context.WithTimeout(ctx, s.cfg.ConnectTimeout)
	defer cancel()
	c := &conn{server: s, givenUp: p.givenUp, maxResponse: o.maxResponse, scrub: s.scrub, log: o.logger, born: time.Now(), statements: newStatements()}
	defer func() {
		if err != nil && c.in != nil {
			_ = c.in.Close()
		}
	}()
	defer c.recover(func(e error) { err = e })
	cfg := s.forSession(pooled)
	cfg.OnNotice, cfg.OnNotification = c.notice, c.notification
	dial, ready := cfg.DialFunc, false
	cfg.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		if c.pg == nil {
			nc, err := dial(ctx, network, address)
			if err != nil {
				return nil, err
			}
			c.in = &meter{Conn: nc, born: time.Now(), window: watchWindow(nc), onDead: func() { p.endSiblings(s) }}
			c.in.remaining.Store(maxHandshake)
			return c.in, nil
		}
		// After the login, a dial is for a cancel request, which the driver may also send by itself.
		if !ready {
			return nil, errLost
		}
		return c.dialToCancel(dial, network, address)
	}
	if err = c.logIn(ctx, cfg); err != nil {
		if refused, ok := errors.AsType[*pgconn.ConnectError](err); ok {
			err = refused.Unwrap() // the wrapper holds the configuration, including the password
		}
		return nil, err
	}
	c.pg.Frontend().SetMaxBodyLen(int(min(o.maxResponse, 1<<30)))
	if err = s.setUp(ctx, c, pooled, o); err == nil {
		err = p.identify(ctx, c)
	}
	if err != nil {
		p.discard(c)
		return nil, err
	}
	ready = true
	return c, nil
}

// dialToCancel opens the connection for a cancel request, and closes it after cleanupTimeout. The driver's own limit is
// 15 seconds, which Close would have to wait for.
func (c *conn) dialToCancel(dial pgconn.DialFunc, network, address string) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(c.givenUp, cleanupTimeout)
	nc, err := dial(ctx, network, address)
	if err != nil {
		cancel()
		return nil, err
	}
	context.AfterFunc(ctx, func() {
		cancel()
		_ = nc.Close()
	})
	return nc, nil
}

// setUp runs the application's hooks and the engine's checks on a new connection. The hooks come first, so that the
// checks see the search path and role that they have set.
func (s *server) setUp(ctx context.Context, c *conn, pooled bool, o *options) error {
	changed, err := o.appPool.afterConnect(ctx, c)
	if err != nil {
		return err
	}
	if changed && !pooled { // behind a pooler each transaction sets the path
		if err := o.keepSchemaFirst(ctx, c); err != nil {
			return err
		}
	}
	if err := s.check(ctx, c, pooled, o); err != nil {
		return err
	}
	if !changed {
		return nil
	}
	return o.appPool.adopt(ctx, c, pooled)
}

// check returns an error if the engine cannot use the server or the session. It also records the server's id and the
// session's state in c.
func (s *server) check(ctx context.Context, c *conn, pooled bool, o *options) error {
	if v := c.pg.ParameterStatus("server_version"); v != "" {
		if n := leadingNumber(v); n > 0 && n < minVersion {
			return unsuitable("version %s is older than %d", s.scrub.Text(v), minVersion)
		}
	}
	if v := c.pg.ParameterStatus("server_encoding"); v != "" && v != "UTF8" {
		return unsuitable("the database's encoding is %s, not UTF8", s.scrub.Text(v))
	}
	if v := c.pg.ParameterStatus("standard_conforming_strings"); v != "" && v != "on" {
		return unsuitable("standard_conforming_strings is off")
	}
	if c.pg.ParameterStatus("in_hot_standby") == "on" {
		return errStandby
	}
	stop := context.AfterFunc(ctx, func() { _ = c.in.SetDeadline(time.Now()) })
	setup := []engine.Statement{sessionSettings}
	if pooled {
		setup = append(setup, setLocal(s.local)...)
	}
	if o.schema != "" {
		setup = append(setup, askSchemas)
	}
	j := &job{stmts: append(setup, o.inspection()...), outcomeIfLost: engine.NotApplied, unprepared: true}
	j.stmts = slices.Insert(j.stmts, len(j.stmts)-1, sessionOrigin, setPlanner) // under the inspection's search_path
	for _, st := range j.stmts {
		j.texts = append(j.texts, parse(st.SQL))
	}
	results, f := c.run(j)
	switch {
	case !stop():
		return ctx.Err()
	case f != nil:
		return f
	case results[len(setup)].Len() != 1:
		return unexpected("no single row from the first question")
	}
	found := results[len(setup)].Fields(0, 4)
	c.serverID, _ = found[2].Text()
	c.session = newSessionState(results[0], results[len(results)-2], pooled)
	c.session.noteOrigin(results[len(results)-3], c.pg.PID(), pooled)
	c.commitsAsync = found[3] == engine.Text("off")
	switch session := found[0]; {
	case session == engine.Text("standby"):
		return errStandby
	case session == engine.Text("shared") && !pooled:
		return errSettingsIgnored
	}
	if o.schema != "" {
		if err := o.checkSchemas(results[len(setup)-1]); err != nil {
			return err
		}
	}
	return c.checkOwners(results)
}

// inspection returns the statements that find out whether the server is a standby, whether the session lacks the
// login's settings, and whether the schemas hold objects of untrusted roles.
//
// They set their own search_path, because such objects could otherwise run in place of built-in ones. They must
// therefore come last in their transaction. They also lift statement_timeout, which is meant for the application's
// statements.
func (o *options) inspection() []engine.Statement {
	return []engine.Statement{
		{SQL: "SELECT CASE WHEN pg_catalog.pg_is_in_recovery() THEN 'standby' WHEN pg_catalog.current_setting('quorate.session',true) IS NULL THEN 'shared' ELSE 'own' END," +
			"pg_catalog.set_config('quorate.path',pg_catalog.current_schemas(false)::pg_catalog.text,true)," +
			sqlDatabaseID + ",pg_catalog.current_setting('synchronous_commit')"},
		{SQL: "SELECT pg_catalog.set_config('search_path','pg_catalog',true),pg_catalog.set_config('statement_timeout','0',true)"},
		{SQL: sqlForeign, Args: []engine.Value{engine.Text(strings.Join(o.trustedOwners, "\n"))}},
	}
}

// sqlDatabaseID identifies a database of a running server, and changes with each start of the server. It uses no
// operator, because an untrusted role could have overridden one.
const sqlDatabaseID = "pg_catalog.concat(EXTRACT(epoch FROM pg_catalog.pg_postmaster_start_time()),' ',pg_catalog.current_database())"

// checkOwners returns [ErrForeignOwner] if the inspection found an object of an untrusted role. results must end with
// the inspection's results.
func (c *conn) checkOwners(results []engine.Result) error {
	found := &results[len(results)-1]
	if found.Len() == 0 {
		return nil
	}
	what, _ := found.Row(0)[0].Text()
	return fmt.Errorf("%w: %s: drop it, change its owner, or trust the role with trusted_owners=ROLE in the connection string or with WithTrustedOwners", ErrForeignOwner, c.scrub.Text(what))
}

// ErrForeignOwner means that a table or function that the engine would use belongs to an untrusted
// role, which could use it to run code with this connection's privileges. See "Trusted owners" in
// the package comment.
var ErrForeignOwner = errors.New("an object in the schema belongs to a role that is not trusted")

// sqlForeign names an object on the search path that the engine's statements could reach, and whose owner is not
// trusted. It returns no row if there is none. Its parameter lists further trusted roles, one per line.
//
// A role that may create objects could add a function whose argument types fit better than those of a built-in one. It
// could also create a table or index before Quorate does. A role that may create schemas could name one after the
// connection's role, which puts it first on the default path.
//
// Further down the path, the application may have its own table with a name such as outbox. The engine cannot reach
// that table if the first schema has one of the same name, or if it has none of the columns by which the store
// recognises its own tables.
const sqlForeign = `WITH trusted AS MATERIALIZED (SELECT r.oid FROM pg_roles r WHERE r.rolsuper OR r.rolname=current_user OR r.rolname=ANY(string_to_array(?,E'\n'))` +
	` OR r.oid=(SELECT d.datdba FROM pg_database d WHERE d.datname=current_database())` +
	// A superuser is a member of everything.
	` OR (SELECT NOT me.rolsuper FROM pg_roles me WHERE me.rolname=current_user) AND pg_has_role(r.oid,'MEMBER')),` +
	` path AS MATERIALIZED (SELECT n.oid,n.nspname,n.nspowner FROM pg_namespace n WHERE n.nspname=ANY(current_setting('quorate.path')::name[])),` +
	` home AS (SELECT oid FROM path WHERE nspname=(current_setting('quorate.path')::name[])[1]),` +
	` object(kind,name,owner,schema) AS (` +
	`SELECT CASE WHEN c.relkind IN ('i','I') THEN 'index' ELSE 'table' END,c.relname,c.relowner,c.relnamespace FROM pg_class c WHERE c.relnamespace IN (SELECT oid FROM path)` +
	` AND (c.relname LIKE 'quorate\_%' OR c.relname IN ('executions','outbox','processed_events','timers','spawns','trace')` +
	` AND (c.relnamespace=(SELECT oid FROM home) OR NOT EXISTS(SELECT 1 FROM pg_class h WHERE h.relname=c.relname AND h.relnamespace=(SELECT oid FROM home))` +
	` AND EXISTS(SELECT 1 FROM pg_attribute a WHERE a.attrelid=c.oid AND a.attname IN ('definition_id','execution_id','target_id','child_id'))))` +
	` UNION ALL SELECT 'schema',nspname,nspowner,oid FROM path WHERE nspname=current_user` +
	` UNION ALL SELECT 'function',p.proname,p.proowner,p.pronamespace FROM pg_proc p WHERE p.pronamespace IN (SELECT oid FROM path)` +
	` AND (p.proname LIKE 'quorate\_%' OR EXISTS(SELECT 1 FROM pg_proc b WHERE b.proname=p.proname AND b.pronamespace='pg_catalog'::regnamespace))` +
	` UNION ALL SELECT 'operator',o.oprname,o.oprowner,o.oprnamespace FROM pg_operator o WHERE o.oprnamespace IN (SELECT oid FROM path))` +
	` SELECT object.kind||' '||path.nspname||'.'||object.name||' of role '||pg_get_userbyid(object.owner) FROM object JOIN path ON path.oid=object.schema` +
	` WHERE (object.owner<>path.nspowner OR object.kind='schema') AND object.owner NOT IN (SELECT oid FROM trusted) LIMIT 1`

func leadingNumber(s string) int {
	end := 0
	for end < len(s) && s[end] >= '0' && s[end] <= '9' {
		end++
	}
	n, _ := strconv.Atoi(s[:end])
	return n
}
