//go:build extra

package queued_test

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// One search for each job would make the cost grow with the square of their number.
func TestCancellingManyJobsSearchesNoBacklog(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		const n = 50
		var searches atomic.Int64 // These statements go through a backlog for one execution.
		link := &wire.Wire{Engine: eng}
		link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			for _, st := range stmts {
				if st.Name == "find event" && strings.Contains(st.SQL, "due=0 AND parked=0") {
					searches.Add(1)
				}
			}
			return send()
		})
		ctx, f := t.Context(), harness.Open(t, link)
		r := defineReports(f)
		fleet.OnJobFailure(r.Method, func(context.Context, string, fleet.Failure) error { return nil })
		var sends []*actor.DoneFuture
		for i := range n {
			sends = append(sends, r.Send(ctx, fmt.Sprint(i), "unwanted"))
		}
		_, err := actor.AwaitAll(ctx, sends...)
		must(t, err)
		found, _, err := f.Find(ctx, store.ListQuery{Status: onlyQueued}, n)
		must(t, err)
		_, err = f.DoAll(ctx, fleet.ActionCancel, found)
		must(t, err)

		harness.Run(t, f)
		untilNone(t, f, "quorate_inbox")
		cancelled, err := f.Count(ctx, store.ListQuery{Status: []store.Status{store.StatusCancelled}})
		if must(t, err); cancelled.N != n || len(r.runs()) > 0 || searches.Load() > 0 {
			t.Errorf("%d of %d are cancelled, %d ran, and the backlog was searched %d times", cancelled.N, n, len(r.runs()), searches.Load())
		}
	})
}

// Nothing that is stored tells the operator's process that the id may be reused.
func TestTerminatingTwiceWithoutTheDefinition(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f, operator := harness.Open(t, eng), harness.Open(t, eng)
		r := defineReports(f)
		for range 2 {
			r.send(t, "1", "unwanted")
			must(t, operator.Terminate(t.Context(), "1"))
		}
		r.send(t, "1", "wanted")
		harness.Run(t, f)
		if untilNone(t, f, "quorate_inbox"); fmt.Sprint(r.runs()) != "[wanted]" {
			t.Errorf("these ran: %q", r.runs())
		}
	})
}

// The late send got its place in the order before the request to cancel, but commits after it.
func TestCancelRemovesAndLogsOnlyWhatWasCommitted(t *testing.T) {
	ctx, url := t.Context(), postgrestest.Schema(t)
	eng, err := postgres.Open(ctx, url)
	must(t, err)
	t.Cleanup(func() { must(t, eng.Close()) })
	conn, err := pgx.Connect(ctx, url)
	must(t, err)
	defer conn.Close(ctx)
	var log testkit.Buffer
	f := harness.Open(t, eng, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
	r := defineReports(f)
	r.send(t, "1", "first")
	tx, err := conn.Begin(ctx)
	must(t, err)
	must(t, r.SendTx(ctx, postgres.Pgx(tx), "1", "late"))
	_, err = f.Cancel(ctx, "report", "1").Await(ctx)
	must(t, err)
	must(t, tx.Commit(ctx))

	stop := harness.Run(t, f)
	untilNone(t, f, "quorate_inbox")
	stop()
	removals := strings.Count(log.String(), `were cancelled" definition=report kind=start count=1`)
	if removals != 1 || fmt.Sprint(r.runs()) != "[late]" {
		t.Errorf("%q ran, and the log has: %s", r.runs(), log.String())
	}
}

func TestCancellingWhatIsQueuedCarriesValues(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), harness.Open(t, eng)
		orders, who := fleet.Define[struct{}](f, "order"), make(chan string, 1)
		fleet.On(orders, "place", func(context.Context, *fleet.Step[struct{}], struct{}) error { return nil })
		fleet.OnCancel(orders, func(ctx context.Context, s *fleet.Step[struct{}]) error {
			s.Cancel("withdrawn")
			who <- fleet.Carried(ctx, "operator")
			return nil
		})
		_, err := f.Send(ctx, "order", "a", "place", nil).Await(ctx)
		must(t, err)
		must(t, f.Do(fleet.Carry(ctx, "operator", "night shift"), fleet.ActionCancel, store.Summary{ID: "a", DefinitionID: "order", Status: fleet.StatusQueued}))
		harness.Run(t, f)
		if got := <-who; got != "night shift" {
			t.Errorf("OnCancel gets %q", got)
		}
	})
}
