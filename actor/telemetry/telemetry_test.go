package telemetry_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/sdk/metric"
	"go.opentelemetry.io/otel/sdk/metric/metricdata"
	"go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/telemetry"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// watched is what an observer has made.
type watched struct {
	*telemetry.Observer
	reader *metric.ManualReader
	spans  *tracetest.SpanRecorder
	tracer *trace.TracerProvider
}

func watch() watched {
	w := watched{reader: metric.NewManualReader(), spans: tracetest.NewSpanRecorder()}
	w.tracer = trace.NewTracerProvider(trace.WithSpanProcessor(w.spans))
	w.Observer = telemetry.New(telemetry.WithMeterProvider(metric.NewMeterProvider(metric.WithReader(w.reader))), telemetry.WithTracerProvider(w.tracer))
	return w
}

// metrics returns the figures by name and attributes: values, or how many went into a histogram.
func (w watched) metrics(t *testing.T) map[string]float64 {
	t.Helper()
	var all metricdata.ResourceMetrics
	if err := w.reader.Collect(t.Context(), &all); err != nil {
		t.Fatal(err)
	}
	got := make(map[string]float64)
	add := func(name string, set attribute.Set, v float64) {
		var text []string
		for _, a := range set.ToSlice() {
			text = append(text, a.Value.String())
		}
		got[strings.Join(append([]string{name}, text...), " ")] = v
	}
	for _, m := range all.ScopeMetrics[0].Metrics {
		switch data := m.Data.(type) {
		case metricdata.Gauge[int64]:
			for _, p := range data.DataPoints {
				add(m.Name, p.Attributes, float64(p.Value))
			}
		case metricdata.Gauge[float64]:
			for _, p := range data.DataPoints {
				add(m.Name, p.Attributes, p.Value)
			}
		case metricdata.Sum[int64]:
			for _, p := range data.DataPoints {
				add(m.Name, p.Attributes, float64(p.Value))
			}
		case metricdata.Histogram[float64]:
			for _, p := range data.DataPoints {
				add(m.Name, p.Attributes, float64(p.Count))
			}
		case metricdata.Histogram[int64]:
			for _, p := range data.DataPoints {
				add(m.Name, p.Attributes, float64(p.Count))
			}
		default:
			t.Fatalf("%s: %T", m.Name, data)
		}
	}
	return got
}

// A handler that asks for its event again and again has not let it wait.
func TestWaitIsMeasuredOnce(t *testing.T) {
	testkit.Slow(t)
	w := watch()
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[struct{}](f.Fleet, "order")
		asked := 0
		fleet.On(orders, "poll", func(context.Context, *fleet.Step[struct{}], struct{}) error {
			if asked++; asked < 10 {
				return fleet.Again(time.Minute)
			}
			return nil
		})
		f.Send("order", "o-1", "poll", nil)
		f.Advance(time.Hour)
		if n := w.metrics(t)["quorate.event.wait order"]; asked != 10 || n != 1 {
			t.Errorf("measured %v times in %d tries", n, asked)
		}
	}, fleet.WithObserver(w))
}

