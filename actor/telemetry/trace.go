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
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/hidden"
)

const (
	traceparent = "traceparent"
	tracestate  = "tracestate"
)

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
	if sender := parse(e.Traceparent, e.Tracestate); sender.IsValid() {
		opts = append(opts, trace.WithLinks(trace.Link{SpanContext: sender}))
	}
	// Without the span of Run's context, each is a trace of its own, or a part of its run's. Names must be few, whatever kinds are sent.
	ctx, _ = t.tracer.Start(trace.ContextWithSpanContext(ctx, parse(e.Within, e.WithinTracestate)), valid(e.Definition+" "+cmp.Or(e.Handler, e.Kind)), opts...)
	return ctx
}

// parse returns the span of a traceparent and its tracestate, or the zero value.
func parse(span, state string) trace.SpanContext {
	if span == "" {
		return trace.SpanContext{}
	}
	return trace.SpanContextFromContext(propagation.TraceContext{}.Extract(context.Background(), propagation.MapCarrier{traceparent: span, tracestate: state}))
}

// aroundSteps is where a fleet finds traceStep. Begin and End would not do: observers count turns by them.
type aroundSteps = hidden.Field[func(context.Context, func(context.Context) error) error]

// traceStep gives an attempt of a workflow's step a span within that of its turn. Steps may have any number of names,
// so that is an attribute.
func (t *Observer) traceStep(ctx context.Context, next func(context.Context) error) error {
	w := fleet.Current(ctx)
	ctx, _ = t.tracer.Start(ctx, valid(w.Definition+" step"), trace.WithAttributes(
		text("quorate.definition", w.Definition),
		text("quorate.execution.id", w.ID),
		text("quorate.step.name", w.Step),
		attribute.Int("quorate.step.attempt", w.Attempt),
	))
	var ended fleet.Handling
	defer endSpan(ctx, &ended)
	err := next(ctx)
	if !errors.Is(err, fleet.Again(0)) {
		ended.Err = err
	}
	return err
}

// endSpan ends the span of a handler.
func endSpan(ctx context.Context, e *fleet.Handling) {
	span := trace.SpanFromContext(ctx)
	if err := e.Err; err != nil {
		message := errortext.Storable(err.Error(), errortext.MaxText)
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

// Tracestate returns the state of the span that [Observer.Traceparent] returns, or "".
func (t *Observer) Tracestate(ctx context.Context) string {
	return trace.SpanContextFromContext(ctx).TraceState().String()
}
