package postgres

import (
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

var increment = []engine.Statement{st("UPDATE t SET v=v+1")}

// holdRow begins a transaction that has changed the table's row.
func holdRow(t *testing.T, target string, idleLimit time.Duration) *tx {
	t.Helper()
	e := open(t, target)
	exec(t, e, put("a", 0))
	e.idleLimit = idleLimit
	held, err := e.Begin(t.Context())
	must(t, err)
	t.Cleanup(held.Rollback)
	_, err = held.Exec(t.Context(), increment)
	must(t, err)
	return held.(*tx)
}

func TestAFrozenProcessLosesItsTransaction(t *testing.T) {
	for _, way := range []string{"direct", "behind a pooler"} {
		t.Run(way, func(t *testing.T) {
			t.Parallel()
			direct := schema(t)
			target := direct
			if way != "direct" {
				target = pgcluster.NewBouncer(t, direct).URL
			}
			other := open(t, direct+"&lock_timeout=30s")
			held := holdRow(t, target, 3*time.Second)
			func() {
				held.mu.Lock() // nothing is sent meanwhile, as in a frozen process
				defer held.mu.Unlock()
				exec(t, other, increment...)
			}()
			_, err := held.Exec(t.Context(), increment)
			testkit.WantErr(t, err, engine.ErrNotApplied, engine.ErrUnavailable)
			if v := number(t, other, "SELECT v FROM t"); v != 1 {
				t.Errorf("%d increments", v)
			}
		})
	}
}

func TestASlowCallerKeepsItsTransaction(t *testing.T) {
	t.Parallel()
	held := holdRow(t, schema(t), 3*time.Second)
	time.Sleep(4 * time.Second)
	must(t, held.Commit(t.Context()))
}

func TestASessionsOwnIdleLimitEndsASlowCaller(t *testing.T) {
	t.Parallel()
	direct := schema(t)
	held := holdRow(t, direct+"&idle_in_transaction_session_timeout=3s", 30*time.Millisecond)
	exec(t, open(t, direct+"&lock_timeout=30s"), increment...)
	_, err := held.Exec(t.Context(), increment)
	testkit.WantErr(t, err, engine.ErrNotApplied, engine.ErrUnavailable)
}
