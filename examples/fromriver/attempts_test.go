//go:build extra

package fromriver_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/examples/fromriver"
)

func TestEachAttemptHasADeadline(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		export := fleet.Job(f.Fleet, "export", func(ctx context.Context, _ string) (struct{}, error) {
			if deadline, _ := ctx.Deadline(); time.Until(deadline) != 10*time.Second {
				t.Errorf("the deadline is %v, want one in 10 s", deadline)
			}
			if fleet.Current(ctx).Attempt == 2 {
				return struct{}{}, nil
			}
			<-ctx.Done()
			if ctx.Err() != context.DeadlineExceeded || !errors.Is(context.Cause(ctx), fleet.ErrTimeout) {
				t.Errorf("the context ended with %v because of %v", ctx.Err(), context.Cause(ctx))
			}
			return struct{}{}, ctx.Err()
		}, fromriver.WithDeadline(10*time.Second)...)
		id := enqueue(t, export, "")
		f.Advance(time.Minute)
		wantState(t, export, id, fleet.JobDone)
	}, fleet.WithTimeout(time.Second))
}

func TestSnoozesAreCountedForEachJob(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		mail, mails := counting(f, "mail")
		var counts []int
		poll := fleet.Job(f.Fleet, "poll", func(ctx context.Context, _ string) (struct{}, error) {
			n, err := fromriver.CountSnooze(ctx)
			if err != nil {
				return struct{}{}, err
			}
			counts = append(counts, n)
			if _, err := fleet.EnqueueTo(ctx, mail, ""); err != nil || n == 2 {
				return struct{}{}, err
			}
			return struct{}{}, fleet.Again(time.Second)
		})
		for range 2 {
			enqueue(t, poll, "", fleet.For("report"))
			f.Advance(10 * time.Second)
		}
		if !slices.Equal(counts, []int{0, 1, 2, 0, 1, 2}) || mails.Load() != 2 {
			t.Errorf("counted %v and sent %d mails, want 0 to 2 and one mail for each job", counts, mails.Load())
		}
	})
}
