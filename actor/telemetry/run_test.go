package telemetry_test

import (
	"context"
	"testing"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
)

func TestARunIsOneTrace(t *testing.T) {
	w := watch()
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var traces []trace.TraceID
		step := func(ctx context.Context, _ string) (int, error) {
			traces = append(traces, trace.SpanContextFromContext(ctx).TraceID())
			return 0, nil
		}
		flow.Define(f.Fleet, "trip", func(r *flow.Run, _ struct{}) (int, error) {
			_, _ = flow.Do(r, "book", step)
			_ = flow.Sleep(r, "wait", 24*time.Hour)
			return flow.Do(r, "go", step)
		}, fleet.WithReuse())
		for range 2 {
			f.Send("trip", "t", fleet.Start, nil)
			f.Advance(25 * time.Hour)
		}
		if len(traces) != 4 || traces[0] != traces[1] || traces[2] != traces[3] || traces[0] == traces[2] {
			t.Errorf("the steps of two runs are in the traces %v", traces)
		}
	}, fleet.WithObserver(w.Observer))
}
