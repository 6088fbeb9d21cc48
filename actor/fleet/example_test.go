package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// Wait blocks until both payments have been handled, as an HTTP handler might before it responds.
func ExampleDefinition_Wait() {
	type Order struct{ Paid int }
	type Payment struct{ Amount int }

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:")) // or a file, which lasts
	if err != nil {
		fmt.Println(err)
		return
	}
	defer f.Close(ctx)
	orders := fleet.Define[Order](f, "order")
	fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[Order], p Payment) error {
		s.State.Paid += p.Amount
		return nil
	})
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	f.Send(ctx, "order", "o-17", "paid", Payment{30})
	f.Send(ctx, "order", "o-17", "paid", Payment{12})
	soon, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	order, _, err := orders.Wait(soon, "o-17", func(o Order, _ *store.Execution) bool { return o.Paid >= 42 })
	fmt.Println(order.Paid, err)
	// Output: 42 <nil>
}

// A parcel is packed by two children, and sent when both are done.
func ExampleStep_Spawn() {
	type Parcel struct{ Packed []string }
	type Item struct{ Name string }

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		fmt.Println(err)
		return
	}
	defer f.Close(ctx)
	items := fleet.Define[Item](f, "item")
	fleet.On(items, fleet.Start, func(_ context.Context, s *fleet.Step[Item], item Item) error {
		s.Finish(item.Name)
		return nil
	})
	parcels := fleet.Define[Parcel](f, "parcel")
	fleet.On(parcels, "ordered", func(_ context.Context, s *fleet.Step[Parcel], _ struct{}) error {
		s.Spawn("item", Item{"teapot"})
		s.Spawn("item", Item{"cup"})
		return nil
	})
	fleet.OnChild(parcels, "item", func(_ context.Context, s *fleet.Step[Parcel], c fleet.Child) error {
		s.State.Packed = append(s.State.Packed, c.Outcome)
		if s.Running() == 0 {
			s.Finish("sent")
		}
		return nil
	})
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	f.Send(ctx, "parcel", "p-1", "ordered", nil)
	parcel, x, err := parcels.Wait(ctx, "p-1", func(_ Parcel, x *store.Execution) bool { return x.Status.Finished() })
	fmt.Println(len(parcel.Packed), x.Outcome, err)
	// Output: 2 sent <nil>
}

// The bank's response determines whether and when a payment is retried.
func ExampleAgain() {
	type Payment struct{ Done bool }
	errDeclined, errBusy := errors.New("declined"), errors.New("busy")
	answers := []error{errors.New("connection lost"), errBusy, nil}
	charge := func(key string) error { // the key is the same each time, so the bank charges once
		err := answers[0]
		answers = answers[1:]
		return err
	}

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"), fleet.WithRetryPause(time.Millisecond))
	if err != nil {
		fmt.Println(err)
		return
	}
	defer f.Close(ctx)
	payments := fleet.Define[Payment](f, "payment")
	fleet.On(payments, "charge", func(_ context.Context, s *fleet.Step[Payment], _ struct{}) error {
		switch err := charge(s.Key()); {
		case errors.Is(err, errDeclined):
			return fleet.Permanent(err) // parked at once, with the error
		case errors.Is(err, errBusy):
			return fleet.Again(10 * time.Millisecond) // does not use up an attempt
		case err != nil:
			return err // retried with backoff
		}
		s.State.Done = true
		return nil
	})
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	f.Send(ctx, "payment", "1", "charge", nil)
	payment, _, err := payments.Wait(ctx, "1", func(p Payment, _ *store.Execution) bool { return p.Done })
	fmt.Println(payment.Done, err)
	// Output: true <nil>
}
