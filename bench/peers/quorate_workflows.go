package main

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/bench/internal/database"
)

type flowRunner struct {
	fleet    *fleet.Fleet
	workflow *fleet.Method[int, int]
}

func (quorate) runnerSettings() string { return "defaults; Call in the worker's process" }

func (quorate) openRunner(ctx context.Context, db *database.Database, step stepFunc) (runner, error) {
	f, err := openFleet(ctx, db)
	if err != nil {
		return nil, err
	}
	workflow := flow.Define(f, "order", func(r *flow.Run, n int) (_ int, err error) {
		for _, name := range stepNames {
			if n, err = flow.Do(r, name, func(context.Context, string) (int, error) { return step(n), nil }); err != nil {
				return 0, err
			}
		}
		return n, nil
	})
	go runFleet(ctx, f)
	return flowRunner{f, workflow}, nil
}

func (r flowRunner) run(ctx context.Context, id string, input int) (int, error) {
	return r.workflow.Call(ctx, id, input).Await(ctx)
}

func (r flowRunner) storedSteps(ctx context.Context, id string) (int, error) {
	journal, err := r.fleet.Journal(ctx, id, 100)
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

func (r flowRunner) close(ctx context.Context) error { return r.fleet.Close(ctx) }
