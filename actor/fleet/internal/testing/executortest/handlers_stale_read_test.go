//go:build extra

package executortest

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// A server that is no longer the primary lacks an execution, whose timers and events then seem to be for nobody.
func TestAnOldReadDeletesNoEvent(t *testing.T) {
	for _, kind := range []string{"timer", "event"} {
		t.Run(kind, func(t *testing.T) {
			harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
				var rung atomic.Int32
				start := func(eng engine.Engine) (*fleet.Fleet, func()) {
					f := open(t, eng)
					d := fleet.Define[struct{}](f, "alarm", fleet.WithCreatedBy("set"))
					ring := func(context.Context, *fleet.Step[struct{}], struct{}) error { rung.Add(1); return nil }
					fleet.On(d, "ring", ring)
					fleet.OnTimer(d, "ring", func(ctx context.Context, s *fleet.Step[struct{}]) error { return ring(ctx, s, struct{}{}) })
					fleet.On(d, "set", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
						if kind == "timer" {
							s.After("ring", time.Minute)
						} else {
							s.SendAt(time.Now().Add(time.Minute), "alarm", s.ID, "ring", struct{}{})
						}
						return nil
					})
					return f, run(t, f)
				}
				f, stop := start(eng)
				_, err := f.Send(t.Context(), "alarm", "a", "set", struct{}{}).Await(t.Context())
				must(t, err)
				until(t, "it is set", func() bool { return count(t, f, "executions WHERE id='a'") == 1 })
				stop()

				var misled atomic.Bool
				link := &wire.Wire{Engine: eng}
				link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
					results, err := send()
					for i := range results {
						if stmts[i].Name == "load" && slices.Contains(stmts[i].Args, engine.Text("a")) && !misled.Swap(true) {
							results[i].Values = nil
						}
					}
					return results, err
				})
				start(link)
				until(t, "the event is gone", func() bool { return count(t, f, "quorate_inbox WHERE execution_id='a'") == 0 })
				if !misled.Load() || rung.Load() != 1 {
					t.Errorf("it has rung %d times; a read was old: %v", rung.Load(), misled.Load())
				}
			})
		})
	}
}

// The same read would turn a call away as a stray.
func TestAnOldReadRejectsNoCall(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		start := func(eng engine.Engine) (*fleet.Fleet, func()) {
			f := open(t, eng)
			d := fleet.Define[struct{}](f, "account", fleet.WithCreatedBy("open"))
			fleet.On(d, "open", func(context.Context, *fleet.Step[struct{}], struct{}) error { return nil })
			fleet.OnCall(d, "ask", func(_ context.Context, _ *fleet.Step[struct{}], n int) (int, error) { return n + 1, nil })
			return f, run(t, f)
		}
		f, stop := start(eng)
		_, err := f.Send(t.Context(), "account", "a", "open", struct{}{}).Await(t.Context())
		must(t, err)
		until(t, "it is open", func() bool { return count(t, f, "executions WHERE id='a'") == 1 })
		stop()

		var misled atomic.Bool
		link := &wire.Wire{Engine: eng}
		link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			for i := range results {
				if stmts[i].Name == "load" && slices.Contains(stmts[i].Args, engine.Text("a")) && !misled.Swap(true) {
					results[i].Values = nil
				}
			}
			return results, err
		})
		start(link)
		ask := fleet.NewMethod[int, int](f, "account", "ask")
		if got, err := ask.Call(t.Context(), "a", 1).Await(t.Context()); got != 2 || !misled.Load() {
			t.Errorf("the reply is %d, %v; a read was old: %v", got, err, misled.Load())
		}
		if _, err := ask.Call(t.Context(), "nobody", 1).Await(t.Context()); err == nil || errors.Is(err, store.ErrOutcomeUnknown) {
			t.Errorf("a call that is a stray: %v", err)
		}
		until(t, "the calls are gone", func() bool { return count(t, f, "quorate_inbox") == 0 })
	})
}

