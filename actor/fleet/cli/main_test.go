//go:build extra

package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/ops/fanout"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// run runs the program with db in QUORATE_DB, and returns its exit code.
func run(ctx context.Context, args []string, db string, in io.Reader, stdout, stderr io.Writer) int {
	cluster := func(nodes []string, log *slog.Logger) engine.Source {
		return client.Cluster(nodes, client.WithLogger(log), client.WithConnectAttempts(3))
	}
	return environment{db: db, cluster: cluster}.run(ctx, args, in, stdout, stderr)
}

type order struct{ Cents int64 }

// watcher tells which events were handled, and that some were parked.
type watcher struct {
	fleet.NoObserver
	ended  chan string
	parked chan struct{}
}

func (w watcher) End(_ context.Context, h fleet.Handling) { w.ended <- h.Key }
func (w watcher) Failed(fleet.Handling, bool)             { w.parked <- struct{}{} }

// aFleet returns a database on which a fleet has worked, and has stopped: o-1 waits for its
// payment and has a child, the payments of o-2 and o-3 were parked, o-4 has failed, o-5 is done.
func aFleet(t *testing.T) string {
	t.Helper()
	db := filepath.Join(t.TempDir(), "fleet.db")
	w := watcher{ended: make(chan string, 100), parked: make(chan struct{}, 10)}
	f, err := fleet.Open(t.Context(), sqlite.File(db, sqlite.WithDurability(sqlite.Normal)), fleet.WithLogger(slog.New(slog.DiscardHandler)), fleet.WithObserver(w))
	if err != nil {
		t.Fatal(err)
	}
	orders := fleet.Define[order](f, "order")
	fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[order], o order) error {
		s.State = o
		s.Label("customer", "ann")
		s.After("expire", 100*time.Hour)
		if s.ID == "o-1" {
			s.Spawn("shipment", nil)
		}
		return nil
	})
	fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
		return fleet.Permanent(fmt.Errorf("bank: payment %s-77 refused", s.ID))
	})
	fleet.On(orders, "lost", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
		s.Stop("expire")
		s.Fail(fmt.Errorf("parcel %s9 was lost", s.ID[2:]))
		return nil
	})
	fleet.On(orders, "delivered", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
		s.Stop("expire")
		s.Finish("delivered")
		return nil
	})
	shipments := fleet.Define[order](f, "shipment")
	fleet.On(shipments, fleet.Start, func(context.Context, *fleet.Step[order], struct{}) error { return nil })

	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- f.Run(ctx) }()
	for i, then := range []string{"", "paid", "paid", "lost", "delivered"} {
		id := fmt.Sprint("o-", i+1)
		if _, err := f.Send(ctx, "order", id, "placed", order{100}).Await(ctx); err != nil {
			t.Fatal(err)
		}
		if then != "" {
			if _, err := f.Send(ctx, "order", id, then, nil).Await(ctx); err != nil {
				t.Fatal(err)
			}
		}
	}
	for handled := make(map[string]bool); len(handled) < 10; { // one of them is the birth of the child
		handled[<-w.ended] = true
	}
	<-w.parked
	<-w.parked
	stop() // what was handled is stored all the same
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	if err := f.Close(context.Background()); err != nil {
		t.Fatal(err)
	}
	return db
}

// do runs the program, and returns what it prints without what differs from run to run.
func do(t *testing.T, db, in string, code int, args ...string) string {
	t.Helper()
	var out bytes.Buffer
	if got := run(t.Context(), args, db, strings.NewReader(in), &out, &out); got != code {
		t.Errorf("quorate %s: exit code %d, not %d\n%s", strings.Join(args, " "), got, code, out.String())
	}
	text := changing.ReplaceAllStringFunc(out.String(), func(s string) string {
		switch {
		case strings.HasSuffix(s, "ago"):
			return "0s ago"
		case len(s) == 32:
			return "5417b39a0c9c4c5e8d1f27c3a6b0e142"
		}
		return "2026-12-17 12:00:00"
	})
	return strings.ReplaceAll(text, t.TempDir(), "/tmp")
}

var changing = regexp.MustCompile(`\d+s ago|[0-9a-f]{32}|20\d\d-\d\d-\d\d \d\d:\d\d:\d\d`)

