//go:build extra

package datatest

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/engine"
)

func TestCancelledJobWaitsForNoPermit(t *testing.T) {
	for _, how := range []string{"cancel", "terminate"} {
		for _, id := range []string{"new", "reused"} {
			t.Run(how+"/"+id, func(t *testing.T) {
				inMemory(t, func(t *testing.T, eng engine.Engine) {
					ctx, stop := context.WithTimeout(t.Context(), 20*time.Second)
					defer stop()
					var calls atomic.Int64
					f := open(t, eng)
					job := fleet.Job(f, "job", func(context.Context, none) (int64, error) { return calls.Add(1), nil },
						fleet.WithLimit(fleet.Limit{Rate: 1, Per: time.Hour}))
					run(t, f)
					_, err := job.Call(ctx, "reused", none{}).Await(ctx)
					must(t, err)
					waiting := []*fleet.CallFuture[int64]{job.Call(ctx, id, none{}), job.Call(ctx, id, none{})}
					time.Sleep(time.Second)
					if how == "cancel" {
						_, err = f.Cancel(ctx, "job", id).Await(ctx)
					} else {
						err = f.Terminate(ctx, id)
					}
					must(t, err)
					_, err = job.Send(ctx, id, none{}).Await(ctx)
					must(t, err)
					for _, call := range waiting {
						if _, err := call.Await(ctx); !errors.Is(err, fleet.ErrDiscarded) {
							t.Errorf("the caller gets: %v", err)
						}
					}
					time.Sleep(time.Second)
					if left := count(t, f, "quorate_inbox"); calls.Load() != 1 || left != 1 {
						t.Errorf("%d jobs have run and %d wait; only the later one should wait", calls.Load(), left)
					}
				})
			})
		}
	}
}
