package telemetry_test

import (
	"context"
	"testing"
	"time"

	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
	"go.opentelemetry.io/otel/trace"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/telemetry"
)

// rootSampler notes its decision in the state of a new trace, as samplers by probability do.
type rootSampler struct{ state trace.TraceState }

func (s rootSampler) ShouldSample(sdk.SamplingParameters) sdk.SamplingResult {
	return sdk.SamplingResult{Decision: sdk.RecordAndSample, Tracestate: s.state}
}

func (rootSampler) Description() string { return "root" }

func TestSpansAndLinksKeepTheirTracestate(t *testing.T) {
	state, err := trace.ParseTraceState("ot=th:8,vendor=x")
	if err != nil {
		t.Fatal(err)
	}
	spans := tracetest.NewSpanRecorder()
	provider := sdk.NewTracerProvider(sdk.WithSpanProcessor(spans), sdk.WithSampler(sdk.ParentBased(rootSampler{state})))
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		mail := fleet.Job(f.Fleet, "mail", func(context.Context, int) (int, error) { return 0, nil })
		trip := flow.Define(f.Fleet, "trip", func(r *flow.Run, _ int) (int, error) {
			if err := flow.Sleep(r, "wait", time.Hour); err != nil {
				return 0, err
			}
			return flow.Do(r, "confirm", func(ctx context.Context, _ string) (int, error) {
				return 0, fleet.SendTo(ctx, mail, "m", 0)
			})
		})
		ctx, request := provider.Tracer("test").Start(t.Context(), "request")
		defer request.End()
		if _, err := trip.Send(ctx, "t", 0).Await(ctx); err != nil {
			t.Fatal(err)
		}
		f.Advance(2 * time.Hour)
	}, fleet.WithObserver(telemetry.New(telemetry.WithTracerProvider(provider))))

	links := 0
	for _, s := range spans.Ended() {
		if got := s.SpanContext().TraceState().String(); got != state.String() {
			t.Errorf("the span %q has the state %q", s.Name(), got)
		}
		for _, link := range s.Links() {
			links++
			if got := link.SpanContext.TraceState().String(); got != state.String() {
				t.Errorf("the link of %q has the state %q", s.Name(), got)
			}
		}
	}
	if links < 3 {
		t.Errorf("%d links, want those of the start, the timer and the mail", links)
	}
}
