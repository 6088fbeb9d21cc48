//go:build extra

package shareddbtest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/schemafiles"
	"github.com/quorate/quorate/internal/testing/compat"
)

// upgradeByFile runs the migration file that leads from release 0.5 to this tree.
func upgradeByFile(t *testing.T, db compat.Database) {
	dir := t.TempDir()
	_, err := schemafiles.Add(dir, schemafiles.GolangMigrate, time.Now())
	must(t, err)
	paths, err := filepath.Glob(filepath.Join(dir, "*_v8.up.sql"))
	must(t, err)
	script, err := os.ReadFile(paths[0])
	must(t, err)
	db.Script(t, string(script))
}

func TestEarlierJobsGetTheRightsOfExecutions(t *testing.T) {
	const (
		noDefaults = "ALTER DEFAULT PRIVILEGES IN SCHEMA {schema} REVOKE ALL ON TABLES FROM guest;"
		all        = "DELETE INSERT SELECT UPDATE"
		rights     = `SELECT p FROM unnest('{DELETE,INSERT,SELECT,UPDATE}'::text[]) p WHERE has_table_privilege('guest','quorate_history',p)` +
			` UNION ALL SELECT 'view' WHERE has_table_privilege('guest','quorate_job_history','SELECT') ORDER BY 1`
	)
	for way, upgrade := range map[string]func(*testing.T, compat.Database){"process": func(t *testing.T, db compat.Database) { warningsAtOpen(t, db) }, "file": upgradeByFile} {
		for _, c := range []struct{ name, script, want string }{
			{"default privileges", "SELECT 1", all + " view"},
			{"granted table by table", noDefaults, all},
			{"only a reader", noDefaults + "REVOKE INSERT,UPDATE,DELETE ON executions FROM guest", "SELECT"},
			{"a policy for all rows", noDefaults + policies("TO guest USING (true)"), all},
			{"a policy for some rows", noDefaults + policies("USING (definition_id='own')"), ""},
			{"a restrictive policy", noDefaults + policies("USING (true)") + ";CREATE POLICY r ON executions AS RESTRICTIVE USING (definition_id='own')", ""},
			{"kept out by row security", rowSecurity, ""},
			{"rights taken back", "REVOKE ALL ON executions,quorate_inbox FROM guest", ""},
		} {
			t.Run(way+"/"+c.name, func(t *testing.T) {
				s := newSite(t)
				restoreRelease(t, s.Database, release05)
				s.run(c.script)
				upgrade(t, s.Database)
				if got := strings.Join(compat.Texts(t, s.Open(t), strings.ReplaceAll(rights, "guest", s.role)), " "); got != c.want {
					t.Errorf("the role has %q, want %q", got, c.want)
				}
			})
		}
	}
}

func TestTheFilePutsEarlierJobsBesideTheOtherTables(t *testing.T) {
	db, first := compat.NewDatabase(t, compat.Postgres), compat.NewDatabase(t, compat.Postgres)
	restoreRelease(t, db, release05)
	upgradeByFile(t, withPath(t, db, pathOf(t, first)+","+pathOf(t, db)))
	db.Script(t, "SELECT * FROM quorate_history,quorate_job_history")
}
