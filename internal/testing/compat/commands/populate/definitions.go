package main

import (
	"context"
	"errors"
	"reflect"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// input says what becomes of a job or a run.
type input struct{ Fate string }

type method = fleet.Method[input, string]

// Jobs, steps and handlers fail with the same texts, so that a filter by error meets all of them.
var (
	errRetrying = errors.New("bank: status 503")
	errParked   = errors.New("bank: status 402")
	errFailed   = errors.New("no such street")
)

// jobRuns is closed when the job has begun that never ends.
var jobRuns = make(chan struct{})

func work(fate string) error {
	switch fate {
	case "retrying":
		return errRetrying
	case "parked":
		return fleet.Permanent(errParked)
	case "failed":
		return fleet.Permanent(errFailed)
	case "running", "hung":
		select {}
	}
	return nil
}

func (s shift) defineJobs() *method {
	limit := fleet.Limit{Running: 1}
	if name := reflect.ValueOf(&limit).Elem().FieldByName("Name"); name.IsValid() { // Release 0.4 has no named limits.
		name.SetString("limit-" + s.name)
	}
	jobs := fleet.Job(s.Fleet, s.definitionOf("job/"), func(ctx context.Context, in input) (string, error) {
		if in.Fate == "running" {
			close(jobRuns)
		}
		return "shipped", errors.Join(fleet.Label(ctx, "customer", "ann"), work(in.Fate))
	}, fleet.WithRetryPause(never), fleet.WithLimit(limit))
	fleet.OnJobFailure(jobs, func(_ context.Context, in input, _ fleet.Failure) error {
		if in.Fate == "parked" {
			return fleet.Permanent(errParked)
		}
		return nil
	})
	return jobs
}

func (s shift) defineRuns(jobs *method) {
	var runs *method
	runs = flow.Define(s.Fleet, s.definitionOf("run/"), func(r *flow.Run, in input) (string, error) {
		if in.Fate == "panicking" {
			panic("no rate")
		}
		r.Label("customer", "ann")
		pay := func(fate string, opts ...fleet.Option) (string, error) {
			return flow.Do(r, "pay", func(context.Context, string) (string, error) { return "paid", work(fate) }, opts...)
		}
		switch in.Fate {
		case "parked":
			return pay("retrying", fleet.WithMaxAttempts(1), fleet.WithHalt())
		case "hung":
			return pay("hung", fleet.WithTimeout(1))
		case "receiving":
			return flow.Expect(r, flow.Message[string]("approval")).Await()
		case "sleeping":
			return "", flow.Sleep(r, "rest", never)
		case "awaiting":
			job := flow.SpawnAs(r, "job", jobs, s.id("job/retrying-child"), input{"retrying"})
			run := flow.SpawnAs(r, "run", runs, s.id("run/child"), input{"sleeping"})
			_, err := flow.All(job, run)
			return "", err
		case "calling":
			return flow.Call(r, "call", jobs, s.id("job/failed-call"), input{"failed"}).Await()
		case "compensated":
			r.Undo("reserve", func(context.Context, string) error { return nil })
			return pay("failed")
		}
		return pay(in.Fate, fleet.WithRetryPause(never))
	})
}

// defineCarts defines handlers. The kind of an event says what becomes of its execution.
func (s shift) defineCarts(jobs *method) {
	type step = fleet.Step[struct{}]
	carts := fleet.Define[struct{}](s.Fleet, s.definitionOf("cart/"), fleet.WithHalt(), fleet.WithTrace(), fleet.WithRetryPause(never))
	on := func(kind string, handle func(*step) error, opts ...fleet.Option) {
		fleet.On(carts, kind, func(_ context.Context, c *step, _ input) error { return handle(c) }, opts...)
	}
	do := func(kind string, change func(*step)) {
		on(kind, func(c *step) error {
			change(c)
			return nil
		})
	}
	target := s.definitionOf("mail/")
	do(fleet.Start, func(c *step) { c.Label("customer", "ann") })
	do("resting", func(c *step) { c.After("expiry", never) })
	do("done", func(c *step) { c.Finish("bought") })
	do("failed", func(c *step) { c.Fail(errFailed) })
	do("publishing", func(c *step) { c.Publish(target, input{}) })
	do("spawning", func(c *step) { fleet.SpawnAs(c, jobs, s.id("job/failed-child"), input{"failed"}) })
	on("retrying", func(*step) error { return work("retrying") })
	on("halted", func(*step) error { return work("parked") })
	on("hung", func(*step) error { return work("hung") }, fleet.WithTimeout(1))
	s.Publisher(target, func(context.Context, []fleet.Message) error { return work("parked") })
}
