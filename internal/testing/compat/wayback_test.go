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
	return buildWithBoth(t, release, "wayback")
}

// buildWithBoth builds the program in a folder against a release, without its current.go, and against this tree.
func buildWithBoth(t *testing.T, release, folder string) (earlier, current string) {
	tree, bin := unpackRelease(t, release), t.TempDir()
	check(t, os.CopyFS(filepath.Join(tree, folder), os.DirFS(folder)))
	check(t, os.Remove(filepath.Join(tree, folder, "current.go")))
	earlier, current = filepath.Join(bin, "earlier"), filepath.Join(bin, "current")
	runTool(t, tree, nil, "go", "build", "-o", earlier, "./"+folder)
	runTool(t, ".", nil, "go", "build", "-o", current, "./"+folder)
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

// During a rollout, a process of the newest release may restart after this tree has upgraded the database.
func TestCompatNewestReleaseStartsAfterAnUpgrade(t *testing.T) {
	testkit.LongOnly(t)
	newest, current := buildWayback(t, compat.Newest)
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
		upgraded.kill()
		restarted.ask("work 6")
		expect(t, "sum and products", "[21 10 40 90 160 250 360]", restarted.ask("finish 6"))
	})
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

func TestPreviousReleaseWorksBesideEarlierJobs(t *testing.T) {
	testkit.LongOnly(t)
	previous, _ := buildWayback(t, migration.Previous)
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		old := start(t, previous, db, "open")
		t.Run("this tree makes them", func(t *testing.T) { // its end stops the worker
			f := db.Fleet(t)
			speak := fleet.Job(f, "speak", func(_ context.Context, n int) (int64, error) {
				if n == 1 {
					return 0, fleet.Permanent(errors.New("hoarse"))
				}
				return 0, nil
			}, fleet.WithHistory(5), fleet.WithoutParking())
			compat.Run(t, f)
			for n := range 9 {
				if _, err := speak.Call(t.Context(), fmt.Sprint("speech/", n/3), 1+n%3).Await(t.Context()); !errors.Is(err, fleet.ErrFailed) {
					check(t, err)
				}
			}
		})
		f := db.Fleet(t)
		jobsOf := func(id string) []fleet.JobInfo {
			return must(fleet.NewMethod[int, int64](f, "speak", fleet.Start).History(t.Context(), id))(t)
		}
		history := func(id string) string {
			var texts []string
			for _, job := range jobsOf(id) {
				texts = append(texts, fmt.Sprint(job.State, " ", string(job.Input)))
			}
			return strings.Join(texts, ", ")
		}

		// That release keeps no job that it replaces, but leaves those that were kept, and deletes them with their id.
		old.ask("run")
		old.ask("speak 2")
		expect(t, "after its job", "done 0, done 2, failed 1", history("speech/1"))
		old.ask("forget 1")
		expect(t, "after its deletion", "", history("speech/0"))
		check(t, f.MendJob(t.Context(), "speech/1", jobsOf("speech/1")[2].Key))
		compat.Await(t, "done 1, done 2", func() string { return history("speech/1") })

		eng := db.Open(t)
		if err := store.MigrateDown(t.Context(), eng); !errors.Is(err, store.ErrSchema) || !strings.Contains(err.Error(), "speech/2") {
			t.Fatalf("beside earlier jobs: %v", err)
		}
		expect(t, "after the refusal", "done 3, done 2, failed 1", history("speech/2"))
		db.Script(t, "DELETE FROM quorate_history")
		check(t, store.MigrateDown(t.Context(), eng))
		old.ask("speak 3")
		old.ask("forget 3")
		start(t, previous, db, "open")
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
