package telemetry

import (
	"context"
	"errors"
	"strings"
	"sync"
	"time"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"
	"go.opentelemetry.io/otel/trace"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/option"
	"github.com/quorate/quorate/store"
)

// Observer is a [fleet.Observer] that makes metrics and spans. Make one with [New] for each fleet.
type Observer struct {
	metrics
	aroundSteps
	meters metric.MeterProvider
	tracer trace.Tracer
	status status
	queues queues
	sets   sync.Map // of attributes, by definition and handler, since making one for each event takes time
}

var _ fleet.Observer = (*Observer)(nil)

// Option sets up an [Observer]. A nil Option is skipped.
type Option func(*options)

type options struct {
	meters  metric.MeterProvider
	tracers trace.TracerProvider
}

// WithMeterProvider sets where metrics go; nil means the default, [otel.GetMeterProvider].
func WithMeterProvider(p metric.MeterProvider) Option { return func(o *options) { o.meters = p } }

// WithTracerProvider sets where spans go; nil means the default, [otel.GetTracerProvider].
func WithTracerProvider(p trace.TracerProvider) Option { return func(o *options) { o.tracers = p } }

const scope = "github.com/quorate/quorate/actor/telemetry"

// New returns an observer for [fleet.WithObserver]. It lasts as long as its providers. What
// OpenTelemetry refuses is reported to its own error handler.
func New(opts ...Option) *Observer {
	var o options
	option.Apply(&o, opts)
	if o.meters == nil {
		o.meters = otel.GetMeterProvider()
	}
	if o.tracers == nil {
		o.tracers = otel.GetTracerProvider()
	}
	t := &Observer{meters: o.meters, tracer: o.tracers.Tracer(scope)}
	register(t)
	*hidden.Of(&t.aroundSteps) = t.traceStep
	m := o.meters.Meter(scope)
	if err := errors.Join(t.metrics.create(m), t.status.create(m, t.siblings), createQueueGauges(m, t.siblings), createCacheMetrics(m, t.siblings)); err != nil {
		otel.Handle(err)
	}
	return t
}

// Begin implements [fleet.Observer].
func (t *Observer) Begin(ctx context.Context, e fleet.Handling) context.Context {
	ctx = t.beginSpan(ctx, &e) // first, so that exemplars lead to it
	if e.First {
		wait := t.wait
		if e.IsTimer() {
			wait = t.timerLate
		}
		wait.Record(ctx, e.Waited.Seconds(), t.about(e.Definition, ""))
	}
	return ctx
}

// End implements [fleet.Observer].
func (t *Observer) End(ctx context.Context, e fleet.Handling) {
	about := t.about(e.Definition, e.Handler)
	if e.Err != nil {
		about = of(e.Definition, append(failureOf(&e), handler(e.Handler))...)
	}
	t.handling.Record(ctx, e.Took.Seconds(), about)
	if e.Final {
		t.failed.Add(ctx, 1, t.about(e.Definition, ""))
	}
	endSpan(ctx, &e)
}

// Failed implements [fleet.Observer].
func (t *Observer) Failed(e fleet.Handling, parked bool) {
	count := t.retries
	if parked {
		count = t.parked
	}
	count.Add(context.Background(), 1, of(e.Definition))
}

// Lost implements [fleet.Observer].
func (t *Observer) Lost(definition string) { t.lost.Add(context.Background(), 1, of(definition)) }

// Status implements [fleet.Observer].
func (t *Observer) Status(all []fleet.Status) { t.status.latest.Store(&look{all, time.Now()}) }

// failureOf is failure for a handler.
func failureOf(e *fleet.Handling) []attribute.KeyValue {
	if e.Final {
		return []attribute.KeyValue{attribute.String("error.type", "failed")}
	}
	return failure(e.Err)
}

// valid returns a text as OTLP takes it. One that is not UTF-8 would make the export of a whole batch fail.
func valid(s string) string { return strings.ToValidUTF8(s, "\uFFFD") }

func text(key, value string) attribute.KeyValue { return attribute.String(key, valid(value)) }

// failure returns the attribute for an error: none for nil.
func failure(err error) []attribute.KeyValue {
	if err == nil {
		return nil
	}
	kind := "_OTHER"
	var panicked *actor.PanicError
	switch {
	case errors.As(err, &panicked):
		kind = "panic"
	case errors.Is(err, fleet.ErrStopped):
		kind = "stopped"
	case errors.Is(err, fleet.ErrTimeout), errors.Is(err, context.DeadlineExceeded):
		kind = "timeout"
	case errors.Is(err, store.ErrOutcomeUnknown):
		kind = "outcome_unknown"
	case errors.Is(err, store.ErrUnavailable):
		kind = "unavailable"
	}
	return []attribute.KeyValue{attribute.String("error.type", kind)}
}

// about returns the attributes of a measurement that is about a definition, or one of its handlers.
func (t *Observer) about(definition, kind string) metric.MeasurementOption {
	key := [2]string{definition, kind}
	if set, ok := t.sets.Load(key); ok {
		return set.(metric.MeasurementOption)
	}
	set := of(definition)
	if kind != "" {
		set = of(definition, handler(kind))
	}
	t.sets.Store(key, set)
	return set
}

func handler(kind string) attribute.KeyValue { return text("quorate.handler", kind) }

// of returns the attributes of a measurement that is about a definition.
func of(definition string, more ...attribute.KeyValue) metric.MeasurementOption {
	return metric.WithAttributes(append(more, text("quorate.definition", definition))...)
}
