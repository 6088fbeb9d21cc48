//go:build extra

package erasure_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

// forgetting is a customer with 40 executions, and code of each kind that erases that customer.
type forgetting struct {
	*fleet.Fleet
	link  *wire.Wire
	ended atomic.Int64 // erasures that have returned nil
}

func newForgetting(t *testing.T, eng engine.Engine) *forgetting {
	link := &wire.Wire{Engine: eng}
	f := &forgetting{Fleet: open(t, link, fleet.WithRetryPause(time.Second)), link: link}
	// Without this an erasure takes no fake time, and is over before anybody hears of it.
	link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		if wire.Has(stmts, "erase") {
			time.Sleep(100 * time.Millisecond)
		}
		return send()
	})
	forget := func(ctx context.Context, _ string) (none, error) {
		_, err := f.ErasePrefix(ctx, "c7/")
		if err == nil {
			f.ended.Add(1)
		}
		return none{}, err
	}
	defineTree(f.Fleet)
	job := fleet.Job(f.Fleet, "job", forget)
	flow.Define(f.Fleet, "step", func(r *flow.Run, _ string) (none, error) { return flow.Do(r, "forget", forget) })
	flow.Define(f.Fleet, "compensation", func(r *flow.Run, _ string) (none, error) {
		r.Undo("forget", func(ctx context.Context, key string) error {
			_, err := forget(ctx, key)
			return err
		})
		return none{}, fleet.Permanent(context.Canceled)
	})
	flow.Define(f.Fleet, "child", func(r *flow.Run, _ string) (none, error) { return flow.Spawn(r, "forget", job, "").Await() })
	flow.Define(f.Fleet, "chosen child", func(r *flow.Run, _ string) (none, error) { return flow.SpawnAs(r, "forget", job, "x", "").Await() })
	fleet.Job(f.Fleet, "publisher", func(ctx context.Context, _ string) (none, error) {
		return none{}, fleet.Publish(ctx, "forget", none{})
	})
	f.Publisher("forget", func(ctx context.Context, _ []fleet.Message) error {
		_, err := forget(ctx, "")
		return err
	})
	fleet.OnCall(fleet.Define[note](f.Fleet, "direct"), fleet.Start, func(ctx context.Context, _ *step, text string) (none, error) {
		if text == "warm" {
			return none{}, nil
		}
		return forget(ctx, "")
	}, fleet.WithDirectCalls())
	run(t, f.Fleet)
	for i := range 40 {
		await(t, f.Send(t.Context(), "tree", fmt.Sprint("c7/order/", i), fleet.Start, note{"alice", 1}))
	}
	until(t, "the orders", func() bool { return count(t, f.Fleet, "executions") == 120 })
	return f
}

func (f *forgetting) start(t *testing.T, definition, id string) {
	await(t, fleet.NewMethod[string, none](f.Fleet, definition, fleet.Start).Send(t.Context(), id, ""))
}

func (f *forgetting) wantAllGone(t *testing.T) {
	t.Helper()
	until(t, "the end of the erasure", func() bool { return f.ended.Load() > 0 })
	time.Sleep(20 * time.Second)
	wantNone(t, f.link, "alice")
	wantNone(t, f.link, "c7/")
	if n := count(t, f.Fleet, "executions") + count(t, f.Fleet, "quorate_inbox"); n > 0 {
		t.Errorf("%d executions and events are left", n)
	}
}

func TestErasureThatCoversItsCallerTakesAll(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	for _, caller := range []string{"job", "step", "compensation", "child", "chosen child", "publisher"} {
		t.Run(caller, func(t *testing.T) {
			test := func(t *testing.T, eng engine.Engine) {
				f := newForgetting(t, eng)
				f.start(t, caller, "c7/forget")
				f.wantAllGone(t)
			}
			if caller == "step" {
				// This erasure is slowed to some fifty writes. Random faults would fail most attempts, whose pauses double.
				harness.Untroubled(t, test)
			} else {
				harness.InMemory(t, test)
			}
		})
	}
}

func TestDirectCallThatErasesItselfLeavesNothing(t *testing.T) {
	testkit.Slow(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := newForgetting(t, eng)
		direct := fleet.NewMethod[string, none](f.Fleet, "direct", fleet.Start)
		await(t, direct.Call(t.Context(), "c7/forget", "warm"))
		time.Sleep(time.Second)
		_, _ = direct.Call(t.Context(), "c7/forget", "").Await(t.Context()) // its reply is erased too
		f.wantAllGone(t)
	})
}

func TestCallersThatEraseEachOtherTakeAll(t *testing.T) {
	testkit.SlowConcurrent(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := newForgetting(t, eng)
		f.start(t, "step", "c7/forget/1")
		f.start(t, "step", "c7/forget/2")
		f.wantAllGone(t)
	})
}

func TestCallerStaysToRepeatAnErasureThatFails(t *testing.T) {
	testkit.Slow(t)
	for _, caller := range []string{"step", "publisher"} {
		harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
			f := newForgetting(t, eng)
			var erasures atomic.Int64
			f.link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
				if wire.Has(stmts, "erase") && erasures.Add(1) == 3 {
					return nil, wire.ErrNotTaken
				}
				return send()
			})
			f.start(t, caller, "c7/forget")
			f.wantAllGone(t)
		})
	}
}

func TestTerminatingTheCallerStopsItsErasure(t *testing.T) {
	testkit.Slow(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := newForgetting(t, eng)
		f.start(t, "job", "c7/forget")
		until(t, "its first transaction", func() bool { return count(t, f.Fleet, "executions") < 120 })
		must(t, f.Terminate(t.Context(), "c7/forget"))
		time.Sleep(time.Minute)
		if n := count(t, f.Fleet, "executions"); n < 60 || f.ended.Load() > 0 {
			t.Errorf("it went on, and has left %d executions", n)
		}
	})
}
