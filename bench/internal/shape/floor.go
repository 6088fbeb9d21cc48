package shape

import (
	"context"
	"errors"
	"math/rand/v2"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/noise"
)

// floor lets the least SQL and the fleet take turns. In a round each execution gets two events, in
// passes of their own, so that they share no commit.
func floor(ctx context.Context, t *trial) error {
	batch := t.scaled(1000)
	executions := 10 * batch
	least, err := newLeastSQL(ctx, t.counts.Wrap(t.admin), t.db.Engine, batch)
	if err != nil {
		return err
	}
	sides := []struct {
		name string
		run  func(context.Context, pass) error
	}{{"least SQL", least.run}, {"fleet", floorFleet(t.fleet, t.scaled(window))}}
	t.background(ctx, t.fleet.Run)
	for _, side := range sides {
		if _, err := t.measure(ctx, func() error { return side.run(ctx, newPass(0, executions, true)) }); err != nil {
			return err
		}
	}
	for round := range t.Rounds {
		from := 0
		if t.Fresh {
			from = (round + 1) * executions
		}
		first, second := newPass(from, executions, t.Fresh), newPass(from, executions, false)
		for _, side := range sides {
			s, err := t.measure(ctx, func() error {
				if err := side.run(ctx, first); err != nil {
					return err
				}
				return side.run(ctx, second)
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

// pass is one event for each of some executions.
type pass struct {
	ids    []string
	create bool // they do not exist yet
}

// newPass has an order of its own: in that of their creation, executions would share their pages.
func newPass(from, n int, create bool) pass {
	p := pass{make([]string, n), create}
	for i, k := range rand.Perm(n) {
		p.ids[i] = id(from + k)
	}
	return p
}

// floorFleet defines the handler, and returns a function that sends at most ahead events beyond
// those handled.
func floorFleet(f *fleet.Fleet, ahead int) func(context.Context, pass) error {
	handled := make(signals, ahead)
	fleet.On(fleet.Define[counter](f, jobs), jobKind, func(_ context.Context, s *fleet.Step[counter], _ job) error {
		s.State = counter{s.State.N + 1, noise.Text(len(pad))}
		handled.give()
		return nil
	})
	return func(ctx context.Context, p pass) error {
		sent := make([]*actor.DoneFuture, min(len(p.ids), ahead))
		for n, to := range p.ids {
			if n >= ahead {
				if _, err := sent[n%ahead].Await(ctx); err != nil {
					return err
				}
				if err := handled.take(ctx, 1); err != nil {
					return err
				}
			}
			sent[n%ahead] = f.Send(ctx, jobs, to, jobKind, job{Sent: 1e18})
		}
		if _, err := actor.AwaitAll(ctx, sent...); err != nil {
			return err
		}
		return handled.take(ctx, len(sent))
	}
}
