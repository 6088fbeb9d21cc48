//go:build extra

package executortest

import (
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// suspendBefore suspends an execution whose first event is a call that will be rejected.
func suspendBefore(t *testing.T, f *fleet.Fleet, add *fleet.Method[int, int], id string) (*fleet.CallFuture[int], int64) {
	t.Helper()
	call := add.Call(t.Context(), id, -1000, fleet.Once("k"), fleet.At(time.Now().Add(5*time.Second)))
	until(t, "the call is stored", func() bool { return count(t, f, "quorate_inbox WHERE execution_id='"+id+"'") == 1 })
	in, err := f.Inspect(t.Context(), id)
	must(t, err)
	must(t, f.Suspend(t.Context(), id))
	return call, in.Waiting[0].Seq
}

func TestFirstEventThatComesToNothingLeavesNoExecution(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		d, add := harness.DefineTill(f, fleet.WithHalt(), fleet.WithTrace())
		brittle := defineBrittle(d, fleet.Reject("overdrawn", "too little"))
		run(t, f)
		wantNothing := func(why string) {
			until(t, "all is handled", func() bool { return count(t, f, "quorate_inbox") == 0 })
			for _, table := range []string{"executions", "trace", "quorate_labels"} {
				if n := count(t, f, table); n > 0 {
					t.Fatalf("%s: %s has %d rows", why, table, n)
				}
			}
		}
		resume := func(id string) { // after a lost response the execution may be gone, so that nothing tells
			if err := f.Resume(ctx, id); !errors.Is(err, store.ErrOutcomeUnknown) {
				must(t, err)
			}
		}
		call, _ := suspendBefore(t, f, add, "rejected")
		resume("rejected")
		harness.WantOverdrawn(t, call)
		wantNothing("rejected")

		_, seq := suspendBefore(t, f, add, "discarded")
		surely(t, func() error { return f.Discard(ctx, seq) })
		resume("discarded")
		wantNothing("discarded")

		harness.WantCallError(t, brittle.Call(ctx, "halted", 5), fleet.ErrParked, engine.Unknown)
		parked, err := f.Parked(ctx, 0, 0)
		must(t, err)
		surely(t, func() error { return f.Replay(ctx, parked[0].Seq) })
		wantNothing("halted")

		harness.WantOverdrawn(t, add.Call(ctx, "rejected", 1, fleet.Once("k"))) // the key and its reply stay
		harness.WantReply(t, add.Call(ctx, "rejected", 1), 1)
	})
}

func TestRunThatComesToNothingEnds(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		d, add := harness.DefineTill(f, fleet.WithReuse())
		run(t, f)
		harness.WantReply(t, add.Call(ctx, "a", 100), 100)
		call, _ := suspendBefore(t, f, add, "a")
		must(t, f.Resume(ctx, "a"))
		harness.WantOverdrawn(t, call)
		_, x, err := d.Load(ctx, "a")
		if must(t, err); x.Status != store.StatusCancelled || x.Outcome != "discarded" {
			t.Errorf("the run is %s with the outcome %q", x.Status, x.Outcome)
		}
		harness.WantReply(t, add.Call(ctx, "a", 1), 1)
	})
}

func TestStateThatNoHandlerWroteIsNotMigrated(t *testing.T) {
	for _, how := range []string{"resume", "terminate", "cancel"} {
		t.Run(how, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				ctx, f := t.Context(), open(t, eng)
				errMigrated := errors.New("migrated")
				refuse := func(*store.Object) error { return errMigrated }
				d, add := harness.DefineTill(f, fleet.WithHalt())
				d.Migrate(1, refuse)
				brittle := defineBrittle(d, nil)
				stop := run(t, f)
				harness.WantCallError(t, brittle.Call(ctx, "a", 5), fleet.ErrParked, engine.Unknown)
				switch how {
				case "resume":
					must(t, errors.Join(f.Resume(ctx, "a"), f.Suspend(ctx, "a"), f.Resume(ctx, "a")))
				case "terminate":
					must(t, f.Terminate(ctx, "a"))
				case "cancel":
					f.Cancel(ctx, "till", "a")
				}
				_, _, err := d.Wait(ctx, "a", func(_ harness.Till, x *store.Execution) bool { return x.Status != store.StatusSuspended })
				if must(t, err); how != "resume" {
					return
				}
				harness.WantReply(t, add.Call(ctx, "a", 1), 1)
				stop()
				d.Migrate(2, refuse)
				if _, _, err := d.Load(ctx, "a"); !errors.Is(err, errMigrated) {
					t.Errorf("a handler's state is not migrated: %v", err)
				}
			})
		})
	}
}
