package flow_test

import (
	"context"
	"encoding/json"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func withMaxState(bytes int) fleet.Option {
	return fleet.WithStore(actor.WithStore(store.WithLimits(store.Limits{MaxState: bytes})))
}

func TestFlowKeepsAnOutcomeWhoseCommitIsRefused(t *testing.T) {
	testkit.SlowConcurrent(t)
	values := map[string]string{"deep": strings.Repeat("[", 999) + strings.Repeat("]", 999), "large": `"` + strings.Repeat(bulky, 20) + `"`}
	for name, value := range values {
		for _, use := range []string{"result", "child", "child and step"} {
			t.Run(name+" "+use, func(t *testing.T) {
				inMemory(t, func(t *testing.T, eng engine.Engine) {
					var s service
					var fixed atomic.Bool
					f := open(t, eng, withMaxState(32<<10))
					echo := fleet.Job(f, "echo", func(_ context.Context, in json.RawMessage) (json.RawMessage, error) { return in, nil })
					flow.Define(f, "w", func(r *flow.Run, _ string) (json.RawMessage, error) {
						_, _ = flow.Do(r, "a", s.do)
						out := json.RawMessage(value)
						if fixed.Load() { //quoratevet:ignore stands for a deployment
							out = json.RawMessage(`"fits"`)
						}
						switch use {
						case "result":
							return out, nil
						case "child and step":
							flow.Go(r, "b", new(service).do)
						}
						return flow.Spawn(r, "echo", echo, out).Await()
					}, fleet.WithMaxAttempts(2))
					run(t, f)
					w := fleet.NewMethod[string, string](f, "w", fleet.Start)
					startRun(t, w, "x", "")
					wantRunError(t, w, "x", fleet.ErrParked, "")
					until(t, "the parked event", func() bool { return count(t, f, "quorate_inbox WHERE parked=1") == 1 })
					fixed.Store(true)
					retryRun(t, f, "x")
					wantResult(t, w, "x", "fits")
					s.want(t, "a")
				})
			})
		}
	}
}

func TestFlowWithASmallMaxState(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		f := open(t, eng, withMaxState(1000))
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (last string, err error) {
			for range 12 {
				last, err = flow.Do(r, "a", s.do)
			}
			return last, err
		}, fleet.WithMaxAttempts(1))
		run(t, f)
		startRun(t, w, "x", "")
		wantResult(t, w, "x", "a#12")
	})
}

// The runs share an id, so the buffers of the later ones hide the rows of the first.
func TestFlowReplaysOddValues(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f, ctx := open(t, eng), t.Context()
		w := flow.Define(f, "w", func(r *flow.Run, in string) (string, error) {
			got, err := flow.Do(r, "a", func(context.Context, string) (json.RawMessage, error) { return json.RawMessage(in), nil })
			_ = flow.Sleep(r, "nap", time.Millisecond)
			return string(got), err
		}, fleet.WithReuse(), fleet.WithTrace())
		run(t, f)
		for _, value := range []string{
			`"` + bulky + `"`,
			`["\u0000","\ud800","\\u0000","<é%_",1e999999,1.0,{"\u0000":1,"a":1,"a":2}]`,
			`{"halted_by":"","quorate_caller:":1,"quorate_journal":{"0":1},"status":"DONE","parent_id":"p"}`,
		} {
			if got, err := w.Call(ctx, "x", value).Await(ctx); got != value || err != nil {
				t.Errorf("%s, %v; want %s", got, err, value)
			}
		}
	})
}
