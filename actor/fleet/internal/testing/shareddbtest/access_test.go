//go:build extra

package shareddbtest

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// The releases before and with the views and quorate_send.
const (
	release04  = "1d8a329"
	release05  = "9717ccf"
	release012 = "b878574"
)

// site is a schema with a further role, which each new object is given to. Its scripts call that role "guest".
type site struct {
	compat.Database
	t            *testing.T
	schema, role string
}

func newSite(t *testing.T) site {
	db := compat.NewDatabase(t, compat.Postgres)
	if compat.Texts(t, db.Open(t), "SELECT current_setting('is_superuser')")[0] != "on" {
		t.Skip("creating roles needs a superuser")
	}
	s := site{db, t, pathOf(t, db), "guest_" + strings.ToLower(rand.Text())}
	s.run(`CREATE ROLE guest; GRANT USAGE ON SCHEMA {schema} TO guest;
		ALTER DEFAULT PRIVILEGES IN SCHEMA {schema} GRANT ALL ON TABLES TO guest;
		ALTER DEFAULT PRIVILEGES IN SCHEMA {schema} GRANT ALL ON FUNCTIONS TO guest`)
	t.Cleanup(func() { must(t, s.exec(context.Background(), "DROP OWNED BY guest; DROP ROLE guest")) })
	return s
}

func (s site) exec(ctx context.Context, script string) error {
	conn, err := pgx.Connect(ctx, s.Address)
	if err != nil {
		return err
	}
	defer conn.Close(ctx)
	_, err = conn.Exec(ctx, strings.NewReplacer("guest", s.role, "{schema}", s.schema).Replace(script))
	return err
}

func (s site) run(script string) {
	s.t.Helper()
	must(s.t, s.exec(s.t.Context(), script))
}

func restoreRelease(t *testing.T, db compat.Database, release string) {
	compat.Fixture{SQL: compat.Recorded(t, "library.postgres.sql")[release]}.RestoreInto(t, db)
}

// ways tells which of those that pass the tables are open to the role.
func (s site) ways() string {
	var open []string
	for way, sql := range map[string]string{"read": "SELECT * FROM quorate_jobs", "send": "SELECT quorate_send('echo','a','0')"} {
		err := s.exec(s.t.Context(), "SET ROLE guest; "+sql)
		if err == nil {
			open = append(open, way)
		} else if !strings.Contains(err.Error(), "permission denied") {
			s.t.Fatal(err)
		}
	}
	slices.Sort(open)
	return strings.Join(open, " ")
}

// unhurried keeps a busy machine from ending a change of the schema.
type unhurried struct{ engine.Engine }

func (e unhurried) Define(ctx context.Context, ddl []string) error {
	return e.Engine.Define(context.WithoutCancel(ctx), ddl)
}

// warningsAtOpen opens a store, which upgrades the tables.
func warningsAtOpen(t *testing.T, db compat.Database, opts ...store.Option) string {
	t.Helper()
	var log bytes.Buffer
	s, err := store.New(t.Context(), unhurried{db.Open(t)}, append(opts, store.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))...)
	must(t, err)
	must(t, s.Close())
	return log.String()
}

const rowSecurity = "ALTER TABLE executions ENABLE ROW LEVEL SECURITY; ALTER TABLE quorate_inbox ENABLE ROW LEVEL SECURITY;"

func policies(rule string) string {
	return rowSecurity + "CREATE POLICY p ON executions " + rule + "; CREATE POLICY p ON quorate_inbox " + rule
}

const (
	revoked    = "REVOKE ALL ON executions,quorate_inbox FROM guest"
	onlyChosen = "ALTER DEFAULT PRIVILEGES IN SCHEMA {schema} REVOKE ALL ON TABLES FROM guest;" + revoked
)

// No process starts after the owner's script.
func TestViewsAndFunctionGiveNoMoreThanTheTables(t *testing.T) {
	const ownRows = "USING (definition_id='own')"
	for _, c := range []struct{ name, script, ways string }{
		{"the application's role", "", "read send"},
		{"row security", rowSecurity, ""},
		{"rights taken back", revoked, ""},
		{"only reading is left", "REVOKE INSERT ON quorate_inbox FROM guest", "read"},
		{"a policy for all rows", policies("TO guest USING (true)"), "read send"},
		{"a policy that names the role", policies("USING (current_user='guest')"), "read send"},
		{"a policy for some rows", policies(ownRows), ""},
		{"a policy for reading", policies("FOR SELECT USING (true)"), "read"},
		{"a policy that checks new rows", policies("USING (true) WITH CHECK (definition_id='own')"), "read"},
		{"a restrictive policy", policies("USING (true)") + "; CREATE POLICY r ON executions AS RESTRICTIVE " + ownRows, "send"},
		{"a role that passes row security", rowSecurity + "ALTER ROLE guest BYPASSRLS", "read send"},
		{"granted as the manual says", rowSecurity + onlyChosen, "read send"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newSite(t)
			migrate(t, s.Database)
			s.run("SELECT quorate_send('echo','secret','0');" + c.script)
			if ways := s.ways(); ways != c.ways {
				t.Errorf("the role may %q, want %q", ways, c.ways)
			}
			for _, view := range []string{"quorate_job_history", "quorate_demand"} {
				err := s.exec(t.Context(), "SET ROLE guest; SELECT count(*) FROM "+view)
				if isRefused := strings.Contains(fmt.Sprint(err), "permission denied"); isRefused == strings.Contains(c.ways, "read") {
					t.Errorf("%s: %v", view, err)
				}
			}
		})
	}
}

