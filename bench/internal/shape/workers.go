package shape

import (
	"context"
	"errors"
	"os"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
)

// worker is a process that runs [Serve].
type worker struct {
	process *trouble.Process
	reports chan report
	killed  atomic.Bool
}

// startWorker returns when the process has opened its fleet. If it dies, the trial fails.
func (t *trial) startWorker(ctx context.Context, s setup) (w *worker, err error) {
	s.DB, w = t.db, &worker{reports: make(chan report, 1)}
	if w.process, err = trouble.Spawn(s, trouble.Progress{Writer: os.Stderr}, func(r report) { w.reports <- r }); err != nil {
		return nil, err
	}
	t.workers = append(t.workers, w)
	t.running.Go(func() {
		if <-w.process.Done(); !w.killed.Load() {
			t.fail(errors.New("a worker process has ended"))
		}
	})
	_, err = w.ask(ctx, askUsage)
	return w, err
}

// startWorkers starts n processes and gives them time to divide the work.
func (t *trial) startWorkers(ctx context.Context, n int, s setup) error {
	for range n {
		if _, err := t.startWorker(ctx, s); err != nil {
			return err
		}
	}
	return t.pause(ctx, time.Duration(min(n, 4))*time.Second)
}

func (t *trial) killWorkers() {
	for _, w := range t.workers {
		w.killed.Store(true)
		w.process.Kill()
	}
	t.workers = nil
}

func (w *worker) ask(ctx context.Context, request string) (report, error) {
	if err := w.process.Request(request); err != nil {
		return report{}, err
	}
	select {
	case r := <-w.reports:
		return r, nil
	case <-ctx.Done():
		return report{}, ctx.Err()
	}
}

func (t *trial) askAll(ctx context.Context, request string) (reports []report, err error) {
	reports = make([]report, len(t.workers))
	for i, w := range t.workers {
		if reports[i], err = w.ask(ctx, request); err != nil {
			return nil, err
		}
	}
	return reports, nil
}

// pickups waits until the workers have picked up n more jobs, and returns how long each waited.
func (t *trial) pickups(ctx context.Context, n int) (ms []float64, err error) {
	for ; ; retry.Sleep(ctx, 100*time.Millisecond) {
		reports, err := t.askAll(ctx, askPickups)
		for _, r := range reports {
			ms = append(ms, r.Pickups...)
		}
		if err != nil || len(ms) >= n {
			return ms, err
		}
	}
}

// feedWorkers measures [sendJobs] for the workers.
func (t *trial) feedWorkers(ctx context.Context, record recorder, n, executions, rate int) error {
	s, err := t.measure(ctx, func() error { return sendJobs(ctx, t.fleet, n, executions, rate) })
	if err != nil {
		return err
	}
	ms, err := t.pickups(ctx, n)
	if err != nil {
		return err
	}
	record.cost(s, n)
	record.pickups(ms)
	return nil
}
