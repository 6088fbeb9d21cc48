package compat_test

import (
	"bufio"
	"bytes"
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

	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// buildWayback returns the paths of the program wayback, built with the previous release and with this tree.
func buildWayback(t *testing.T) (previous, current string) {
	archive := exec.CommandContext(t.Context(), "git", "archive", migration.Previous)
	archive.Dir = filepath.Join("..", "..", "..")
	tar, err := archive.Output()
	if err != nil {
		t.Skipf("git has no history with release %s here: %v", migration.Previous, err)
	}
	tree, bin := t.TempDir(), t.TempDir()
	run := func(dir string, input []byte, args ...string) {
		cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
		cmd.Dir, cmd.Stdin = dir, bytes.NewReader(input)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v: %v\n%s", args, err, out)
		}
	}
	run(tree, tar, "tar", "-x", "-f", "-")
	check(t, os.CopyFS(filepath.Join(tree, "wayback"), os.DirFS("wayback")))
	check(t, os.Remove(filepath.Join(tree, "wayback", "current.go")))
	previous, current = filepath.Join(bin, "previous"), filepath.Join(bin, "current")
	run(tree, nil, "go", "build", "-o", previous, "./wayback")
	run(".", nil, "go", "build", "-o", current, "./wayback")
	return previous, current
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
	previous, current := buildWayback(t)
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		old, latecomer := start(t, previous, db, "open"), start(t, previous, db, "open")
		eng := db.Open(t)
		before := catalog(t, eng)
		untied := func() string {
			return fmt.Sprint(compat.Texts(t, eng, "SELECT name FROM quorate_locks WHERE name>'~' AND NOT "+lease.IsTied))
		}
		old.ask("run")
		old.ask("share")
		old.ask("work 2")
		compat.Await(t, "true", func() string { return fmt.Sprint(strings.Contains(untied(), "~fleet/")) })

		upgraded := start(t, current, db, "open")
		start(t, previous, db, "newer release")
		upgraded.ask("run")
		upgraded.ask("share")
		upgraded.ask("work 4")
		upgraded.awaitSlots("[2]")
		old.awaitSlots("[2]")
		old.kill()
		compat.Await(t, "[]", untied)
		if err := store.MigrateDown(t.Context(), eng); !errors.Is(err, store.ErrSchema) || !strings.Contains(err.Error(), "stop the workers") {
			t.Fatalf("beside a worker: %v", err)
		}
		upgraded.ask("work 6")
		compat.Await(t, "[]", untied)

		// It dies on another host, so that only its lease tells.
		upgraded.kill()
		db.Script(t, "UPDATE quorate_locks SET token=replace(token,'@','@0');\n\nUPDATE quorate_rwlock_holders SET token=replace(token,'@','@0')")
		left := untied() // none, unless the machine has stalled
		latecomer.ask("work 7")
		latecomer.ask("share")
		time.Sleep(9 * time.Second) // two leases
		expect(t, "untied slots beside the previous release", left, untied())

		check(t, store.MigrateDown(t.Context(), eng))
		if changes := diff(before, catalog(t, eng)); changes != "" {
			t.Errorf("the catalog is not as before:\n%s", changes)
		}
		latecomer.awaitSlots("[4]")
		latecomer.kill()
		restarted := start(t, previous, db, "open")
		restarted.ask("run")
		restarted.ask("work 8")
		expect(t, "sum and products", "[36 10 40 90 160 250 360 490 640]", restarted.ask("finish 8"))
	})
}

func TestPreviousReleaseWorksBesideStreams(t *testing.T) {
	testkit.LongOnly(t)
	previous, current := buildWayback(t)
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
