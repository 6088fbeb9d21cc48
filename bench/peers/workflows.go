package main

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
)

const (
	stepRate  = "steps/s"
	stepCPU   = "CPU µs/step"
	singleP50 = "single p50 ms"
	singleP99 = "single p99 ms"
)

var workflowLoad = &load{
	name: "workflows",
	about: "A workflow has 5 steps in sequence, and each result is durable before the next step begins. Each caller starts a\n" +
		"workflow and waits for its result. Single is that time with one caller.",
	columns: []string{stepRate, stepCPU, singleP50, singleP99}, rate: stepRate, others: []string{singleP50},
	caveats: []string{"Quorate's rate needs many workflows at once, whose steps share transactions. The row quorate-16 has only 16."},
}

var stepNames = []string{"reserve", "charge", "pack", "ship", "notify"}

// stepFunc is the work of a step. It gets the N of the step before, or the workflow's input.
type stepFunc func(int) output

// output is the result of a step.
type output struct {
	N    int    `json:"n"`
	Text string `json:"text,omitempty"`
}

// runner is a system that runs workflows.
type runner interface {
	// run starts a workflow and waits for its result.
	run(ctx context.Context, id string, input int) (int, error)
	// storedSteps reads from the database how many steps a workflow has recorded.
	storedSteps(ctx context.Context, id string) (int, error)
	close(ctx context.Context) error
}

type workflowSystem interface {
	openRunner(context.Context, *database.Database, stepFunc) (runner, error)
	runnerSettings() string
}

// workflows is the contest for [workflowLoad].
type workflows struct {
	runs, callers int
	system        workflowSystem
}

func (workflows) load() *load { return workflowLoad }

func (c workflows) String() string {
	return fmt.Sprintf("%d workflows by %d callers; %s", c.runs, c.callers, c.system.runnerSettings())
}

func (c workflows) measure(ctx context.Context, j job) (_ figures, err error) {
	var calls atomic.Int64
	r, err := c.system.openRunner(ctx, j.DB, func(n int) output { calls.Add(1); return output{N: n + 1} })
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, r.close(ctx)) }()
	warmup := group{0, j.scaled(c.runs / 4)}
	many := warmup.next(j.scaled(c.runs))
	single := many.next(j.scaled(150))

	if _, err := runWorkflows(ctx, r, warmup, c.callers); err != nil {
		return nil, fmt.Errorf("warming up: %w", err)
	}
	if err := j.DB.Analyze(ctx); err != nil {
		return nil, err
	}
	cpu, began := j.cpu(), time.Now()
	if _, err := runWorkflows(ctx, r, many, c.callers); err != nil {
		return nil, err
	}
	steps := float64(many.size() * len(stepNames))
	result := figures{stepRate: steps / time.Since(began).Seconds(), stepCPU: (j.cpu() - cpu) / steps}
	ms, err := runWorkflows(ctx, r, single, 1)
	if err != nil {
		return nil, err
	}
	result[singleP50], result[singleP99] = meter.Quantile(ms, 0.5), meter.Quantile(ms, 0.99)
	return result, verifySteps(ctx, r, single.to, int(calls.Load()))
}

// runWorkflows checks each result, and returns how many milliseconds each took.
func runWorkflows(ctx context.Context, r runner, g group, callers int) ([]float64, error) {
	ms := make([]float64, g.size())
	return ms, inParallel(ctx, callers, g.size(), func(ctx context.Context, i int) error {
		began := time.Now()
		err := runWorkflow(ctx, r, g.from+i)
		ms[i] = time.Since(began).Seconds() * 1e3
		return err
	})
}

func runWorkflow(ctx context.Context, r runner, n int) error {
	got, err := r.run(ctx, scatter(n), n)
	if want := n + len(stepNames); err == nil && got != want {
		err = fmt.Errorf("verifying: a workflow returned %d, not %d", got, want)
	}
	return err
}

func verifySteps(ctx context.Context, r runner, runs, calls int) error {
	if calls != runs*len(stepNames) {
		return fmt.Errorf("verifying: %d steps ran in %d workflows", calls, runs)
	}
	ids := sample(runs)
	return inParallel(ctx, checkers, len(ids), func(ctx context.Context, i int) error {
		n, err := r.storedSteps(ctx, ids[i])
		if err != nil {
			return err
		}
		if n != len(stepNames) {
			return fmt.Errorf("verifying: workflow %s has stored %d steps", ids[i], n)
		}
		return nil
	})
}
