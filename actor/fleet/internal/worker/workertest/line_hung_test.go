//go:build extra

package workertest_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// With the shared queue most code runs outside its execution's owner, which is the process that gets an operator's
// request.
func TestHungCodeOfTheLineCanBeMended(t *testing.T) {
	testkit.Slow(t)
	for _, kind := range []string{"job", "workflow"} {
		t.Run(kind, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var attempts atomic.Int64
				end := make(chan struct{})
				defer close(end)
				work := func(hangs bool) (none, error) {
					if hangs && attempts.Add(1)%2 == 1 {
						<-end
						return none{}, nil
					}
					time.Sleep(3 * time.Second)
					return none{}, nil
				}
				var f *fleet.Fleet
				var method *fleet.Method[bool, none]
				for range 3 {
					f = open(t, eng, fleet.WithConcurrency(1), fleet.WithTimeout(10*time.Second))
					if kind == "job" {
						method = fleet.Job(f, "d", func(_ context.Context, hangs bool) (none, error) { return work(hangs) })
					} else {
						method = flow.Define(f, "d", func(r *flow.Run, hangs bool) (none, error) {
							return flow.Do(r, "step", func(context.Context, string) (none, error) { return work(hangs) })
						})
					}
					run(t, f)
				}
				time.Sleep(4 * time.Second)

				delegated := 0
				for round := range 5 {
					id := fmt.Sprint("hangs/", round)
					for i := range 12 {
						_, err := method.Send(t.Context(), fmt.Sprint(round, "/", i), false).Await(t.Context())
						must(t, err)
					}
					_, err := method.Send(t.Context(), id, true).Await(t.Context())
					must(t, err)
					time.Sleep(50 * time.Second)
					delegated += int(count(t, f, "quorate_inbox WHERE due=2"))
					must(t, f.Do(t.Context(), fleet.ActionMend, store.Summary{DefinitionID: "d", ID: id}))
					time.Sleep(20 * time.Second)
					if left := count(t, f, "quorate_inbox"); left > 0 || attempts.Load() != int64(2*round+2) {
						t.Fatalf("in round %d, %d events are left after %d attempts", round, left, attempts.Load())
					}
				}
				if delegated < 3 {
					t.Errorf("only %d hung events were delegated", delegated)
				}
			})
		})
	}
}
