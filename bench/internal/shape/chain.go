package shape

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/store"
)

// chains are executions that send themselves their next step.
type chains struct {
	*trial
	steps int
	done  signals
}

func chain(ctx context.Context, t *trial) error {
	warmup, many := t.scaled(100), t.scaled(500)
	c := &chains{t, t.scaled(20), make(signals, many)}
	fleet.On(fleet.Define[counter](t.fleet, "chain"), "step", c.step)
	t.background(ctx, t.fleet.Run)
	if err := c.run(ctx, warmup); err != nil {
		return err
	}
	if err := c.latency(ctx, t.column("alone")); err != nil {
		return err
	}
	s, err := t.measure(ctx, func() error { return c.run(ctx, many) })
	if err != nil {
		return err
	}
	t.column(fmt.Sprint("chains=", many)).cost(s, many*c.steps)
	if err := t.verify(ctx, (warmup+c.samples()+many)*c.steps); err != nil {
		return err
	}

	// Another sender's events for another process leave gaps between this one's in the inbox.
	if err := t.startWorkers(ctx, 1, setup{Definitions: 1}); err != nil {
		return err
	}
	other, err := t.open(ctx)
	if err != nil {
		return err
	}
	t.background(ctx, func(ctx context.Context) (err error) {
		for err == nil {
			err = sendJobs(ctx, other, 50, 50, 200)
		}
		return err
	})
	return c.latency(ctx, t.column("beside 200/s"))
}

func (c *chains) samples() int { return c.scaled(7) }

func (c *chains) step(_ context.Context, s *fleet.Step[counter], _ job) error {
	if s.State.count(); s.State.N < c.steps {
		s.Send("chain", s.ID, "step", nil)
		return nil
	}
	s.Finish("done")
	c.done.give() // after as many writes as steps: the first event, and all commits but this one
	return nil
}

// run runs n chains at once.
func (c *chains) run(ctx context.Context, n int) error {
	err := sendEach(ctx, n, 0, func(int) *actor.DoneFuture { return c.fleet.Send(ctx, "chain", fleet.NewID(), "step", nil) })
	if err != nil {
		return err
	}
	return c.done.take(ctx, n)
}

// latency times single chains, in turn with as many bare commits.
func (c *chains) latency(ctx context.Context, record recorder) error {
	state, err := store.NewObject(counter{Pad: pad})
	if err != nil {
		return err
	}
	var chained, bare []float64
	for range c.samples() {
		began := time.Now()
		if err := c.run(ctx, 1); err != nil {
			return err
		}
		chained = append(chained, millis(time.Since(began)))

		x := store.NewExecution("bare")
		x.Context, began = state, time.Now()
		for range c.steps {
			done, err := c.fleet.Store().Commit(ctx, &store.Commit{Execution: x}).Await(ctx)
			if err != nil {
				return err
			}
			x = done.Execution()
		}
		bare = append(bare, millis(time.Since(began)))
	}
	record("time_ms", meter.Median(chained))
	record("bare_commits_ms", meter.Median(bare))
	record.quotient("ratio", meter.Median(chained), meter.Median(bare))
	return nil
}
