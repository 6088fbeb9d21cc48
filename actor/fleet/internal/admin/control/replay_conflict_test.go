//go:build extra

package control_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// overtaken calls a function before each write.
type overtaken struct {
	engine.Engine
	before func()
}

func (o *overtaken) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	o.before()
	return o.Engine.Exec(ctx, stmts)
}

func TestReplayForgetsTheRefusalsOfAnAttemptThatConflicted(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, way := t.Context(), &overtaken{Engine: eng, before: func() {}}
		worker, operator := harness.Open(t, eng), harness.Open(t, way)
		for name, opts := range map[string][]fleet.Option{"ended": nil, "reused": {fleet.WithReuse()}} {
			d := fleet.Define[none](worker, name, append(opts, fleet.WithStraysDropped())...)
			open := fleet.OnCall(d, "open", func(context.Context, *fleet.Step[none], none) (none, error) { return none{}, nil })
			pay := fleet.OnCall(d, "pay", func(context.Context, *fleet.Step[none], none) (none, error) { return none{}, errBroken })
			harness.SendJob(t, open, name, none{})
			harness.SendJob(t, pay, name, none{})
		}
		stop := harness.Run(t, worker)
		time.Sleep(5 * time.Second)
		must(t, worker.Terminate(ctx, "ended"))
		must(t, worker.Terminate(ctx, "reused"))
		time.Sleep(5 * time.Second)
		stop()
		events, err := worker.Parked(ctx, 0, 10)
		if must(t, err); len(events) != 2 {
			t.Fatalf("%d events are parked, want 2", len(events))
		}

		// The drop of the cancelled event conflicts, and by then the other event has no finished execution.
		way.before = sync.OnceFunc(func() {
			_, err := worker.Store().Update(ctx, "reused", func(*store.Commit) error { return nil }).Await(ctx)
			must(t, err)
			_, err = eng.Exec(ctx, []engine.Statement{{SQL: `DELETE FROM executions WHERE id='ended'`}})
			must(t, err)
		})
		err = operator.Replay(ctx, events[0].Seq, events[1].Seq)
		if n := harness.Count(t, worker, `quorate_inbox WHERE execution_id='ended' AND parked=0`); n != 1 || err != nil {
			t.Errorf("%d events were replayed, and the error is %v", n, err)
		}
	})
}
