package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/internal/base/retry"
)

const (
	enqueueRate = "enqueue/s"
	backlogRate = "backlog/s"
	bothRate    = "both/s"
	eventCPU    = "CPU µs/event"
	pickupP50   = "pickup p50 ms"
)

var eventLoad = &load{
	name: "events",
	about: "Each new entity gets two events, and the handler replaces its state of 512 bytes. Events are enqueued with no\n" +
		"worker, handled as a backlog, then both at once. CPU is for the first two. Pickup is from enqueue to handler at 200/s.",
	columns: []string{enqueueRate, backlogRate, bothRate, eventCPU, pickupP50}, rate: bothRate, others: []string{pickupP50},
	caveats: []string{
		"State per entity is Quorate's own model. River has none, so its worker has SQL for it; DBOS runs a workflow per entity.",
		"Two events that wait for one entity share a commit in Quorate.",
		"Quorate deletes a handled event. River keeps the finished job, and DBOS each step's result.",
		"Quorate hands events to a worker in the same process directly, except in quorate-remote.",
		"A phase ends when River has stored its last batch of completions, which weighs more in a short run.",
	},
}

// queue is a system that handles events.
type queue interface {
	// enqueue returns when the events are durable. They have the same Seq.
	enqueue(ctx context.Context, batch []event) error
	// start starts the worker.
	start(ctx context.Context) error
	// busy reports whether the database holds unfinished work.
	busy(ctx context.Context) (bool, error)
	// verify checks in the database that both events of these entities have taken effect once.
	verify(ctx context.Context, entities []string) error
	close(ctx context.Context) error
}

// events is the contest for [eventLoad].
type events struct {
	entities, callers, batch int
	system                   interface {
		openQueue(context.Context, *database.Database, *handler) (queue, error)
		queueSettings() string
	}
}

func (events) load() *load { return eventLoad }

func (c events) String() string {
	return fmt.Sprintf("%d entities, %d callers enqueue %d at a time; %s", c.entities, c.callers, c.batch, c.system.queueSettings())
}

// group is a range of entities. Each phase has its own, after those of the phase before.
type group struct{ from, to int }

func (g group) next(n int) group { return group{g.to, g.to + n} }
func (g group) size() int        { return g.to - g.from }

func (g group) rateSince(t time.Time) float64 { return float64(2*g.size()) / time.Since(t).Seconds() }

func (g group) events(seq int) []event {
	batch := make([]event, g.size())
	for i := range batch {
		batch[i] = newEvent(g.from+i, seq)
	}
	return batch
}

// eventRun is one round of the contest.
type eventRun struct {
	events
	job     job
	handler *handler
	queue   queue
	result  figures
}

func (c events) measure(ctx context.Context, j job) (figures, error) {
	warmup := group{0, j.scaled(min(1000, c.entities/2))}
	backlog := warmup.next(j.scaled(c.entities))
	both := backlog.next(backlog.size())
	paced := both.next(j.scaled(200))
	r := &eventRun{events: c, job: j, handler: newHandler(paced.to), result: make(figures)}

	// Not every system can pause its worker, so the warm-up has a session of its own.
	if err := r.session(ctx, func() error { return r.backlog(ctx, warmup) }); err != nil {
		return nil, fmt.Errorf("warming up: %w", err)
	}
	if err := j.DB.Analyze(ctx); err != nil {
		return nil, err
	}
	return r.result, r.session(ctx, func() error {
		if err := r.backlog(ctx, backlog); err != nil {
			return err
		}
		if err := r.both(ctx, both); err != nil {
			return err
		}
		if err := r.pickup(ctx, paced); err != nil {
			return err
		}
		return r.queue.verify(ctx, sample(paced.to))
	})
}

func (r *eventRun) session(ctx context.Context, work func() error) (err error) {
	if r.queue, err = r.system.openQueue(ctx, r.job.DB, r.handler); err != nil {
		return err
	}
	return errors.Join(work(), r.queue.close(ctx))
}

func (r *eventRun) backlog(ctx context.Context, g group) error {
	cpu, began := r.job.cpu(), time.Now()
	if err := r.enqueue(ctx, g); err != nil {
		return err
	}
	r.result[enqueueRate] = g.rateSince(began)
	if err := r.queue.start(ctx); err != nil {
		return err
	}
	if err := r.settle(ctx, g); err != nil {
		return err
	}
	r.result[backlogRate] = g.rateSince(r.handler.firstPickup(g))
	r.result[eventCPU] = (r.job.cpu() - cpu) / float64(2*g.size())
	return nil
}

