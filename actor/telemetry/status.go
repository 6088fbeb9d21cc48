package telemetry

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

// status is how the definitions stand, for the one process that reports that.
type status struct {
	latest atomic.Pointer[look]
}

type look struct {
	all []fleet.Status
	at  time.Time
}

// lookLife is for how long a look is reported. If the next ones fail, silence is better than an old "all is well".
const lookLife = 2 * time.Minute

// current returns the latest status of each definition, unless it is too old to report.
func (s *status) current() []fleet.Status {
	latest := s.latest.Load()
	if latest == nil || time.Since(latest.at) > lookLife {
		return nil
	}
	return latest.all
}

// databaseProblems reports whether the database of any of the observers has these problems.
func databaseProblems(siblings []*Observer) (isUnswept, isPinned bool) {
	for _, t := range siblings {
		if all := t.status.current(); len(all) > 0 {
			isUnswept = isUnswept || all[0].Cleanup.Unswept != ""
			isPinned = isPinned || all[0].Cleanup.Pinned != ""
		}
	}
	return isUnswept, isPinned
}

// storeQueues adds up the waiting rows in the databases of the observers. isKnown is false if one could not read them.
func storeQueues(siblings []*Observer) (waiting map[string]int, late time.Duration, isKnown bool) {
	waiting = make(map[string]int)
	for _, t := range siblings {
		all := t.status.current()
		if len(all) == 0 {
			continue
		}
		q := all[0].StoreQueues
		if q.Error != "" {
			return nil, 0, false
		}
		waiting["timers"] += q.OverdueTimers.N
		waiting["outbox"] += q.Outbox.N
		waiting["spawns"] += q.Spawns.N
		late = max(late, q.Late())
	}
	return waiting, late, len(waiting) > 0
}