// Each command does what it says, on a database on which no process works.
func TestCommands(t *testing.T) {
	t.Parallel()
	db := aFleet(t)
	for _, c := range []struct {
		args, in string
		code     int
		want     string // all that is printed, or with … in front or behind a part of it
	}{
		{"status", "", 0, `
DEFINITION  LATE  DUE  RETRYING  PARKED  DELAYED  RUNNING  FAILED  RUN BY
order          -    0         0       2        3        3       1  nobody
shipment       -    0         0       0        0        1       0  nobody

order  2 events parked     quorate parked -by error -definition order
order  1 execution failed  quorate list -by error -status failed -definition order
`},
		{"top", "", 0, `
DEFINITION  LATE  DUE  RETRYING  PARKED  DELAYED  RUNNING  FAILED  RUN BY
order          -    0         0       2        3        3       1  nobody
…`},
		{"list", "", 0, `
ID                                DEFINITION  STATUS    MOVED  OUTCOME OR ERROR
5417b39a0c9c4c5e8d1f27c3a6b0e142  shipment    running  0s ago
o-1                               order       running  0s ago
o-2                               order       running  0s ago
o-3                               order       running  0s ago
o-4                               order       failed   0s ago  parcel 49 was lost
o-5                               order       done     0s ago  delivered
`},
		{"list -label customer=ann -status running,failed -limit 1", "", 0, `
ID   DEFINITION  STATUS    MOVED  OUTCOME OR ERROR
o-1  order       running  0s ago

These are the first 1: add filters, or -limit 10.
`},
		{"list -json -status failed", "", 0, `{"ID":"o-4","DefinitionID":"order","Status":"FAILED","Outcome":"failed"…`},
		{"list -by error", "", 0, `
EXECUTIONS  ERROR
         1  parcel 49 was lost

To see them: quorate list -error 'parcel 49 was lost'
`},
		{"show o-1", "", 0, `…
Children: 1 running
  ID                                DEFINITION  STATUS    MOVED  OUTCOME OR ERROR
  5417b39a0c9c4c5e8d1f27c3a6b0e142  shipment    running  0s ago

Labels
  customer=ann

State
  {
    "Cents": 100
  }
`},
		{"show o-2", "", 0, `
order o-2: running, created 2026-12-17 12:00:00 UTC (0s ago), 1 commit
The event "paid" was parked after it had failed once: bank: payment o-2-77 refused.
  → quorate mend o-2

Waiting
…`},
		{"show o-7", "", 3, `
quorate: execution "o-7": not found
  → find its id with: quorate jobs WORD (for handlers: quorate list)
`},
		{"trace o-1", "", 0, `It has no trace…`},
		{"parked", "", 0, `
SEQ  DEFINITION  EXECUTION  KIND  WAITS SINCE  FAILED  LAST ERROR
  3  order       o-2        paid       0s ago       1  bank: payment o-2-77 refused
  5  order       o-3        paid       0s ago       1  bank: payment o-3-77 refused
`},
		{"parked -by error", "", 0, `
EVENTS  DEFINITION  ERROR
     1  order       bank: payment o-3-77 refused
     1  order       bank: payment o-2-77 refused

To try the first ones again: quorate mend -definition order -error 'bank: payment o-3-77 refused'
`},
		{"retrying", "", 0, "There is no such event.\n"},
		{"replay", "", 2, `quorate: replay what?…`},
		{"replay -definition order", "n", 4, `…nothing was changed: answer y, or add -yes
`},
		{"replay 17", "", 1, `…do not wait any more…`},
		{"replay -definition order", "y", 0, `By error:
  1 × bank: payment o-2-77 refused
  1 × bank: payment o-3-77 refused
Replay 2 events? [y/N] To be handled again: 2 events
`},
		{"status -late 1ms", "", 5, `…
order  events are due, and no process runs it  start one that defines it
…`},
		{"show o-2", "", 0, `…
No process runs order.
…`},
		{"pause order", "", 0, `order is paused…`},
		{"show o-2", "", 0, `…
Its definition is paused.
  → quorate unpause order
…`},
		{"list -definition quorate/fleet", "", 0, "There is no such execution.\n"},
		{"unpause order", "", 0, "order is unpaused. Workers continue within seconds.\n"},
		{"unpause order", "", 0, "order was not paused.\n"},
		{"pause ordr", "", 4, `There is no definition "ordr" here (did you mean "order"?). Pause it all the same? [y/N] …`},
		{"send ordr o-9 placed", "", 4, `…nothing was changed…`},
		{"suspend o-1", "", 0, "Suspended: o-1\n"},
		{"list -status suspended", "", 0, `…o-1  order…`},
		{"status", "", 0, `…quorate list -status suspended -definition order
…`},
		{"resume -status suspended -yes", "", 0, "Resumed: 1 execution\n"},
		{"cancel -parent o-1 -yes", "", 0, "Asked to end: 1 execution\n"},
		{"cancel o-4", "", 1, `…is failed: nothing to cancel…`},
		{"terminate -all -yes", "", 0, "Terminated: 4 executions\n"},
		{"terminate -all -yes", "", 0, "There is no such execution to terminate.\n"},
		{"delete o-4", "", 0, "Deleted: o-4\n"},
		{"purge", "", 2, `…needs -finished…`},
		{"purge -finished 30d", "", 0, "There is no such execution to purge.\n"},
		{"purge -finished 1ns -definition shipment -yes", "", 0, "Removed: 1 execution\n"},
		{"send order o-9 placed {\"Cents\":7}", "", 0, "….\nSent placed to order o-9.\n"},
		{"show o-9", "", 0, "order o-9: queued\n…"},
		{"resume o-9", "", 0, "Nothing had to be changed.\n"},
		{"terminate o-8", "", 3, `quorate: execution "o-8": not found…`},
		{"cancel o-9", "", 0, "Asked to end: o-9\n"},
		{"show o-9", "", 0, "…  request to cancel  …"},
		{"send order o-9 placed ann", "", 2, `…a text needs its double quotes…`},
		{"check", "", 0, `…
ok               0  the file is whole
`},
		{"list -status lost", "", 2, `quorate: there is no status "lost"…`},
		{"list -yes", "", 2, "quorate: -yes means nothing for list: see \"quorate help list\"\n"},
		{"sent", "", 2, "quorate: there is no command \"sent\" (did you mean \"send\"?): see \"quorate help\"\n"},
		{"help", "", 0, `…
  cancel [ID...]        cancel jobs, runs or other executions, and their children
…`},
		{"help cancel", "", 0, `…
  -label NAME=VALUE     with the label NAME=VALUE; may be repeated
…`},
	} {
		got := do(t, db, c.in, c.code, strings.Fields(c.args)...)
		want, front := strings.CutPrefix(strings.TrimPrefix(c.want, "\n"), "…")
		want, behind := strings.CutSuffix(want, "…")
		if !strings.Contains(got, want) || !front && !strings.HasPrefix(got, want) || !behind && !strings.HasSuffix(got, want) {
			t.Errorf("quorate %s\n%s\nshould be\n%s", c.args, got, c.want)
		}
	}
}

