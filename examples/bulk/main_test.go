//go:build extra

package main

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store/engine"
)

// The test's own binary is also the worker that is killed.
func TestMain(m *testing.M) {
	if db := os.Getenv(databaseEnv); db != "" {
		work(db, os.Getenv(stallEnv))
		return
	}
	goleak.VerifyTestMain(m)
}

func Example() {
	main()
	// Output:
	// 99999 mails are delivered
	// mail:7 has left its bundle, and is done
	// mail:41500 has left its bundle, and is parked
}

var quiet = fleet.WithLogger(slog.New(slog.DiscardHandler))

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// rows returns the ids in the application's table, in ascending order.
func rows(t *testing.T, f *fleet.Fleet) (ids []int64) {
	t.Helper()
	query := []engine.Statement{{SQL: "SELECT mail FROM delivered ORDER BY mail"}}
	results, err := f.Store().Sync().Engine().Query(t.Context(), engine.Linearizable, query)
	must(t, err)
	for i := range results[0].Len() {
		id, _ := results[0].Row(i)[0].Int()
		ids = append(ids, id)
	}
	return ids
}

// wantRows checks that each of the first n mails has one row, and that those which are excepted have none.
func wantRows(t *testing.T, f *fleet.Fleet, n int64, except ...int64) {
	t.Helper()
	var want []int64
	for id := range n {
		if !slices.Contains(except, id) {
			want = append(want, id)
		}
	}
	if got := rows(t, f); !slices.Equal(got, want) {
		t.Errorf("%d rows, want one for each of %d mails", len(got), len(want))
	}
}

func wantState(t *testing.T, job *fleet.Method[Mail, struct{}], id, want string) {
	t.Helper()
	info, err := job.Info(t.Context(), id)
	if err != nil || string(info.State) != want {
		t.Errorf("%s is %q, want %q; error %v", id, info.State, want, err)
	}
}

// tries counts the calls for each mail.
type tries struct {
	mu sync.Mutex
	of map[int64]int
}

func (c *tries) add(mail Mail) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.of[mail.ID]++
	return c.of[mail.ID]
}

// start returns a mailer whose deliveries are counted. answer gets the number of the try, from 1 on.
func start(t *testing.T, f *fleettest.Fleet, answer func(ctx context.Context, mail Mail, try int) error) (*Mailer, *tries) {
	t.Helper()
	must(t, f.Store().Sync().Engine().Define(t.Context(), []string{deliveredTable}))
	counted := &tries{of: make(map[int64]int)}
	mailer := NewMailer(f.Fleet, func(ctx context.Context, mail Mail) error { return answer(ctx, mail, counted.add(mail)) })
	f.Wait()
	return mailer, counted
}

func TestAMailThatFailsRepeatsNoOther(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		const busy, panics, hopeless, hangs, alone = 3, 4, 5, 990, 1000
		mailer, tries := start(t, f, func(ctx context.Context, mail Mail, try int) error {
			switch {
			case mail.ID == busy && try < 4, mail.ID == alone && try == 1:
				return errors.New("busy")
			case mail.ID == panics && try == 1:
				panic("a bug")
			case mail.ID == hopeless:
				return fleet.Permanent(errors.New("no such address"))
			case mail.ID == hangs && try == 1:
				<-ctx.Done()
			}
			return ctx.Err()
		})
		must(t, mailer.Send(t.Context(), newsletter(1001)))
		f.Advance(time.Minute)

		wantRows(t, f.Fleet, 1001, hopeless)
		wantState(t, mailer.single, "mail:5", "parked")
		wantState(t, mailer.single, "mail:999", "done") // it was behind the one that hung
		repeated := map[int64]int{busy: 4, panics: 2, hopeless: 2, hangs: 2, alone: 2}
		for id := range int64(1001) {
			if got, want := tries.of[id], max(repeated[id], 1); got != want {
				t.Errorf("mail %d was tried %d times, want %d", id, got, want)
			}
		}
		f.Waiting("mail:5")
	}, quiet)
}

func TestWhatAFailedDeliveryAsksForIsNotCommitted(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		mailer, _ := start(t, f, func(ctx context.Context, _ Mail, try int) error {
			if try > 1 {
				return nil
			}
			return errors.Join(fleet.Exec(ctx, "INSERT INTO delivered(mail) VALUES (77)"), errors.New("busy"))
		})
		must(t, mailer.Send(t.Context(), newsletter(1)))
		f.Wait()
		wantRows(t, f.Fleet, 1)
	}, quiet)
}

func TestOnlyAnEqualBundleIsARepetition(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		mailer, tries := start(t, f, func(context.Context, Mail, int) error { return nil })
		for _, readers := range []int{600, 600, 601} {
			must(t, mailer.Send(t.Context(), newsletter(readers)))
			f.Wait()
		}
		wantRows(t, f.Fleet, 601)
		if first, second := tries.of[0], tries.of[500]; first != 1 || second != 2 {
			t.Errorf("the bundles ran %d and %d times, want 1 and 2", first, second)
		}
	}, quiet)
}

func TestACancelledBundleSendsNothingOn(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		mailer, tries := start(t, f, func(context.Context, Mail, int) error {
			time.Sleep(time.Second)
			return nil
		})
		mails := newsletter(8)
		must(t, mailer.Send(t.Context(), mails))
		time.Sleep(2500 * time.Millisecond)
		_, err := f.Cancel(t.Context(), "bundle", bundleID(mails)).Await(t.Context())
		must(t, err)
		f.Advance(time.Minute)
		if len(tries.of) != 3 {
			t.Errorf("%d mails were tried, want 3", len(tries.of))
		}
		wantRows(t, f.Fleet, 0)
	}, quiet)
}