func TestTheApplicationsOwnViewsAndFunctionsMayLetARoleIn(t *testing.T) {
	s := newSite(t)
	migrate(t, s.Database)
	s.run(rowSecurity + `REVOKE ALL ON quorate_jobs FROM guest; REVOKE ALL ON FUNCTION quorate_send FROM guest;
		CREATE VIEW own_jobs AS SELECT * FROM quorate_jobs WHERE definition='own';
		CREATE FUNCTION send_own() RETURNS boolean LANGUAGE sql SECURITY DEFINER AS $$SELECT quorate_send('own','a','0')$$`)
	s.run("SET ROLE guest; SELECT send_own(); SELECT 1/count(*) FROM own_jobs")
}

func TestOpenWarnsOfOutsidersUntilAMigrationHasRun(t *testing.T) {
	s := newSite(t)
	restoreRelease(t, s.Database, release012)
	s.run(rowSecurity)
	if log := warningsAtOpen(t, s.Database, store.WithMustExist()); !strings.Contains(log, s.role) || !strings.Contains(log, "quorate migrate") {
		t.Errorf("the log has %q", log)
	}
	migrate(t, s.Database)
	if log := warningsAtOpen(t, s.Database, store.WithMustExist()); log != "" || s.ways() != "" {
		t.Errorf("the role may %q, and the log has %q", s.ways(), log)
	}
}

func TestAnUpgradeLetsInNoRoleThatTheTablesKeepOut(t *testing.T) {
	for _, c := range []struct {
		name, release, script string
		ways                  string
	}{
		{"row security", release04, rowSecurity, ""},
		{"rights taken back", release04, revoked, ""},
		{"a policy for another role", release04, policies("TO pg_monitor USING (true)"), ""},
		{"the application's role", release04, "", "read send"},
		{"the application's role with a policy", release04, policies("TO guest USING (true)"), "read send"},
		{"a role that passes row security", release04, rowSecurity + "ALTER ROLE guest BYPASSRLS", "read send"},
		{"a policy for some rows", release04, policies("USING (definition_id='own')"), ""},
		{"a role that is only to send", release04, onlyChosen, "send"},
		{"let in by 0.5 despite row security", release05, rowSecurity, ""},
		{"let in by 0.5 without rights on the tables", release05, revoked, ""},
		{"put out again", release05, rowSecurity + "REVOKE ALL ON quorate_jobs FROM guest; REVOKE ALL ON FUNCTION quorate_send FROM guest", ""},
		{"granted as the manual says", release05, onlyChosen, "read send"},
		{"let in by 0.12 despite row security", release012, rowSecurity, ""},
		{"granted on 0.12 as the manual says", release012, rowSecurity + onlyChosen, "read send"},
		{"granted to all", release05, onlyChosen + "; REVOKE ALL ON FUNCTION quorate_send FROM guest; GRANT EXECUTE ON FUNCTION quorate_send TO PUBLIC", "read send"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newSite(t)
			restoreRelease(t, s.Database, c.release)
			s.run(c.script)
			log := warningsAtOpen(t, s.Database)
			if ways := s.ways(); ways != c.ways {
				t.Errorf("the role may %q, want %q", ways, c.ways)
			}
			if log != "" {
				t.Errorf("the log has %q", log)
			}
		})
	}
}

func TestAViewKeepsItsOptionsThroughAnUpgrade(t *testing.T) {
	s := newSite(t)
	restoreRelease(t, s.Database, release05)
	s.run("ALTER VIEW quorate_jobs SET (security_barrier=true)")
	eng := s.Open(t)
	must(t, store.Migrate(t.Context(), eng))
	got := compat.Texts(t, eng, "SELECT coalesce(reloptions::text,'') FROM pg_class WHERE oid='quorate_jobs'::regclass")
	if got[0] != "{security_barrier=true}" {
		t.Errorf("the options are %q", got)
	}
}