// Every figure that the package promises is there, and none has an id.
func TestMetrics(t *testing.T) {
	w := watch()
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[struct{}](f.Fleet, "order", fleet.WithMaxAttempts(2), fleet.WithRetryPause(time.Second))
		fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			s.After("expire", time.Hour)
			return nil
		})
		fleet.On(orders, "paid", func(context.Context, *fleet.Step[struct{}], struct{}) error { return errors.New("no bank") })
		fleet.On(orders, fleet.AnyKind, func(context.Context, *fleet.Step[struct{}], struct{}) error { return nil })
		fleet.OnTimer(orders, "expire", func(context.Context, *fleet.Step[struct{}]) error { return nil })
		f.Publisher("mail", func(context.Context, []fleet.Message) error { return nil })
		f.Send("order", "o-1", "placed", nil)
		f.Send("order", "o-1", "seen by 17", nil)
		f.Send("publisher:mail", "o-1", "mail 17", nil) // as another service may write it
		f.Send("order", "o-1", "paid", nil)
		time.Sleep(time.Minute)
		if err := f.Resume(t.Context(), "o-1"); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		f.Waiting("o-1") // its failure has been seen
		got := w.metrics(t)
		for name, want := range map[string]float64{
			"quorate.late order":                         0,
			"quorate.events order due":                   0,
			"quorate.events order delayed":               1,
			"quorate.events order parked":                1,
			"quorate.executions order running":           1,
			"quorate.processes order":                    1,
			"quorate.paused order":                       0,
			"quorate.event.wait order":                   3,
			"quorate.handler.duration order placed":      1,
			"quorate.handler.duration _OTHER order paid": 2,
			"quorate.handler.duration order *":           1,
			"quorate.event.retries order":                1,
			"quorate.event.parked order":                 1,
			"quorate.commit.conflicts":                   0,
			"quorate.commit.unknown":                     0,
			"db.client.operation.duration BATCH sqlite":  -1,
			"db.client.operation.duration SELECT sqlite": -1,
			"quorate.batch.size":                         -1,
		} {
			if v, there := got[name]; !there || want >= 0 && v != want || want < 0 && v == 0 {
				t.Errorf("%s: %v, %v, want %v", name, v, there, want)
			}
		}
		f.Advance(time.Hour)
		got = w.metrics(t)
		if got["quorate.timer.late order"] != 1 {
			t.Errorf("%v", got)
		}
		for name := range got {
			if strings.Contains(name, "o-1") || strings.Contains(name, "17") {
				t.Errorf("%s has an id", name)
			}
		}
	}, fleet.WithObserver(w))
	for name := range w.metrics(t) {
		if strings.HasPrefix(name, "quorate.late") {
			t.Errorf("%s is reported by a process that has ended", name)
		}
	}
}

// From the caller's span to each handler's, each is linked to the one that sent its event.
func TestSpansAreLinked(t *testing.T) {
	w := watch()
	ctx, caller := w.tracer.Tracer("test").Start(t.Context(), "caller")
	defer caller.End()
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[struct{}](f.Fleet, "order")
		fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			s.After("expire", time.Hour)
			return nil
		})
		fleet.OnTimer(orders, "expire", func(_ context.Context, s *fleet.Step[struct{}]) error {
			s.Send("order", "o-2", "placed", nil)
			return nil
		})
		if _, err := f.Fleet.Send(ctx, "order", "o-1", "placed", nil).Await(t.Context()); err != nil {
			t.Fatal(err)
		}
		f.Advance(90 * time.Minute)
	}, fleet.WithObserver(w))

	sender := caller.SpanContext()
	spans := w.spans.Ended()
	var names []string
	for _, s := range spans {
		names = append(names, s.Name())
		if links := s.Links(); len(links) != 1 || links[0].SpanContext.SpanID() != sender.SpanID() || links[0].SpanContext.TraceID() != sender.TraceID() {
			t.Errorf("%s links to %+v, not to %+v", s.Name(), links, sender)
		}
		if s.Parent().IsValid() || s.SpanContext().TraceID() == sender.TraceID() {
			t.Errorf("%s is in the trace of its sender", s.Name())
		}
		sender = s.SpanContext()
	}
	if want := []string{"order placed", "order timer:expire", "order placed"}; !slices.Equal(names, want) {
		t.Errorf("%q, not %q", names, want)
	}
	if ids := fmt.Sprint(spans[2].Attributes()); !strings.Contains(ids, "o-2") {
		t.Error(ids)
	}
}

// What went wrong with a batch is counted, and PostgreSQL has the name that the conventions give it.
func TestRequests(t *testing.T) {
	w := watch()
	w.Request(store.Request{Engine: "postgres", Writes: true, Batch: 7, Conflicts: 2, Unknown: 3, Err: store.ErrOutcomeUnknown})
	w.Lost("order")
	got := w.metrics(t)
	if got["quorate.commit.conflicts"] != 2 || got["quorate.commit.unknown"] != 3 || got["quorate.lease.lost order"] != 1 || got["db.client.operation.duration BATCH postgresql outcome_unknown"] != 1 {
		t.Errorf("%v", got)
	}
}