// A command that is suggested works as it is printed, and does not show a password.
func TestSuggestions(t *testing.T) {
	db := aFleet(t)
	do(t, "", "", 0, "-db", db, "terminate", "o-2")
	for _, c := range []struct{ args, want string }{
		{"status", "quorate -db " + quote(db) + " parked -by error -definition order\n"},
		{"show o-2", "quorate -db " + quote(db) + " discard 3 "}, // it has finished
		{"show o-3", "quorate -db " + quote(db) + " mend o-3\n"},
	} {
		if got := do(t, "", "", 0, append([]string{"-db", db}, strings.Fields(c.args)...)...); !strings.Contains(got, c.want) {
			t.Errorf("quorate %s\n%s\nlacks %s", c.args, got, c.want)
		}
	}
	for db, want := range map[string]string{"postgres://me:secret@host/db": "DATABASE", "postgres://host/db?password=secret": "DATABASE", "http://node1:4001": "http://node1:4001", "me@home.db": "me@home.db"} {
		if got := withoutPassword(db); got != want {
			t.Errorf("%s is shown as %s", db, got)
		}
	}
}

// Whatever others have written, it steers no terminal.
func TestHostileTexts(t *testing.T) {
	const evil = "o\x1b]0;title\a\u009b31m\u202e"
	db := filepath.Join(t.TempDir(), "fleet.db")
	f, err := fleet.Open(t.Context(), sqlite.File(db))
	if err != nil {
		t.Fatal(err)
	}
	x := store.NewExecution(evil)
	x.ID, x.Status, x.Error = evil, store.StatusFailed, evil
	if err := x.Context.Set("text", evil); err != nil {
		t.Fatal(err)
	}
	if _, err := f.Store().Save(t.Context(), x).Await(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, err := f.Send(t.Context(), evil, evil, evil, nil).Await(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := f.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	e, err := sqlite.Open(db)
	if err != nil {
		t.Fatal(err)
	}
	for _, sql := range []string{
		`UPDATE executions SET quorate_created=-9223372036854775808,quorate_moved=9223372036854775807`,
		`UPDATE quorate_inbox SET due=9223372036854775807,retry_at=-1e18`,
		`INSERT INTO trace(execution_id,idx,entry) SELECT id,1,json_object('text',id) FROM executions`,
	} {
		if _, err := e.Exec(t.Context(), []engine.Statement{{SQL: sql}}); err != nil {
			t.Fatal(err)
		}
	}
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"status"}, {"list"}, {"show", evil}, {"retrying"}} { // no JSON has these times
		do(t, db, "", 0, append(args, "-json")...)
	}
	for _, args := range [][]string{{"status"}, {"top"}, {"list"}, {"list", "-by", "error"}, {"show", evil}, {"trace", evil}} {
		if got := do(t, db, "", 0, args...); strings.ContainsAny(got, "\x1b\a\u009b\u202e") || !strings.Contains(got, "o") {
			t.Errorf("%s: %q", args[0], got)
		}
	}
	if got := do(t, db, "", 1, "cancel", evil); strings.ContainsAny(got, "\x1b\a\u009b\u202e") {
		t.Errorf("cancel: %q", got)
	}
}

