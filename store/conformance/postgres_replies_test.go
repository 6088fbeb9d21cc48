package conformance

import (
	"context"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
)

// A failover would lose a result that only the primary has, and the step could then return another.
func TestPostgresResultsWaitForTheSynchronousStandby(t *testing.T) {
	primary := pgcluster.NewPrimary(t)
	standby := pgcluster.NewStandby(t, primary, pgcluster.Synchronous)
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()
	process := func() *fleet.Fleet {
		f, err := fleet.Open(ctx, postgres.Server(primary.URL()), fleet.WithLogger(slog.New(slog.DiscardHandler)))
		succeed(t, err)
		t.Cleanup(func() { _ = f.Close(context.Background()) })
		return f
	}
	worker, caller := process(), process()
	admin := openPostgres(t, primary.URL())
	defer admin.Close()
	isCut := make(chan struct{})
	cut := sync.OnceFunc(func() { standby.Replication.Cut(); close(isCut) })
	defer standby.Replication.Restore()
	flow.Define(worker, "w", func(r *flow.Run, in string) (string, error) {
		return flow.Do(r, "cut", func(context.Context, string) (string, error) { cut(); return in, nil })
	})
	w := fleet.NewMethod[string, string](caller, "w", fleet.Start)
	call := w.Call(ctx, "x", "result")
	running.Go(func() { _ = worker.Run(ctx) })
	select {
	case <-isCut:
	case <-ctx.Done():
	}
	for count(t, admin, "SELECT count(*) AS n FROM quorate_replies") == 0 {
		succeed(t, ctx.Err())
		count(t, admin, "SELECT count(pg_cancel_backend(pid)) AS n FROM pg_stat_activity WHERE wait_event='SyncRep'")
		time.Sleep(10 * time.Millisecond)
	}

	waits := map[string]func(context.Context) (string, error){
		"Call":   call.Await,
		"Result": func(ctx context.Context) (string, error) { return flow.Result(ctx, w, "x") },
	}
	for name, wait := range waits {
		t.Run(name, func(t *testing.T) {
			short, cancel := context.WithTimeout(ctx, 600*time.Millisecond)
			defer cancel()
			_, err := wait(short)
			testkit.WantErr(t, err, store.ErrOutcomeUnknown)
		})
	}
	standby.Replication.Restore()
	for name, wait := range waits {
		if got, err := wait(ctx); got != "result" || err != nil {
			t.Errorf("%s with the standby: %q, %v", name, got, err)
		}
	}
}
