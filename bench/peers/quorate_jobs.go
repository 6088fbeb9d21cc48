package main

import (
	"context"
	"fmt"
	"strconv"
	"sync/atomic"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/database"
)

type fleetJobs struct {
	fleets
	job      *fleet.Method[event, struct{}]
	sent     atomic.Int64
	settings quorate
}

// reusedIDs are so few that a phase fills their histories, and then trims them.
const reusedIDs = 1000

func (s quorate) jobSettings() string {
	switch {
	case s.enqueues:
		return s.queueSettings() + "; fleet.Job with Enqueue"
	case s.reusesIDs:
		return fmt.Sprintf("%s; fleet.Job at %d ids in turn", s.queueSettings(), reusedIDs)
	}
	return s.queueSettings() + "; fleet.Job with ids from NewID"
}

func (s quorate) openJobs(ctx context.Context, db *database.Database, h *handler) (queue, error) {
	f, err := s.open(ctx, db)
	if err != nil {
		return nil, err
	}
	return &fleetJobs{fleets: f, settings: s, job: fleet.Job(f.worker, "job", func(_ context.Context, e event) (struct{}, error) {
		h.handle(e, state{})
		return struct{}{}, nil
	}, s.forFleet())}, nil
}

func (q *fleetJobs) enqueue(ctx context.Context, batch []event) error {
	q.sent.Add(int64(len(batch)))
	if q.settings.enqueues {
		receipts := make([]*actor.Future[fleet.Receipt], len(batch))
		for i, e := range batch {
			receipts[i] = q.job.Enqueue(ctx, e)
		}
		_, err := actor.AwaitAll(ctx, receipts...)
		return err
	}
	sent := make([]*actor.DoneFuture, len(batch))
	for i, e := range batch {
		sent[i] = q.job.Send(ctx, q.idFor(e), e)
	}
	_, err := actor.AwaitAll(ctx, sent...)
	return err
}

func (q *fleetJobs) idFor(e event) string {
	if q.settings.reusesIDs {
		return "job/" + strconv.Itoa(e.N%reusedIDs)
	}
	return fleet.NewID()
}

func (q *fleetJobs) verify(ctx context.Context, _ []string) error {
	done, err := q.number(ctx, "SELECT count(*) FROM executions WHERE definition_id='job' AND quorate_list='DONE'")
	want := int(q.sent.Load())
	switch {
	case q.settings.option == noRecord:
		want = 0
	case q.settings.reusesIDs:
		want = min(want, reusedIDs)
	}
	if err == nil && done != want {
		err = fmt.Errorf("verifying: %d jobs are stored as done, not %d", done, want)
	}
	return err
}
