//go:build extra

package executortest

import (
	"context"
	"database/sql"
	"maps"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// application has a fleet and connections of its own on PostgreSQL, where an event gets its number before its
// transaction commits.
type application struct {
	*fleet.Fleet
	t    *testing.T
	db   *sql.DB
	job  *fleet.Method[string, struct{}]
	runs harness.Lines
}

func openApplication(t *testing.T, opts ...fleet.Option) *application {
	url := postgrestest.Schema(t)
	a := &application{t: t, Fleet: open(t, harness.OpenEngine(t, postgres.Server(url))), db: harness.OpenSQL(t, "pgx", url)}
	a.job = harness.PlainJob(a.Fleet, "report", func(_ context.Context, name string) error {
		a.runs.Addf("%s", name)
		return nil
	}, opts...)
	return a
}

// begin returns a transaction within a savepoint, whose rows have another transaction id than its own.
func (a *application) begin() *sql.Tx {
	tx, err := a.db.BeginTx(a.t.Context(), nil)
	must(a.t, err)
	_, err = tx.Exec("SAVEPOINT nested")
	must(a.t, err)
	return tx
}

func (a *application) cancel(id string) {
	_, err := a.Cancel(a.t.Context(), "report", id).Await(a.t.Context())
	must(a.t, err)
}

func TestCancelSparesWhatCommitsAfterIt(t *testing.T) {
	for _, when := range []string{"handled before the commit", "handled after the commit"} {
		t.Run(when, func(t *testing.T) {
			a, ctx := openApplication(t), t.Context()
			for _, id := range []string{"cancelled", "terminated", "once", "all"} {
				earlier := a.begin()
				must(t, a.job.SendTx(ctx, earlier, id, "committed before"))
				must(t, earlier.Commit())
			}
			tx := a.begin()
			for _, id := range []string{"cancelled", "terminated", "alone"} {
				must(t, a.job.SendTx(ctx, tx, id, "late"))
			}
			must(t, a.job.SendTx(ctx, tx, "once", "late", fleet.Once("key")))
			must(t, a.job.SendAllTx(ctx, tx, maps.All(map[string]string{"all": "late", "other": "late"})))
			for _, id := range []string{"cancelled", "alone", "once", "all", "other"} {
				a.cancel(id)
			}
			must(t, a.Terminate(ctx, "terminated"))

			if when == "handled after the commit" {
				must(t, tx.Commit())
				run(t, a.Fleet)
			} else {
				run(t, a.Fleet)
				harness.AwaitEmptyInbox(t, a.Fleet)
				must(t, tx.Commit())
			}
			harness.AwaitEmptyInbox(t, a.Fleet)
			a.runs.Take(t, "late", "late", "late", "late", "late", "late")
		})
	}
}

func TestSecondCancelCoversWhatTheFirstHasSpared(t *testing.T) {
	a, ctx := openApplication(t), t.Context()
	harness.Send(t, ctx, a.job, "r", "earlier")
	tx := a.begin()
	must(t, a.job.SendTx(ctx, tx, "r", "late"))
	a.cancel("r")
	must(t, tx.Commit())
	a.cancel("r")
	run(t, a.Fleet)
	harness.AwaitEmptyInbox(t, a.Fleet)
	a.runs.Take(t)
}

func TestJobThatACancelSparesWaitsForItsLimit(t *testing.T) {
	a, ctx := openApplication(t, fleet.WithLimit(fleet.Limit{Rate: 1, Per: time.Hour})), t.Context()
	stop := run(t, a.Fleet)
	harness.Send(t, ctx, a.job, "first", "takes the permit")
	harness.AwaitEmptyInbox(t, a.Fleet)
	stop()

	harness.Send(t, ctx, a.job, "r", "earlier")
	tx := a.begin()
	must(t, a.job.SendTx(ctx, tx, "r", "late"))
	a.cancel("r")
	must(t, tx.Commit())
	run(t, a.Fleet)
	until(t, "only the late job waits", func() bool { return count(t, a.Fleet, "quorate_inbox") <= 1 })
	time.Sleep(200 * time.Millisecond)
	a.runs.Take(t, "takes the permit")
	if n := count(t, a.Fleet, "quorate_inbox"); n != 1 {
		t.Errorf("%d events wait, want the late job", n)
	}
}

func TestStartThatCommitsAfterARunHasEndedBeginsTheNext(t *testing.T) {
	a, ctx := openApplication(t), t.Context()
	sync := flow.Define(a.Fleet, "sync", func(r *flow.Run, name string) (int, error) {
		return flow.Do(r, "copy", func(context.Context, string) (int, error) {
			a.runs.Addf("%s", name)
			return 0, nil
		})
	}, fleet.WithReuse())
	tx := a.begin()
	must(t, sync.SendTx(ctx, tx, "s", "late"))
	run(t, a.Fleet)
	_, err := sync.Call(ctx, "s", "earlier").Await(ctx)
	must(t, err)
	must(t, tx.Commit())
	harness.AwaitEmptyInbox(t, a.Fleet)
	a.runs.Take(t, "earlier", "late")
}
