//go:build extra

package erasure_test

import (
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestRunHearsAtOnceThatItsCalleeIsGone(t *testing.T) {
	t.Parallel()
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		flow.Define(f, "runs", func(r *flow.Run, _ none) (none, error) { return none{}, flow.Sleep(r, "rest", time.Hour) })
		flow.Define(f, "parks", func(r *flow.Run, _ none) (none, error) { panic("broken") }, fleet.WithMaxAttempts(1))
		w := flow.Define(f, "w", func(r *flow.Run, of string) (none, error) {
			return flow.Call(r, "call", fleet.NewMethod[none, none](f, of, fleet.Start), "callee/"+r.ID(), none{}).Await()
		})
		run(t, f)
		var ids []string
		for _, how := range []string{"erased/", "deleted/"} {
			for _, of := range []string{"runs", "parks", "nobody"} {
				ids = append(ids, how+of)
				await(t, w.Send(ctx, how+of, of))
			}
		}
		time.Sleep(3 * time.Second)
		erasePrefix(t, f, "callee/erased/")
		for of, status := range map[string]store.Status{"runs": store.StatusRunning, "parks": store.StatusSuspended, "nobody": fleet.StatusQueued} {
			page, err := f.List(ctx, store.ListQuery{DefinitionID: of, Status: []store.Status{status}})
			must(t, err)
			if len(page.Items) != 1 {
				t.Fatalf("%s has %+v", of, page.Items)
			}
			must(t, f.Do(ctx, fleet.ActionDelete, page.Items[0]))
		}
		for _, id := range ids {
			began := time.Now()
			until(t, id, func() bool { return count(t, f, "executions WHERE id='"+id+"' AND quorate_list='FAILED'") == 1 })
			if _, err := flow.Result(ctx, w, id); !errors.Is(err, fleet.ErrNoReply) || time.Since(began) > 10*time.Second {
				t.Errorf("%s after %s: %v", id, time.Since(began), err)
			}
		}
	})
}
