package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/internal/base/retry"
)

const (
	bulkRate   = "bulk/s"
	bulkCPU    = "bulk CPU µs"
	singlyRate = "singly/s"
	singlyCPU  = "singly CPU µs"
)

var jobColumns = []string{bulkRate, bulkCPU, singlyRate, singlyCPU, pickupP50}

var jobLoad = &load{
	name: "jobs",
	about: "One process sends empty, independent jobs while another works. Bulk is 4 callers with 500 jobs at a time, singly is\n" +
		"64 callers with one. A phase ends when all are stored as done. Pickup is from enqueue to handler at 200/s.",
	columns: jobColumns, rate: bulkRate, others: []string{singlyRate, pickupP50},
}

var fourWorkersLoad = &load{
	name: "jobs-x4", about: "The load jobs, with four processes that work.",
	columns: jobColumns, rate: bulkRate, others: []string{singlyRate, pickupP50},
}

// jobs is the contest for [jobLoad] and [fourWorkersLoad]. A job is an [event] without an entity.
type jobs struct {
	workers      int // processes
	bulk, singly int // jobs in these phases
	system       jobSystem
}

type jobSystem interface {
	// openJobs returns a queue whose jobs pass an empty state to the handler, and whose verify checks all of them.
	openJobs(context.Context, *database.Database, *handler) (queue, error)
	jobSettings() string
}

func (c jobs) load() *load {
	if c.workers == 4 {
		return fourWorkersLoad
	}
	return jobLoad
}

func (c jobs) String() string {
	return fmt.Sprintf("%d jobs in bulk, %d singly; %s", c.bulk, c.singly, c.system.jobSettings())
}

const warmupJobs, warmupTries, pacedJobs = 1000, 25, 200

// most returns how many jobs a round has at most.
func (c jobs) most(j job) int {
	return warmupTries*min(warmupJobs, j.scaled(warmupJobs)) + j.scaled(c.bulk) + j.scaled(c.singly) + j.scaled(max(pacedJobs, tailJobs))
}

// jobRun is one round of the contest.
type jobRun struct {
	job     job
	queue   queue
	workers workers
	sent    int
}

func (c jobs) measure(ctx context.Context, j job) (figures, error) {
	return c.withWorkers(ctx, j, func(r *jobRun) (_ figures, err error) {
		result := make(figures)
		if result[bulkRate], result[bulkCPU], err = r.phase(ctx, j.scaled(c.bulk), 4, 500); err != nil {
			return nil, err
		}
		if result[singlyRate], result[singlyCPU], err = r.phase(ctx, j.scaled(c.singly), 64, 1); err != nil {
			return nil, err
		}
		ms, err := r.pickup(ctx, j.scaled(pacedJobs))
		if err != nil {
			return nil, err
		}
		result[pickupP50] = meter.Quantile(ms, 0.5)
		return result, nil
	})
}

// withWorkers starts the workers and warms them up, runs the phases, and checks that all jobs are stored as done.
func (c jobs) withWorkers(ctx context.Context, j job, phases func(*jobRun) (figures, error)) (_ figures, err error) {
	r := &jobRun{job: j}
	if r.queue, err = c.system.openJobs(ctx, j.DB, nil); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, r.workers.end(), r.queue.close(ctx)) }()
	for range c.workers {
		if err := r.workers.add(ctx, j); err != nil {
			return nil, err
		}
	}
	if err := r.warmUp(ctx); err != nil {
		return nil, fmt.Errorf("warming up: %w", err)
	}
	result, err := phases(r)
	if err != nil {
		return nil, err
	}
	return result, r.queue.verify(ctx, nil)
}

// warmUp sends jobs until each worker gets a part of them: a fleet takes seconds to divide its work.
func (r *jobRun) warmUp(ctx context.Context) error {
	n := min(warmupJobs, r.job.scaled(warmupJobs))
	for try := range min(warmupTries, r.job.scaled(10*warmupTries)) {
		before := slices.Clone(r.workers)
		if _, _, err := r.phase(ctx, n, 4, 50); err != nil {
			return err
		}
		even := try > 0
		for i, w := range r.workers {
			even = even && w.Ran-before[i].Ran >= n/len(r.workers)/2
		}
		if even {
			break
		}
		retry.Sleep(ctx, time.Duration(min(1, r.job.Scale)*float64(200*time.Millisecond)))
	}
	return r.job.DB.Analyze(ctx)
}

// phase returns the jobs in a second, and the microseconds of CPU time for each.
func (r *jobRun) phase(ctx context.Context, n, callers, batch int) (rate, cpu float64, err error) {
	if err := r.workers.ask(ctx, askUsage); err != nil {
		return 0, 0, err
	}
	all, before, began := r.next(n), r.job.cpu()+r.workers.cpu(), time.Now()
	err = inParallel(ctx, callers, (n+batch-1)/batch, func(ctx context.Context, i int) error {
		return r.queue.enqueue(ctx, all[i*batch:min(n, (i+1)*batch)])
	})
	if err == nil {
		err = r.settle(ctx)
	}
	return float64(n) / time.Since(began).Seconds(), (r.job.cpu() + r.workers.cpu() - before) / float64(n), err
}

func (r *jobRun) next(n int) []event {
	batch := make([]event, n)
	for i := range batch {
		batch[i].N = r.sent + i
	}
	r.sent += n
	return batch
}

// settle waits until all jobs are durably done. It leaves the database alone while handlers run.
func (r *jobRun) settle(ctx context.Context) error {
	for ; ; time.Sleep(pollInterval) {
		if err := r.workers.ask(ctx, askUsage); err != nil {
			return err
		}
		if r.workers.ran() < r.sent {
			continue
		}
		if busy, err := r.queue.busy(ctx); err != nil || !busy {
			return errors.Join(err, r.workers.ask(ctx, askUsage))
		}
	}
}

// pickup returns how many milliseconds each of n jobs has waited. It checks that every job of the round has run.
func (r *jobRun) pickup(ctx context.Context, n int) ([]float64, error) {
	paced := r.next(n)
	sent, err := enqueuePaced(ctx, r.queue, paced)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(r.settle(ctx), r.workers.ask(ctx, askPickups)); err != nil {
		return nil, err
	}
	picked, err := r.workers.pickups(r.sent)
	if err != nil {
		return nil, err
	}
	ms := make([]float64, n)
	for i, e := range paced {
		ms[i] = picked[e.N].Sub(sent[i]).Seconds() * 1e3
	}
	return ms, nil
}
