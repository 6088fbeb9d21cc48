// Package shape measures how the cost of a fleet grows: with processes, definitions, the size of
// states, children, steps and backlog. Each shape compares a few cases, on databases of its own.
package shape

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/bench/internal/database"
)

// Shape is one measurement.
type Shape struct {
	Name, About string
	run         func(ctx context.Context, m *measurement) error
}

// All lists the shapes.
var All = []*Shape{
	{"procs", "cost of an event at -rate, with 16 worker processes against 1", procs},
	{"idle-procs", "cost of a second of 16 idle processes, with 50 definitions against 1", idleProcs},
	{"crowd", "share of 80 processes that get work", repeated(crowd)},
	{"sleep", "throughput of 5,000 concurrent handlers that take -sleep, against the ideal", repeated(sleepers)},
	{"skew", "time for 32 jobs of 1 s on 8 processes with one handler each, against the ideal", once(skew)},
	{"state", "CPU of an event with states of 0.5 to 500 KB, against json.Unmarshal and Marshal", stateSizes},
	{"fanout", "cost of a child, among 10,000 against among 1,000", fanout},
	{"chain", "time for 20 steps that each send the next, against 20 bare commits", repeated(chain)},
	{"streams", "entries of 1,000 followed streams against plain events, and the delay of one against a commit", repeated(streams)},
	{"restart", "pickup latency while 4 processes are replaced and -long handlers take 30 s", repeated(restart)},
	{"floor", "cost of an event, against the least SQL that could store and apply it", once(floor)},
	{"context", "cost of an event with an empty middleware and a carried value, against without", once(carrying)},
	{"send-all", "cost of 2,000 sends in the application's transaction, against a plain bulk insert", once(sendAll)},
	{"event-memory", "peak memory of a worker that finds -waiting events and works for -duration", once(eventMemory)},
	{"flow-memory", "peak memory of a worker that starts -waiting sleeping workflows, and of the next in -duration", once(flowMemory)},
	{"flow-steps", "cost of a workflow's step, among 1,000 against among 100", flowSteps(0)},
	{"flow-waits", "flow-steps with a sleep of 2 ms after each step", flowSteps(2 * time.Millisecond)},
	{"shared-steps", "cost of a step of 1 KiB in runs of 5, with flow.WithSharedCommit against without", sharedSteps},
	{"unrecorded", "cost of an empty job that another process sends in bulk, with fleet.WithoutRecord against without", unrecorded},
	{"steady", "cost and size in each tenth of -duration: new jobs at -rate, with keys that expire, and a retention of -keep", once(steady)},
	{"retained", "steady without keys, and with two events for each execution", once(retained)},
	{"expired-keys", "latency of sends at -rate for -duration, while -waiting expired keys are removed, against none", expiredKeys},
}

// Options are the settings of a measurement.
type Options struct {
	Database database.Options
	Rounds   int
	// Scale multiplies the counts and times that are built into the shapes. It is 1 except in tests.
	Scale float64

	Rate     int           // procs: events a second, or 0 for no limit
	Sleep    time.Duration // sleep: how long a handler takes
	Long     int           // restart: how many handlers are slow
	Spread   time.Duration // fanout: time between the ends of two children
	Fresh    bool          // floor: every second event creates its execution
	Waiting  int           // event-memory, flow-memory: how many events or workflows
	Duration time.Duration // event-memory, flow-memory: how long a new worker is watched
	Keep     time.Duration // steady, retained: the retention
}

// Measure runs the shape. The program must call [Serve] when it starts.
func (s *Shape) Measure(ctx context.Context, o Options) (*Result, error) {
	m := &measurement{Options: o}
	if err := s.run(ctx, m); err != nil {
		return nil, fmt.Errorf("%s: %w", s.Name, err)
	}
	return &m.Result, nil
}

// measurement is a shape that is being measured.
type measurement struct {
	Options
	Result
}

func (m *measurement) scaled(n int) int { return max(2, int(float64(n)*m.Scale)) }

func (m *measurement) scaledTime(d time.Duration) time.Duration {
	return time.Duration(float64(d) * m.Scale)
}

// once makes a shape of a single trial.
func once(run func(context.Context, *trial) error) func(context.Context, *measurement) error {
	return func(ctx context.Context, m *measurement) error { return m.try(ctx, run) }
}

// repeated makes a shape of one trial in each round.
func repeated(run func(context.Context, *trial) error) func(context.Context, *measurement) error {
	return func(ctx context.Context, m *measurement) error {
		for range m.Rounds {
			if err := m.try(ctx, run); err != nil {
				return err
			}
		}
		return nil
	}
}

// interleave runs one trial of each case in each round.
func interleave[C any](ctx context.Context, m *measurement, cases []C, run func(context.Context, *trial, C) error) error {
	for range m.Rounds {
		for _, c := range cases {
			if err := m.try(ctx, func(ctx context.Context, t *trial) error { return run(ctx, t, c) }); err != nil {
				return err
			}
		}
	}
	return nil
}

// growth interleaves trials of several sizes, and compares the last size with the first.
func growth(ctx context.Context, m *measurement, sizes []int, run func(context.Context, *trial, int) error) error {
	if err := interleave(ctx, m, sizes, run); err != nil {
		return err
	}
	m.compare()
	return nil
}
