package coordination_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/store/coordination"
)

// docs/coordination.md shows what follows, up to the next line like this one.

// One process at a time sends invoices.
func sendInvoices(ctx context.Context, p *coordination.Provider) error {
	lock, err := p.Lock("invoices", coordination.LockOptions{KeepAlive: true})
	if err != nil {
		return err
	}
	held, err := lock.Acquire(ctx) // waits until ctx ends
	if err != nil {
		return err
	}
	defer held.Release(ctx)
	return send(held.Context(), held.Token()) // the context ends when the lock may be lost; tokens only grow
}

// Of all processes that call this, one does the work, and another takes over when it dies.
func sweepAlone(ctx context.Context, p *coordination.Provider) error {
	election, err := p.Election("sweeper", coordination.ElectionOptions{})
	if err != nil {
		return err
	}
	return election.Lead(ctx, func(ctx context.Context, t coordination.Term) error { return sweep(ctx, t.Number) })
}

// Each tick runs at most once, in one of the processes.
func runReports(ctx context.Context, p *coordination.Provider) error {
	jobs, err := p.Runner(coordination.RunnerOptions{})
	if err != nil {
		return err
	}
	if err := jobs.Cron("report", "30 2 * * *", report, coordination.JobOptions{Location: berlin}); err != nil {
		return err
	}
	return jobs.Run(ctx)
}

// Each of 64 parts of the work has one owner, and each process as many parts as the others.
func ownParts(ctx context.Context, p *coordination.Provider) error {
	slots, err := p.Slots("orders", 64, coordination.SlotsOptions{})
	if err != nil {
		return err
	}
	return slots.Run(ctx, func(ctx context.Context, s *coordination.Slot) { handle(ctx, s.Number, s.Token) })
}

// docs/coordination.md shows what is above, from the last line like this one.

var berlin = time.UTC

func send(context.Context, int64) error                   { return nil }
func sweep(context.Context, int64) error                  { return nil }
func report(context.Context, coordination.Tick) error     { return nil }
func handle(ctx context.Context, number int, token int64) { <-ctx.Done() }

func TestManualCodeWorks(t *testing.T) {
	p, done := provide(t.Context())
	defer done()
	if err := sendInvoices(t.Context(), p); err != nil {
		t.Error(err)
	}
	if err := sweepAlone(t.Context(), p); err != nil {
		t.Error(err)
	}
	for _, run := range []func(context.Context, *coordination.Provider) error{runReports, ownParts} {
		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
		if err := run(ctx, p); err != context.DeadlineExceeded {
			t.Error(err)
		}
		cancel()
	}
}
