package main

import (
	"context"
	"fmt"
	"time"
)

const coldRate = "events/s"

var coldLoad = &load{
	name: "far-cold",
	about: "Entities with a state of 512 bytes exist, and a new worker has cached none. 4 callers send each one event, 500 at a\n" +
		"time, while it works. The time in the name of a row is added to each of its round trips to the database.",
	columns: []string{coldRate, eventCPU}, rate: coldRate,
}

// cold is the contest for [coldLoad].
type cold struct{ events }

func (cold) load() *load { return coldLoad }

func (c cold) measure(ctx context.Context, j job) (figures, error) {
	warmup := group{0, j.scaled(1000)}
	measured := warmup.next(j.scaled(c.entities))
	all := group{0, measured.to}
	r := &eventRun{events: c.events, job: j, handler: newHandler(all.to), result: make(figures)}

	// Making and checking the entities is not measured, so it need not take the long way.
	near := *r
	near.job.DB = j.DB.Near()
	err := near.working(ctx, func() error { return near.sendEach(ctx, all, 1) })
	if err != nil {
		return nil, fmt.Errorf("making the entities: %w", err)
	}
	if err := j.DB.Analyze(ctx); err != nil {
		return nil, err
	}
	err = r.working(ctx, func() error {
		if err := r.sendEach(ctx, warmup, 2); err != nil {
			return fmt.Errorf("warming up: %w", err)
		}
		cpu, began := j.cpu(), time.Now()
		err := r.sendEach(ctx, measured, 2)
		r.result[coldRate] = float64(measured.size()) / time.Since(began).Seconds()
		r.result[eventCPU] = (j.cpu() - cpu) / float64(measured.size())
		return err
	})
	if err != nil {
		return nil, err
	}
	return r.result, near.session(ctx, func() error { return near.queue.verify(ctx, sample(all.to)) })
}

// working is a session whose worker runs. Being new, it has nothing cached.
func (r *eventRun) working(ctx context.Context, work func() error) error {
	return r.session(ctx, func() error {
		if err := r.queue.start(ctx); err != nil {
			return err
		}
		return work()
	})
}

// sendEach sends one event to each entity, and waits until all are durably done.
func (r *eventRun) sendEach(ctx context.Context, g group, seq int) error {
	handled := int(r.handler.count.Load())
	err := r.inBlocks(ctx, g, func(ctx context.Context, block group) error {
		return r.queue.enqueue(ctx, block.events(seq))
	})
	if err != nil {
		return err
	}
	return r.settleAt(ctx, handled+g.size())
}
