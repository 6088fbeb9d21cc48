//go:build extra

package executortest

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestJobIsCancelledAndRunsAgain(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, worker, operator := t.Context(), open(t, eng), open(t, eng)
		var running atomic.Int64
		nap := harness.DefineNap(worker, &running)
		run(t, worker)
		for id, end := range map[string]func(id string) error{
			"cancelled":  func(id string) error { _, err := operator.Cancel(ctx, "nap", id).Await(ctx); return err },
			"terminated": func(id string) error { return operator.Terminate(ctx, id) },
		} {
			for round := range 3 { // on a new id, a cancelled one and one that is done
				long, queued := nap.Call(ctx, id, 200), nap.Call(ctx, id, 0)
				until(t, "the job runs", func() bool { return running.Load() == 1 && count(t, worker, "quorate_inbox") == 2 })
				surely(t, func() error { return end(id) })
				harness.WantCallError(t, long, fleet.ErrDiscarded, engine.NotApplied)
				harness.WantCallError(t, queued, fleet.ErrDiscarded, engine.NotApplied)
				x, err := worker.Store().Load(ctx, id).Await(ctx)
				if must(t, err); x.Status != store.StatusCancelled || x.Outcome != id {
					t.Fatalf("%s: %s, %s", id, x.Status, x.Outcome)
				}
				if round == 0 {
					continue
				}
				first, second := nap.Call(ctx, id, 1), nap.Call(ctx, id, 0)
				harness.WantReply(t, first, 1)
				harness.WantReply(t, second, 0)
				surely(t, func() error { return end(id) })
				until(t, "an empty inbox", func() bool { return count(t, worker, "quorate_inbox") == 0 })
				if x, err := worker.Store().Load(ctx, id).Await(ctx); err != nil || x.Status != store.StatusDone {
					t.Fatalf("a job that was done is %s: %+v, %v", id, x, err)
				}
			}
		}
	})
}

func TestJobOutlivesTheRetentionOfItsLastRun(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		nap := harness.DefineNap(f.Fleet, new(atomic.Int64), fleet.WithRetention(time.Minute, 0))
		f.Wait()
		harness.WantReply(t, nap.Call(ctx, "again", 0), 0)
		harness.WantReply(t, nap.Call(ctx, "once", 0), 0)
		later := time.Now().Add(time.Hour)
		_, err := nap.Send(ctx, "again", 1, fleet.At(later)).Await(ctx)
		must(t, err)
		f.Advance(30 * time.Minute)
		until(t, "retention", func() bool { return count(t, f.Fleet, "executions WHERE id='once'") == 0 })
		if in, err := f.Inspect(ctx, "again"); err != nil || strings.Contains(in.Why, "is done") {
			t.Fatalf("Inspect: %+v, %v", in, err)
		}
		if x, err := selection.ByID(ctx, f.Fleet, "again"); err != nil || !x.Allows(fleet.ActionCancel) || x.Status != fleet.StatusQueued {
			t.Errorf("operators see %+v, %v", x, err)
		}
		f.Advance(time.Until(later) + time.Second)
		if state := f.Execution("again").Context.Raw(); state != `{"$value":1}` {
			t.Errorf("state %s", state)
		}
	})
}

func TestReuseStartsAfresh(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		d, add := harness.DefineTill(f.Fleet, fleet.WithReuse(), fleet.WithCreatedBy("add"))
		fleet.Job(f.Fleet, "child", func(_ context.Context, in harness.Till) (harness.Till, error) {
			time.Sleep(time.Second)
			return in, nil
		})
		busy := fleet.OnCall(d, "busy", func(_ context.Context, s *fleet.Step[harness.Till], n int) (int, error) {
			s.After("ring", time.Hour)
			s.Spawn("child", harness.Till{Sum: n})
			return len(s.Children()), nil
		})
		fleet.OnTimer(d, "ring", func(_ context.Context, s *fleet.Step[harness.Till]) error { s.State.Sum += 1000; return nil })
		fleet.OnChild(d, "child", func(_ context.Context, s *fleet.Step[harness.Till], c fleet.Child) error {
			return c.Result.Decode(&s.State)
		})
		f.Wait()
		harness.WantReply(t, add.Call(ctx, "a", 1), 1)
		harness.WantReply(t, busy.Call(ctx, "a", 7), 1)
		harness.WantReply(t, add.Call(ctx, "a", 99), 100)
		harness.WantCallError(t, busy.Call(ctx, "a", 0), fleet.ErrStray, engine.NotApplied)
		harness.WantOverdrawn(t, add.Call(ctx, "a", -1))
		if x := f.Execution("a"); x.Status != store.StatusDone {
			t.Fatalf("a rejection made it %s", x.Status)
		}
		harness.WantReply(t, add.Call(ctx, "a", 2), 2)
		f.Advance(2 * time.Hour)
		harness.WantReply(t, add.Call(ctx, "a", 0), 2) // neither the old timer nor the old child
		harness.WantReply(t, busy.Call(ctx, "a", 8), 1)
		f.Advance(2 * time.Hour)
		harness.WantReply(t, add.Call(ctx, "a", 0), 1008)
	})
}