// A replay drops a parked event whose run is over, which an old read may only pretend.
func TestAReplayDropsNoEventOnAnOldRead(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, link := t.Context(), &wire.Wire{Engine: eng}
		f := open(t, link)
		fleet.On(fleet.Define[struct{}](f, "account", fleet.WithReuse()), "debit", func(_ context.Context, _ *fleet.Step[struct{}], in struct{ Fails bool }) error {
			if in.Fails {
				return fleet.Permanent(errors.New("declined"))
			}
			return nil
		})
		stop := run(t, f)
		for _, fails := range []bool{false, true} {
			_, err := f.Send(ctx, "account", "a", "debit", struct{ Fails bool }{fails}).Await(ctx)
			must(t, err)
		}
		until(t, "it is parked", func() bool { return count(t, f, "quorate_inbox WHERE parked=1") == 1 })
		stop()
		in, err := f.Inspect(ctx, "a")
		must(t, err)
		must(t, f.Terminate(ctx, "a"))

		var once sync.Once
		link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if slices.ContainsFunc(stmts, func(st engine.Statement) bool { return st.Name == "drop" }) {
				once.Do(func() {
					if _, err := eng.Exec(ctx, []engine.Statement{{SQL: "DELETE FROM executions WHERE id='a'"}}); err != nil {
						t.Error(err)
					}
				})
			}
			return send()
		})
		must(t, f.Replay(ctx, in.Waiting[0].Seq))
		if count(t, f, "executions WHERE id='a'") != 0 || count(t, f, "quorate_inbox WHERE parked=0 AND CAST(event AS TEXT) LIKE '%debit%'") != 1 {
			t.Error("the event was not replayed")
		}
	})
}

// A cancelled run discards a call that has no worker, unless the callee has begun, which an old read may hide.
func TestACancelledRunDiscardsNoBegunCallOnAnOldRead(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, link := t.Context(), &wire.Wire{Engine: eng}
		callees := open(t, eng)
		flow.Define(callees, "payment", func(r *flow.Run, _ struct{}) (string, error) {
			if _, err := flow.Do(r, "reserve", func(context.Context, string) (string, error) { return "", nil }); err != nil {
				return "", err
			}
			panic("a bug")
		})
		stop := run(t, callees)
		f := open(t, link)
		payment := fleet.NewMethod[struct{}, string](f, "payment", fleet.Start)
		flow.Define(f, "order", func(r *flow.Run, _ struct{}) (string, error) {
			r.Undo("pay", func(context.Context, string) error { return nil }) // otherwise the call is not withdrawn
			return flow.Call(r, "pay", payment, "callee", struct{}{}).Await()
		})
		run(t, f)
		_, err := f.Send(ctx, "order", "x", fleet.Start, struct{}{}).Await(ctx)
		must(t, err)
		until(t, "the callee is parked", func() bool { return count(t, f, "quorate_inbox WHERE parked=1") == 1 })
		stop()
		time.Sleep(time.Minute)

		var hasDropped atomic.Bool
		link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			for i := range results {
				if stmts[i].Name == "load" && slices.Contains(stmts[i].Args, engine.Text("callee")) && !hasDropped.Load() {
					results[i].Values = nil
				}
			}
			return results, err
		})
		link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			for _, st := range stmts {
				if st.Name == "drop" && slices.Contains(st.Args, engine.Text("callee")) {
					hasDropped.Store(true)
				}
			}
			return send()
		})
		_, err = f.Cancel(ctx, "order", "x").Await(ctx)
		must(t, err)
		until(t, "the run has tried to discard its call", hasDropped.Load)
		time.Sleep(time.Minute)
		if count(t, f, "quorate_inbox WHERE parked=1") != 1 {
			t.Error("the call is gone")
		}
		x, err := f.Store().Load(ctx, "x").Await(ctx)
		must(t, err)
		if x.Status.Finished() {
			t.Error("the run has not waited for its callee")
		}
	})
}
