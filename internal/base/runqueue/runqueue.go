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

// Sample is the result of [Measure].
type Sample struct {
	// Length is the length of the queue at the end of the measurement.
	Length int
	// Lag is how long a goroutine waits for a core. It is zero unless the queue has stayed both long and slow, or a
	// pass was very slow. So it is always zero in fake time.
	Lag time.Duration
}

const (
	// slowPass is how long a pass through the queue must take to count as slow.
	slowPass = 50 * time.Millisecond
	// One pass proves little. A CPU quota can pause the process during it, and the runtime sometimes lets a goroutine
	// overtake the queue. So it takes this many slow or quick passes to decide.
	slowPasses, quickPasses = 2, 3
	// certainLag is the duration of a pass that is too slow to wait for another.
	certainLag = time.Second
)

// Measure passes through the run queue until it knows whether more than the tolerated number of goroutines keep the
// cores busy. In an idle process, that takes microseconds. It makes no pass if the queue's length is negligible, because
// the runtime may run dozens of new goroutines before one that has yielded.
func Measure(negligible, tolerated int) Sample {
	if length := Length(); length <= negligible {
		return Sample{Length: length}
	}
	for slow, quick := 0, 0; ; {
		began := time.Now()
		runtime.Gosched()
		lag, length := time.Since(began), Length()
		if lag >= slowPass {
			slow++
		} else {
			quick++
		}
		if lag >= certainLag {
			return Sample{Length: length, Lag: lag}
		}
		if length <= tolerated || quick == quickPasses {
			return Sample{Length: length}
		}
		if slow == slowPasses {
			return Sample{Length: length, Lag: lag}
		}
	}
}
