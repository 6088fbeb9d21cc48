package worker

import (
	"runtime"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/base/runqueue"
)

// measureCPU tells the scheduler how long goroutines wait for a core.
func (w *worker) measureCPU(tolerated int) {
	sample := runqueue.Measure(tolerated)
	var becameShort bool
	w.input(func(c *sched.Core) { becameShort = c.Measured(sample.Length, sample.Lag) })
	if becameShort {
		w.process.Log.Warn("fleet: the process is short of CPU, so it runs fewer jobs at once; set WithConcurrency for jobs that compute",
			"lag", sample.Lag, "runnable", sample.Length, "cores", runtime.GOMAXPROCS(0))
	}
}
