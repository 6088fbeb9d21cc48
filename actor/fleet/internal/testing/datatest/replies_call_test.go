//go:build extra

package datatest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func TestCallFromAnotherProcess(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, worker, web := t.Context(), open(t, eng), open(t, eng)
		d, local := harness.DefineTill(worker)
		var mended atomic.Bool
		fleet.OnCall(d, "flaky", func(context.Context, *fleet.Step[harness.Till], int) (string, error) {
			if !mended.Load() {
				return "", fleet.Permanent(errors.New("broken"))
			}
			return "mended", nil
		})
		stop := run(t, worker)
		add, flaky := fleet.NewMethod[int, int](web, "till", "add"), fleet.NewMethod[int, string](web, "till", "flaky")

		harness.WantOverdrawn(t, add.Call(ctx, "a", -1, fleet.Once("early")))
		if n := count(t, web, "executions") + count(t, web, "quorate_inbox"); n != 0 {
			t.Fatalf("a rejected first event left %d rows", n)
		}
		harness.WantReply(t, local.Call(ctx, "a", 5, fleet.Once("k")), 5)
		var calls []*fleet.CallFuture[int]
		for range 10 {
			calls = append(calls, add.Call(ctx, "a", 1), add.Call(ctx, "a", -50))
		}
		for i := range 10 {
			harness.WantReply(t, calls[2*i], 6+i)
			harness.WantOverdrawn(t, calls[2*i+1])
		}

		harness.WantCallError(t, flaky.Call(ctx, "a", 0, fleet.Once("replayed")), fleet.ErrParked, engine.Unknown)
		harness.WantCallError(t, flaky.Call(ctx, "a", 0, fleet.Once("discarded")), fleet.ErrParked, engine.Unknown)
		parked, err := web.Parked(ctx, 0, 0)
		must(t, err)
		mended.Store(true)
		surely(t, func() error { return web.Replay(ctx, parked[0].Seq) })
		surely(t, func() error { return web.Discard(ctx, parked[1].Seq) })
		harness.WantReply(t, flaky.Call(ctx, "a", 0, fleet.Once("replayed")), "mended")
		harness.WantCallError(t, flaky.Call(ctx, "a", 0, fleet.Once("discarded")), fleet.ErrDiscarded, engine.NotApplied)
		harness.WantReply(t, flaky.Call(ctx, "a", 0, fleet.Once("k")), "mended") // The key counts for each kind.
		_, err = flaky.Send(ctx, "a", 0, fleet.Once("sent")).Await(ctx)
		must(t, err)
		harness.WantCallError(t, flaky.Call(ctx, "a", 0, fleet.Once("sent")), fleet.ErrNoReply, engine.Unknown)

		harness.WantReply(t, add.Call(ctx, "a", 85, fleet.At(time.Now().Add(3*time.Second))), 100)
		harness.WantCallError(t, add.Call(ctx, "a", 1), fleet.ErrStray, engine.NotApplied)

		stop()
		harness.WantReply(t, add.Call(ctx, "a", 5, fleet.Once("k")), 5)
		harness.WantOverdrawn(t, add.Call(ctx, "a", -1, fleet.Once("early")))
		short, cancel := context.WithTimeout(ctx, 3*time.Second)
		defer cancel()
		waiting := add.Call(ctx, "b", 1)
		harness.WantCallError(t, add.Call(short, "b", 1), context.DeadlineExceeded, engine.Unknown)
		if _, err := waiting.Await(short); !errors.Is(err, actor.ErrPending) {
			t.Fatalf("Await gave up with %v", err)
		}
		must(t, web.Close(ctx))
		harness.WantCallError(t, waiting, store.ErrClosed, engine.Unknown)
		harness.WantCallError(t, add.Call(ctx, "b", 1), store.ErrClosed, engine.NotApplied)
	})
}

