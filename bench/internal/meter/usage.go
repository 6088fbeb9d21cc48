// Package meter reads what a benchmark uses: CPU time, memory and requests to the database.
package meter

import (
	"runtime/metrics"
	"time"
)

// Usage is what this process has used so far, or between two readings.
type Usage struct {
	Time   time.Duration
	CPU    time.Duration // user and system; zero on systems other than Unix
	Allocs uint64
}

var started = time.Now()

// Read returns what this process has used so far.
func Read() Usage {
	return Usage{time.Since(started), processCPU(), runtimeMetric("/gc/heap/allocs:objects")}
}

// Since returns what was used after an earlier reading.
func (u Usage) Since(old Usage) Usage {
	return Usage{u.Time - old.Time, u.CPU - old.CPU, u.Allocs - old.Allocs}
}

func runtimeMetric(name string) uint64 {
	sample := []metrics.Sample{{Name: name}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}
