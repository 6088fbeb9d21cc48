package main

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"
)

const (
	heavyRate   = "jobs/s"
	heavyCPU    = "CPU µs"
	heavyMemory = "peak MB"

	heavyPayload = 20_000 // bytes
	heavyWork    = 5 * time.Millisecond
)

var heavyLoad = &load{
	name: "heavy",
	about: "A new worker process drains a backlog of jobs that each have a payload of 20 kB and use 5 ms of CPU time. The time\n" +
		"runs from its launch until all jobs are stored as done. Peak MB is the largest resident size of that process.",
	columns: []string{heavyRate, heavyCPU, heavyMemory}, rate: heavyRate, others: []string{heavyMemory},
}

// heavyJobs is the contest for [heavyLoad].
type heavyJobs struct{ jobs }

func heavyJobsOf(system jobSystem) heavyJobs { return heavyJobs{jobs{bulk: 4000, system: system}} }

func (heavyJobs) load() *load { return heavyLoad }

func (c heavyJobs) String() string {
	return fmt.Sprintf("a backlog of %d jobs; %s", c.bulk, c.system.jobSettings())
}

func (c heavyJobs) measure(ctx context.Context, j job) (_ figures, err error) {
	r := &jobRun{job: j}
	if r.queue, err = c.system.openJobs(ctx, j.DB, nil); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, r.workers.end(), r.queue.close(ctx)) }()
	if err := r.enqueueHeavy(ctx, j.scaled(c.bulk)); err != nil {
		return nil, err
	}
	before, began := j.cpu(), time.Now()
	if err := r.workers.add(ctx, j); err != nil {
		return nil, err
	}
	if err := r.settle(ctx); err != nil {
		return nil, err
	}
	result := figures{
		heavyRate: float64(r.sent) / time.Since(began).Seconds(),
		heavyCPU:  (j.cpu() + r.workers.cpu() - before) / float64(r.sent),
	}
	if err := r.workers.ask(ctx, askMemory); err != nil {
		return nil, err
	}
	result[heavyMemory] = float64(r.workers[0].PeakMemory) / 1e6
	return result, r.queue.verify(ctx, nil)
}

// enqueueHeavy stores a backlog of n jobs. Their payloads are random, so that the database cannot compress them.
func (r *jobRun) enqueueHeavy(ctx context.Context, n int) error {
	random := rand.NewChaCha8([32]byte{})
	noise := make([]byte, base64.StdEncoding.DecodedLen(heavyPayload))
	for r.sent < n {
		batch := r.next(min(100, n-r.sent))
		for i := range batch {
			_, _ = random.Read(noise) // never fails
			batch[i].Payload = base64.StdEncoding.EncodeToString(noise)
			batch[i].Work = heavyWork
		}
		if err := r.queue.enqueue(ctx, batch); err != nil {
			return err
		}
	}
	return r.job.DB.Analyze(ctx)
}

// compute keeps a core busy for d. A long gap between two readings of the clock means that the goroutine was not
// running, so it counts only up to a limit. Otherwise a system would do less work by running more jobs at once.
func compute(d time.Duration) {
	const longestStep = 50 * time.Microsecond
	for last := time.Now(); d > 0; {
		now := time.Now()
		d -= min(now.Sub(last), longestStep)
		last = now
	}
}
