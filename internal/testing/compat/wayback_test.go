package compat_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// buildWayback returns the paths of the program wayback, built with a release and with this tree.
func buildWayback(t *testing.T, release string) (earlier, current string) {
	tree, bin := unpackRelease(t, release), t.TempDir()
	check(t, os.CopyFS(filepath.Join(tree, "wayback"), os.DirFS("wayback")))
	check(t, os.Remove(filepath.Join(tree, "wayback", "current.go")))
	earlier, current = filepath.Join(bin, "earlier"), filepath.Join(bin, "current")
	runTool(t, tree, nil, "go", "build", "-o", earlier, "./wayback")
	runTool(t, ".", nil, "go", "build", "-o", current, "./wayback")
	return earlier, current
}

// process is a running wayback.
type process struct {
	t    *testing.T
	in   io.Writer
	out  *bufio.Scanner
	kill func()
}

// start fails the test unless the program's first line has the greeting in it.
func start(t *testing.T, program string, db compat.Database, greeting string) *process {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	cmd := exec.CommandContext(ctx, program, db.Engine, db.Address)
	cmd.Stderr = t.Output()
	p := &process{t, must(cmd.StdinPipe())(t), bufio.NewScanner(must(cmd.StdoutPipe())(t)), func() { cancel(); _ = cmd.Wait() }}
	t.Cleanup(p.kill)
	check(t, cmd.Start())
	if p.out.Scan(); !strings.Contains(p.out.Text(), greeting) {
		t.Fatalf("%s says %q, want %q", filepath.Base(program), p.out.Text(), greeting)
	}
	return p
}

func (p *process) ask(command string) string {
	p.t.Helper()
	if _, err := fmt.Fprintln(p.in, command); err != nil || !p.out.Scan() {
		p.t.Fatalf("no answer to %q: %v", command, err)
	}
	return p.out.Text()
}

func (p *process) awaitSlots(want string) {
	p.t.Helper()
	compat.Await(p.t, want, func() string { return p.ask("slots") })
}

func TestPreviousReleaseFinishesTheWorkAfterAStepDown(t *testing.T) {
	testkit.LongOnly(t)
	previous, current := buildWayback(t, migration.Previous)
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		old := start(t, previous, db, "open")
		eng := db.Open(t)
		before := catalog(t, eng)
		old.ask("run")
		old.ask("share")
		old.ask("work 2")
		old.awaitSlots("[4]")

		upgraded := start(t, current, db, "open")
		start(t, previous, db, "newer release")
		upgraded.ask("run")
		upgraded.ask("share")
		upgraded.ask("work 4")
		upgraded.awaitSlots("[2]")
		old.awaitSlots("[2]")
		if err := store.MigrateDown(t.Context(), eng); !errors.Is(err, store.ErrSchema) || !strings.Contains(err.Error(), "stop the workers") {
			t.Fatalf("beside a worker: %v", err)
		}
		upgraded.ask("work 6")
		upgraded.kill()

		// The worker of the previous release goes on all the while.
		check(t, store.MigrateDown(t.Context(), eng))
		if changes := diff(before, catalog(t, eng)); changes != "" {
			t.Errorf("the catalog is not as before:\n%s", changes)
		}
		old.ask("work 7")
		old.awaitSlots("[4]")
		old.kill()
		restarted := start(t, previous, db, "open")
		restarted.ask("run")
		restarted.ask("work 8")
		expect(t, "sum and products", "[36 10 40 90 160 250 360 490 640]", restarted.ask("finish 8"))
	})
}

// Release 0.4 keeps no record of a job, and numbers a mended job's sends as those of its first try.
func TestJobsBesideAReleaseWithoutTheirRecords(t *testing.T) {
	testkit.LongOnly(t)
	previous, _ := buildWayback(t, "1d8a329")
	db := compat.NewDatabase(t, compat.SQLite)
	old := start(t, previous, db, "open")
	old.ask("run")
	old.ask("speak 1")
	f := db.Fleet(t)
	eng := f.Store().Sync().Engine()
	expect(t, "its job in the view", "[done 0]", compat.Texts(t, eng, `SELECT state||' '||result AS line FROM quorate_jobs WHERE id='speech/0'`))

	db.Script(t, `INSERT INTO executions(id,definition_id,version,data) VALUES('speech/failed','speak',1,'{"id":"speech/failed","definition_id":"speak","version":1,`+
		`"status":"FAILED","history":{"quorate_reusable":true,"quorate_job":{"attempts":1,"input":{"$value":0},"key":"k","meta":{}}}}')`)
	err := f.Do(t.Context(), fleet.ActionMend, store.Summary{DefinitionID: "speak", ID: "speech/failed"})
	if err == nil || !strings.Contains(err.Error(), "finish the upgrade") {
		t.Errorf("a mend beside its worker: %v", err)
	}
}

func TestReleaseWithoutStreamsWorksBesideThem(t *testing.T) {
	testkit.LongOnly(t)
	previous, current := buildWayback(t, "4af4767")
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		old := start(t, previous, db, "open")
		old.ask("run")
		expect(t, "entries of the previous release", "[0]", old.ask("speak 20"))
		upgraded, eng := start(t, current, db, "open"), db.Open(t)
		entries := func() string {
			return fmt.Sprint(compat.Texts(t, eng, "SELECT CAST(count(*) AS TEXT) AS n FROM quorate_streams"))
		}
		upgraded.ask("run")
		compat.Await(t, "true", func() string { // until each runs some of the jobs
			emitted := old.ask("speak 20")
			return fmt.Sprint(emitted != "[0]" && emitted != "[20]")
		})
		expect(t, "what a follower gets", entries(), upgraded.ask("hear 20"))

		// The previous release runs the ids that have streams, and then deletes them.
		upgraded.kill()
		before := entries()
		expect(t, "entries of the previous release", "[0]", old.ask("speak 20"))
		expect(t, "what a follower gets afterwards", before, start(t, current, db, "open").ask("hear 20"))
		old.ask("forget 20")
		expect(t, "entries after the deletion", "[0]", entries())
	})
}
