package telemetry

import (
	"context"
	"errors"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/quorate/quorate/store"
)

// Ids are on spans only. As attributes of metrics they would make a series for each execution.

// metrics are those of what this process does.
type metrics struct {
	wait, timerLate, handling, request metric.Float64Histogram
	batch                              metric.Int64Histogram
	retries, parked, failed, lost      metric.Int64Counter
	conflicts, unknown                 metric.Int64Counter
}

func (t *metrics) create(m metric.Meter) error {
	var errs []error
	seconds := func(name, description string, bounds ...float64) metric.Float64Histogram {
		h, err := m.Float64Histogram(name, metric.WithUnit("s"), metric.WithDescription(description), metric.WithExplicitBucketBoundaries(bounds...))
		errs = append(errs, err)
		return h
	}
	counter := func(name, unit, description string) metric.Int64Counter {
		c, err := m.Int64Counter(name, metric.WithUnit(unit), metric.WithDescription(description))
		errs = append(errs, err)
		return c
	}
	long := []float64{0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 10, 60, 300, 3600}
	t.wait = seconds("quorate.event.wait", "Time from when an event was due to its first try.", long...)
	t.timerLate = seconds("quorate.timer.late", "Time from when a timer was due to its first try.", long...)
	t.handling = seconds("quorate.handler.duration", "Time that handlers and publishers run.", long[:11]...)
	t.request = seconds("db.client.operation.duration", "Duration of database client operations.", long[:9]...)
	t.retries = counter("quorate.event.retries", "{event}", "Failures after which the event is tried again.")
	t.parked = counter("quorate.event.parked", "{event}", "Events that were given up.")
	t.failed = counter("quorate.execution.failures", "{execution}", "Executions that a handler or a workflow has ended as failed.")
	t.lost = counter("quorate.lease.lost", "{lease}", "Parts of a definition that others took over, since this process was too slow.")
	t.conflicts = counter("quorate.commit.conflicts", "{commit}", "Commits that lost against others.")
	t.unknown = counter("quorate.commit.unknown", "{commit}", "Writes whose outcome could not be learned in time.")
	var err error
	t.batch, err = m.Int64Histogram("quorate.batch.size", metric.WithUnit("{write}"), metric.WithDescription("Commits and other writes that shared a transaction."),
		metric.WithExplicitBucketBoundaries(1, 2, 5, 10, 20, 50, 100, 200, 500, 1000))
	return errors.Join(append(errs, err)...)
}

// Request implements [fleet.Observer]. It also serves a store without a fleet:
// [store.WithOnRequest] takes it.
func (t *Observer) Request(r store.Request) {
	ctx := context.Background()
	operation := "SELECT"
	if r.Writes {
		operation = "BATCH"
	}
	system := r.Engine
	if system == "postgres" {
		system = "postgresql"
	}
	t.request.Record(ctx, r.Took.Seconds(), metric.WithAttributes(append(failure(r.Err),
		attribute.String("db.system.name", system), attribute.String("db.operation.name", operation))...))
	if r.Batch > 0 {
		t.batch.Record(ctx, int64(r.Batch))
		t.conflicts.Add(ctx, int64(r.Conflicts))
		t.unknown.Add(ctx, int64(r.Unknown))
	}
}