func (r *eventRun) both(ctx context.Context, g group) error {
	began := time.Now()
	if err := r.enqueue(ctx, g); err != nil {
		return err
	}
	err := r.settle(ctx, g)
	r.result[bothRate] = g.rateSince(began)
	return err
}

// pacedRate is how many events are sent in a second where only their latency matters.
const pacedRate = 200

// enqueuePaced sends events at pacedRate, however long the earlier ones take, and returns when each was sent.
func enqueuePaced(ctx context.Context, q queue, all []event) ([]time.Time, error) {
	sent, began := make([]time.Time, len(all)), time.Now()
	return sent, inParallel(ctx, len(all), len(all), func(ctx context.Context, i int) error {
		retry.Sleep(ctx, time.Duration(i)*time.Second/pacedRate-time.Since(began))
		sent[i] = time.Now()
		return q.enqueue(ctx, all[i:i+1])
	})
}

func (r *eventRun) pickup(ctx context.Context, g group) error {
	first := g.events(1)
	sent, err := enqueuePaced(ctx, r.queue, first)
	if err != nil {
		return err
	}
	if err := r.awaitPickups(ctx, 2*g.from+len(first)); err != nil {
		return err
	}
	ms := make([]float64, len(first))
	for i, e := range first {
		ms[i] = r.handler.picked[e.N].Load().Sub(sent[i]).Seconds() * 1e3
	}
	r.result[pickupP50] = meter.Quantile(ms, 0.5)
	if err := r.queue.enqueue(ctx, g.events(2)); err != nil {
		return err
	}
	return r.settle(ctx, g)
}

// enqueue has the callers take blocks of entities: the first events of a block, then the second.
func (r *eventRun) enqueue(ctx context.Context, g group) error {
	return r.inBlocks(ctx, g, func(ctx context.Context, block group) error {
		if err := r.queue.enqueue(ctx, block.events(1)); err != nil {
			return err
		}
		return r.queue.enqueue(ctx, block.events(2))
	})
}

// inBlocks has the callers take a batch of entities at a time.
func (r *eventRun) inBlocks(ctx context.Context, g group, do func(ctx context.Context, block group) error) error {
	return inParallel(ctx, r.callers, (g.size()+r.batch-1)/r.batch, func(ctx context.Context, i int) error {
		return do(ctx, group{g.from + i*r.batch, min(g.to, g.from+(i+1)*r.batch)})
	})
}

const pollInterval = 5 * time.Millisecond

func (r *eventRun) awaitPickups(ctx context.Context, n int) error {
	for r.handler.count.Load() < int64(n) && ctx.Err() == nil {
		time.Sleep(pollInterval)
	}
	return ctx.Err()
}

// settle waits until both events of all entities up to the end of g are durably done.
func (r *eventRun) settle(ctx context.Context, g group) error { return r.settleAt(ctx, 2*g.to) }

// settleAt waits until n events, which are all so far, are durably done. It leaves the database alone while handlers run.
func (r *eventRun) settleAt(ctx context.Context, n int) error {
	if err := r.awaitPickups(ctx, n); err != nil {
		return err
	}
	for ; ; time.Sleep(pollInterval) {
		if busy, err := r.queue.busy(ctx); err != nil || !busy {
			return err
		}
	}
}

// sample returns some 300 of the first n ids, evenly spaced.
func sample(n int) (ids []string) {
	for i := 0; i < n; i += max(1, n/300) {
		ids = append(ids, scatter(i))
	}
	return ids
}

// The values of state.Seen after two events.
const inOrder, swapped = 12, 21

// verifyStates reads entities, and checks that each has seen its events in an allowed order.
func verifyStates(entities []string, read func(id string) (state, error), allowed ...int) error {
	for _, id := range entities {
		s, err := read(id)
		if err != nil {
			return fmt.Errorf("verifying entity %s: %w", id, err)
		}
		if !slices.Contains(allowed, s.Seen) || len(s.Pad) != padBytes {
			return fmt.Errorf("verifying entity %s: it has seen the events %d and holds %d bytes", id, s.Seen, len(s.Pad))
		}
	}
	return nil
}
