package shape

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

func fanout(ctx context.Context, m *measurement) error {
	return growth(ctx, m, []int{m.scaled(1000), m.scaled(10_000)}, func(ctx context.Context, t *trial, n int) error {
		done := defineFamily(t.fleet, n, t.Spread)
		t.background(ctx, t.fleet.Run)
		if err := t.pause(ctx, 500*time.Millisecond); err != nil {
			return err
		}
		s, err := t.measure(ctx, func() error {
			if err := sendJobs(ctx, t.fleet, 1, 1, 0); err != nil {
				return err
			}
			return done.take(ctx, 1)
		})
		if err != nil {
			return err
		}
		t.column(fmt.Sprint("children=", n)).cost(s, n)
		return t.verify(ctx, n)
	})
}

// defineFamily defines a parent that spawns n children, and signals when all have finished.
func defineFamily(f *fleet.Fleet, n int, spread time.Duration) signals {
	done := make(signals, 1)
	parents, children := fleet.Define[counter](f, jobs), fleet.Define[counter](f, "child")
	fleet.On(parents, jobKind, func(_ context.Context, s *fleet.Step[counter], _ job) error {
		for i := range n {
			s.Spawn("child", job{Takes: time.Duration(i+1) * spread})
		}
		return nil
	})
	fleet.OnChild(parents, "child", func(_ context.Context, s *fleet.Step[counter], _ fleet.Child) error {
		if s.Running() == 0 {
			s.Finish("done")
			done.give()
		}
		return nil
	})
	end := func(_ context.Context, s *fleet.Step[counter]) error {
		s.State.N++
		s.Finish("done")
		return nil
	}
	fleet.OnTimer(children, "end", end)
	fleet.On(children, fleet.Start, func(ctx context.Context, s *fleet.Step[counter], j job) error {
		if j.Takes == 0 {
			return end(ctx, s)
		}
		s.After("end", j.Takes)
		return nil
	})
	return done
}
