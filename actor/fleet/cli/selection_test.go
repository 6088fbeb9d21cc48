//go:build extra

package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

// operator runs commands on a database that the test fills.
type operator struct {
	*testing.T
	db    string
	store *store.Store
}

func newOperator(t *testing.T, db string, source engine.Source) operator {
	t.Helper()
	s, err := store.Open(t.Context(), source)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	return operator{t, db, s}
}

func sqliteOperator(t *testing.T) operator {
	db := filepath.Join(t.TempDir(), "my fleet.db")
	return newOperator(t, db, sqlite.File(db, sqlite.WithDurability(sqlite.Normal)))
}

func operateEverywhere(t *testing.T, test func(operator)) {
	rqlite := func(t *testing.T, urls []string) {
		test(newOperator(t, strings.Join(urls, ", "), client.Cluster(urls)))
	}
	t.Run("sqlite", func(t *testing.T) { test(sqliteOperator(t)) })
	t.Run("rqlitetest", func(t *testing.T) { rqlite(t, rqlitetest.Start(t, rqlitetest.Nodes(2), rqlitetest.LogLimit(0)).URLs()) })
	t.Run("rqlited", func(t *testing.T) {
		c, err := rqlited.Start(t.Context(), rqlited.Options{Binary: testkit.Rqlited(t), Nodes: 1})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = c.Close() })
		rqlite(t, c.URLs())
	})
	t.Run("postgres", func(t *testing.T) {
		db := postgrestest.Schema(t)
		test(newOperator(t, db, postgres.Server(db)))
	})
}

func (o operator) sql(text string, args ...any) {
	o.Helper()
	if _, err := o.store.Engine().Exec(o.Context(), []engine.Statement{testkit.Statement(text, args...)}); err != nil {
		o.Fatal(err)
	}
}

func (o operator) save(definition, id string, status store.Status, failure string) {
	o.Helper()
	x := store.NewExecution(definition)
	x.ID, x.Status, x.Error = id, status, failure
	if _, err := o.store.Save(o.Context(), x); err != nil {
		o.Fatal(err)
	}
}

// fail stores a failed execution, and a parked event for "p-"+id, with the same error. That has a name, as
// timers do, so lists do not show "p-"+id as queued.
func (o operator) fail(definition, id, failure string) {
	o.Helper()
	o.save(definition, id, store.StatusFailed, failure)
	o.sql(`INSERT INTO quorate_inbox(definition_id,execution_id,name,event,parked,error) VALUES(?,?,'pay',?,1,?)`,
		definition, "p-"+id, `{"id":"`+store.NewID()+`","kind":"pay"}`, failure)
}

// expect runs a command, which must print want, and returns its standard output.
func (o operator) expect(code int, want string, args ...string) string {
	o.Helper()
	var stdout, stderr bytes.Buffer
	got := run(o.Context(), args, o.db, strings.NewReader(""), &stdout, &stderr)
	if all := stdout.String() + stderr.String(); got != code || !strings.Contains(all, want) {
		o.Errorf("quorate %q: exit code %d, want %d and %q:\n%s", args, got, code, want, all)
	}
	return stdout.String()
}

// objects runs a command with -json, which must print n objects and nothing else to standard output.
func (o operator) objects(n int, want string, args ...string) {
	o.Helper()
	out := o.expect(0, want, append(args, "-json")...)
	for line := range strings.Lines(out) {
		if !json.Valid([]byte(line)) {
			o.Errorf("quorate %q: not JSON: %s", args, line)
		}
	}
	if got := strings.Count(out, "\n"); got != n {
		o.Errorf("quorate %q: %d objects, want %d", args, got, n)
	}
}

// bash runs a script, and returns its output.
func bash(t *testing.T, script string) string {
	t.Helper()
	if _, err := exec.LookPath("bash"); err != nil {
		t.Skip("bash is not installed")
	}
	out, err := exec.CommandContext(t.Context(), "bash", "-c", script).CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return string(out)
}

// paste returns the arguments that a shell makes of the command that the output suggests.
func (o operator) paste(output string) []string {
	o.Helper()
	_, command, _ := strings.Cut(output, " quorate ")
	command, _, _ = strings.Cut(command, "\n")
	return strings.Split(strings.TrimSuffix(bash(o.T, `printf '%s\0' `+command), "\x00"), "\x00")
}

func TestNoFilterIsDropped(t *testing.T) {
	o := sqliteOperator(t)
	o.fail("t", "a", "boom")
	for _, args := range []string{
		"discard -execution=", "discard -error=", "discard -execution=x -execution=p-a", "discard -exact",
		"delete -parent=", "delete -status=", "delete -status=,", "delete -label=x=", "delete -definition=", "delete -definition=x",
		"delete -finished=999999d", "delete -finished=NaNd", "delete -finished=0d", "delete -finished=2999-01-01",
		"delete -finished=30d -finished=1ns", "delete -idle=999999d", "delete -idle=0",
	} {
		o.expect(exitUsage, "quorate: ", strings.Fields(args+" -definition t -yes")...)
	}
	o.expect(exitUsage, "292 years", "status", "-late", "999999d")
	o.expect(exitUsage, "empty", "pause", "", "-yes")
	o.expect(exitFailed, "does not wait for a retry", "discard", "-retrying", "1")
	o.objects(1, "", "list")
	o.objects(1, "", "parked")
}

