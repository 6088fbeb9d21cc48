// Package runqueue observes the goroutines that wait for a core.
//
// Go has no priorities. A goroutine that computes keeps its core for 10 to 20 ms, and one that the network wakes goes to
// the end of the run queue. So behind 256 busy goroutines on one core, each database response is noticed seconds late.
package runqueue

import (
	"runtime"
	"runtime/metrics"
	"time"
)

// Length returns about how many goroutines wait for a core.
func Length() int {
	samples := []metrics.Sample{{Name: "/sched/goroutines/runnable:goroutines"}}
	metrics.Read(samples)
	return int(samples[0].Value.Uint64())
}

// CrowdedCore is how many busy goroutines for each core delay a response by about half a second.
const CrowdedCore = 25

// IsCrowded reports whether the run queue holds more than [CrowdedCore] goroutines for each core.
func IsCrowded() bool { return Length() > CrowdedCore*runtime.GOMAXPROCS(0) }

// Sample is the result of [Measure].
type Sample struct {
	// Runnable is about how many other goroutines had a core or waited for one at the end of the measurement.
	Runnable int
	// Lag is how long a goroutine waits for a core. It is always zero in fake time.
	Lag time.Duration
}

// The runtime sometimes lets a goroutine overtake the queue, so a pass that is quicker than slowPass is repeated.
const (
	slowPass  = 50 * time.Millisecond
	maxPasses = 3
)

// Measure times a pass through the run queue. In an idle process, that takes microseconds. It makes no pass if the
// queue's length is negligible, because the runtime may run dozens of new goroutines before one that has yielded.
func Measure(negligible int) Sample {
	var lag time.Duration
	length := Length()
	for pass := 0; pass < maxPasses && length > negligible && lag < slowPass; pass++ {
		began := time.Now()
		runtime.Gosched()
		lag = max(lag, time.Since(began))
		length = Length()
	}
	if length == 0 {
		return Sample{Lag: lag}
	}
	otherCores := runtime.GOMAXPROCS(0) - 1
	return Sample{Runnable: length + otherCores, Lag: lag}
}
