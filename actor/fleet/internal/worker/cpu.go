package worker

import (
	"context"
	"runtime"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/base/runqueue"
)

// measureCPU tells the scheduler how long goroutines wait for a core.
func (w *worker) measureCPU(negligible int) {
	sample := runqueue.Measure(negligible)
	var becameShort bool
	w.withCore(func(c *sched.Core) { becameShort = c.RunQueueMeasured(sample.Runnable, sample.Lag) })
	if becameShort {
		w.process.Log.Warn("fleet: the process is short of CPU, so it runs fewer jobs at once; set WithConcurrency for jobs that compute",
			"lag", sample.Lag, "runnable", sample.Runnable, "cores", runtime.GOMAXPROCS(0))
	}
}

// Fork waits until the scheduler has room for a further goroutine of the task.
func (t *task) Fork(ctx context.Context) (join func(), ok bool) {
	b := &sched.Branch{Admitted: make(chan struct{})}
	join = func() { t.w.withCore(func(c *sched.Core) { c.Join(b) }) }
	var waits bool
	t.w.withCore(func(c *sched.Core) { waits = c.Fork(t.invoker.Scheduled, b) })
	if !waits {
		return join, true
	}
	select {
	case <-b.Admitted:
		if ctx.Err() == nil && t.Owned() {
			return join, true
		}
	case <-ctx.Done():
	case <-t.w.env.Stopping.Done():
	}
	join()
	return nil, false
}
