package main

import (
	"cmp"
	"context"
	"errors"
	"log/slog"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// quorate is the fleet, with one option at most.
type quorate struct {
	remote    bool // the worker learns of events from the database
	enqueues  bool // jobs get their ids from Enqueue
	reusesIDs bool // jobs are sent to [reusedIDs] ids in turn
	option
}

// option is one that is off by default. Its text is for the report.
type option string

const (
	tuned        option = "client.WithNodeTuning"
	noRecord     option = "fleet.WithoutRecord, so a finished job leaves nothing, where River keeps its row"
	history      option = "fleet.WithHistory(10)"
	sharedCommit option = "flow.WithSharedCommit, so a crash repeats all five steps"
	direct       option = "fleet.WithDirectCalls, so the handler runs before the call is stored"
)

func (s quorate) queueSettings() string {
	text := string(cmp.Or(s.option, "defaults"))
	if s.remote {
		text += "; sent through a second store, as by another process"
	}
	return text
}

// forFleet returns nil, which is skipped, unless the option is one of a definition.
func (o option) forFleet() fleet.Option {
	return map[option]fleet.Option{
		noRecord: fleet.WithoutRecord(), history: fleet.WithHistory(10), sharedCommit: flow.WithSharedCommit(), direct: fleet.WithDirectCalls(),
	}[o]
}

// fleets are the one that works and the one that sends, which are the same unless the sender is remote.
type fleets struct{ worker, sender *fleet.Fleet }

func (s quorate) open(ctx context.Context, db *database.Database) (f fleets, err error) {
	db.Tuned = s.option == tuned
	source := func(ctx context.Context) (engine.Engine, error) { return db.Open(ctx, 0) }
	f.worker, err = fleet.Open(ctx, source)
	if f.sender = f.worker; err == nil && s.remote {
		if f.sender, err = fleet.Open(ctx, source); err != nil {
			err = errors.Join(err, f.worker.Close(ctx))
		}
	}
	return f, err
}

// runFleet logs a failure, as the peers' workers do. The round then runs into its timeout.
func runFleet(ctx context.Context, f *fleet.Fleet) {
	if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
		slog.Error("the fleet has stopped", "error", err)
	}
}

type fleetQueue struct {
	fleets
	entities *fleet.Definition[state]
}

func (s quorate) openQueue(ctx context.Context, db *database.Database, h *handler) (queue, error) {
	f, err := s.open(ctx, db)
	if err != nil {
		return nil, err
	}
	q := &fleetQueue{f, fleet.Define[state](f.worker, "entity")}
	fleet.On(q.entities, "event", func(_ context.Context, s *fleet.Step[state], e event) error {
		s.State = h.handle(e, s.State)
		return nil
	})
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

func (q fleets) start(ctx context.Context) error {
	go runFleet(ctx, q.worker)
	return nil
}

// busy looks at the inbox: an event leaves it with the commit of its effect.
func (q fleets) busy(ctx context.Context) (bool, error) {
	last, err := q.number(ctx, "SELECT max(seq) FROM quorate_inbox")
	return last > 0, err
}

func (q fleets) number(ctx context.Context, sql string) (int, error) {
	return database.Number(ctx, q.worker.Store().Sync().Engine(), sql)
}

func (q *fleetQueue) verify(ctx context.Context, entities []string) error {
	return verifyStates(entities, func(id string) (state, error) {
		s, _, err := q.entities.Load(ctx, id)
		return s, err
	}, inOrder)
}

func (q fleets) close(ctx context.Context) error {
	if q.sender == q.worker {
		return q.worker.Close(ctx)
	}
	return errors.Join(q.sender.Close(ctx), q.worker.Close(ctx))
}
