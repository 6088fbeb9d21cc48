package worker

import (
	"context"
	"runtime"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/base/runqueue"
)

// measureCPU measures Go's run queue, which shows how long goroutines wait for a CPU, and reports the result to the
// scheduler. It logs a warning if the scheduler finds that a shortage of CPU has begun. The waiting time is measured
// only if the queue holds more goroutines than negligibleLength.
func (w *worker) measureCPU(negligibleLength int) {
	sample := runqueue.Measure(negligibleLength)
	var becameShort bool
	w.withCore(func(c *sched.Core) { becameShort = c.RunQueueMeasured(sample.Runnable, sample.Lag) })
	if becameShort {
		w.process.Log.Warn("fleet: the process is short of CPU, so it runs fewer jobs at once; set WithConcurrency for jobs that compute",
			"lag", sample.Lag, "runnable", sample.Runnable, "cores", runtime.GOMAXPROCS(0))
	}
}

// Fork waits until the process has enough CPU for the task to run another goroutine. The caller must call join when
// that goroutine's code has returned. Fork returns false if, while it waits, ctx ends, the worker stops or the task
// loses its right to run.
func (t *task) Fork(ctx context.Context) (join func(), ok bool) {
	branch := &sched.Branch{Admitted: make(chan struct{})}
	join = func() { t.w.withCore(func(c *sched.Core) { c.Join(branch) }) }
	var mustWait bool
	t.w.withCore(func(c *sched.Core) { mustWait = c.Fork(t.invoker.Scheduled, branch) })
	if !mustWait {
		return join, true
	}
	select {
	case <-branch.Admitted:
		if ctx.Err() == nil && t.MayStart() { // ctx or a lease may have ended during the wait
			return join, true
		}
	case <-ctx.Done():
	case <-t.w.env.Stopping.Done():
	}
	join() // the goroutine will not run, so the scheduler must forget the branch
	return nil, false
}