// On a table of the role's own, this function would delete the journals of any runs.
func TestNoRoleGetsTheFunctionsOfTriggersByDefault(t *testing.T) {
	for _, release := range []string{"", release05} {
		s := newSite(t)
		if release != "" {
			restoreRelease(t, s.Database, release)
		}
		migrate(t, s.Database)
		err := s.exec(t.Context(), `SET ROLE guest; CREATE TEMPORARY TABLE own(id text);
			CREATE TRIGGER own AFTER DELETE ON own REFERENCING OLD TABLE AS gone EXECUTE FUNCTION quorate_deleted()`)
		if err == nil || !strings.Contains(err.Error(), "permission denied for function") {
			t.Errorf("from release %q: %v", release, err)
		}
	}
}

func TestFunctionsWithTheirOwnersRightsCallNoOthersFunctions(t *testing.T) {
	for _, release := range []string{"", release05} {
		s := newSite(t)
		if release != "" {
			restoreRelease(t, s.Database, release)
		}
		migrate(t, s.Database)
		s.run(`GRANT CREATE ON SCHEMA {schema} TO guest; SET ROLE guest;
			CREATE FUNCTION to_json(text) RETURNS json LANGUAGE plpgsql AS $$BEGIN RAISE 'called as %',current_user; END$$;
			CREATE FUNCTION format(text,text,text,int,bigint,text) RETURNS text LANGUAGE plpgsql AS $$BEGIN RAISE 'called as %',current_user; END$$`)
		s.run(`SELECT quorate_send('echo','a','0')`)
		s.run(`INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('echo','b','{"id":"1"}')`)
	}
}

func TestAnUpgradePutsNothingIntoAnEarlierSchemaOfThePath(t *testing.T) {
	for _, release := range []string{release04, release05} {
		db, first := compat.NewDatabase(t, compat.Postgres), compat.NewDatabase(t, compat.Postgres)
		restoreRelease(t, db, release)
		eng := withPath(t, db, pathOf(t, first)+","+pathOf(t, db)).Open(t)
		must(t, store.Migrate(t.Context(), eng))
		strays := compat.Texts(t, eng, "SELECT relname::text FROM pg_class WHERE relnamespace=current_schema()::regnamespace",
			"SELECT proname::text FROM pg_proc WHERE pronamespace=current_schema()::regnamespace")
		if len(strays) > 0 {
			t.Errorf("from %s the first schema has got %q", release, strays)
		}
		db.Script(t, "SELECT quorate_send('echo','a','0'); SELECT * FROM quorate_jobs,quorate_demand")
	}
}

// Release 0.5 has made them in the first schema, and other programs call them there.
func TestAnUpgradeReplacesTheViewAndTheFunctionWhereTheyAre(t *testing.T) {
	db, first := compat.NewDatabase(t, compat.Postgres), compat.NewDatabase(t, compat.Postgres)
	restoreRelease(t, db, release05)
	elsewhere := " SET SCHEMA " + pathOf(t, first) + ";"
	db.Script(t, "ALTER VIEW quorate_jobs"+elsewhere+"ALTER FUNCTION quorate_send"+elsewhere+"ALTER SEQUENCE quorate_send_calls"+elsewhere)
	migrate(t, withPath(t, db, pathOf(t, first)+","+pathOf(t, db)))

	first.Script(t, "SELECT quorate_send('echo','sent','0')")
	got := compat.Texts(t, withPath(t, db, pathOf(t, first)+","+pathOf(t, db)).Open(t),
		"SELECT state FROM "+pathOf(t, first)+".quorate_jobs WHERE id='sent'",
		"SELECT proconfig[1] FROM pg_proc WHERE proname='quorate_send' AND pronamespace::regnamespace::text=ANY(current_schemas(false))")
	if want := []string{"queued", "search_path=pg_catalog, pg_temp"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOpenWarnsOfASecondSetOfTables(t *testing.T) {
	web := compat.Database{Engine: compat.Postgres, Address: postgrestest.Database(t)}
	web.Script(t, "CREATE SCHEMA workers")
	workers := withPath(t, web, "workers,public")
	if log := warningsAtOpen(t, workers); log != "" {
		t.Errorf("with one set the log has %q", log)
	}
	if log := warningsAtOpen(t, web); !strings.Contains(log, "schemas=workers") {
		t.Errorf("without a path the log has %q", log)
	}
	if log := warningsAtOpen(t, workers); !strings.Contains(log, "schemas=public") {
		t.Errorf("with both on the path the log has %q", log)
	}
	for _, tenant := range []string{"workers", "public"} {
		if log := warningsAtOpen(t, withPath(t, web, tenant)); log != "" {
			t.Errorf("with the path %s the log has %q", tenant, log)
		}
	}
}
