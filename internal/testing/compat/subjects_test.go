//go:build extra

package compat_test

import (
	"fmt"
	"io"
	"maps"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// Twelve seeded senders in three processes enqueue twelve subjects, with rollbacks, cancellations and lost answers.
// Workers of this tree and of the newest release run the work, and are killed in turn.
func TestSubjectsAcrossProcesses(t *testing.T) {
	testkit.LongOnly(t)
	newest, current := buildWithBoth(t, "subjects")
	for _, name := range []string{compat.SQLite, compat.Rqlite, compat.Postgres} {
		t.Run(name, func(t *testing.T) { raceForSubjects(t, compat.NewDatabase(t, name), newest, current) })
	}
	t.Run("pgbouncer", func(t *testing.T) {
		bouncer := pgcluster.NewBouncer(t, postgrestest.Database(t))
		raceForSubjects(t, compat.Database{Engine: compat.Postgres, Address: bouncer.URL}, newest, current)
	})
}

// subjectRace is the database and the log that the processes share.
type subjectRace struct {
	t   *testing.T
	db  compat.Database
	eng engine.Engine
	log *os.File
}

type racer struct {
	*exec.Cmd
	in io.Closer
}

func raceForSubjects(t *testing.T, db compat.Database, newest, current string) {
	log := must(os.OpenFile(filepath.Join(t.TempDir(), "log"), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600))(t)
	defer log.Close()
	r := subjectRace{t, db, db.Open(t), log}
	check(t, store.Migrate(t.Context(), r.eng))
	check(t, r.eng.Define(t.Context(), []string{"CREATE TABLE done(ticket TEXT NOT NULL)"}))
	workers := []racer{r.start(newest), r.start(current)}
	senders := []racer{r.start(current, "1"), r.start(current, "2"), r.start(current, "3")}
	for round := range testkit.Size(2, 8) {
		victim := &workers[round%2]
		begins := fmt.Sprintf("\n%d begin ", victim.Process.Pid)
		enough := strings.Count(r.text(), begins) + 50
		r.watchUntil("the worker has run 50 more jobs", func() bool { return strings.Count(r.text(), begins) >= enough })
		must(fmt.Fprintln(log, victim.Process.Pid, "killed - -"))(t)
		check(t, victim.Process.Kill())
		_ = victim.Wait() // It reports the signal.
		*victim = r.start(victim.Path)
	}
	for _, sender := range senders {
		check(t, sender.in.Close())
		check(t, sender.Wait())
	}
	r.watchUntil("the inbox is empty", func() bool { return len(compat.Texts(t, r.eng, "SELECT execution_id FROM quorate_inbox")) == 0 })
	lines := r.lines()
	checkNoOverlap(t, lines)
	checkReceipts(t, lines, compat.Texts(t, r.eng, "SELECT ticket FROM done"))
}

func (r subjectRace) start(program string, seed ...string) racer {
	cmd := exec.CommandContext(r.t.Context(), program, append([]string{r.db.Engine, r.db.Address, r.log.Name()}, seed...)...)
	cmd.Stderr = r.t.Output()
	in := must(cmd.StdinPipe())(r.t)
	check(r.t, cmd.Start())
	r.t.Cleanup(func() { _ = cmd.Wait() }) // The end of the context has killed it.
	return racer{cmd, in}
}

// watchUntil checks, while it waits, that work does not pile up. A cancelled start stays for a moment, so those are left out.
func (r subjectRace) watchUntil(what string, isDone func() bool) {
	const piledUp = `SELECT execution_id FROM quorate_inbox WHERE definition_id<>'replaced' AND event LIKE '%"kind":"start"%'
		GROUP BY execution_id HAVING count(*)>1`
	for began := time.Now(); !isDone(); time.Sleep(15 * time.Millisecond) {
		if ids := compat.Texts(r.t, r.eng, piledUp); len(ids) > 0 {
			r.t.Fatalf("%q have several starts", ids)
		}
		if time.Since(began) > 2*time.Minute {
			r.t.Fatalf("not within 2 minutes: %s", what)
		}
	}
}

func (r subjectRace) text() string { return string(must(os.ReadFile(r.log.Name()))(r.t)) }

type raceLine struct{ pid, what, id, ticket string }

func (r subjectRace) lines() (lines []raceLine) {
	for text := range strings.Lines(r.text()) {
		var l raceLine
		must(fmt.Sscan(text, &l.pid, &l.what, &l.id, &l.ticket))(r.t)
		lines = append(lines, l)
	}
	return lines
}

func checkNoOverlap(t *testing.T, lines []raceLine) {
	running, killed := make(map[string]raceLine), make(map[string]bool)
	for _, l := range lines {
		switch {
		case killed[l.pid]:
		case l.what == "killed":
			killed[l.pid] = true
			maps.DeleteFunc(running, func(_ string, begin raceLine) bool { return begin.pid == l.pid })
		case l.what == "begin":
			if other, found := running[l.id]; found {
				t.Errorf("%v overlaps %v", l, other)
			}
			running[l.id] = l
		case l.what == "end":
			delete(running, l.id)
		}
	}
}

// checkReceipts wants each accepted ticket to be done once unless it was cancelled, and no other ticket to have begun.
func checkReceipts(t *testing.T, lines []raceLine, done []string) {
	type event struct{ what, ticket string }
	at, counts := make(map[event]int), make(map[string]int)
	for i, l := range lines {
		at[event{l.what, l.ticket}] = i
		counts[l.what]++
	}
	// The request must have ended after the ticket was sent, and have begun before any later ticket was accepted.
	mayBeCancelled := func(accepted int) bool {
		own, replacedAt := lines[accepted], math.MaxInt
		for i, l := range lines {
			if l.id == own.id && l.what == "accepted" && at[event{"sending", l.ticket}] > accepted {
				replacedAt = min(replacedAt, i)
			}
		}
		return slices.ContainsFunc(lines[at[event{"sending", own.ticket}]:], func(l raceLine) bool {
			return l.id == own.id && l.what == "cancelled" && at[event{"cancelling", l.ticket}] < replacedAt
		})
	}
	times := make(map[string]int)
	for _, ticket := range done {
		times[ticket]++
	}
	for i, l := range lines {
		_, isAccepted := at[event{"accepted", l.ticket}]
		switch n := times[l.ticket]; {
		case l.what == "begin" && !isAccepted:
			t.Errorf("%v was not accepted", l)
		case l.what == "accepted" && (n > 1 || n == 0 && !mayBeCancelled(i)):
			t.Errorf("%v was done %d times", l, n)
		}
	}
	t.Logf("%d done: %v", len(done), counts)
	if min(len(done), counts["duplicate"], counts["undone"], counts["cancelled"]) == 0 {
		t.Error("some outcome has never occurred")
	}
}
