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
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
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

// No attempt fails here, so none of them notes what it has sent.
func TestRetryAfterRefusedCommitsDoesNotRepeatSends(t *testing.T) {
	testkit.Slow(t)
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		mail := newPostman(f)
		kinds := defineEachKind(f, func(ctx context.Context) error {
			return errors.Join(mail.enqueueAndSend(ctx), fleet.Exec(ctx, "INSERT INTO invoices(cents) VALUES(500)"))
		})
		for _, kind := range kinds {
			f.Send(kind, kind, fleet.Start, nil)
		}
		f.Advance(2 * time.Hour)
		mail.want(t, 2*int64(len(kinds)), "at first")

		for range 4 {
			f.Advance(aDay)
		}
		harness.ByHand(t, f.Fleet, "CREATE TABLE invoices(cents integer)")
		for _, kind := range kinds {
			must(t, f.Do(t.Context(), fleet.ActionMend, store.Summary{ID: kind, DefinitionID: kind}))
		}
		f.Advance(time.Minute)
		mail.want(t, 0, "after the retry")
		if n := harness.Count(t, f.Fleet, "invoices"); n != len(kinds) {
			t.Errorf("%d invoices", n)
		}

		for range 3 {
			f.Advance(aDay)
		}
		harness.Until(t, "the keys have expired", func() bool { return harness.Count(t, f.Fleet, "quorate_sent WHERE token LIKE '~%'") == 0 })
	})
}

func (m *postman) enqueueAndSend(ctx context.Context) error {
	_, err := m.Send(ctx, "mail/1", "hello").Await(ctx)
	return errors.Join(err, m.enqueue(ctx))
}

func TestRetryAfterACrashDoesNotRepeatSends(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		var mails atomic.Int64
		var isDown atomic.Bool
		start := func(rest func(context.Context) error) (*fleet.Fleet, func()) {
			f := harness.Open(t, eng, fleet.WithGrace(time.Millisecond))
			mail := &postman{Method: harness.PlainJob(f, "mail", func(context.Context, string) error { mails.Add(1); return nil })}
			harness.PlainJob(f, "job", func(ctx context.Context, _ none) error {
				if isDown.Load() {
					return fleet.Permanent(harness.ErrOutage)
				}
				return errors.Join(mail.enqueueAndSend(ctx), rest(ctx))
			})
			return f, harness.Run(t, f)
		}
		f, stop := start(func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() })
		harness.SendJob(t, fleet.NewMethod[none, none](f, "job", fleet.Start), "acme/1", none{})
		harness.Until(t, "both mails", func() bool { return mails.Load() == 2 })
		stop()
		harness.ByHand(t, f, "DELETE FROM quorate_checkpoints") // A crash would have stored none.

		// The next attempt does not get as far as the sends.
		isDown.Store(true)
		succeed := func(context.Context) error { return nil }
		for range 4 {
			_, stop = start(succeed)
			time.Sleep(10 * time.Second)
			stop()
			time.Sleep(aDay)
		}
		isDown.Store(false)
		f, _ = start(succeed)
		time.Sleep(10 * time.Second)
		changed, err := f.RetryJobs(t.Context(), fleet.JobQuery{States: []fleet.JobState{fleet.JobParked}})
		time.Sleep(10 * time.Second)
		if err != nil || changed.Count != 1 || mails.Load() != 2 {
			t.Errorf("%d mails after the retry of %+v: %v", mails.Load(), changed, err)
		}

		_, err = f.ErasePrefix(t.Context(), "acme/")
		must(t, err)
		if n := harness.Count(t, f, "quorate_sent WHERE token LIKE '%acme%'"); n != 0 {
			t.Errorf("%d renewed receipts outlast the erasure", n)
		}
	})
}

func TestRetryOfAFailedJobDoesNotRepeatSends(t *testing.T) {
	testkit.Slow(t)
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		mail := newPostman(f)
		again, final := fleet.Again(time.Second), fleet.Permanent(harness.ErrOutage)
		define := func(name string, outcome func() error, opts ...fleet.Option) *fleet.Method[none, none] {
			return harness.PlainJob(f.Fleet, name, func(ctx context.Context, _ none) error { return errors.Join(mail.enqueueAndSend(ctx), outcome()) }, opts...)
		}
		define("unparked", inTurn(final, final), fleet.WithoutParking())
		define("snoozed", inTurn(again, final, final), fleet.WithoutParking())
		fleet.OnJobFailure(define("handled", inTurn(final, final)), func(context.Context, none, fleet.Failure) error { return nil })
		for _, name := range []string{"unparked", "snoozed", "handled"} {
			f.Send(name, name, fleet.Start, nil)
		}
		f.Advance(time.Minute)
		mail.want(t, 8, "at first")

		for _, when := range []string{"after a retry that fails", "after one that succeeds"} {
			f.Advance(longWeekend)
			changed, err := f.RetryJobs(t.Context(), fleet.JobQuery{States: []fleet.JobState{fleet.JobFailed}})
			if err != nil || changed.Count != 3 {
				t.Fatalf("retried %+v: %v", changed, err)
			}
			f.Advance(time.Minute)
			mail.want(t, 0, when)
		}
	})
}
