package main

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

type trip struct{ Bookings []string }

// agency books by idempotency key. Cancelling a key that has booked nothing does nothing.
type agency struct {
	book   func(ctx context.Context, key string) (booking string, err error)
	cancel func(ctx context.Context, key string) error
}

// defineSaga books three things or none. It cancels by key, because a call that has timed out may
// have booked all the same.
func defineSaga(f *fleet.Fleet, a agency) *fleet.Definition[trip] {
	parts := []string{"flight", "hotel", "car"}
	trips := fleet.Define[trip](f, "trip")
	fleet.On(trips, "book", func(ctx context.Context, s *fleet.Step[trip], _ struct{}) error {
		for _, part := range parts {
			booking, err := fleet.Memo(ctx, part, a.book)
			if err != nil {
				return err
			}
			s.State.Bookings = append(s.State.Bookings, booking)
		}
		s.Finish("booked")
		return nil
	}, fleet.WithMaxAttempts(3))
	fleet.OnFailure(trips, func(ctx context.Context, s *fleet.Step[trip], failure fleet.Failure) error {
		for _, part := range slices.Backward(parts) {
			if err := a.cancel(ctx, s.Key()+"/"+part); err != nil {
				return err
			}
		}
		s.Fail(failure)
		return nil
	}, fleet.WithMaxAttempts(10))
	return trips
}

func init() {
	demos["saga"] = func(ctx context.Context, f *fleet.Fleet, start func()) error {
		calls := 0
		trips := defineSaga(f, agency{
			book: func(_ context.Context, key string) (string, error) {
				fmt.Println("book  ", key)
				calls++
				if calls > 2 {
					return "", errors.New("no cars left")
				}
				return fmt.Sprint("booking-", calls), nil
			},
			cancel: func(_ context.Context, key string) error { fmt.Println("cancel", key); return nil },
		})
		start()
		if _, err := f.Send(ctx, "trip", "rome", "book", nil).Await(ctx); err != nil {
			return err
		}
		_, x, err := trips.Wait(ctx, "rome", func(_ trip, x *store.Execution) bool { return x.Status.Finished() })
		if err == nil {
			fmt.Println(x.Status, x.Error)
		}
		return err
	}
}
