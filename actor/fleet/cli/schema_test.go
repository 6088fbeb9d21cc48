//go:build extra

package cli

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func expectOutput(t *testing.T, db, args string, code int, want string) {
	t.Helper()
	var out strings.Builder
	if got := run(t.Context(), strings.Fields(args), db, strings.NewReader(""), &out, &out); got != code || !strings.Contains(out.String(), want) {
		t.Errorf("quorate %s: exit code %d, want %d and %.80q in:\n%s", args, got, code, want, out.String())
	}
}

func TestSchemaCommand(t *testing.T) {
	for typed, name := range map[string]string{"sqlite": "sqlite", "rqlite": "rqlite", "PostgreSQL": "postgres"} {
		script, err := store.SchemaSQL(name)
		if err != nil {
			t.Fatal(err)
		}
		expectOutput(t, "", "schema "+typed, 0, script)
	}
	expectOutput(t, "", "schema sqlite -json", 0, `{"engine":"sqlite","sql":"CREATE TABLE `)
	expectOutput(t, "", "schema mysql", 2, "sqlite, rqlite and postgres")
}

func TestSchemaCommandAddsMigrationFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	expectOutput(t, "", "schema -tool goose postgres db", 0, "Added "+filepath.Join("db", "00002_quorate_v7.sql"))
	expectOutput(t, "", "schema -tool goose postgres db", 0, "No file is missing.")
	expectOutput(t, "", "schema -tool atlas postgres db", 0, "00001_quorate_v6.sql differs")
	expectOutput(t, "", "schema -tool atlas postgres other", 0, "atlas migrate hash")
	expectOutput(t, "", "schema postgres db", 2, "give -tool")
	expectOutput(t, "", "schema -tool flyway postgres db", 2, "goose, golang-migrate or atlas")
	expectOutput(t, "", "schema -tool goose postgres", 2, "needs the folder")
	expectOutput(t, "", "schema -tool goose sqlite db", 2, "postgres only")
}

func TestMigrateCommand(t *testing.T) {
	testkit.Slow(t)
	expectOutput(t, "", "migrate", 2, "QUORATE_DB")
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		expectOutput(t, db.Address, "migrate", 0, "up to date")
		expectOutput(t, db.Address, "check", 0, "ok")
		expectOutput(t, db.Address, "migrate -down", 0, "can open the tables")
		expectOutput(t, db.Address, "check", 0, "ok")
		db.Script(t, "INSERT INTO quorate_migrations VALUES('rules',99)")
		expectOutput(t, db.Address, "migrate", 3, "newer release")
		expectOutput(t, db.Address, "migrate -down", 3, "newer release")
	})
	expectOutput(t, filepath.Join(t.TempDir(), "missing.db"), "migrate -down", 3, "no database")
}

// watchedOutput calls seen when its text is written.
type watchedOutput struct {
	text string
	seen func()
}

func (w watchedOutput) Write(p []byte) (int, error) {
	if strings.Contains(string(p), w.text) {
		w.seen()
	}
	return len(p), nil
}

func TestMigrateSaysThatItWaitsForATransaction(t *testing.T) {
	const release05 = "9717ccf"
	db := compat.Fixture{Engine: compat.Postgres, SQL: compat.Recorded(t, "library.postgres.sql")[release05]}.Restore(t).Address
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	dump, err := pgx.Connect(ctx, db)
	if err != nil {
		t.Fatal(err)
	}
	endDump := func() { _ = dump.Close(t.Context()) }
	defer endDump()
	if _, err := dump.Exec(ctx, "BEGIN; LOCK quorate_jobs IN ACCESS SHARE MODE"); err != nil {
		t.Fatal(err)
	}
	out := watchedOutput{"waits for another transaction", endDump}
	code := run(ctx, []string{"migrate"}, db, strings.NewReader(""), out, out)
	if code != 0 || !dump.IsClosed() {
		t.Errorf("exit code %d; it has said that it waits: %t", code, dump.IsClosed())
	}
}