// A step that cannot be read hides no other.
func TestUnreadableTrace(t *testing.T) {
	db := aFleet(t)
	e, err := sqlite.Open(db)
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	if _, err := e.Exec(t.Context(), []engine.Statement{{SQL: `INSERT INTO trace(execution_id,idx,entry) VALUES('o-1',0,'{'),('o-1',1,'{"at":"quay"}')`}}); err != nil {
		t.Fatal(err)
	}
	if got := do(t, db, "", 1, "trace", "o-1"); !strings.Contains(got, `     1  {"at":"quay"}`) || !strings.Contains(got, "trace step 0") {
		t.Error(got)
	}
}

// A copy is taken while others write, and a fleet can start from it. None is ever replaced.
func TestBackup(t *testing.T) {
	db, to := aFleet(t), filepath.Join(t.TempDir(), "copy.db")
	do(t, db, "", 0, "backup", to)
	if got := do(t, db, "", 1, "backup", to); !strings.Contains(got, "→ give a new name") {
		t.Error(got)
	}
	if got, want := do(t, to, "", 0, "list"), do(t, db, "", 0, "list"); got != want {
		t.Errorf("%s\nshould be\n%s", got, want)
	}
}

// What is not there is never made.
func TestWrongDatabases(t *testing.T) {
	testkit.LongOnly(t)
	t.Parallel()
	dir := t.TempDir()
	other := filepath.Join(dir, "other.db")
	e, err := sqlite.Open(other)
	if err != nil {
		t.Fatal(err)
	}
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
	var all sync.WaitGroup // each dead server takes seconds
	for _, c := range []struct {
		db   string
		code int
		want string
	}{
		{"", 2, "Give -db"},
		{filepath.Join(dir, "none.db"), 3, "→ check the path"},
		{other, 3, "→ check the name of the database"},
		{"http://" + testkit.DeadAddr(t), 1, "→ check that the database runs"},
		{"postgres://me:secret@" + testkit.DeadAddr(t) + "/x", 1, "→ check that the database runs"},
		{"mysql://me:secret@" + testkit.DeadAddr(t), 2, "cannot begin with mysql://"},
		{"me:secret@host/x", 3, "→ check the path"},
		{"host=" + strings.Replace(testkit.DeadAddr(t), ":", " port=", 1) + " password=secret", 1, "→ check that the database runs"},
		{"host=" + dir + " dbname=y password=secret", 1, "→ check that the database runs"},
		{"host=" + dir + " password=secret sslcrl=x", 2, "sslcrl"},
		{"Host=" + strings.Replace(testkit.DeadAddr(t), ":", ";Port=", 1) + ";Password=secret", 2, "semicolons"},
		{"DSN=x;PWD=secret;" + strings.Repeat("x", 300), 3, "→ check the path"},
		{"file:" + filepath.Join(dir, "none.db") + "?_auth_pass=secret", 3, "→ check the path"},
	} {
		for _, args := range [][]string{{"status"}, {"pause", "order"}} {
			all.Go(func() {
				if got := do(t, c.db, "", c.code, args...); !strings.Contains(got, c.want) || strings.Contains(got, "secret") {
					t.Errorf("%s: %s", c.db, got)
				}
			})
			if c.db == other {
				all.Wait() // a reader that closes after a writer cannot remove its log
			}
		}
	}
	all.Wait()
	left, err := os.ReadDir(dir)
	if err != nil || len(left) != 1 {
		t.Errorf("%v, %v", left, err)
	}
}

