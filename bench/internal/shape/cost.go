package shape

import (
	"context"
	"time"

	"github.com/quorate/quorate/bench/internal/meter"
)

// The parts of a cost.
const (
	cpuTime    = iota // of senders, workers and the database
	serverTime        // the database's part of it
	requests
	writes
	rowsRead
	eventsRead
	bytesWritten
	allocations
	costParts
)

var costNames = [costParts]string{"cpu_us", "server_cpu_us", "requests", "writes", "rows_read", "events_read", "bytes_written", "allocs"}

type cost [costParts]float64

// ownCost returns what this process has used so far.
func ownCost(c *meter.Counts) cost {
	u := meter.Read()
	return cost{
		cpuTime: float64(u.CPU.Microseconds()), allocations: float64(u.Allocs),
		requests: float64(c.Requests.Load()), writes: float64(c.Writes.Load()), bytesWritten: float64(c.Bytes.Load()),
		rowsRead: float64(c.Rows.Load()), eventsRead: float64(c.Events.Load()),
	}
}

// totalCost returns what this process, the workers and the database have used so far.
func (t *trial) totalCost(ctx context.Context) (cost, error) {
	total := ownCost(&t.counts)
	reports, err := t.askAll(ctx, askUsage)
	for _, r := range reports {
		for i := range total {
			total[i] += r.Cost[i]
		}
	}
	total[serverTime] = float64(t.db.Server.CPU().Microseconds())
	total[cpuTime] += total[serverTime]
	return total, err
}

// span is the time and the cost of some work.
type span struct {
	took time.Duration
	cost cost
}

// measure runs work, and stops the clock when every event has taken effect.
func (t *trial) measure(ctx context.Context, work func() error) (span, error) {
	return t.measureAlone(ctx, func() error {
		if err := work(); err != nil {
			return err
		}
		return t.drain(ctx)
	})
}

// measureAlone is measure for work whose events nobody handles.
func (t *trial) measureAlone(ctx context.Context, work func() error) (span, error) {
	before, err := t.totalCost(ctx)
	if err != nil {
		return span{}, err
	}
	began := time.Now()
	if err := work(); err != nil {
		return span{}, err
	}
	s := span{took: time.Since(began)}
	s.cost, err = t.totalCost(ctx)
	for i := range before {
		s.cost[i] -= before[i]
	}
	return s, err
}

func millis(d time.Duration) float64 { return d.Seconds() * 1e3 }
