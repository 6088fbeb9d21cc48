package main

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// agency books by idempotency key. Cancelling a key that has booked nothing does nothing.
type agency struct {
	book   func(ctx context.Context, key, part, city string) (booking string, err error)
	cancel func(ctx context.Context, key string) error
}

// defineTrip books three things or none.
func defineTrip(f *fleet.Fleet, a agency) *fleet.Method[string, []string] {
	return flow.Define(f, "trip", func(r *flow.Run, city string) ([]string, error) {
		var bookings []string
		for _, part := range []string{"flight", "hotel", "car"} {
			// Before the step, because a call that times out may have booked all the same.
			key := r.NextKey(part)
			r.Undo(part, func(ctx context.Context, _ string) error { return a.cancel(ctx, key) })
			booking, err := flow.Do(r, part, func(ctx context.Context, key string) (string, error) {
				return a.book(ctx, key, part, city)
			}, fleet.WithMaxAttempts(3))
			if err != nil {
				return nil, err
			}
			bookings = append(bookings, booking)
		}
		return bookings, nil
	}, flow.WithVersion(1))
}