func (s *status) create(m metric.Meter, siblings func() []*Observer) error {
	late, err := m.Float64ObservableGauge("quorate.late", metric.WithUnit("s"), metric.WithDescription("How long the oldest due event has waited."))
	errs := []error{err}
	gauge := func(name, unit, description string) metric.Int64ObservableGauge {
		g, err := m.Int64ObservableGauge(name, metric.WithUnit(unit), metric.WithDescription(description))
		errs = append(errs, err)
		return g
	}
	events := gauge("quorate.events", "{event}", "Events that wait, and steps that are retried, by state. 1000 stands for more too.")
	executions := gauge("quorate.executions", "{execution}", "Executions by state. 1000 stands for more too.")
	ended := gauge("quorate.executions.ended", "{execution}", "The latest 200 executions that ended within an hour, by state.")
	jobs := gauge("quorate.jobs", "{job}", "Jobs by state. 1000 stands for more too.")
	runs := gauge("quorate.step.runs", "{execution}", "Runs whose step is retrying or hung. Each error is counted to 1000.")
	failing, err := m.Float64ObservableGauge("quorate.step.failing", metric.WithUnit("s"), metric.WithDescription("For how long the first of these runs has been at the step."))
	errs = append(errs, err)
	forWorker, err := m.Float64ObservableGauge("quorate.wait.worker", metric.WithUnit("s"), metric.WithDescription("The longest wait that no limit and no handler of the same id explains."))
	errs = append(errs, err)
	heldBack, err := m.Float64ObservableGauge("quorate.wait.held", metric.WithUnit("s"), metric.WithDescription("The longest wait at a limit, or behind a handler of the same id."))
	errs = append(errs, err)
	stranded := gauge("quorate.stranded.runs", "{execution}", "Runs that wait for other code.")
	processes := gauge("quorate.processes", "{process}", "Processes that run the definition.")
	paused := gauge("quorate.paused", "", "1 if the definition is paused, otherwise 0.")
	retention, err := m.Float64ObservableGauge("quorate.retention.late", metric.WithUnit("s"), metric.WithDescription("For how long the oldest finished execution should have been gone."))
	errs = append(errs, err)
	kept := gauge("quorate.executions.kept", "{execution}", "Executions that finished over a day ago, and that no retention removes. 1000 stands for more too.")
	unswept := gauge("quorate.database.unswept", "", "1 if expired keys or replies are not removed in time, otherwise 0.")
	pinned := gauge("quorate.database.pinned", "", "1 if an old snapshot or a long reader keeps the database from reusing space, otherwise 0.")
	storeWaiting := gauge("quorate.store.waiting", "{row}", "Overdue timers, outbox entries and spawns that wait for the application. 1000 stands for more too.")
	storeLate, err := m.Float64ObservableGauge("quorate.store.late", metric.WithUnit("s"), metric.WithDescription("For how long the oldest of the store's own timers has been overdue."))
	errs = append(errs, err)
	errs = append(errs, s.createQueueGauges(m, siblings))
	_, err = m.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		all := s.current()
		if waiting, late, isKnown := storeQueues(siblings()); isKnown && len(all) > 0 {
			o.ObserveFloat64(storeLate, late.Seconds())
			for table, n := range waiting {
				o.ObserveInt64(storeWaiting, int64(n), metric.WithAttributes(attribute.String("quorate.table", table)))
			}
		}
		for i := range all {
			d := &all[i]
			o.ObserveFloat64(late, d.Late().Seconds(), of(d.DefinitionID))
			o.ObserveFloat64(forWorker, d.Waits.ForWorker.Seconds(), of(d.DefinitionID))
			o.ObserveFloat64(heldBack, d.Waits.HeldBack.Seconds(), of(d.DefinitionID))
			for _, c := range []struct {
				of    metric.Int64Observable
				state string
				n     store.Count
			}{
				{events, "due", d.Due}, {events, "retrying", d.Retrying}, {events, "delayed", d.Delayed}, {events, "parked", d.Parked},
				{executions, "running", d.Running}, {executions, "suspended", d.Suspended}, {executions, "failed", d.Failed},
				{ended, "done", store.Count{N: d.EndedLately - d.FailedLately}}, {ended, "failed", store.Count{N: d.FailedLately}},
			} {
				o.ObserveInt64(c.of, int64(c.n.N), of(d.DefinitionID, attribute.String("quorate.state", c.state)))
			}
			for state, count := range jobsByState(d.Jobs) {
				o.ObserveInt64(jobs, int64(count.N), of(d.DefinitionID, attribute.String("quorate.state", string(state))))
			}
			for key, g := range stepGauges(d) {
				step := of(d.DefinitionID, text("quorate.step", key.step), attribute.String("quorate.state", key.state))
				o.ObserveInt64(runs, int64(g.runs), step)
				o.ObserveFloat64(failing, g.longest.Seconds(), step)
			}
			o.ObserveInt64(stranded, int64(d.Stranded.Runs.N), of(d.DefinitionID))
			o.ObserveInt64(processes, int64(d.Processes), of(d.DefinitionID))
			o.ObserveInt64(paused, oneIf(d.Paused), of(d.DefinitionID))
			if d.Cleanup.Error != "" {
				continue
			}
			o.ObserveFloat64(retention, d.Cleanup.RetentionLate.Seconds(), of(d.DefinitionID))
			o.ObserveInt64(kept, int64(d.Cleanup.Kept.N), of(d.DefinitionID))
			if i == 0 {
				isUnswept, isPinned := databaseProblems(siblings())
				o.ObserveInt64(unswept, oneIf(isUnswept))
				o.ObserveInt64(pinned, oneIf(isPinned))
			}
		}
		return nil
	}, late, forWorker, heldBack, events, executions, ended, jobs, runs, failing, stranded, processes, paused, retention, kept, unswept, pinned, storeWaiting, storeLate)
	return errors.Join(append(errs, err)...)
}

func oneIf(b bool) int64 {
	if b {
		return 1
	}
	return 0
}
