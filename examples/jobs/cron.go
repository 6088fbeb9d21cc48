package main

import (
	"context"
	"fmt"
	"time"
	_ "time/tzdata" // for hosts without time zones

	"github.com/quorate/quorate/actor/fleet"
)

type digestPlan struct{ Expr, Zone string }

// defineDigests mails each customer on a schedule of their own, which each "plan" event replaces.
func defineDigests(f *fleet.Fleet, mail func(ctx context.Context, customer string, tick time.Time) error) {
	digests := fleet.Define[struct{}](f, "digest")
	fleet.On(digests, "plan", func(_ context.Context, s *fleet.Step[struct{}], p digestPlan) error {
		s.Cron("mail", p.Expr, p.Zone)
		return nil
	})
	fleet.OnTimer(digests, "mail", func(ctx context.Context, s *fleet.Step[struct{}]) error { return mail(ctx, s.ID, s.Tick()) })
}

// defineCleanup runs a job every other second, in one process of the fleet.
func defineCleanup(f *fleet.Fleet, clean func(ctx context.Context, tick time.Time) error) {
	fleet.Periodic(f, "cleanup", "@every 2s", clean)
}

func init() {
	demos["cron"] = func(ctx context.Context, f *fleet.Fleet, start func()) error {
		show := func(_ context.Context, what string, tick time.Time) error {
			fmt.Println(tick.Format(time.TimeOnly), what)
			return nil
		}
		defineDigests(f, show)
		defineCleanup(f, func(ctx context.Context, tick time.Time) error { return show(ctx, "cleanup", tick) })
		start()
		if _, err := f.Send(ctx, "digest", "digest/acme", "plan", digestPlan{"* * * * * *", "Europe/Berlin"}).Await(ctx); err != nil {
			return err
		}
		select {
		case <-time.After(5 * time.Second):
		case <-ctx.Done():
		}
		return context.Cause(ctx)
	}
}