func TestErrorFilter(t *testing.T) {
	testkit.Slow(t)
	operateEverywhere(t, func(o operator) {
		long := strings.Repeat("wrapped: ", 60)
		for i, text := range []string{"c1: status 402", "c2: status 402", "c3: status 503", long + "declined", long + "timeout", "two\nlines 1", "two\nlines 2"} {
			o.fail("t", fmt.Sprint(i), text)
		}
		o.objects(7, "", "parked", "-by", "error")
		o.expect(exitUsage, "quorate delete -finished 1ns -error 'c1: status 402'", "purge", "-finished", "1ns", "-error", "c1: status 402", "-yes")
		for change, show := range map[string]string{"discard": "parked", "delete": "list"} {
			o.objects(3, "", show, "-error", "#: status #")
			o.objects(1, "c2", show, "-error", "c2: status 402", "-exact")
			o.objects(1, "lines 2", show, "-error", "two\nlines 2", "-exact")
			o.expect(exitUnconfirmed, "  1 × c1: status 402\n  1 × c2: status 402\nD", change, "-error", "#: status 402")
			o.expect(0, ": 2 e", change, "-error", "#: status 402", "-yes")
			o.expect(0, ": 1 e", change, "-error", long+"timeout", "-yes")
			o.objects(4, "503", show)
		}
	})
}

func TestPastedSuggestions(t *testing.T) {
	testkit.Slow(t)
	o := sqliteOperator(t)
	for i, text := range []string{strings.Repeat("order 123456789 é ", 40), "first\r\nsecond", "\nit's\t5\u00a0$HOME \\n! \x1b", "-x", "\n"} {
		definition := fmt.Sprint("d", i)
		o.fail(definition, definition+"a", text)
		o.fail(definition, definition+"b", text)
		o.fail(definition, definition+"c", "another error")
		o.fail("other", definition+"d", text)
		o.objects(2, "", o.paste(o.expect(0, "", "list", "-by", "error", "-definition", definition))...)
		o.expect(exitUnconfirmed, "Mend 2 executions?", o.paste(o.expect(0, "", "parked", "-by", "error", "-definition", definition))...)
	}
	o.expect(exitUnconfirmed, "Replay 1 event?", o.paste(o.expect(0, "", "parked", "-by", "error", "-execution", "p-d0a"))...)
	o.saveAsHandler("t", "-Nx3", store.StatusSuspended)
	o.saveAsHandler("t", "-Nx4", store.StatusRunning)
	o.expect(0, "Resumed: -Nx3", o.paste(o.expect(0, "", "-db", o.db, "show", "--", "-Nx3"))...)
	o.objects(1, "-Nx3 -Nx4", "suspend", "--", "-Nx3", "-Nx4")
}

func TestListsSayWhatTheyLeaveOut(t *testing.T) {
	o := sqliteOperator(t)
	for i := range 51 {
		o.fail("order", fmt.Sprint(i), "5\u00a0kg")
	}
	for _, show := range []string{"list", "parked"} {
		o.objects(50, "These are the first 50", show)
		o.objects(51, "", show, "-limit", "all")
		o.objects(0, `did you mean "order"`, show, "-definition", "Order")
		o.expect(0, "5\u00a0kg", show)
	}
	o.save("order", "c", store.StatusCancelled, "")
	o.save("order", "d", store.StatusDone, "")
	o.objects(2, "", "list", "-status", "canceled", "-status", "done")
	o.objects(2, "", "list", "-status", "Cancelled, done")
}

func TestEveryIDIsCheckedFirst(t *testing.T) {
	o := sqliteOperator(t)
	for _, id := range []string{"a", "b"} {
		if _, err := o.store.Save(t.Context(), record.New("t", id)); err != nil {
			t.Fatal(err)
		}
	}
	o.fail("t", "c", "boom")
	o.expect(exitMissing, "nothing was changed:\nexecution \"nope\": not found\nexecution \"c\" is failed", "suspend", "a", "nope", "b", "c")
	o.objects(0, "", "list", "-status", "suspended")
	o.expect(exitFailed, "[98 99]", "discard", "1", "98", "99")
	o.expect(0, "1 event", "retry", "1", "1")
	o.sql(`CREATE TRIGGER refuse BEFORE UPDATE ON executions WHEN new.id='b' BEGIN SELECT RAISE(ABORT,'refused'); END`)
	o.expect(exitFailed, `changed: ["a"]`, "suspend", "a", "b")
}