func TestCallRepliesExpire(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		_, add := harness.DefineTill(f.Fleet, fleet.WithRetention(time.Minute, 0))
		f.Wait()
		harness.WantReply(t, add.Call(ctx, "a", 1), 1)
		harness.WantReply(t, add.Call(ctx, "a", 1, fleet.Once("k")), 2)
		harness.WantReply(t, add.Call(ctx, "purged", 100, fleet.Once("k")), 100)
		harness.WantReply(t, add.Call(ctx, "deleted", 100, fleet.Once("k")), 100)
		x := f.Execution("deleted")
		surely(t, func() error { return f.Store().Sync().Delete(ctx, x) })
		in, err := f.Inspect(ctx, "a")
		if must(t, err); len(in.Replies) != 2 || in.Replies[0].Data.Raw() != `{"value":2}` {
			t.Fatalf("Inspect shows %+v", in.Replies)
		}
		f.Advance(23 * time.Hour)
		until(t, "expiry and retention", func() bool { return count(t, f.Fleet, "quorate_replies") == 2 && count(t, f.Fleet, "executions") == 1 })
		harness.WantReply(t, add.Call(ctx, "a", 1, fleet.Once("k")), 2)
		harness.WantReply(t, add.Call(ctx, "purged", 1, fleet.Once("k")), 100)
		harness.WantReply(t, add.Call(ctx, "deleted", 1, fleet.Once("k")), 1)
		f.Advance(2 * time.Hour)
		harness.WantCallError(t, add.Call(ctx, "a", 1, fleet.Once("k")), fleet.ErrNoReply, engine.Unknown)
		f.Advance(70 * time.Hour)
		until(t, "expiry", func() bool { return count(t, f.Fleet, "quorate_replies") == 0 })
		harness.WantReply(t, add.Call(ctx, "a", 1, fleet.Once("k")), 3)
	})
}

func TestCallsNeedFewReads(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		ctx := t.Context()
		inner, err := sqlite.File(":memory:")(ctx)
		must(t, err)
		t.Cleanup(func() { must(t, inner.Close()) })
		var reads atomic.Int64
		link := &wire.Wire{Engine: inner}
		link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if stmts[0].Name == "replies" {
				reads.Add(1)
			}
			return send()
		})
		worker := open(t, link)
		local := fleet.Job(worker, "slow", func(_ context.Context, n int) (int, error) {
			time.Sleep(10 * time.Millisecond)
			return n, nil
		})
		run(t, worker)
		time.Sleep(2 * time.Second)
		callAll := func(m *fleet.Method[int, int]) int64 {
			var calls []*fleet.CallFuture[int]
			for i := range 50 {
				calls = append(calls, m.Call(ctx, fleet.NewID(), i))
			}
			if got, err := actor.AwaitAll(ctx, calls...); err != nil || got[49] != 49 {
				t.Fatal(got, err)
			}
			time.Sleep(5 * time.Second)
			return reads.Swap(0)
		}
		if n := callAll(local); n != 0 {
			t.Errorf("%d reads for replies of this process", n)
		}
		if n := callAll(fleet.NewMethod[int, int](open(t, link), "slow", fleet.Start)); n == 0 || n > 30 {
			t.Errorf("%d reads for 50 replies of another process", n)
		}
	})
}

func TestCallInAJobAdvisesWhatAJobHas(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		_, add := harness.DefineTill(f.Fleet)
		nested := fleet.Job(f.Fleet, "nested", func(ctx context.Context, _ int) (string, error) {
			_, refused := add.Call(ctx, "a", 1).Await(ctx)
			return fmt.Sprint(refused), nil
		})
		f.Wait()
		if advice, err := harness.AwaitReply(t, nested.Call(t.Context(), "n", 0)); !strings.Contains(advice, "use fleet.SendTo") {
			t.Errorf("%q, %v", advice, err)
		}
	})
}

