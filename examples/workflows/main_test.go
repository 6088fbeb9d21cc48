//go:build extra

package main

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
)

func Example() {
	main()
	// Output:
	// Rome flight, Rome hotel, Rome car
	// cancel car
	// cancel hotel
	// cancel flight
	// no trip to Venice
	// thank you
	// paid 4200
	// no news, no mail
}

func TestTripIsCancelledInReverse(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var booked, cancelled []string
		trips := defineTrip(f.Fleet, agency{
			book: func(ctx context.Context, key, part, city string) (string, error) {
				booked = append(booked, key)
				return book(ctx, key, part, city)
			},
			cancel: func(_ context.Context, key string) error { cancelled = append(cancelled, key); return nil },
		})
		f.Wait()
		_, err := trips.Call(t.Context(), "trip/1", "Venice").Await(t.Context())
		if slices.Reverse(booked); !errors.Is(err, errNoCars) || len(booked) != 3 || !slices.Equal(cancelled, booked) {
			t.Errorf("%v; cancelled %v, want %v", err, cancelled, booked)
		}
	})
}

func TestExpenseExpires(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		expenses, _ := defineExpense(f.Fleet, pay)
		expenses.Send(t.Context(), "expense/7", 4200)
		f.Advance(49 * time.Hour)
		if got, err := flow.Result(t.Context(), expenses, "expense/7"); got != "expired" {
			t.Errorf("%q, %v", got, err)
		}
	})
}

func TestExpenseIsDecided(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		expenses, decide := defineExpense(f.Fleet, pay)
		for want, yes := range map[string]bool{"paid 4200": true, "declined": false} {
			id := fleet.NewID()
			expenses.Send(t.Context(), id, 4200)
			f.Advance(47 * time.Hour)
			if _, err := decide.Call(t.Context(), id, decision{Cents: 4200, Approved: yes}).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
			if got, err := flow.Result(t.Context(), expenses, id); got != want {
				t.Errorf("%q, %v; want %q", got, err, want)
			}
		}
	})
}

func TestExpenseRejectsWrongDecisions(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		expenses, decide := defineExpense(f.Fleet, pay)
		expectRejection := func(cents int, code string) {
			t.Helper()
			_, err := decide.Call(ctx, "expense/7", decision{Cents: cents, Approved: true}).Await(ctx)
			if rejected, ok := errors.AsType[*fleet.RejectedError](err); !ok || rejected.Code != code {
				t.Errorf("%v, want a rejection as %s", err, code)
			}
		}
		f.Wait()
		expectRejection(4200, "too_early")
		expenses.Send(ctx, "expense/7", 4200)
		f.Wait()
		expectRejection(42, "outdated")
		f.Advance(49 * time.Hour)
		expectRejection(4200, "too_late")
		if got, err := flow.Result(ctx, expenses, "expense/7"); got != "expired" {
			t.Errorf("%q, %v", got, err)
		}
	})
}

func TestAgentRepeatsNoModelCall(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		asked, mailIsBack := 0, time.Now().Add(time.Minute)
		research := defineAgent(f.Fleet, agent{
			ask: func(ctx context.Context, chat []string) (thought, error) { asked++; return ask(ctx, chat) },
			use: func(ctx context.Context, key, tool string) (string, error) {
				if tool == "mail" && time.Now().Before(mailIsBack) {
					return "", errors.New("the mail server is down")
				}
				return use(ctx, key, tool)
			},
		})
		research.Send(t.Context(), "agent/1", "What is new?")
		f.Advance(time.Hour)
		if got, err := flow.Result(t.Context(), research, "agent/1"); got != "no news, no mail" || asked != 2 {
			t.Errorf("%q, %v, after %d model calls", got, err, asked)
		}
	})
}
