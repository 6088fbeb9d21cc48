package main

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/bench/internal/database"
)

type flowRunner struct {
	fleets
	workflow *fleet.Method[int, int]
}

func (s quorate) runnerSettings() string {
	if s.remote {
		return s.queueSettings()
	}
	return s.queueSettings() + "; Call in the worker's process"
}

func (s quorate) openRunner(ctx context.Context, db *database.Database, step stepFunc) (runner, error) {
	f, err := s.open(ctx, db)
	if err != nil {
		return nil, err
	}
	opt := s.forFleet()
	workflow := flow.Define(f.worker, "order", func(r *flow.Run, n int) (int, error) {
		for _, name := range stepNames {
			out, err := flow.Do(r, name, func(context.Context, string) (output, error) { return step(n), nil }, opt)
			if err != nil {
				return 0, err
			}
			n = out.N
		}
		return n, nil
	})
	if s.remote {
		workflow = fleet.NewMethod[int, int](f.sender, "order", fleet.Start)
	}
	return flowRunner{f, workflow}, f.start(ctx)
}

func (r flowRunner) run(ctx context.Context, id string, input int) (int, error) {
	return r.workflow.Call(ctx, id, input).Await(ctx)
}

func (r flowRunner) storedSteps(ctx context.Context, id string) (int, error) {
	journal, err := r.worker.Journal(ctx, id, 100)
	if journal == nil {
		return 0, err
	}
	done := 0
	for _, e := range journal.Entries {
		if e.Kind == "step" && e.State == "done" {
			done++
		}
	}
	return done, nil
}