func TestCallEdges(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		d, add := harness.DefineTill(f.Fleet)
		echo := fleet.Job(f.Fleet, "echo", func(_ context.Context, v any) (any, error) { return v, nil })
		fleet.On(d, "plain", func(context.Context, *fleet.Step[harness.Till], struct{}) error { return nil })
		nested := fleet.OnCall(d, "nested", func(inner context.Context, s *fleet.Step[harness.Till], _ int) ([2]bool, error) {
			_, refused := add.Call(inner, s.ID, 1).Await(inner)
			_, pending := add.Call(ctx, s.ID, 2).Await(inner)
			return [2]bool{errors.Is(refused, store.ErrInvalid), errors.Is(pending, actor.ErrPending)}, nil
		})
		large := fleet.OnCall(d, "large", func(context.Context, *fleet.Step[harness.Till], int) (string, error) {
			return strings.Repeat("x", 1<<20), nil
		})
		f.Wait()
		for _, v := range []any{nil, true, 1.5, "a\x00\"", []any{}, map[string]any{}, map[string]any{"$value": 1.0}, map[string]any{"value": nil}} {
			harness.WantReply(t, echo.Call(ctx, "e", v), v)
		}
		if _, err := harness.AwaitReply(t, echo.Call(ctx, "e", func() {})); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("a payload that is no JSON: %v", err)
		}
		harness.WantReply(t, nested.Call(ctx, "a", 0), [2]bool{true, true})
		harness.WantReply(t, add.Call(ctx, "a", 0), 2)
		harness.WantReply(t, fleet.NewMethod[struct{}, struct{}](f.Fleet, "till", "plain").Call(ctx, "a", struct{}{}), struct{}{})
		harness.WantCallError(t, fleet.NewMethod[struct{}, int](f.Fleet, "till", "plain").Call(ctx, "a", struct{}{}), engine.ErrApplied, engine.Applied)
		harness.WantCallError(t, fleet.NewMethod[int, string](f.Fleet, "till", "add").Call(ctx, "a", 0), engine.ErrApplied, engine.Applied)

		// The owner's cached state would reject this.
		_, err := f.Store().Update(ctx, "a", func(c *store.Commit) error { return c.Execution.Context.Set("Sum", 50) }).Await(ctx)
		must(t, err)
		harness.WantReply(t, add.Call(ctx, "a", -10), 40)

		harness.WantCallError(t, large.Call(ctx, "a", 0), fleet.ErrParked, engine.Unknown)
		add.Send(ctx, "a", -99)
		f.Wait()
		if w := f.Waiting("a"); len(w) != 2 || !strings.Contains(w[0].Error, "too large") || !w[1].Parked || !strings.Contains(w[1].Error, "overdrawn") {
			t.Errorf("waiting: %v", w)
		}
	})
}

func TestCallIsAnsweredAfterOnFailure(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		d, add := harness.DefineTill(f.Fleet, fleet.WithMaxAttempts(2), fleet.WithReuse())
		broken := fleet.OnCall(d, "broken", func(context.Context, *fleet.Step[harness.Till], int) (int, error) { return 0, errors.New("no luck") })
		fleet.OnFailure(d, func(_ context.Context, s *fleet.Step[harness.Till], _ fleet.Failure) error {
			if s.State.Sum++; s.ID == "worse" {
				return fleet.Permanent(errors.New("neither"))
			}
			return nil
		})
		f.Wait()
		harness.WantReply(t, add.Call(ctx, "a", 100), 100) // so the call that fails restarts it
		for range 2 {
			if _, err := harness.AwaitReply(t, broken.Call(ctx, "a", 0, fleet.Once("k"))); !errors.Is(err, fleet.ErrFailed) || !strings.Contains(err.Error(), "no luck") {
				t.Fatal(err)
			}
		}
		harness.WantOverdrawn(t, add.Call(ctx, "a", -5)) // which is no failure
		harness.WantReply(t, add.Call(ctx, "a", 0), 1)
		harness.WantCallError(t, broken.Call(ctx, "worse", 0), fleet.ErrParked, engine.Unknown)
		if w := f.Waiting("worse"); len(w) != 1 {
			t.Errorf("waiting: %v", w)
		}
	})
}

// lateSend applies the first send, and reports an unknown outcome some seconds later.
type lateSend struct {
	engine.Engine
	happened atomic.Bool
}

func (e *lateSend) Traits() engine.Traits {
	traits := e.Engine.Traits()
	traits.Writers = 4
	return traits
}

func (e *lateSend) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := e.Engine.Exec(ctx, stmts)
	if stmts[0].Name == "send" && !e.happened.Swap(true) {
		time.Sleep(3 * time.Second)
		return nil, &engine.Error{Op: "exec", Outcome: engine.Unknown, Reason: engine.ErrUnavailable}
	}
	return results, err
}

// Deleting frees the key, so a send that the store is still repeating would be accepted again.
func TestCallEndsAfterItsSend(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		ctx := t.Context()
		inner, err := sqlite.File(":memory:")(ctx)
		must(t, err)
		t.Cleanup(func() { must(t, inner.Close()) })
		late := &lateSend{Engine: inner}
		f := open(t, late)
		d, add := harness.DefineTill(f)
		run(t, f)
		harness.WantReply(t, add.Call(ctx, "a", 1, fleet.Once("k")), 1)
		_, x, err := d.Load(ctx, "a")
		must(t, err)
		must(t, f.Store().Sync().Delete(ctx, x))
		time.Sleep(6 * time.Second)
		if n := count(t, f, "executions"); n != 0 || !late.happened.Load() {
			t.Errorf("%d executions; the answer was lost: %t", n, late.happened.Load())
		}
	})
}
