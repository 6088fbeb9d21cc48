//go:build extra

package compat_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// namesOf returns those of a database's role and schema.
func namesOf(t *testing.T, db compat.Database) (role, schema string) {
	u := must(url.Parse(db.Address))(t)
	return u.User.Username(), u.Query().Get("search_path")
}

// rolesWithoutDefaults are roles of which the application's gets no right on what the owner creates.
func rolesWithoutDefaults(t *testing.T) compat.Roles {
	roles := compat.NewRoles(t)
	app, schema := namesOf(t, roles.App)
	for _, kind := range []string{"TABLES", "SEQUENCES"} {
		roles.Owner.Script(t, "ALTER DEFAULT PRIVILEGES IN SCHEMA "+schema+" REVOKE ALL ON "+kind+" FROM "+app)
	}
	return roles
}

// runJobAfterAFailedOne makes a commit that writes to quorate_history, and asks for the status.
func runJobAfterAFailedOne(t *testing.T, db compat.Database) {
	ctx, f := t.Context(), db.Fleet(t, fleet.WithoutMigration())
	job := fleet.Job(f, "picky", func(_ context.Context, n int) (int, error) {
		if n == 0 {
			return 0, fleet.Permanent(errors.New("zero"))
		}
		return n, nil
	}, fleet.WithoutParking())
	compat.Run(t, f)
	_, err := job.Call(ctx, "picky/1", 0).Await(ctx)
	testkit.WantErr(t, err, fleet.ErrFailed)
	expect(t, "the next job's result", "7", must(job.Call(ctx, "picky/1", 7).Await(ctx))(t))
	must(f.Status(ctx))(t)
}

func TestAnUpgradeGivesTheHistoryToRolesThatAPolicyNames(t *testing.T) {
	t.Parallel()
	for policy, isNamed := range map[string]bool{
		`current_user='{app}'`:                          true,
		`'{app}'=session_user::text OR user='o''brien'`: true,
		`current_role IN ('other','{app}')`:             true,
		`current_user='x''{app}'`:                       false,
		`current_user<>'{app}'`:                         false,
		`current_user='{app}' AND definition_id='own'`:  false,
		`current_user='other' OR id='{app}'`:            false,
	} {
		t.Run(policy, func(t *testing.T) {
			roles := rolesWithoutDefaults(t)
			app, schema := namesOf(t, roles.App)
			libraryFixture(t, release05, compat.Postgres).RestoreInto(t, roles.Owner)
			roles.Owner.Script(t, strings.NewReplacer("{app}", app, "{schema}", schema).Replace(`
				GRANT SELECT,INSERT,UPDATE,DELETE ON ALL TABLES IN SCHEMA {schema} TO {app},PUBLIC;
				ALTER TABLE executions ENABLE ROW LEVEL SECURITY;
				CREATE POLICY p ON executions USING (`+policy+`)`))
			owner := roles.Owner.Open(t)
			check(t, store.Migrate(t.Context(), owner))

			var want []string
			if isNamed {
				want = []string{app}
			}
			const holders = `SELECT DISTINCT a.grantee::regrole::text FROM pg_class c,aclexplode(c.relacl) a` +
				` WHERE c.oid='quorate_history'::regclass AND a.grantee<>c.relowner`
			expect(t, "roles with a right", fmt.Sprint(want), compat.Texts(t, owner, holders))

			var log testkit.Buffer
			check(t, must(store.New(t.Context(), roles.App.Open(t), store.WithLogger(slog.New(slog.NewTextHandler(&log, nil)))))(t).Close())
			if isAdvised := strings.Contains(log.String(), "ON quorate_history TO "+app); isAdvised == isNamed {
				t.Errorf("a grant is advised: %t; the log has %q", isAdvised, log.String())
			}
			if isNamed && !t.Failed() {
				runJobAfterAFailedOne(t, roles.App)
			}
		})
	}
}

// grantsOfManual returns the statements by which a page gives a role rights on tables and functions.
func grantsOfManual(t *testing.T, page, role string, roles compat.Roles) string {
	text := string(must(os.ReadFile("../../../docs/" + page))(t))
	grants := regexp.MustCompile(`(?m)^(GRANT (SELECT|EXECUTE)|ALTER DEFAULT) .* TO `+role+`;`).FindAllString(text, -1)
	owner, schema := namesOf(t, roles.Owner)
	app, _ := namesOf(t, roles.App)
	names := strings.NewReplacer("migrator", owner, role+";", app+";", "quorate.", schema+".", "SCHEMA quorate", "SCHEMA "+schema)
	return names.Replace(strings.Join(grants, "\n"))
}

func TestTheManualsGrantsSufficeWhereFunctionsAreNotPublic(t *testing.T) {
	t.Parallel()
	const send = `SELECT quorate_send('mail','a','1');`
	for role, c := range map[string]struct{ page, work string }{
		"app":    {"schema.md", send + `SELECT * FROM quorate_jobs,quorate_job_history,quorate_demand`},
		"sender": {"sharing.md", send + `SELECT * FROM quorate_jobs`},
		"scaler": {"sizing.md", `SELECT * FROM quorate_demand`},
	} {
		t.Run(role, func(t *testing.T) {
			roles := rolesWithoutDefaults(t)
			roles.Owner.Script(t, "ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC")
			defer roles.Owner.Script(t, "ALTER DEFAULT PRIVILEGES GRANT EXECUTE ON FUNCTIONS TO PUBLIC") // or the role could not be dropped
			grants := grantsOfManual(t, c.page, role, roles)
			if role == "app" {
				roles.Owner.Script(t, grants)
			}
			check(t, store.Migrate(t.Context(), roles.Owner.Open(t)))
			roles.Owner.Script(t, grants)
			for sql := range strings.SplitSeq(c.work, ";") {
				if _, err := roles.App.Open(t).Exec(t.Context(), []engine.Statement{{SQL: sql}}); err != nil {
					t.Fatalf("%s: %v", sql, err)
				}
			}
			if role == "app" {
				runJobAfterAFailedOne(t, roles.App)
			}
		})
	}
}
