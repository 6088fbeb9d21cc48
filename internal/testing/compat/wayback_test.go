//go:build extra

package compat_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// buildWithBoth builds the program in a folder against the newest release, without its current.go, and against this tree.
func buildWithBoth(t *testing.T, folder string) (newest, current string) {
	return buildWithRelease(t, compat.Newest, folder), compat.Build(t, ".", "./"+folder)
}

func buildWithRelease(t *testing.T, release, folder string) string {
	tree := compat.Unpack(t, release)
	check(t, os.CopyFS(filepath.Join(tree, folder), os.DirFS(folder)))
	check(t, os.RemoveAll(filepath.Join(tree, folder, "current.go")))
	return compat.Build(t, tree, "./"+folder)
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

// During a rollout, a process of the newest release may restart after this tree has upgraded the database.
func TestCompatNewestReleaseStartsAfterAnUpgrade(t *testing.T) {
	testkit.LongOnly(t)
	newest, current := buildWithBoth(t, "wayback")
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		old := start(t, newest, db, "open")
		old.ask("run")
		old.ask("work 2")

		upgraded := start(t, current, db, "open")
		upgraded.ask("run")
		upgraded.ask("work 4")
		old.ask("ping")
		old.kill()

		restarted := start(t, newest, db, "open")
		restarted.ask("ping")
		restarted.ask("run")
		upgraded.ask("ping")
		upgraded.ask("work 5")
		expect(t, "the product", "[160]", upgraded.ask("end 4"))
		upgraded.kill()
		restarted.ask("work 6")
		expect(t, "sum and products", "[21 10 40 90 160 250 360]", restarted.ask("finish 6"))
	})
}
