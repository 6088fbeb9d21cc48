package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/dbos-inc/dbos-transact-golang/dbos"

	"github.com/quorate/quorate/bench/internal/database"
)

type dbosRunner struct {
	*dbosApp
	step stepFunc
}

func (s dbosSettings) runnerSettings() string {
	return fmt.Sprintf("RunWorkflow in the caller's process, with no queue and no polling, pool of %d", s.conns)
}

func (s dbosSettings) openRunner(ctx context.Context, db *database.Database, step stepFunc) (runner, error) {
	app, err := s.open(ctx, db)
	if err != nil {
		return nil, err
	}
	r := &dbosRunner{app, step}
	dbos.RegisterWorkflow(r.worker, r.workflow)
	if err := dbos.Launch(r.worker); err != nil {
		return nil, errors.Join(err, app.close(ctx))
	}
	return r, nil
}

func (r *dbosRunner) workflow(ctx dbos.Context, n int) (int, error) {
	for _, name := range stepNames {
		out, err := dbos.RunAsStep(ctx, func(context.Context) (output, error) { return r.step(n), nil }, dbos.WithStepName(name))
		if err != nil {
			return 0, err
		}
		n = out.N
	}
	return n, nil
}

func (r *dbosRunner) run(_ context.Context, id string, input int) (int, error) {
	handle, err := dbos.RunWorkflow(r.worker, r.workflow, input, dbos.WithWorkflowID(id))
	if err != nil {
		return 0, err
	}
	return handle.GetResult()
}

func (r *dbosRunner) storedSteps(_ context.Context, id string) (int, error) {
	steps, err := dbos.GetWorkflowSteps(r.worker, id)
	return len(steps), err
}
