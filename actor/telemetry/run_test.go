package telemetry_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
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
		results := []error{errors.New("no"), fleet.Again(time.Hour), nil, nil, nil}
		step := func(context.Context, string) (_ int, err error) {
			err, results = results[0], results[1:]
			return 0, err
		}
		flow.Define(f.Fleet, "trip", func(r *flow.Run, in struct{ Back bool }) (int, error) {
			if in.Back {
				return flow.Do(r, "return", step)
			}
			_, _ = flow.Do(r, "book", step)
			_ = flow.Sleep(r, "wait", 24*time.Hour)
			_, _ = flow.Do(r, "go", step)
			return 0, r.ContinueAsNew(struct{ Back bool }{true})
		})
		f.Send("trip", "t", fleet.Start, nil)
		f.Advance(26 * time.Hour)
	}, fleet.WithObserver(w.Observer), fleet.WithLogger(slog.New(slog.DiscardHandler)))

	var steps []string
	var traces []trace.TraceID
	ids := make(map[trace.SpanID]bool)
	for _, s := range w.spans.Ended() {
		ids[s.SpanContext().SpanID()] = true
	}
	for _, s := range w.spans.Ended() {
		if id := s.SpanContext().TraceID(); !slices.Contains(traces, id) {
			traces = append(traces, id)
		}
		if a := s.Attributes(); s.Name() == "trip step" && ids[s.Parent().SpanID()] {
			steps = append(steps, fmt.Sprint(a[2].Value.AsString(), " ", a[3].Value.AsInt64(), " ", s.Status().Code, " in trace ", slices.Index(traces, s.SpanContext().TraceID())))
		}
	}
	want := []string{"book 1 Error in trace 0", "book 2 Unset in trace 0", "book 2 Unset in trace 0", "go 1 Unset in trace 0", "return 1 Unset in trace 1"}
	if !slices.Equal(steps, want) || len(traces) != 2 {
		t.Errorf("%d traces with the steps %q", len(traces), steps)
	}
}
