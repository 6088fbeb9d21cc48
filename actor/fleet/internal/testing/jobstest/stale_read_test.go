package jobstest

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/wire"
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
