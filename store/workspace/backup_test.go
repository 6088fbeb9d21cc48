package workspace_test

import (
	"fmt"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

// These statements copy the tables of backupDDL, and bring the copies back. Each is atomic.
const (
	sqlBackup  = "INSERT INTO backup VALUES(1)"
	sqlRestore = "INSERT INTO restore VALUES(1)"
)

// backupDDL prepares backups of the tables of workspaces, and of further ones.
func backupDDL(further ...string) (ddl []string) {
	var backup, restore string
	for _, table := range append(further, "quorate_ws_workspaces", "quorate_ws_commits", "quorate_ws_events", "quorate_ws_documents", "quorate_ws_cursors") {
		ddl = append(ddl, fmt.Sprintf("CREATE TABLE copy_%[1]s AS SELECT * FROM %[1]s", table))
		backup += fmt.Sprintf("DELETE FROM copy_%[1]s; INSERT INTO copy_%[1]s SELECT * FROM %[1]s;", table)
		restore += fmt.Sprintf("DELETE FROM %[1]s; INSERT INTO %[1]s SELECT * FROM copy_%[1]s;", table)
	}
	return append(ddl,
		"CREATE TABLE backup(n)", "CREATE TRIGGER on_backup AFTER INSERT ON backup BEGIN "+backup+" END",
		"CREATE TABLE restore(n)", "CREATE TRIGGER on_restore AFTER INSERT ON restore BEGIN "+restore+" END")
}

// backups returns functions that make a database lose the commits between their calls.
func backups(t *testing.T, eng engine.Engine) (backup, restore func()) {
	must(t, eng.Define(t.Context(), backupDDL()))
	return func() { execute(t, eng, sqlBackup) }, func() { execute(t, eng, sqlRestore) }
}

func execute(t *testing.T, eng engine.Engine, sql string) {
	t.Helper()
	_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: sql}})
	must(t, err)
}
