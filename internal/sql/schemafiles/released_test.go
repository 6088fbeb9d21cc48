package schemafiles

import (
	"crypto/sha256"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/quorate/quorate/store"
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
// For "make baseline" the test adds the checksums of a new step.
func TestCompatReleasedFilesNeverChange(t *testing.T) {
	steps, err := allSteps()
	must(t, err)
	recorded, err := os.ReadFile(checksumsPath)
	must(t, err)
	now := checksums(steps)
	if !strings.HasPrefix(now, string(recorded)) {
		t.Fatalf("the files of a release have changed. Their checksums were\n%s\nand are\n%s", recorded, now)
	}
	if os.Getenv("QUORATE_RECORD") != "" {
		must(t, os.WriteFile(checksumsPath, []byte(now), 0o644))
	}
}

func TestTheLastStepLeadsToTheVersionOfTheStore(t *testing.T) {
	steps, err := allSteps()
	must(t, err)
	script, err := store.SchemaSQL("postgres")
	must(t, err)
	last := steps[len(steps)-1]
	if mark := fmt.Sprintf(" quorate_schema_v%d ", last.version); !strings.Contains(script, mark) {
		t.Errorf("the store has another version than %s: add its files to the folder released", last.name())
	}
}