func TestCommandsWithoutDDLRights(t *testing.T) {
	roles := compat.NewRoles(t)
	app := roles.App.Address
	expectOutput(t, app, "status", 3, "quorate migrate")
	compat.Fixture{SQL: compat.Recorded(t, "fleet.postgres.sql")["17c8888"]}.RestoreInto(t, roles.Owner)
	expectOutput(t, app, "status", 3, "quorate migrate")
	expectOutput(t, app, "migrate", 1, "permission denied")
	expectOutput(t, roles.Owner.Address, "migrate", 0, "up to date")

	expectOutput(t, app, "migrate", 0, "up to date")
	expectOutput(t, app, "status", 0, "ledger")
	expectOutput(t, app, "show retry", 0, "bank busy")
	expectOutput(t, app, "replay -all -yes", 0, "2 events")
	expectOutput(t, app, "terminate timer", 0, "timer")
	expectOutput(t, app, "delete timer", 0, "timer")
	expectOutput(t, app, "check", 0, "ok")
	untrusting, _, _ := strings.Cut(app, "&trusted_owners")
	expectOutput(t, untrusting, "status", 1, "trusted_owners")
}

func TestCheckNamesWhoMaySendAndRead(t *testing.T) {
	roles := compat.NewRoles(t)
	app := compat.Texts(t, roles.App.Open(t), "SELECT current_user::text")[0]
	owner := roles.Owner.Address
	expectOutput(t, owner, "migrate", 0, "up to date")
	expectOutput(t, owner, "check", 0, "right to send: "+app+", ")
	expectOutput(t, owner, "check", 0, "right to read inputs and results: "+app+", ")
	expectOutput(t, owner, "check -json", 0, `"exceptions":0,"holds":"the views and quorate_send let in no role`)

	roles.Owner.Script(t, "ALTER TABLE executions ENABLE ROW LEVEL SECURITY")
	expectOutput(t, owner, "check -json", 0, `"exceptions":0,"holds":"the views and quorate_send let in no role`)
	// A view of an earlier release has no guard.
	roles.Owner.Script(t, "DROP VIEW quorate_job_history; CREATE VIEW quorate_job_history AS SELECT id FROM executions")
	expectOutput(t, owner, "check", 0, app+": Quorate's tables keep them out")
}

func TestSequencesBehindTheirTables(t *testing.T) {
	roles := compat.NewRoles(t)
	owner, app := roles.Owner.Address, roles.App.Address
	expectOutput(t, owner, "migrate", 0, "up to date")
	roles.Owner.Script(t, `INSERT INTO executions(id,definition_id,version,data) VALUES('x','d',1,'{"history":{"withdrawn_up_to":7}}')`)
	expectOutput(t, app, "check", exitAlarm, "count as cancelled")
	roles.Owner.Script(t, `INSERT INTO quorate_inbox(seq,slot,definition_id,execution_id,event) VALUES(9,1,'d','x','{}')`)
	expectOutput(t, owner, "check", exitAlarm, "Run quorate migrate")
	expectOutput(t, app, "check", exitAlarm, "Run quorate migrate")
	expectOutput(t, app, "send d y k -yes", exitMissing, "sequences of quorate_inbox are behind")
	expectOutput(t, owner, "migrate", 0, "up to date")
	expectOutput(t, app, "check", 0, "ok")
	expectOutput(t, app, "send d y k -yes", 0, "Sent")
}

// A restore of pg_dump --no-acl leaves PostgreSQL's default rights.
func TestCheckFindsRightsThatARestoreHasLost(t *testing.T) {
	roles := compat.NewRoles(t)
	expectOutput(t, roles.Owner.Address, "migrate", 0, "up to date")
	cure := func(cause string) {
		_, sql, _ := strings.Cut(cause, "\n")
		roles.Owner.Script(t, sql)
	}
	for _, function := range []string{"quorate_send", "quorate_receive", "quorate_deleted", "quorate_drop_stream"} {
		roles.Owner.Script(t, "GRANT EXECUTE ON FUNCTION "+function+" TO PUBLIC")
		expectOutput(t, roles.App.Address, "check", exitAlarm, "REVOKE ALL ON FUNCTION")
		cure(tables.CausePublic)
	}
	roles.Owner.Script(t, "REVOKE SELECT ON SEQUENCE quorate_send_calls FROM PUBLIC")
	expectOutput(t, roles.App.Address, "check", 0, "GRANT SELECT ON SEQUENCE")
	cure(tables.CauseUncounted)
	if out := do(t, roles.App.Address, "", 0, "check"); strings.Contains(out, "Exceptions to") {
		t.Errorf("after both cures:\n%s", out)
	}
}