func TestRowsOfOtherServices(t *testing.T) {
	testkit.Slow(t)
	operateEverywhere(t, func(o operator) {
		o.fail("t", "a", "boom")
		o.sql(`INSERT INTO quorate_inbox(definition_id,execution_id,event,parked) VALUES('t','p-a','{"kind":"add"}',1)`)
		o.objects(2, `"Event":null`, "parked")
		o.objects(1, "id is missing", "show", "p-a")
		o.sql(`INSERT INTO executions(id,definition_id,version,data) VALUES('done','t',1,'{"id":"done","definition_id":"t","version":1,"status":"DONE"}')`)
		if out := o.expect(0, "", "check"); strings.Contains(out, "never happen") {
			o.Error(out)
		}
		o.sql(`INSERT INTO timers(execution_id,path,fire_at) VALUES('gone','/',1)`)
		o.expect(exitAlarm, "Another service deleted", "check")
		o.sql(`INSERT INTO executions(id,definition_id,version,data) VALUES('broken','t',2,'{')`)
		o.expect(0, "unreadable", "list")
		o.expect(exitFailed, "quorate delete broken", "show", "broken")
		o.expect(exitUnconfirmed, "cannot be read", "delete", "broken")
		o.expect(0, "Deleted", "delete", "broken", "-yes")
		o.expect(exitMissing, "not found", "show", "broken")
		o.sql(`INSERT INTO executions(id,definition_id,version,data) VALUES('torn','t',2,'{')`)
		o.expect(0, "Terminated", "terminate", "torn", "p-a", "-yes") // p-a has nothing but parked events
		o.objects(2, "", "list", "-status", "cancelled")
		o.sql(`INSERT INTO executions(id,definition_id,version,data) VALUES('f','python',1,'{"id":"f","status":"FAILED","error":"try 3"}')`)
		o.objects(1, "", o.paste(o.expect(0, "", "list", "-by", "error", "-definition", "python"))...)
	})
}

func TestSend(t *testing.T) {
	o := sqliteOperator(t)
	o.save("order", "done", store.StatusDone, "")
	o.save("parcel", "p", store.StatusRunning, "")
	o.expect(exitFailed, "is done", "send", "order", "done", "pay", "-yes")
	o.expect(exitFailed, `has the definition "parcel"`, "send", "order", "p", "pay", "-yes")
	o.expect(exitUsage, "standard input is empty", "send", "order", "o", "pay", "-")
	do(t, o.db, `{"a":1} {"a":2}`, exitUsage, "send", "order", "o", "pay", "-")
	do(t, o.db, "{\"\xe9\":1}", exitUsage, "send", "order", "o", "pay", "-")
	for _, input := range []string{"{\"é\": 1}\r\n", "\uFEFF{\"é\":1}", "\xff\xfe{\x00\"\x00\xe9\x00\"\x00:\x001\x00}\x00"} {
		do(t, o.db, input, 0, "send", "order", "o", "pay", "-")
	}
	o.expect(exitUnconfirmed, `waits under the definition "order"`, "send", "parcel", "o", "pay")
	sent, err := o.store.Inbox(t.Context(), store.InboxQuery{})
	if err != nil || len(sent) != 3 {
		t.Fatalf("%d events, %v", len(sent), err)
	}
	for _, e := range sent {
		if got := e.Event.Data.Raw(); got != `{"é":1}` {
			t.Errorf("event %d: %s", e.Seq, got)
		}
	}
}

// interrupter is a user who presses Ctrl-C instead of answering.
type interrupter struct {
	interrupt func()
	gone      <-chan struct{}
}

func (i interrupter) Read([]byte) (int, error) {
	i.interrupt()
	<-i.gone
	return 0, io.EOF
}

func TestInterruptAtAQuestion(t *testing.T) {
	o := sqliteOperator(t)
	o.fail("t", "a", "boom")
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	if code := run(ctx, []string{"discard", "-all"}, o.db, interrupter{interrupt, t.Context().Done()}, io.Discard, io.Discard); code != exitUnconfirmed {
		t.Errorf("exit code %d", code)
	}
	o.objects(1, "", "parked")
}

func TestNamesOfAFile(t *testing.T) {
	o := sqliteOperator(t)
	o.fail("t", "a", "boom")
	t.Chdir(filepath.Dir(o.db))
	for _, db := range []string{"sqlite://" + o.db, "sqlite:///" + o.db, "sqlite:///my fleet.db", "sqlite3://my fleet.db", "file:my%20fleet.db?_busy_timeout=5000", "file://" + o.db, o.db + "\r"} {
		o.objects(1, "", "list", "-db", db)
	}
	o.expect(exitUsage, "read-only", "delete", "a", "-db", "file:my fleet.db?mode=ro")
	o.expect(exitUsage, "in-memory", "list", "-db", "file:my fleet.db?mode=memory")
	if filepath.VolumeName(o.db) != "" {
		return // A path with a drive cannot be mistaken for a relative path.
	}
	if err := os.MkdirAll("."+o.db, 0o700); err != nil {
		t.Fatal(err)
	}
	o.expect(exitUsage, "both exist", "list", "-db", "sqlite://"+o.db)
}
