package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/bench/internal/noise"
)

const (
	loneP50  = "lone p50 ms"
	someRate = "16 callers/s"
	manyRate = "many/s"
	manyCPU  = "many CPU µs"
	manyP99  = "many p99 ms"

	someCallers = 16

	// checkers read at once when a round is verified, which would take long at a distance otherwise.
	checkers = 64
)

var callerColumns = []string{loneP50, someRate, manyRate, manyCPU, manyP99}

var stepLoad = &load{
	name: "steps",
	about: "A workflow has 5 steps in sequence, whose results are 1 KiB of random text. One, 16 and many callers each start a\n" +
		"workflow and wait for its result. Rates and CPU are per step, times per workflow.",
	columns: callerColumns, rate: manyRate, others: []string{someRate, loneP50},
}

var callLoad = &load{
	name: "calls",
	about: "A call replaces the state of an object with 512 bytes of random text, and replies. One, 16 and many callers each\n" +
		"wait for their reply. A caller has eight objects of its own, so no two calls wait for one.",
	columns: callerColumns, rate: manyRate, others: []string{someRate, loneP50},
}

// steps is the contest for [stepLoad].
type steps struct {
	callers int
	system  workflowSystem
}

func (steps) load() *load { return stepLoad }

func (c steps) String() string {
	return fmt.Sprintf("many is %d; %s", c.callers, c.system.runnerSettings())
}

func (c steps) measure(ctx context.Context, j job) (_ figures, err error) {
	var runs, ran atomic.Int64
	r, err := c.system.openRunner(ctx, j.DB, func(n int) output {
		ran.Add(1)
		return output{n + 1, noise.Text(1024 - len(`{"n":1000,"text":""}`))}
	})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, r.close(ctx)) }()
	result, err := j.phases(ctx, c.callers, len(stepNames), func(ctx context.Context, _ int) error {
		return runWorkflow(ctx, r, int(runs.Add(1))-1)
	})
	if err != nil {
		return nil, err
	}
	return result, verifySteps(ctx, r, int(runs.Load()), int(ran.Load()))
}

// counter is the state of an object.
type counter struct {
	N    int    `json:"n"`
	Text string `json:"text"`
}

// add is the work of a call. Its reply is the new N.
func (c counter) add(n int) counter {
	return counter{c.N + n, noise.Text(512 - len(`{"n":1,"text":""}`))}
}

// objects is a system that keeps a [counter] for each id.
type objects interface {
	// add calls an object and waits for its reply.
	add(ctx context.Context, id string, n int) (int, error)
	// stored reads an object's N.
	stored(ctx context.Context, id string) (int, error)
	close(ctx context.Context) error
}

// calls is the contest for [callLoad].
type calls struct {
	callers int
	system  interface {
		openObjects(context.Context, *database.Database) (objects, error)
		runnerSettings() string
	}
}

func (calls) load() *load { return callLoad }

func (c calls) String() string {
	return fmt.Sprintf("many is %d; %s", c.callers, c.system.runnerSettings())
}

func (c calls) measure(ctx context.Context, j job) (_ figures, err error) {
	o, err := c.system.openObjects(ctx, j.DB)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, o.close(ctx)) }()
	const each = 8
	turns := make([]int, max(c.callers, someCallers))
	result, err := j.phases(ctx, c.callers, 1, func(ctx context.Context, caller int) error {
		turn := turns[caller]
		turns[caller]++
		got, err := o.add(ctx, scatter(caller*each+turn%each), 1)
		if want := turn/each + 1; err == nil && got != want {
			err = fmt.Errorf("verifying: call %d of an object got the reply %d", want, got)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return result, inParallel(ctx, checkers, len(turns), func(ctx context.Context, caller int) error {
		if turns[caller] == 0 {
			return nil // a short run has fewer callers
		}
		got, err := o.stored(ctx, scatter(caller*each))
		if want := (turns[caller] + each - 1) / each; err == nil && got != want {
			err = fmt.Errorf("verifying: an object has stored %d of %d calls", got, want)
		}
		return err
	})
}

// phases warms up, then has one, some and many callers repeat do, which is worth so many units.
func (j job) phases(ctx context.Context, many, units int, do func(ctx context.Context, caller int) error) (figures, error) {
	// repeat returns the milliseconds of each call, and the units in a second.
	repeat := func(callers int, d time.Duration) (ms []float64, rate float64, err error) {
		took, began := make([][]float64, callers), time.Now()
		err = inParallel(ctx, callers, callers, func(ctx context.Context, caller int) (err error) {
			for first := true; err == nil && (first || time.Since(began).Seconds() < d.Seconds()*j.Scale); first = false {
				asked := time.Now()
				err = do(ctx, caller)
				took[caller] = append(took[caller], time.Since(asked).Seconds()*1e3)
			}
			return err
		})
		ms = slices.Concat(took...)
		return ms, float64(units*len(ms)) / time.Since(began).Seconds(), err
	}
	many = min(many, j.scaled(20*many)) // fewer only in a run too short to say anything
	if _, _, err := repeat(many, 500*time.Millisecond); err != nil {
		return nil, fmt.Errorf("warming up: %w", err)
	}
	if err := j.DB.Analyze(ctx); err != nil {
		return nil, err
	}
	lone, _, err := repeat(1, 400*time.Millisecond)
	if err != nil {
		return nil, err
	}
	_, some, err := repeat(someCallers, 800*time.Millisecond)
	if err != nil {
		return nil, err
	}
	// A crowd needs longer until each caller has had several turns.
	lasts := max(1200*time.Millisecond, time.Duration(many)*2*time.Millisecond)
	cpu := j.cpu()
	ms, rate, err := repeat(many, lasts)
	return figures{
		loneP50: meter.Median(lone), someRate: some,
		manyRate: rate, manyCPU: (j.cpu() - cpu) / float64(units*len(ms)), manyP99: meter.Quantile(ms, 0.99),
	}, err
}
