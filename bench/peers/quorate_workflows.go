package main

import (
	"context"
	"strings"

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
	isStep := `data LIKE '%"` + strings.Join(stepNames, `"%' OR data LIKE '%"`) + `"%'`
	return database.Number(ctx, r.fleet.Store().Sync().Engine(), "SELECT count(*) FROM quorate_journal WHERE execution_id='"+id+"' AND ("+isStep+")")
}

func (r flowRunner) close(ctx context.Context) error { return r.fleet.Close(ctx) }
