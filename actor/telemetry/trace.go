package telemetry

import (
	"cmp"
	"context"
	"errors"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/record"
)

const traceparent = "traceparent"

func (t *Observer) beginSpan(ctx context.Context, e *fleet.Handling) context.Context {
	opts := []trace.SpanStartOption{
		trace.WithSpanKind(trace.SpanKindConsumer),
		trace.WithAttributes(
			text("quorate.definition", e.Definition),
			text("quorate.execution.id", e.Execution),
			text("quorate.event.kind", e.Kind),
			text("quorate.event.id", e.Key),
			attribute.Int("quorate.event.attempt", e.Attempt),
		),
	}
	if e.Traceparent != "" {
		sender := propagation.TraceContext{}.Extract(context.Background(), propagation.MapCarrier{traceparent: e.Traceparent})
		if span := trace.SpanContextFromContext(sender); span.IsValid() {
			opts = append(opts, trace.WithLinks(trace.Link{SpanContext: span}))
		}
	}
	// Without the span of Run's context, each is a trace of its own. Names must be few, whatever kinds are sent.
	ctx, _ = t.tracer.Start(trace.ContextWithSpanContext(ctx, trace.SpanContext{}), valid(e.Definition+" "+cmp.Or(e.Handler, e.Kind)), opts...)
	return ctx
}

// endSpan ends the span of a handler.
func endSpan(ctx context.Context, e *fleet.Handling) {
	span := trace.SpanFromContext(ctx)
	if err := e.Err; err != nil {
		message := record.Storable(err.Error(), record.MaxText)
		if message != err.Error() {
			err = errors.New(message)
		}
		span.SetAttributes(failureOf(e)...)
		span.RecordError(err)
		span.SetStatus(codes.Error, message)
	}
	span.End()
}

// Traceparent implements [fleet.Observer].
func (t *Observer) Traceparent(ctx context.Context) string {
	if !trace.SpanContextFromContext(ctx).IsValid() {
		return ""
	}
	carrier := propagation.MapCarrier{}
	propagation.TraceContext{}.Inject(ctx, carrier)
	return carrier[traceparent]
}
