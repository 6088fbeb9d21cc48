package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// metrics serves what [fleet.Fleet.Status] tells as Prometheus reads it. The names are those that
// package actor/telemetry has for the same figures.
type metrics struct {
	look func(context.Context) ([]fleet.Status, int64, error)
	// The other functions may be nil.
	lookAtQueues func(context.Context, []fleet.Status) (fleet.StoreQueues, error)
	lookAtDemand func(context.Context) (map[string]int64, error)
	countJobs    func(context.Context) (counted, error)

	mu     sync.Mutex
	next   time.Time // no look before
	all    []fleet.Status
	events int64 // that were ever accepted
	err    error

	demand    map[string]int64
	demandErr error
	jobs      counted
	jobsErr   error
	queues    fleet.StoreQueues
}

// metricsInterval is for how long a look at the database serves all who ask.
const metricsInterval = 5 * time.Second

func newMetrics(f *fleet.Fleet) *metrics {
	m := &metrics{look: func(ctx context.Context) ([]fleet.Status, int64, error) {
		all, err := f.Status(ctx)
		n, err2 := tables.Inbox{Store: f.Store().Sync()}.Accepted(ctx)
		return all, n, errors.Join(err, err2)
	}}
	m.lookAtDemand = func(ctx context.Context) (map[string]int64, error) { return tables.Demand(ctx, f.Store().Sync()) }
	m.lookAtQueues = hidden.Of(f).StoreQueues
	var exact joblist.ExactCounts
	m.countJobs = func(ctx context.Context) (counted, error) { return countJobs(ctx, f, &exact) }
	return m
}

func (m *metrics) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	text := m.recent(r)
	w.Header().Set("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
	_, _ = w.Write(text) // without the lock: somebody may read slowly
}

func (m *metrics) recent(r *http.Request) []byte {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !time.Now().Before(m.next) {
		// The result is for others too, so it does not depend on who asked first.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), 2*metricsInterval)
		defer cancel()
		m.all, m.events, m.err = m.look(ctx)
		if m.err == nil && m.lookAtQueues != nil {
			m.queues, m.err = m.lookAtQueues(ctx, m.all)
		}
		if m.err == nil && m.lookAtDemand != nil {
			m.demand, m.demandErr = m.lookAtDemand(ctx)
		}
		if m.err == nil && m.countJobs != nil {
			m.jobs, m.jobsErr = m.countJobs(ctx)
		}
		m.next = time.Now().Add(metricsInterval)
	}
	return m.text()
}

