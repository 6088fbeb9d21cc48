package compat_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func runTool(t *testing.T, dir string, input []byte, args ...string) {
	cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
	cmd.Dir = dir
	cmd.Stdin = bytes.NewReader(input)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %v\n%s", args, err, out)
	}
}

// unpackRelease returns a folder with the tree of a release, and the program branches in it.
func unpackRelease(t *testing.T, release string) string {
	tree := compat.Unpack(t, release)
	check(t, os.CopyFS(filepath.Join(tree, "branches"), os.DirFS("branches")))
	return tree
}

// shift lets a process of the program branches carry out commands for a run, and returns the steps that it has executed.
func shift(t *testing.T, program string, db compat.Database, version, id string, commands ...string) (steps []string) {
	p := start(t, program, db, "open")
	defer p.kill()
	ask := func(line string) { steps = append(steps, strings.Fields(strings.Trim(p.ask(line), "[]"))...) }
	ask("run " + version)
	for _, command := range commands {
		ask(command + " " + id)
	}
	ask("stop now")
	return steps
}

// A run begins with this tree and ends with the previous release. It has to execute the same steps as with this tree alone.
func TestRunKeepsItsBranchInARollback(t *testing.T) {
	testkit.LongOnly(t)
	current := compat.Build(t, ".", "./branches")
	previous := compat.Build(t, unpackRelease(t, migration.Previous), "./branches")
	stepDown := func(t *testing.T, db compat.Database) { check(t, store.MigrateDown(t.Context(), db.Open(t))) }
	for _, id := range []string{"type", "method", "sentinel", "marker", "added", "missed"} {
		// begin leaves the run waiting for its last message.
		begin := func(t *testing.T) (compat.Database, []string) {
			db := compat.NewDatabase(t, compat.SQLite)
			if id != "missed" {
				return db, shift(t, current, db, "marked", id, "start", "note")
			}
			steps := shift(t, current, db, "marked", id, "start")
			return db, append(steps, shift(t, current, db, "unmarked", id, "note")...)
		}
		finish := func(t *testing.T, program string, db compat.Database, steps []string) string {
			return strings.Join(append(steps, shift(t, program, db, "marked", id, "note", "await")...), " ")
		}
		db, steps := begin(t)
		want := finish(t, current, db, steps)

		t.Run(id, func(t *testing.T) {
			db, steps := begin(t)
			stepDown(t, db)
			expect(t, "the steps", want, finish(t, previous, db, steps))
		})
	}

	t.Run("the workflow's code goes back too", func(t *testing.T) {
		db := compat.NewDatabase(t, compat.SQLite)
		steps := shift(t, current, db, "marked", "added", "start")
		stepDown(t, db)
		steps = append(steps, shift(t, previous, db, "unmarked", "added", "note")...)
		steps = append(steps, shift(t, current, db, "marked", "added", "note", "await")...)
		expect(t, "the steps", "reserve screen invoice ship", strings.Join(steps, " "))
	})
}
