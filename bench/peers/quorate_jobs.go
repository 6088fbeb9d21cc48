package main

import (
	"context"
	"fmt"
	"sync/atomic"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/database"
)

type fleetJobs struct {
	fleets
	job  *fleet.Method[event, struct{}]
	sent atomic.Int64
	kept bool // finished jobs are
}

func (s quorate) jobSettings() string { return s.queueSettings() + "; fleet.Job with ids from NewID" }

func (s quorate) openJobs(ctx context.Context, db *database.Database, h *handler) (queue, error) {
	f, err := s.open(ctx, db)
	if err != nil {
		return nil, err
	}
	return &fleetJobs{fleets: f, kept: s.option != noRecord, job: fleet.Job(f.worker, "job", func(_ context.Context, e event) (struct{}, error) {
		h.handle(e, state{})
		return struct{}{}, nil
	}, s.forFleet())}, nil
}

func (q *fleetJobs) enqueue(ctx context.Context, batch []event) error {
	q.sent.Add(int64(len(batch)))
	sent := make([]*actor.DoneFuture, len(batch))
	for i, e := range batch {
		sent[i] = q.job.Send(ctx, fleet.NewID(), e)
	}
	_, err := actor.AwaitAll(ctx, sent...)
	return err
}

func (q *fleetJobs) verify(ctx context.Context, _ []string) error {
	done, err := q.number(ctx, "SELECT count(*) FROM executions WHERE definition_id='job' AND quorate_list='DONE'")
	want := 0
	if q.kept {
		want = int(q.sent.Load())
	}
	if err == nil && done != want {
		err = fmt.Errorf("verifying: %d jobs are stored as done, not %d", done, want)
	}
	return err
}
