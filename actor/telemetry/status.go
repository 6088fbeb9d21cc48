package telemetry

import (
	"context"
	"errors"
	"sync/atomic"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

// status is how the definitions stand, for the one process that reports that.
type status struct {
	latest atomic.Pointer[[]fleet.Status]
}

func (s *status) create(m metric.Meter) error {
	late, err := m.Float64ObservableGauge("quorate.late", metric.WithUnit("s"), metric.WithDescription("How long the oldest due event has waited."))
	errs := []error{err}
	gauge := func(name, unit, description string) metric.Int64ObservableGauge {
		g, err := m.Int64ObservableGauge(name, metric.WithUnit(unit), metric.WithDescription(description))
		errs = append(errs, err)
		return g
	}
	events := gauge("quorate.events", "{event}", "Events that wait, by state. 1000 stands for more too.")
	executions := gauge("quorate.executions", "{execution}", "Executions by state. 1000 stands for more too.")
	processes := gauge("quorate.processes", "{process}", "Processes that run the definition.")
	paused := gauge("quorate.paused", "", "1 if the definition is paused, otherwise 0.")
	retention, err := m.Float64ObservableGauge("quorate.retention.late", metric.WithUnit("s"), metric.WithDescription("For how long the oldest finished execution should have been gone."))
	errs = append(errs, err)
	kept := gauge("quorate.executions.kept", "{execution}", "Executions that finished over a day ago, and that no retention removes. 1000 stands for more too.")
	unswept := gauge("quorate.database.unswept", "", "1 if expired keys or replies are not removed in time, otherwise 0.")
	pinned := gauge("quorate.database.pinned", "", "1 if an old snapshot or a long reader keeps the database from reusing space, otherwise 0.")
	_, err = m.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		latest := s.latest.Load()
		if latest == nil {
			return nil
		}
		for i := range *latest {
			d := &(*latest)[i]
			o.ObserveFloat64(late, d.Late().Seconds(), of(d.DefinitionID))
			for _, c := range []struct {
				of    metric.Int64Observable
				state string
				n     store.Count
			}{
				{events, "due", d.Due}, {events, "retrying", d.Retrying}, {events, "delayed", d.Delayed}, {events, "parked", d.Parked},
				{executions, "running", d.Running}, {executions, "suspended", d.Suspended}, {executions, "failed", d.Failed},
			} {
				o.ObserveInt64(c.of, int64(c.n.N), of(d.DefinitionID, attribute.String("quorate.state", c.state)))
			}
			o.ObserveInt64(processes, int64(d.Processes), of(d.DefinitionID))
			o.ObserveInt64(paused, oneIf(d.Paused), of(d.DefinitionID))
			if d.Cleanup.Error != "" {
				continue
			}
			o.ObserveFloat64(retention, d.Cleanup.RetentionLate.Seconds(), of(d.DefinitionID))
			o.ObserveInt64(kept, int64(d.Cleanup.Kept.N), of(d.DefinitionID))
			if i == 0 {
				o.ObserveInt64(unswept, oneIf(d.Cleanup.Unswept != ""))
				o.ObserveInt64(pinned, oneIf(d.Cleanup.Pinned != ""))
			}
		}
		return nil
	}, late, events, executions, processes, paused, retention, kept, unswept, pinned)
	return errors.Join(append(errs, err)...)
}

func oneIf(b bool) int64 {
	if b {
		return 1
	}
	return 0
}
