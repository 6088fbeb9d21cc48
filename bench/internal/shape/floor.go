package shape

import (
	"context"
	"errors"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
)

// floor lets the least SQL and the fleet take turns. In a round each execution gets two events, so
// far apart that each has a commit of its own.
func floor(ctx context.Context, t *trial) error {
	batch := t.scaled(1000)
	executions := 10 * batch
	least, err := newLeastSQL(ctx, t.counts.Wrap(t.admin), t.db.Engine, batch)
	if err != nil {
		return err
	}
	sides := []struct {
		name string
		run  func(context.Context, ...pass) error
	}{{"least SQL", least.run}, {"fleet", floorFleet(t.fleet, t.scaled(window))}}
	t.background(ctx, t.fleet.Run)
	for _, side := range sides {
		if _, err := t.measure(ctx, func() error { return side.run(ctx, pass{0, executions, true}) }); err != nil {
			return err
		}
	}
	for round := range t.Rounds {
		from := 0
		if t.Fresh {
			from = (round + 1) * executions
		}
		for _, side := range sides {
			s, err := t.measure(ctx, func() error {
				return side.run(ctx, pass{from, executions, t.Fresh}, pass{from, executions, false})
			})
			if err != nil {
				return err
			}
			t.column(side.name).cost(s, 2*executions)
		}
	}
	t.compare()
	events := (1 + 2*t.Rounds) * executions
	return errors.Join(
		t.verify(ctx, events),
		t.expect(ctx, events, "states were written by the least SQL", "SELECT sum(version) FROM least_states"),
		t.expect(ctx, 0, "events were left by the least SQL", "SELECT count(*) FROM least_events"),
	)
}

// pass is one event for each of n executions.
type pass struct {
	from, n int
	create  bool // they do not exist yet
}

// floorFleet defines the handler, and returns a function that sends at most ahead events beyond
// those handled.
func floorFleet(f *fleet.Fleet, ahead int) func(context.Context, ...pass) error {
	handled := make(signals, ahead)
	fleet.On(fleet.Define[counter](f, jobs), jobKind, func(_ context.Context, s *fleet.Step[counter], _ job) error {
		s.State.count()
		handled.give()
		return nil
	})
	return func(ctx context.Context, passes ...pass) error {
		sent, n := make([]*actor.DoneFuture, ahead), 0
		for _, p := range passes {
			for i := range p.n {
				if n >= ahead {
					if _, err := sent[n%ahead].Await(ctx); err != nil {
						return err
					}
					if err := handled.take(ctx, 1); err != nil {
						return err
					}
				}
				sent[n%ahead] = f.Send(ctx, jobs, id(p.from+i), jobKind, job{Sent: 1e18})
				n++
			}
		}
		sent = sent[:min(n, ahead)]
		if _, err := actor.AwaitAll(ctx, sent...); err != nil {
			return err
		}
		return handled.take(ctx, len(sent))
	}
}
