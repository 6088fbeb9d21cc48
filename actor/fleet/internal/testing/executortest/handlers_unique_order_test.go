//go:build extra

package executortest

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

// A send that commits late is due before a job that has begun. That job must not end last, with its old checkpoints.
func TestUniqueSendDoesNotOvertakeAnInterruptedJob(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		var version atomic.Int64
		var synced []int64
		define := func(hangs bool) (*fleet.Fleet, *fleet.Method[int, int]) {
			f := harness.Open(t, eng)
			return f, fleet.Job(f, "sync", func(ctx context.Context, _ int) (int, error) {
				v, err := fleet.Memo(ctx, "read", func(context.Context, string) (int64, error) { return version.Add(1), nil })
				if hangs {
					<-ctx.Done()
					return 0, ctx.Err()
				}
				synced = append(synced, v)
				return 0, err
			})
		}
		f, job := define(true)
		late, err := job.SendStatements(t.Context(), "a", 0, fleet.Unique())
		harness.Must(t, err)
		time.Sleep(time.Second)
		sent := time.Now()
		_, err = job.Send(t.Context(), "a", 0, fleet.Unique()).Await(t.Context())
		harness.Must(t, err)
		stop := harness.Run(t, f)
		harness.Until(t, "it has read", func() bool { return version.Load() == 1 })
		stop()
		// A shutdown marks the event as begun. A crash does not.
		crashed := engine.Statement{SQL: "UPDATE quorate_inbox SET due=? WHERE checkpoints<>0", Args: []engine.Value{engine.Int(sent.UnixMilli())}}
		_, err = eng.Exec(t.Context(), append(late, crashed))
		harness.Must(t, err)

		f, _ = define(false)
		stop = harness.Run(t, f)
		harness.Until(t, "none waits", func() bool { return harness.Count(t, f, "quorate_inbox") == 0 })
		if stop(); fmt.Sprint(synced) != "[1 2]" {
			t.Errorf("the versions were synced in the order %v", synced)
		}
	})
}

// Such a send gets a new row, whose number is higher than that of a request to cancel which came just before.
func TestUniqueSendThatIsPutBehindStaysCancelled(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		link := &wire.Wire{Engine: eng}
		f, operator := harness.Open(t, link), harness.Open(t, eng)
		var ran []int
		job := fleet.Job(f, "sync", func(_ context.Context, n int) (int, error) { ran = append(ran, n); return n, nil })
		for n := range 2 {
			_, err := job.Send(t.Context(), "a", n, fleet.Unique()).Await(t.Context())
			harness.Must(t, err)
		}
		_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: "UPDATE quorate_inbox SET checkpoints=seq WHERE seq=2"}}) // it has begun
		harness.Must(t, err)
		var cancelled atomic.Bool
		link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if wire.Has(stmts, "duplicates") && !cancelled.Swap(true) {
				if _, err := operator.Cancel(t.Context(), "sync", "a").Await(t.Context()); err != nil {
					t.Error(err)
				}
				time.Sleep(2 * time.Second) // so that the owner hears of it
			}
			return send()
		})
		stop := harness.Run(t, f)
		harness.Until(t, "none waits", func() bool { return harness.Count(t, f, "quorate_inbox") == 0 })
		if stop(); len(ran) > 0 || !cancelled.Load() {
			t.Errorf("after the request to cancel these ran: %v", ran)
		}
	})
}
