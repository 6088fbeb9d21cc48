package commands

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ncruces/go-sqlite3/driver"

	"github.com/quorate/quorate/internal/testing/compat"
)

const databaseName = "fleet.db"

// A side is one of the two trees, with the database that each of its lines begins with.
type side struct {
	cli, populate string
	scratch       string
	database      []byte
	before        snapshot
}

// An outcome is what a line has done.
type outcome struct {
	code    int
	output  string
	changes []change
	cpu     time.Duration
}

func buildSide(t *testing.T, release string) *side {
	tree, populate := compat.Tree(t, release), "./internal/testing/compat/commands/populate"
	if release != compat.ThisTree {
		source := os.DirFS(filepath.Join(compat.Tree(t, compat.ThisTree), populate))
		populate = "./populate"
		check(t, os.CopyFS(filepath.Join(tree, populate), source))
	}
	return &side{cli: compat.Build(t, tree, "./client/quorate"), populate: compat.Build(t, tree, populate), scratch: t.TempDir()}
}

// addShift migrates a database, which may be empty, lets the side's worker add work to it, and returns the result.
func (s *side) addShift(t *testing.T, database []byte, shift string) []byte {
	dir := t.TempDir()
	file := filepath.Join(dir, databaseName)
	check(t, os.WriteFile(file, database, 0o600))
	compat.RunTool(t, dir, s.cli, "-db", file, "migrate")
	compat.RunTool(t, dir, s.populate, file, shift)

	// The note of a handler that runs would lapse after two minutes, which may be between the two sides' turns.
	db, err := driver.Open(file)
	check(t, err)
	_, err = db.Exec(`UPDATE quorate_inbox SET error=substr(error,1,instr(error,',until='))||'until=2200-01-01T00:00:00Z' WHERE error LIKE '%,until=%'`)
	check(t, errors.Join(err, db.Close())) // Closing empties the log into the file.
	database, err = os.ReadFile(file)
	check(t, err)
	return database
}

// beginWith sets the database of the side's lines.
func (s *side) beginWith(t *testing.T, database []byte) {
	file := filepath.Join(t.TempDir(), databaseName)
	check(t, os.WriteFile(file, database, 0o600))
	before, err := readSnapshot(file)
	check(t, err)
	s.database, s.before = database, before
}

// run runs the CLI on a copy of the side's database.
func (s *side) run(ctx context.Context, args ...string) (outcome, error) {
	dir, err := os.MkdirTemp(s.scratch, "")
	if err != nil {
		return outcome{}, err
	}
	defer os.RemoveAll(dir)
	file := filepath.Join(dir, databaseName)
	if err := os.WriteFile(file, s.database, 0o600); err != nil {
		return outcome{}, err
	}
	cmd := exec.CommandContext(ctx, s.cli, args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "QUORATE_DB="+file, "GOMAXPROCS=1") // Lines run side by side.
	output, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil || !cmd.ProcessState.Exited() {
		return outcome{}, fmt.Errorf("quorate %q: %w\n%s", args, err, output)
	}
	o := outcome{code: cmd.ProcessState.ExitCode(), output: string(output), cpu: cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()}
	if s.isUnchanged(file) {
		return o, nil
	}
	after, err := readSnapshot(file)
	o.changes = s.before.changesTo(after)
	return o, err
}

func (s *side) isUnchanged(file string) bool {
	log, _ := os.ReadFile(file + "-wal")
	database, err := os.ReadFile(file)
	return len(log) == 0 && err == nil && bytes.Equal(database, s.database)
}

// output returns what a line prints, which has to succeed.
func (s *side) output(t *testing.T, args ...string) string {
	o, err := s.run(t.Context(), args...)
	check(t, err)
	if o.code != 0 {
		t.Fatalf("quorate %q: exit code %d\n%s", args, o.code, o.output)
	}
	return o.output
}

// work is what lines can name.
type work struct {
	ids []string
	// events has the sequence numbers of the first shift, which both sides share, by names such as start@job/parked/1.
	events map[string]string
}

// work returns what the side's database has. Of the second shift it has the ids that have failed. What a release keeps of
// those decides whether they can be tried again, and all ids would take twice the time.
func (s *side) work() work {
	w := work{events: make(map[string]string)}
	for _, r := range s.before.rows {
		isFirst := strings.HasSuffix(r.owner, "/1")
		if isFirst || strings.HasSuffix(r.owner, "failed/2") {
			w.ids = append(w.ids, r.owner)
		}
		if isFirst && r.table == "quorate_inbox" {
			name := r.name + "@" + r.owner
			if r.columns["parked"] == "1" {
				name = "parked-" + name
			}
			w.events[name] = r.seq
		}
	}
	slices.Sort(w.ids)
	w.ids = slices.Compact(w.ids)
	return w
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
