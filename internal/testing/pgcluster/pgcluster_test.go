package pgcluster

import (
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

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
