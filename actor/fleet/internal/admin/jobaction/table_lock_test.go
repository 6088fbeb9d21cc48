//go:build extra

package jobaction_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// Behind a lock on the audit log, no change has begun. Behind one on the inbox, a commit has been sent.
func TestCancellationThatIsGivenUpBehindATableLock(t *testing.T) {
	testkit.Slow(t)
	postgrestest.Require(t)
	for _, table := range []string{"trace", "quorate_inbox"} {
		t.Run(table, func(t *testing.T) {
			eng := harness.OpenEngine(t, postgres.Server(postgrestest.Schema(t)))
			r := newRig(t, eng)
			r.send(r.mail, "m", "", tomorrow())
			tx, err := eng.(engine.Transactor).Begin(t.Context())
			harness.Must(t, err)
			defer tx.Rollback()
			_, err = tx.Exec(t.Context(), []engine.Statement{{SQL: "LOCK TABLE " + table + " IN EXCLUSIVE MODE"}})
			harness.Must(t, err)

			ctx, cancel := context.WithTimeout(t.Context(), 500*time.Millisecond)
			defer cancel()
			changed, err := r.operator.CancelJobs(ctx, fleet.JobQuery{ID: "m"})
			if changed.Count != 0 || !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("%d were cancelled: %v", changed.Count, err)
			}
			t.Log(err)
			tx.Rollback()
			harness.Must(t, r.operator.Close(t.Context())) // It waits for pending writes.
			isCancelled := harness.Count(t, r.worker, "executions WHERE id='m'") > 0
			if isCancelled && (table == "trace" || !errors.Is(err, store.ErrOutcomeUnknown)) {
				t.Errorf("the job was cancelled after the error %v", err)
			}
		})
	}
}
