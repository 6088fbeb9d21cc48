package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/internal/base/retry"
)

const machines, workers = 4, 2

// load is jobs that come at random. Their durations have a long tail.
type load struct {
	name string
	// busy is the share of the workers that the jobs keep at work, and urgent the share of them that is.
	busy, urgent float64
}

var loads = []load{{"85 % busy", 0.85, 0}, {"150 % busy, the urgent fifth", 1.5, 0.2}}

type job struct {
	sent, takes time.Duration
	isUrgent    bool
}

func (l load) jobs() (jobs []job) {
	random := rand.New(rand.NewPCG(*seed, 0))
	gap := float64(*median) * math.Exp(0.5) / (l.busy * machines * workers)
	for now := time.Duration(0); now < *sending; now += time.Duration(random.ExpFloat64() * gap) {
		takes := time.Duration(float64(*median) * math.Exp(random.NormFloat64()))
		jobs = append(jobs, job{now, min(takes, 25**median), random.Float64() < l.urgent})
	}
	return jobs
}

// isJudged reports whether the wait of a job counts.
func (l load) isJudged(j job) bool { return j.isUrgent || l.urgent == 0 }

// ideal returns the waits if every free worker at once takes the oldest urgent job, or else the oldest.
func (l load) ideal(jobs []job) (waits []time.Duration) {
	line, free := slices.Clone(jobs), make([]time.Duration, machines*workers)
	for len(line) > 0 {
		slices.Sort(free)
		now := max(free[0], line[0].sent)
		at := max(0, slices.IndexFunc(line, func(j job) bool { return j.isUrgent && j.sent <= now }))
		if l.isJudged(line[at]) {
			waits = append(waits, now-line[at].sent)
		}
		free[0] = now + line[at].takes
		line = slices.Delete(line, at, at+1)
	}
	return waits
}

// measure returns the waits with a system.
func (l load) measure(ctx context.Context, engine, system string, jobs []job) (waits []time.Duration, err error) {
	d, err := deploy(ctx, engine, setup{System: system, Workers: workers, Conns: conns}, machines, 2*len(jobs))
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, d.close()) }()
	began, unbegun := time.Now(), make(map[int]bool)
	// A send does not wait for the one before it, or the sender would be a queue of its own.
	sends, sendsCtx := errgroup.WithContext(ctx)
	for i, j := range jobs {
		if !retry.Sleep(sendsCtx, time.Until(began.Add(j.sent))) {
			break
		}
		sends.Go(func() error {
			return d.sender.send(sendsCtx, task{Number: i, Takes: j.takes, Reports: l.isJudged(j)}, j.isUrgent)
		})
		if l.isJudged(j) {
			unbegun[i] = true
		}
	}
	if err := cmp.Or(sends.Wait(), ctx.Err()); err != nil {
		return nil, err
	}
	for len(unbegun) > 0 {
		s, err := d.nextStart(ctx)
		if err != nil {
			return nil, err
		}
		if !unbegun[s.Number] {
			return nil, fmt.Errorf("job %d has begun twice", s.Number)
		}
		delete(unbegun, s.Number)
		waits = append(waits, s.At.Sub(began)-jobs[s.Number].sent)
	}
	return waits, nil
}

// measureLines prints a table of all loads and systems.
func measureLines(ctx context.Context, engines []string) error {
	type row struct {
		load, system string
		waits        []time.Duration
		err          error
	}
	var rows []*row
	var running sync.WaitGroup
	defer running.Wait()
	for _, l := range loads {
		jobs := l.jobs()
		if !slices.ContainsFunc(jobs, l.isJudged) {
			return errors.New("-for is too short for an urgent job")
		}
		rows = append(rows, &row{load: l.name, system: "ideal queue", waits: l.ideal(jobs)})
		begin := func(engine, system string) {
			r := &row{load: l.name, system: system + " on " + engine}
			rows = append(rows, r)
			running.Go(func() { r.waits, r.err = l.measure(ctx, engine, system, jobs) })
		}
		for _, engine := range engines {
			begin(engine, "quorate")
			if engine == "postgres" {
				begin(engine, "river")
			}
		}
	}
	running.Wait()

	fmt.Printf("%d processes of %d workers; jobs of %v at the median, sent for %v; seed %d. Waits in seconds:\n\n", machines, workers, *median, *sending, *seed)
	fmt.Println("| load | system | jobs | p50 | p95 | longest |\n|---|---|--:|--:|--:|--:|")
	var errs []error
	for _, r := range rows {
		if r.err != nil {
			errs = append(errs, fmt.Errorf("%s, %s: %w", r.load, r.system, r.err))
			continue
		}
		fmt.Printf("| %s | %s | %d | %.2f | %.2f | %.2f |\n", r.load, r.system, len(r.waits), quantile(r.waits, 0.5), quantile(r.waits, 0.95), quantile(r.waits, 1))
	}
	return errors.Join(errs...)
}
