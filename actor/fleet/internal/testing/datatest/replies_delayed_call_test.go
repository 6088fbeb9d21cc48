//go:build extra

package datatest

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestCallerOfADelayedCallHearsOfACancelAtOnce(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng)
		job := fleet.Job(f, "job", func(_ context.Context, n int) (int, error) { return n, nil })
		record := fleet.OnCall(fleet.Define[struct{}](f, "record"), "get", func(_ context.Context, _ *fleet.Step[struct{}], n int) (int, error) { return n, nil })
		workflow := flow.Define(f, "workflow", func(_ *flow.Run, n int) (int, error) { return n, nil })
		harness.Run(t, f)
		for definition, c := range map[string]struct {
			method *fleet.Method[int, int]
			err    error
		}{"job": {job, fleet.ErrDiscarded}, "record": {record, fleet.ErrStray}, "workflow": {workflow, flow.ErrCancelled}} {
			for _, terminates := range []bool{false, true} {
				ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
				defer cancel()
				id := fleet.NewID()
				call := c.method.Call(ctx, id, 1, fleet.At(time.Now().Add(time.Hour)))
				if time.Sleep(time.Second); terminates {
					harness.Must(t, f.Terminate(ctx, id))
				} else {
					_, err := f.Cancel(ctx, definition, id).Await(ctx)
					harness.Must(t, err)
				}
				next := c.method.Call(ctx, id, 2, fleet.At(time.Now().Add(3*time.Second)))
				if _, err := call.Await(ctx); !errors.Is(err, c.err) && !(terminates && errors.Is(err, fleet.ErrDiscarded)) {
					t.Errorf("%s, terminated %t: %v", definition, terminates, err)
				} else if n, err := next.Await(ctx); definition == "job" && n != 2 {
					t.Errorf("a job that was sent afterwards: %v", err)
				}
			}
		}
	})
}
