package actor

import (
	"context"
	"errors"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestCloseDoesNotWaitForABlockedFunction(t *testing.T) {
	for name, end := range map[string]func(){"returns": func() {}, "panics": func() { panic("late") }, "exits": runtime.Goexit} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				f, ctx := newFake(t), t.Context()
				s, other := storeAt(t, f, 10*time.Millisecond), newStore(t, f)
				defer mustClose(t, other)
				accounts := RecordsOf[invoice](s, "account")
				createAll(t, accounts, []string{"a", "b"})
				earlier := accounts.Update(ctx, "a", add(1))
				blocked := accounts.Update(ctx, "a", func(v *invoice, c *store.Commit) error {
					pass(time.Minute)
					end()
					return nextNumber(v, c)
				})
				later := accounts.Update(ctx, "a", add(1))
				successor := s.Transact(ctx, move(accounts, "a", "b", 0), "a", "b")

				closing, cancel := context.WithTimeout(ctx, time.Second)
				defer cancel()
				start := time.Now()
				left, _ := errors.AsType[*CloseError](s.Close(closing))
				if took := time.Since(start); took != time.Second || left == nil || left.Unsent != 4 {
					t.Errorf("Close returned %v after %v", left, took)
				}
				if pending(earlier) || pending(blocked) || pending(later) || pending(successor) {
					t.Error("a future is still pending")
				}
				for _, update := range []*Future[invoice]{earlier, blocked, later} {
					wantErr(t, update, store.ErrClosed, engine.ErrNotApplied)
				}
				pass(2 * time.Minute)
				mustClose(t, s)
				if n := await(t, RecordsOf[invoice](other, "account").Load(ctx, "a")).Value.Number; n != 0 {
					t.Errorf("%d abandoned updates were stored", n)
				}
			})
		})
	}
}

func TestCloseDoesNotWaitForTheBlockedFunctionOfATimer(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := newStore(t, newFake(t))
		bills := RecordsOf[invoice](s, "bill")
		scheduleAll(t, bills, "due", time.Now(), "a")
		ended := make(chan error)
		go func() {
			ended <- bills.RunTimers(t.Context(), "due", func(*invoice, *store.Commit) error { pass(time.Minute); return nil })
		}()
		pass(time.Second)
		closing, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		start := time.Now()
		if err := s.Close(closing); err == nil || time.Since(start) != time.Second {
			t.Errorf("Close returned %v after %v", err, time.Since(start))
		}
		checkErr(t, <-ended, store.ErrClosed)
		pass(time.Minute)
	})
}

func TestAWriteThatWaitsForItsOwnTransactionSaysSo(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s, ctx := newStore(t, newFake(t)), t.Context()
		defer mustClose(t, s)
		orders := RecordsOf[invoice](s, "order")
		createAll(t, orders, []string{"a", "b"})
		for name, write := range map[string]func() error{
			"Update":   func() error { return errOf(orders.Update(ctx, "a", add(1)).Await(ctx)) },
			"Remove":   func() error { return errOf(orders.Remove(ctx, "a").Await(ctx)) },
			"Transact": func() error { return errOf(s.Transact(ctx, move(orders, "b", "a", 0)).Await(ctx)) },
			"with a deadline": func() error {
				short, cancel := context.WithTimeout(ctx, time.Second)
				defer cancel()
				update := orders.Update(short, "a", add(1))
				defer update.Cancel()
				return errOf(update.Await(short))
			},
		} {
			for _, held := range [][]string{{"a"}, {"a", "b"}} {
				err := wantErr(t, s.Transact(ctx, func(*Tx) error { return write() }, held...), context.DeadlineExceeded)
				if errors.Is(err, store.ErrUnavailable) || !strings.Contains(err.Error(), "waited for a function that holds") {
					t.Errorf("%s: %v", name, err)
				}
				synctest.Wait()
			}
		}
		if n := await(t, orders.Load(ctx, "a")).Value.Number; n != 0 {
			t.Errorf("%d failed updates were stored", n)
		}
	})
}
