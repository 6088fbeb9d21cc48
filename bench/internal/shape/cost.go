package shape

import (
	"context"
	"time"

	"github.com/quorate/quorate/bench/internal/meter"
)

// The parts of a cost.
const (
	cpuTime    = iota // of this process and the database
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

// totalCost returns what this process and the database have used so far.
func (t *trial) totalCost() cost {
	own, server, c := meter.Read(), t.db.Server.CPU(), &t.counts
	return cost{
		cpuTime: float64((own.CPU + server).Microseconds()), serverTime: float64(server.Microseconds()), allocations: float64(own.Allocs),
		requests: float64(c.Requests.Load()), writes: float64(c.Writes.Load()), bytesWritten: float64(c.Bytes.Load()),
		rowsRead: float64(c.Rows.Load()), eventsRead: float64(c.Events.Load()),
	}
}

// span is the time and the cost of some work.
type span struct {
	took time.Duration
	cost cost
}

// measure runs work, and stops the clock when every event has taken effect.
func (t *trial) measure(ctx context.Context, work func() error) (span, error) {
	before, began := t.totalCost(), time.Now()
	if err := work(); err != nil {
		return span{}, err
	}
	if err := t.drain(ctx); err != nil {
		return span{}, err
	}
	s := span{time.Since(began), t.totalCost()}
	for i := range before {
		s.cost[i] -= before[i]
	}
	return s, nil
}

func millis(d time.Duration) float64 { return d.Seconds() * 1e3 }
