//go:build extra

package executortest

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// replayParked replays all parked events, of which there must be n.
func replayParked(t *testing.T, f *fleet.Fleet, n int) {
	t.Helper()
	parked, err := f.Parked(t.Context(), 0, 0)
	if must(t, err); len(parked) != n {
		t.Fatalf("%d events are parked, want %d", len(parked), n)
	}
	var seqs []int64
	for _, e := range parked {
		seqs = append(seqs, e.Seq)
	}
	must(t, f.Replay(t.Context(), seqs...))
}

// defineBrittle is a call that is parked the first time, and returns later after that.
func defineBrittle(d *fleet.Definition[harness.Till], later error) *fleet.Method[int, int] {
	var tried atomic.Bool
	return fleet.OnCall(d, "brittle", func(_ context.Context, s *fleet.Step[harness.Till], n int) (int, error) {
		if !tried.Swap(true) {
			return 0, fleet.Permanent(errors.New("broken"))
		}
		s.State.Sum = n
		return n, later
	})
}

func TestCancelEndsTheBackoffOfACall(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		job := fleet.Job(f, "job", func(_ context.Context, n int) (int, error) {
			if n == 0 {
				return 0, fleet.Again(time.Hour)
			}
			return n, nil
		})
		d, _ := harness.DefineTill(f)
		snooze := fleet.OnCall(d, "snooze", func(context.Context, *fleet.Step[harness.Till], int) (int, error) { return 0, fleet.Again(time.Hour) })
		run(t, f)
		cancelled := func(definition string, m *fleet.Method[int, int]) *fleet.CallFuture[int] {
			call := m.Call(ctx, definition, 0)
			time.Sleep(5 * time.Second)
			_, err := f.Cancel(ctx, definition, definition).Await(ctx)
			must(t, err)
			return call
		}
		for range 2 { // on a new id and a used one
			call := cancelled("job", job)
			harness.WantReply(t, job.Call(ctx, "job", 1), 1)
			harness.WantCallError(t, call, fleet.ErrDiscarded, engine.NotApplied)
		}
		harness.WantCallError(t, cancelled("till", snooze), fleet.ErrStray, engine.NotApplied)
	})
}

func TestEventBehindAParkedRestartIsKept(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		d, add := harness.DefineTill(f, fleet.WithReuse(), fleet.WithCreatedBy("brittle"))
		start := fleet.OnCall(d, fleet.Start, func(context.Context, *fleet.Step[harness.Till], int) (int, error) { return 0, nil })
		brittle := defineBrittle(d, nil)
		run(t, f)
		harness.WantReply(t, start.Call(ctx, "a", 0), 0)
		harness.WantReply(t, add.Call(ctx, "a", 100), 100)
		harness.WantCallError(t, brittle.Call(ctx, "a", 5), fleet.ErrParked, engine.Unknown)
		harness.WantCallError(t, add.Call(ctx, "a", 2), fleet.ErrParked, engine.Unknown)
		replayParked(t, f, 2)
		time.Sleep(5 * time.Second)
		harness.WantReply(t, add.Call(ctx, "a", 0), 7)
	})
}

func TestRejectedReplayEndsAHalt(t *testing.T) {
	for name, sum := range map[string]int{"first event": 0, "later event": 3} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				ctx, f := t.Context(), open(t, eng)
				d, add := harness.DefineTill(f, fleet.WithHalt())
				d.Migrate(1, func(*store.Object) error { return errors.New("a new state needs no migration") })
				brittle := defineBrittle(d, fleet.Reject("overdrawn", "too little"))
				run(t, f)
				if sum > 0 {
					harness.WantReply(t, add.Call(ctx, "a", sum), sum)
				}
				harness.WantCallError(t, brittle.Call(ctx, "a", 50, fleet.Once("k")), fleet.ErrParked, engine.Unknown)
				behind := add.Call(ctx, "a", 1)
				replayParked(t, f, 1)
				harness.WantOverdrawn(t, brittle.Call(ctx, "a", 50, fleet.Once("k")))
				harness.WantReply(t, behind, sum+1)
			})
		})
	}
}

func TestResumeWithoutTheFirstEventStopsOldTimers(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		d, add := harness.DefineTill(f, fleet.WithReuse(), fleet.WithHalt())
		brittle := defineBrittle(d, nil)
		arm := fleet.OnCall(d, "arm", func(_ context.Context, s *fleet.Step[harness.Till], _ int) (int, error) {
			s.After("ring", 10*time.Second)
			s.Finish("armed")
			return 0, nil
		})
		fleet.OnTimer(d, "ring", func(_ context.Context, s *fleet.Step[harness.Till]) error { s.State.Sum += 1000; return nil })
		run(t, f)
		harness.WantReply(t, arm.Call(ctx, "a", 0), 0)
		harness.WantCallError(t, brittle.Call(ctx, "a", 5), fleet.ErrParked, engine.Unknown)
		must(t, f.Resume(ctx, "a"))
		time.Sleep(15 * time.Second)
		harness.WantReply(t, add.Call(ctx, "a", 1), 1)
	})
}

func TestResumeKeepsTheLastRunOfAJob(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		var calls atomic.Int64
		job := fleet.Job(f.Fleet, "job", func(_ context.Context, n int) (int, error) {
			return n, []error{nil, fleet.Again(time.Hour), fleet.Reject("overdrawn", "too little")}[calls.Add(1)-1]
		})
		f.Wait()
		harness.WantReply(t, job.Call(ctx, "a", 1), 1)
		second := job.Call(ctx, "a", 2)
		time.Sleep(time.Second)
		must(t, f.Resume(ctx, "a"))
		harness.WantOverdrawn(t, second)
		if x := f.Execution("a"); x.Status != store.StatusDone || x.Context.Raw() != `{"$value":1}` {
			t.Errorf("the job is %s with the result %s", x.Status, x.Context.Raw())
		}
	})
}

func TestTerminateWithdrawsTheEventsOfAnUnreadableRun(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		_, add := harness.DefineTill(f, fleet.WithReuse())
		run(t, f)
		harness.WantReply(t, add.Call(ctx, "a", 100), 100)
		_, err := eng.Exec(ctx, []engine.Statement{{SQL: `UPDATE executions SET data='{' WHERE id='a'`}})
		must(t, err)
		before := add.Call(ctx, "a", 1)
		time.Sleep(time.Second)
		must(t, f.Terminate(ctx, "a"))
		harness.WantCallError(t, before, fleet.ErrDiscarded, engine.NotApplied)
		harness.WantReply(t, add.Call(ctx, "a", 2), 2)
	})
}
