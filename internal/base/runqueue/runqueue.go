// Package runqueue observes the goroutines that wait for a core.
//
// Go has no priorities. A goroutine that computes keeps its core for 10 to 20 ms, and one that the network wakes goes to
// the end of the run queue. So behind 256 busy goroutines on one core, each database response is noticed seconds late.
package runqueue

import "runtime/metrics"

// Length returns about how many goroutines wait for a core.
func Length() int {
	samples := []metrics.Sample{{Name: "/sched/goroutines/runnable:goroutines"}}
	metrics.Read(samples)
	return int(samples[0].Value.Uint64())
}
