package main

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
)

// Show is the seats that are taken.
type Show struct{ Taken []int }

// Ticket is the reply to a reservation.
type Ticket struct{ Number, Seat int }

func defineReserve(f *fleet.Fleet) *fleet.Method[int, Ticket] {
	shows := fleet.Define[Show](f, "show")
	reserve := fleet.OnCall(shows, "reserve", func(ctx context.Context, s *fleet.Step[Show], seat int) (Ticket, error) {
		if slices.Contains(s.State.Taken, seat) {
			return Ticket{}, fleet.Reject("seat_taken", "somebody else has that seat")
		}
		s.State.Taken = append(s.State.Taken, seat)
		return Ticket{Number: len(s.State.Taken), Seat: seat}, nil
	})
	return reserve
}

func init() {
	demos["call"] = func(ctx context.Context, f *fleet.Fleet, start func()) error {
		reserve := defineReserve(f)
		start()
		for _, cart := range []string{"cart/1", "cart/2", "cart/1"} {
			ticket, err := reserve.Call(ctx, "show/17", 4, fleet.Once(cart)).Await(ctx)
			if rejected, ok := errors.AsType[*fleet.RejectedError](err); ok {
				fmt.Println(cart, "is turned down:", rejected.Message)
			} else if err != nil {
				return err
			} else {
				fmt.Println(cart, "has ticket", ticket.Number)
			}
		}
		return nil
	}
}
