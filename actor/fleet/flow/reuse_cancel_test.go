package flow_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/engine"
)

func TestCancelCoversEarlierStartsThoughTheRunEndsLater(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		job := fleet.Job(f, "job", func(context.Context, string) (string, error) { return "", fleet.Again(time.Hour) })
		w := flow.Define(f, "w", func(r *flow.Run, name string) (string, error) {
			if name == "first" {
				return flow.Spawn(r, "job", job, "").Await() // whose end the cancelled run waits for
			}
			return name, nil
		}, fleet.WithReuse())
		run(t, f)
		startRun(t, w, "x", "first")
		_, err := w.Send(ctx, "x", "delayed", fleet.At(time.Now().Add(10*time.Second))).Await(ctx)
		must(t, err)
		time.Sleep(3 * time.Second)
		cancelRun(t, f, "x")
		time.Sleep(15 * time.Second)
		wantRunError(t, w, "x", flow.ErrCancelled, "")
		startRun(t, w, "x", "next")
		wantResult(t, w, "x", "next")
	})
}
