package jobstest

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// defineNap is a job that sleeps for some seconds.
func defineNap(f *fleet.Fleet, running *atomic.Int64, opts ...fleet.Option) *fleet.Method[int, int] {
	return fleet.Job(f, "nap", func(ctx context.Context, seconds int) (int, error) {
		defer running.Add(-1)
		if running.Add(1) > 1 {
			return 0, fleet.Permanent(errors.New("two runs overlap"))
		}
		select {
		case <-ctx.Done():
			return 0, ctx.Err()
		case <-time.After(time.Duration(seconds) * time.Second):
			return seconds, nil
		}
	}, opts...)
}

func TestJobIsCancelledAndRunsAgain(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, worker, operator := t.Context(), open(t, eng), open(t, eng)
		var running atomic.Int64
		nap := defineNap(worker, &running)
		run(t, worker)
		for id, end := range map[string]func(id string) error{
			"cancelled":  func(id string) error { _, err := operator.Cancel(ctx, "nap", id).Await(ctx); return err },
			"terminated": func(id string) error { return operator.Terminate(ctx, id) },
		} {
			for round := range 3 { // on a new id, a cancelled one and one that is done
				long, queued := nap.Call(ctx, id, 200), nap.Call(ctx, id, 0)
				until(t, "the job runs", func() bool { return running.Load() == 1 && count(t, worker, "quorate_inbox") == 2 })
				surely(t, func() error { return end(id) })
				wantCallError(t, long, fleet.ErrDiscarded, engine.NotApplied)
				wantCallError(t, queued, fleet.ErrDiscarded, engine.NotApplied)
				x, err := worker.Store().Load(ctx, id).Await(ctx)
				if must(t, err); x.Status != store.StatusCancelled || x.Outcome != id {
					t.Fatalf("%s: %s, %s", id, x.Status, x.Outcome)
				}
				if round == 0 {
					continue
				}
				first, second := nap.Call(ctx, id, 1), nap.Call(ctx, id, 0)
				wantReply(t, first, 1)
				wantReply(t, second, 0)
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
		nap := defineNap(f.Fleet, new(atomic.Int64), fleet.WithRetention(time.Minute, 0))
		f.Wait()
		wantReply(t, nap.Call(ctx, "again", 0), 0)
		wantReply(t, nap.Call(ctx, "once", 0), 0)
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
		d, add := defineTill(f.Fleet, fleet.WithReuse(), fleet.WithCreatedBy("add"))
		fleet.Job(f.Fleet, "child", func(_ context.Context, in till) (till, error) { time.Sleep(time.Second); return in, nil })
		busy := fleet.OnCall(d, "busy", func(_ context.Context, s *fleet.Step[till], n int) (int, error) {
			s.After("ring", time.Hour)
			s.Spawn("child", till{n})
			return len(s.Children()), nil
		})
		fleet.OnTimer(d, "ring", func(_ context.Context, s *fleet.Step[till]) error { s.State.Sum += 1000; return nil })
		fleet.OnChild(d, "child", func(_ context.Context, s *fleet.Step[till], c fleet.Child) error { return c.Result.Decode(&s.State) })
		f.Wait()
		wantReply(t, add.Call(ctx, "a", 1), 1)
		wantReply(t, busy.Call(ctx, "a", 7), 1)
		wantReply(t, add.Call(ctx, "a", 99), 100)
		wantCallError(t, busy.Call(ctx, "a", 0), fleet.ErrStray, engine.NotApplied)
		wantOverdrawn(t, add.Call(ctx, "a", -1))
		if x := f.Execution("a"); x.Status != store.StatusDone {
			t.Fatalf("a rejection made it %s", x.Status)
		}
		wantReply(t, add.Call(ctx, "a", 2), 2)
		f.Advance(2 * time.Hour)
		wantReply(t, add.Call(ctx, "a", 0), 2) // neither the old timer nor the old child
		wantReply(t, busy.Call(ctx, "a", 8), 1)
		f.Advance(2 * time.Hour)
		wantReply(t, add.Call(ctx, "a", 0), 1008)
	})
}
