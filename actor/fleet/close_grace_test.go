package fleet_test

import (
	"context"
	"strconv"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

// signalled returns a context that a shutdown signal has cancelled.
func signalled(t *testing.T) context.Context {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	return ctx
}

// slowWrites makes each write take a moment, so that writes are still pending when Close is called.
type slowWrites struct{ engine.Engine }

func (e slowWrites) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	time.Sleep(10 * time.Millisecond)
	return e.Engine.Exec(ctx, stmts)
}

func TestCloseAfterASignalStoresWhatWasAccepted(t *testing.T) {
	const accepted = 100
	wantRows := func(t *testing.T, eng engine.Engine, table string) {
		t.Helper()
		if n := harness.Count(t, harness.Open(t, eng), table); n != accepted {
			t.Errorf("%d of %d are stored", n, accepted)
		}
	}
	t.Run("saves", func(t *testing.T) {
		harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
			s := storeOn(t, slowWrites{eng})
			for range accepted {
				s.Save(t.Context(), store.NewExecution("order"))
			}
			must(t, s.Close(signalled(t)))
			wantRows(t, eng, "executions")
		})
	})
	t.Run("enqueues", func(t *testing.T) {
		harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
			f := harness.Open(t, slowWrites{eng})
			job := harness.PlainJob(f, "mail", func(context.Context, int) error { return nil })
			for i := range accepted {
				job.Enqueue(t.Context(), i)
			}
			must(t, f.Close(signalled(t)))
			wantRows(t, eng, "quorate_inbox")
		})
	})
	t.Run("appends", func(t *testing.T) {
		harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
			ws, err := workspace.New(t.Context(), slowWrites{eng})
			must(t, err)
			defer ws.Close()
			l, err := actor.NewLog(ws)
			must(t, err)
			var futures []*actor.AppendFuture
			for i := range accepted {
				entry, err := workspace.NewEntry("placed", map[string]int{"order": i})
				must(t, err)
				futures = append(futures, l.Append(t.Context(), workspace.Ref{Tenant: "acme", Workspace: strconv.Itoa(i)}, entry))
			}
			must(t, l.Close(signalled(t)))
			for _, future := range futures {
				_, err := future.Await(t.Context())
				must(t, err)
			}
		})
	})
}

// A running job keeps the whole period of WithGrace, and its result is stored.
func TestCloseAfterASignalWaitsForRunningJobs(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng, fleet.WithGrace(time.Minute))
		job := harness.PlainJob(f, "mail", func(context.Context, int) error { time.Sleep(time.Minute); return nil })
		harness.SendJob(t, job, "a", 1)
		go f.Run(t.Context())
		time.Sleep(5 * time.Second)
		must(t, f.Close(signalled(t)))
		if n := harness.Count(t, harness.Open(t, eng), "quorate_inbox"); n != 0 {
			t.Errorf("%d jobs are left", n)
		}
	})
}

// hangingWrites holds each write until its context ends.
type hangingWrites struct {
	engine.Engine
	hang <-chan struct{}
}

func (e hangingWrites) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	select {
	case <-e.hang:
		<-ctx.Done()
	default:
	}
	return e.Engine.Exec(ctx, stmts)
}

// The store gets no grace period of its own when the context ends while the fleet waits for Run.
func TestCloseStopsWhenItsContextEnds(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		hang := make(chan struct{})
		f := harness.Open(t, hangingWrites{eng, hang})
		job := harness.PlainJob(f, "mail", func(context.Context, int) error { time.Sleep(10 * time.Second); return nil })
		harness.SendJob(t, job, "a", 1)
		go f.Run(t.Context())
		time.Sleep(5 * time.Second)
		close(hang)
		job.Enqueue(t.Context(), 2)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		began := time.Now()
		if err := f.Close(ctx); err == nil || time.Since(began) != time.Second {
			t.Errorf("Close returns %v after %v", err, time.Since(began))
		}
	})
}
