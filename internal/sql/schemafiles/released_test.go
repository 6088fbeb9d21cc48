package schemafiles

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const checksumsPath = "released/checksums.txt"

// checksums returns a line for each file that the tools get for some steps.
func checksums(steps []step) string {
	var lines strings.Builder
	for _, s := range steps {
		for _, tool := range Tools {
			for _, f := range tool.files(s) {
				fmt.Fprintf(&lines, "%x %s %s\n", sha256.Sum256([]byte(f.text)), tool, f.name)
			}
		}
	}
	return lines.String()
}

// Applications have committed these files, and Atlas refuses one whose text has changed.
// For "make baseline" the test adds the newest step to the released ones.
func TestCompatReleasedFilesNeverChange(t *testing.T) {
	steps, err := allSteps(storeSchema)
	must(t, err)
	paths, err := fs.Glob(released, "released/*.up.sql")
	must(t, err)
	recorded, err := os.ReadFile(checksumsPath)
	must(t, err)
	if now := checksums(steps[:len(paths)]); now != string(recorded) {
		t.Fatalf("the files of a release have changed. Their checksums were\n%s\nand are\n%s", recorded, now)
	}
	if os.Getenv("QUORATE_RECORD") == "" {
		return
	}
	newest := steps[len(steps)-1]
	must(t, os.WriteFile(filepath.Join("released", newest.name()+".up.sql"), []byte(newest.up), 0o644))
	must(t, os.WriteFile(filepath.Join("released", newest.name()+".down.sql"), []byte(newest.down), 0o644))
	must(t, os.WriteFile(checksumsPath, []byte(checksums(steps)), 0o644))
}

// Each statement on a table locks it, also if it changes nothing.
func TestTheNewestStepRepeatsNothing(t *testing.T) {
	steps, err := allSteps(storeSchema)
	must(t, err)
	up := steps[len(steps)-1].up
	for _, old := range []string{"TABLE IF NOT EXISTS quorate_inbox", "EXISTS commit_token", "EXISTS crashes", "quorate_inbox_due", "quorate_executions_id", "quorate_inbox_starts", "FUNCTION quorate_removed"} {
		if strings.Contains(up, old) {
			t.Errorf("the step has %q, which the last release had already", old)
		}
	}
}