func (m *metrics) text() []byte {
	var out bytes.Buffer
	head := func(name, kind, help string) {
		fmt.Fprintf(&out, "# HELP %s %s\n# TYPE %[1]s %[3]s\n", name, help, kind)
	}
	head("quorate_up", "gauge", "1 if the database answers, otherwise 0, and nothing else is there.")
	if m.err != nil {
		out.WriteString("quorate_up 0\n")
		return out.Bytes()
	}
	out.WriteString("quorate_up 1\n")
	head("quorate_events_sent_total", "counter", "Events that were ever accepted, timers and messages among them.")
	fmt.Fprintf(&out, "quorate_events_sent_total %d\n", m.events)

	gauge := func(name, help string, of func(s *fleet.Status) float64) {
		head(name, "gauge", help)
		for i := range m.all {
			fmt.Fprintf(&out, "%s{quorate_definition=\"%s\"} %v\n", name, label(m.all[i].DefinitionID), of(&m.all[i]))
		}
	}
	counts := func(name, help string, states []string, of func(s *fleet.Status) []store.Count) {
		head(name, "gauge", help+" by state. 1000 stands for more too.")
		for i := range m.all {
			for k, n := range of(&m.all[i]) {
				fmt.Fprintf(&out, "%s{quorate_definition=\"%s\",quorate_state=\"%s\"} %d\n", name, label(m.all[i].DefinitionID), states[k], n.N)
			}
		}
	}
	gauge("quorate_late_seconds", "How long the oldest due event has waited.", func(s *fleet.Status) float64 { return s.Late().Seconds() })
	gauge("quorate_wait_worker_seconds", "The longest wait that no limit and no handler of the same id explains.", func(s *fleet.Status) float64 { return s.Waits.ForWorker.Seconds() })
	gauge("quorate_wait_held_seconds", "The longest wait at a limit, or behind a handler of the same id.", func(s *fleet.Status) float64 { return s.Waits.HeldBack.Seconds() })
	counts("quorate_events", "Events that wait, and steps that are retried,", []string{"due", "retrying", "delayed", "parked"}, func(s *fleet.Status) []store.Count {
		return []store.Count{s.Due, s.Retrying, s.Delayed, s.Parked}
	})
	counts("quorate_executions", "Executions", []string{"running", "suspended", "failed"}, func(s *fleet.Status) []store.Count {
		return []store.Count{s.Running, s.Suspended, s.Failed}
	})
	counts("quorate_executions_ended", "The latest 200 executions that ended within an hour,", []string{"done", "failed"}, func(s *fleet.Status) []store.Count {
		return []store.Count{{N: s.EndedLately - s.FailedLately}, {N: s.FailedLately}}
	})
	head("quorate_jobs", "gauge", "Jobs by state. 1000 stands for more too.")
	for i := range m.all {
		for _, c := range oncall.JobCounts(&m.all[i]) {
			fmt.Fprintf(&out, "quorate_jobs{quorate_definition=\"%s\",quorate_state=\"%s\"} %d\n", label(m.all[i].DefinitionID), c.State, c.N)
		}
	}
	steps := func(name, help string, of func(oncall.StepGauge) float64) {
		head(name, "gauge", help)
		for i := range m.all {
			for _, g := range oncall.StepGauges(&m.all[i]) {
				fmt.Fprintf(&out, "%s{quorate_definition=\"%s\",quorate_step=\"%s\",quorate_state=\"%s\"} %v\n", name, label(m.all[i].DefinitionID), label(g.Step), g.State, of(g))
			}
		}
	}
	steps("quorate_step_runs", "Runs whose step is retrying or hung. Each error is counted to 1000.", func(g oncall.StepGauge) float64 { return float64(g.Runs) })
	steps("quorate_step_failing_seconds", "For how long the first of these runs has been at the step.", func(g oncall.StepGauge) float64 { return g.Longest.Seconds() })
	m.writeExactCounts(&out)
	m.writeDemand(&out)
	if m.lookAtQueues != nil {
		writeStoreQueues(&out, m.queues)
	}
	gauge("quorate_stranded_runs", "Runs that wait for other code.", func(s *fleet.Status) float64 { return float64(s.Stranded.Runs.N) })
	gauge("quorate_processes", "Processes that run the definition.", func(s *fleet.Status) float64 { return float64(s.Processes) })
	gauge("quorate_paused", "1 if the definition is paused, otherwise 0.", func(s *fleet.Status) float64 { return oneIf(s.Paused) })
	if len(m.all) == 0 || m.all[0].Cleanup.Error != "" {
		return out.Bytes()
	}
	gauge("quorate_retention_late_seconds", "For how long the oldest finished execution should have been gone.", func(s *fleet.Status) float64 { return s.Cleanup.RetentionLate.Seconds() })
	gauge("quorate_executions_kept", "Executions that finished over a day ago, and that no retention removes. 1000 stands for more too.", func(s *fleet.Status) float64 { return float64(s.Cleanup.Kept.N) })
	head("quorate_database_unswept", "gauge", "1 if expired keys or replies are not removed in time, otherwise 0.")
	fmt.Fprintln(&out, "quorate_database_unswept", oneIf(m.all[0].Cleanup.Unswept != ""))
	head("quorate_database_pinned", "gauge", "1 if an old snapshot or a long reader keeps the database from reusing space, otherwise 0.")
	fmt.Fprintln(&out, "quorate_database_pinned", oneIf(m.all[0].Cleanup.Pinned != ""))
	return out.Bytes()
}

func oneIf(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

// label returns a text as the value of a label.
func label(text string) string {
	return strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`).Replace(strings.ToValidUTF8(text, "\uFFFD"))
}
