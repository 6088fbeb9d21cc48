package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/dbos-inc/dbos-transact-golang/dbos"

	"github.com/quorate/quorate/bench/internal/database"
)

// dbosQueue has a workflow for each entity. The first event enqueues it, and the second is a
// message to it. Each is handled in a step, whose stored result is the new state.
type dbosQueue struct {
	*dbosApp
	handler *handler
}

const dbosPoll = 20 * time.Millisecond

func (s dbosSettings) queueSettings() string {
	return fmt.Sprintf("a batch is one transaction or one SendBulk, queue polled every %v, pool of %d", dbosPoll, s.conns)
}

func (s dbosSettings) openQueue(ctx context.Context, db *database.Database, h *handler) (queue, error) {
	app, err := s.open(ctx, db)
	if err != nil {
		return nil, err
	}
	q := &dbosQueue{app, h}
	dbos.RegisterWorkflow(q.worker, q.entity, dbos.WithWorkflowName("entity"))
	if _, err := dbos.RegisterQueue(q.worker, "events", dbos.WithQueueBasePollingInterval(dbosPoll)); err != nil {
		return nil, errors.Join(err, app.close(ctx))
	}
	return q, nil
}

func (q *dbosQueue) entity(ctx dbos.Context, e event) (s state, err error) {
	step := func(context.Context) (state, error) { return q.handler.handle(e, s), nil }
	if s, err = dbos.RunAsStep(ctx, step); err != nil {
		return s, err
	}
	if e, err = dbos.Recv[event](ctx, "event", time.Hour); err != nil {
		return s, err
	}
	return dbos.RunAsStep(ctx, step)
}

func (q *dbosQueue) enqueue(ctx context.Context, batch []event) error {
	if batch[0].Seq == 2 {
		messages := make([]dbos.SendMessage, len(batch))
		for i, e := range batch {
			messages[i] = dbos.SendMessage{DestinationID: e.Entity, Message: e, Topic: "event"}
		}
		return dbos.SendBulk(q.worker, messages)
	}
	return q.transact(ctx, func(tx any) error {
		for _, e := range batch {
			_, err := dbos.Enqueue[state](q.worker, "events", "entity", e, dbos.WithEnqueueWorkflowID(e.Entity), dbos.WithEnqueueTransaction(tx))
			if err != nil {
				return err
			}
		}
		return nil
	})
}

func (q *dbosQueue) start(context.Context) error { return dbos.Launch(q.worker) }

func (q *dbosQueue) busy(context.Context) (bool, error) {
	left, err := dbos.ListWorkflows(q.worker, dbos.WithFilterStatus(dbos.WorkflowStatusPending, dbos.WorkflowStatusEnqueued),
		dbos.WithFilterLimit(1), dbos.WithFilterLoadInput(false), dbos.WithFilterLoadOutput(false))
	return len(left) > 0, err
}

func (q *dbosQueue) verify(_ context.Context, entities []string) error {
	return verifyStates(entities, func(id string) (state, error) {
		handle, err := dbos.RetrieveWorkflow[state](q.worker, id)
		if err != nil {
			return state{}, err
		}
		return handle.GetResult()
	}, inOrder)
}