// Children stand under their parents, and the most urgent of many troubles come first.
func TestLongOutput(t *testing.T) {
	row := func(id string, depth int) fanout.Row {
		return fanout.Row{Summary: store.Summary{ID: id, DefinitionID: "d"}, Standing: selection.Standing{Status: store.StatusRunning}, Depth: depth}
	}
	var out bytes.Buffer
	tree([]fanout.Row{row("a", 0), row("b", 1), row("c", 2), row("d", 1), row("e", 0)}).print(&out)
	if want := `  ID     DEFINITION  STATUS   MOVED  OUTCOME OR ERROR
  a      d           running      -
  └ b    d           running      -
    └ c  d           running      -
  └ d    d           running      -
  e      d           running      -
`; out.String() != want {
		t.Errorf("%s\nshould be\n%s", out.String(), want)
	}

	all := make([]fleet.Status, 40)
	for i := range all {
		all[i] = fleet.Status{Backlog: store.Backlog{DefinitionID: fmt.Sprint("d", i+10), Failed: store.Count{N: 1000, More: true}}, Processes: 1, Slots: store.Slots}
	}
	all[39].Processes, all[39].Due.N = 0, 1
	all[38].DueSince, all[38].DueExecution = time.Now().Add(-150*time.Second), "o 7"
	out.Reset()
	printStatus(&out, "quorate", all, counted{}, store.Count{}, time.Minute)
	if _, notes, _ := strings.Cut(out.String(), "\n\n"); !strings.HasPrefix(notes, "d48  the oldest due event has waited for 2m30s  quorate show 'o 7'\nd49  events are due") || !strings.HasSuffix(notes, "… and 22 less urgent ones\n") {
		t.Error(notes)
	}

	out.Reset()
	printStatus(&out, "quorate", []fleet.Status{{Backlog: store.Backlog{DefinitionID: "d", DueSince: time.Now().Add(-3 * time.Second)}, Processes: 1, Slots: store.Slots}}, counted{}, store.Count{}, time.Minute)
	if !strings.HasSuffix(out.String(), "\nNothing has failed, and nothing is late by more than 1m00s.\n") {
		t.Error(out.String())
	}
}

// The page answers as long as the command runs.
func TestServe(t *testing.T) {
	db := aFleet(t)
	for _, listen := range []string{"127.0.0.1:0", ":0"} {
		t.Run(listen, func(t *testing.T) { serves(t, db, listen) })
	}
}

func serves(t *testing.T, db, listen string) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	from, to := io.Pipe()
	code := make(chan int, 1)
	go func() {
		code <- run(ctx, []string{"serve", "-listen", listen}, db, nil, to, to)
		to.Close()
	}()
	var address string
	if _, err := fmt.Fscanf(from, "Open %s\n", &address); err != nil {
		t.Fatal(err)
	}
	for path, status := range map[string]int{"": 200, "?id=o-1": 200, "?id=o-7": 404, "other": 404} {
		answer, err := http.Get(address + path)
		if err != nil {
			t.Fatal(err)
		}
		answer.Body.Close()
		if answer.StatusCode != status {
			t.Errorf("/%s: %s", path, answer.Status)
		}
	}
	http.DefaultClient.CloseIdleConnections()
	stop()
	if got := <-code; got != 0 {
		t.Errorf("exit code %d", got)
	}
}

func TestStatusAdvisesRoomForAFullDatabase(t *testing.T) {
	full := fleet.Status{Backlog: store.Backlog{DefinitionID: "d"}}
	full.Full = true
	var out strings.Builder
	printStatus(&out, "quorate", []fleet.Status{full}, counted{}, store.Count{}, time.Minute)
	if !strings.Contains(out.String(), "refuses writes  make room on its disk") {
		t.Error(out.String())
	}
}
