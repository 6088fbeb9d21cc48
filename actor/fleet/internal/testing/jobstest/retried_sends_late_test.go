package jobstest

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

const longWeekend = 4 * 24 * time.Hour

func TestRetryAfterAWeekendDoesNotRepeatSends(t *testing.T) {
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		mail := newPostman(f)
		var isMended atomic.Bool
		var receipts harness.Lines
		failures := map[string]func(context.Context) error{
			"error":   func(context.Context) error { return harness.ErrOutage },
			"panic":   func(context.Context) error { panic("down") },
			"timeout": func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() },
		}
		do := func(ctx context.Context, failure string) error {
			receipt, err := mail.Enqueue(ctx, "hello").Await(ctx)
			receipts.Add(fmt.Sprint(receipt.ID, " ", receipt.Duplicate))
			mail.Send(ctx, "mail/1", "not awaited")
			if isMended.Load() {
				return errors.Join(err, mail.enqueue(ctx)) // No earlier attempt has come this far.
			}
			return failures[failure](ctx)
		}
		opts := []fleet.Option{fleet.WithMaxAttempts(1), fleet.WithTimeout(time.Second)}
		job := harness.PlainJob(f.Fleet, "job", do, opts...)
		workflow := flow.Define(f.Fleet, "workflow", func(r *flow.Run, failure string) (none, error) {
			return flow.Do(r, "step", func(ctx context.Context, _ string) (none, error) { return none{}, do(ctx, failure) }, opts...)
		})
		for failure := range failures {
			for _, sender := range []*fleet.Method[string, none]{job, workflow} {
				_, err := sender.Enqueue(t.Context(), failure).Await(t.Context())
				harness.Must(t, err)
			}
		}
		const senders = 6
		retry := func() {
			t.Helper()
			changed, err := f.RetryJobs(t.Context(), fleet.JobQuery{States: []fleet.JobState{fleet.JobParked, fleet.JobFailed}})
			if err != nil || changed.Count != senders {
				t.Fatalf("retried %+v: %v", changed, err)
			}
			f.Advance(time.Minute)
		}
		f.Advance(time.Minute)
		mail.want(t, 2*senders, "at first")

		f.Advance(longWeekend)
		retry()
		mail.want(t, 0, "after a retry that fails")

		isMended.Store(true)
		retry()
		mail.want(t, senders, "after a retry that gets further")

		seen := make(map[string]int)
		for _, receipt := range receipts.All() {
			seen[receipt]++
		}
		if len(seen) != 2*senders {
			t.Errorf("each sender should get one id, and then that id as a duplicate: %v", seen)
		}
	})
}
