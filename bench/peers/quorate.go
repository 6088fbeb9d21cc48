package main

import (
	"context"
	"errors"
	"log/slog"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// quorate is the fleet with no option set.
type quorate struct {
	remote bool // the worker learns of events from the database
}

func (s quorate) queueSettings() string {
	if s.remote {
		return "defaults; sent through a second store, as by another process"
	}
	return "defaults"
}

func openFleet(ctx context.Context, db *database.Database) (*fleet.Fleet, error) {
	return fleet.Open(ctx, func(ctx context.Context) (engine.Engine, error) { return db.Open(ctx, 0) })
}

// runFleet logs a failure, as the peers' workers do. The round then runs into its timeout.
func runFleet(ctx context.Context, f *fleet.Fleet) {
	if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
		slog.Error("the fleet has stopped", "error", err)
	}
}

type fleetQueue struct {
	worker, sender *fleet.Fleet
	entities       *fleet.Definition[state]
}

func (s quorate) openQueue(ctx context.Context, db *database.Database, h *handler) (queue, error) {
	f, err := openFleet(ctx, db)
	if err != nil {
		return nil, err
	}
	q := &fleetQueue{f, f, fleet.Define[state](f, "entity")}
	fleet.On(q.entities, "event", func(_ context.Context, s *fleet.Step[state], e event) error {
		s.State = h.handle(e, s.State)
		return nil
	})
	if s.remote {
		if q.sender, err = openFleet(ctx, db); err != nil {
			return nil, errors.Join(err, f.Close(ctx))
		}
	}
	return q, nil
}

func (q *fleetQueue) enqueue(ctx context.Context, batch []event) error {
	sent := make([]*actor.DoneFuture, len(batch))
	for i, e := range batch {
		sent[i] = q.sender.Send(ctx, "entity", e.Entity, "event", e)
	}
	_, err := actor.AwaitAll(ctx, sent...)
	return err
}

func (q *fleetQueue) start(ctx context.Context) error {
	go runFleet(ctx, q.worker)
	return nil
}

// busy looks at the inbox: an event leaves it with the commit of its effect.
func (q *fleetQueue) busy(ctx context.Context) (bool, error) {
	last, err := database.Number(ctx, q.worker.Store().Sync().Engine(), "SELECT max(seq) FROM quorate_inbox")
	return last > 0, err
}

func (q *fleetQueue) verify(ctx context.Context, entities []string) error {
	return verifyStates(entities, func(id string) (state, error) {
		s, _, err := q.entities.Load(ctx, id)
		return s, err
	}, inOrder)
}

func (q *fleetQueue) close(ctx context.Context) error {
	if q.sender == q.worker {
		return q.worker.Close(ctx)
	}
	return errors.Join(q.sender.Close(ctx), q.worker.Close(ctx))
}
