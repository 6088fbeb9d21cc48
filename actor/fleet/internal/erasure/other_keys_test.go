//go:build extra

package erasure_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestKeysAndRepliesOfOtherJobsAtAChosenIDStay(t *testing.T) {
	t.Parallel()
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		job := fleet.Job(f, "job", func(_ context.Context, text string) (string, error) { return text, nil })
		parent := flow.Define(f, "parent", func(r *flow.Run, text string) (string, error) {
			_, _ = flow.SpawnAs(r, "sent", job, "sent", text).Await()
			return flow.SpawnAs(r, "called", job, "called", text).Await()
		})
		run(t, f)
		await(t, job.Send(ctx, "sent", "bob", fleet.Once("key")))
		await(t, job.Call(ctx, "called", "bob", fleet.Once("key")))
		await(t, parent.Call(ctx, "order", "alice"))
		eraseID(t, f, "order")
		wantNone(t, eng, "alice")

		await(t, job.Send(ctx, "sent", "repeated", fleet.Once("key")))
		reply, err := job.Call(ctx, "called", "repeated", fleet.Once("key")).Await(ctx)
		if reply != "bob" {
			t.Errorf("the repeated call gets %q, %v", reply, err)
		}
		time.Sleep(3 * time.Second)
		wantNone(t, eng, "repeated")
	})
}
