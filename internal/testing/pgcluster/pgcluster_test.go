package pgcluster

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestBouncerHasTheSettingsThatTheManualAdvises(t *testing.T) {
	manual, err := os.ReadFile("../../../docs/postgres.md")
	if err != nil {
		t.Fatal(err)
	}
	text := strings.ReplaceAll(string(manual), "\r\n", "\n") // Git may convert line endings on Windows.
	if block := "```ini\n" + advisedSettings + "```"; !strings.Contains(text, block) {
		t.Errorf("the manual does not have this block:\n%s", block)
	}
}

func TestOnlyTheConnectedStandbyHasAWriteWhoseAnswerWasLost(t *testing.T) {
	ctx := t.Context()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	primary := NewPrimary(t)
	bouncer := NewBouncer(t, primary.URL())
	connected, cutOff := NewStandby(t, primary, Synchronous), NewStandby(t, primary, Asynchronous)
	pg, err := pgconn.Connect(ctx, bouncer.URL)
	must(err)
	defer pg.Close(ctx)
	must(pg.Exec(ctx, "CREATE TABLE t(n int)").Close())
	must(cutOff.CatchUp(ctx, primary))
	cutOff.Replication.Cut()
	lost := bouncer.Link.LoseAnswer("INSERT")
	if pg.Exec(ctx, "INSERT INTO t VALUES(1)").Close() == nil {
		t.Fatal("the answer arrived")
	}
	<-lost
	primary.Crash()
	for standby, want := range map[*Server]string{connected: "1", cutOff: "0"} {
		must(standby.Promote(ctx))
		if got, err := standby.Query(ctx, "INSERT INTO t VALUES(0); SELECT sum(n) FROM t"); got != want {
			t.Errorf("the sum is %q, %v; want %s", got, err, want)
		}
	}
	if n := bouncer.Logins(); n != 1 {
		t.Errorf("%d logins, want 1", n)
	}
}

func TestBouncerComesBackAfterItExits(t *testing.T) {
	ctx := t.Context()
	bouncer := NewBouncer(t, NewPrimary(t).URL())
	before, err := pgconn.Connect(ctx, bouncer.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer before.Close(ctx)

	// Each line of PgBouncer's log names its process in brackets.
	_, rest, _ := strings.Cut(bouncer.dir.log(), "[")
	number, _, _ := strings.Cut(rest, "]")
	pid, err := strconv.Atoi(number)
	if err != nil {
		t.Fatal(err)
	}
	first, err := os.FindProcess(pid)
	if err != nil {
		t.Fatal(err)
	}
	if err := first.Kill(); err != nil {
		t.Fatal(err)
	}
	if before.Ping(ctx) == nil {
		t.Fatal("the connection has outlived PgBouncer")
	}

	err = poll(ctx, func() (bool, error) {
		after, err := pgconn.Connect(ctx, bouncer.URL)
		if err != nil {
			return false, nil
		}
		defer after.Close(ctx)
		return true, after.Ping(ctx)
	})
	if err != nil {
		t.Fatalf("PgBouncer has not come back: %v", err)
	}
}
