//go:build extra

package shareddbtest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func pathOf(t *testing.T, db compat.Database) string {
	t.Helper()
	u, err := url.Parse(db.Address)
	must(t, err)
	return u.Query().Get("search_path")
}

func withPath(t *testing.T, db compat.Database, path string) compat.Database {
	t.Helper()
	u, err := url.Parse(db.Address)
	must(t, err)
	parameters := u.Query()
	parameters.Set("search_path", path)
	u.RawQuery = strings.ReplaceAll(parameters.Encode(), "+", "%20")
	db.Address = u.String()
	return db
}

// rename gives a schema another name until the test ends.
func rename(t *testing.T, db compat.Database, from, to string) {
	t.Helper()
	db.Script(t, "ALTER SCHEMA "+from+" RENAME TO "+to)
	t.Cleanup(func() {
		eng, err := postgres.Open(context.Background(), db.Address)
		must(t, err)
		defer eng.Close()
		must(t, eng.Define(context.Background(), []string{"ALTER SCHEMA " + to + " RENAME TO " + from}))
	})
}

func migrate(t *testing.T, db compat.Database) {
	t.Helper()
	must(t, store.Migrate(t.Context(), db.Open(t)))
}

// useFunctions runs each function that has a search path of its own, as a client with no path would.
func useFunctions(t *testing.T, db compat.Database, schema string) {
	t.Helper()
	client := withPath(t, db, "pg_catalog")
	client.Script(t, fmt.Sprintf(`SELECT %[1]s.quorate_send('echo','sent','0',once=>'key');
		INSERT INTO %[1]s.quorate_inbox(definition_id,execution_id,checkpoints,event) VALUES('echo','inserted',1,'{"id":"1"}');
		DELETE FROM %[1]s.quorate_inbox WHERE execution_id='inserted';
		INSERT INTO %[1]s.executions(id,definition_id,version,data) VALUES('a','other',1,'{"status":"FAILED","error":"no"}'),('b','other',1,'{}');
		DELETE FROM %[1]s.executions WHERE id='b'`, schema))
	got := compat.Texts(t, client.Open(t), "SELECT execution_id FROM "+schema+".quorate_inbox", "SELECT value FROM "+schema+".quorate_labels")
	if !slices.Equal(got, []string{"sent", "no"}) {
		t.Errorf("the events and labels are %q", got)
	}
}

func TestMigrateMendsARenamedSchema(t *testing.T) {
	for _, c := range []struct{ name, newName, path string }{
		{"to a part of its name", "%.20s", "%[1]s"},
		{"to a name in quotes", `"%s, New"`, "%[1]s"},
		{"behind another schema", "%s_new", "%[2]s,%[1]s"},
	} {
		t.Run(c.name, func(t *testing.T) {
			db := compat.NewDatabase(t, compat.Postgres)
			migrate(t, db)
			oldName := pathOf(t, db)
			newName := fmt.Sprintf(c.newName, oldName)
			rename(t, db, oldName, newName)

			renamed := withPath(t, db, fmt.Sprintf(c.path, newName, pathOf(t, compat.NewDatabase(t, compat.Postgres))))
			migrate(t, renamed)
			useFunctions(t, db, newName)
		})
	}
}

// grantSend lets the application's role call quorate_send. It returns that role's address for other clients than Quorate.
func grantSend(t *testing.T, roles compat.Roles) compat.Database {
	t.Helper()
	sender := roles.App
	sender.Address, _, _ = strings.Cut(sender.Address, "&trusted_owners")
	roles.Owner.Script(t, "GRANT EXECUTE ON FUNCTION quorate_send TO "+compat.Texts(t, roles.App.Open(t), "SELECT current_user::text")[0])
	return sender
}

func TestARoleThatMayNotMigrateIsToldOfARenamedSchema(t *testing.T) {
	roles := compat.NewRoles(t)
	migrate(t, roles.Owner)
	sender := grantSend(t, roles)
	oldName := pathOf(t, roles.Owner)
	newName := oldName + "_new"
	rename(t, compat.Database{Engine: compat.Postgres, Address: postgrestest.Schema(t)}, oldName, newName)
	app := withPath(t, roles.App, newName)

	for name, opts := range map[string][]fleet.Option{"with migration": nil, "without": {fleet.WithoutMigration()}} {
		f, err := fleet.Open(t.Context(), postgres.Server(app.Address), opts...)
		if err == nil {
			must(t, f.Close(t.Context()))
			t.Fatalf("%s: the fleet has opened", name)
		}
		namesCauseAndCure := strings.Contains(err.Error(), "renamed") && strings.Contains(err.Error(), "quorate migrate")
		if !errors.Is(err, store.ErrSchema) || !namesCauseAndCure {
			t.Errorf("%s: the error is %v", name, err)
		}
	}

	migrate(t, withPath(t, roles.Owner, newName))
	f, err := fleet.Open(t.Context(), postgres.Server(app.Address), fleet.WithoutMigration())
	must(t, err)
	must(t, f.Close(t.Context()))
	useFunctions(t, sender, newName)
}

// The functions of such a copy would work without an error, but on the tables of the original.
func TestOpenMendsADumpThatIsRestoredBesideItsOriginal(t *testing.T) {
	db := compat.NewDatabase(t, compat.Postgres)
	for _, program := range []string{"pg_dump", "psql"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip(err)
		}
	}
	migrate(t, db)
	original := pathOf(t, db)
	copied := original + "_copy"
	server := postgrestest.Require(t)
	dump, err := exec.CommandContext(t.Context(), "pg_dump", "--schema", original, server).Output()
	must(t, err)
	db.Script(t, "ALTER SCHEMA "+original+" RENAME TO "+copied)
	t.Cleanup(func() { must(t, exec.Command("psql", "-Xc", "DROP SCHEMA "+copied+" CASCADE", server).Run()) })
	restore := exec.CommandContext(t.Context(), "psql", "-X1", "-v", "ON_ERROR_STOP=1", "-f", "-", server)
	restore.Stdin = bytes.NewReader(dump)
	restore.Stderr = t.Output()
	must(t, restore.Run())

	_, err = store.New(t.Context(), withPath(t, db, copied).Open(t))
	must(t, err)
	useFunctions(t, db, copied)
	if got := compat.Texts(t, db.Open(t), "SELECT execution_id FROM quorate_inbox"); len(got) > 0 {
		t.Errorf("the original has got the events %q", got)
	}
}
