// Package shape measures what a fleet costs beside the least SQL, and whether that cost grows with time. Each shape
// compares a few cases, on databases of its own.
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
	{"floor", "cost of an event, against the least SQL that could store and apply it", once(floor)},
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

	Rate     int           // events a second, or 0 for no limit
	Fresh    bool          // floor: every second event creates its execution
	Waiting  int           // expired-keys: how many keys
	Duration time.Duration // how long events are sent
	Keep     time.Duration // steady, retained: the retention
}

// Measure runs the shape.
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
