package flow_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// Each step's result is stored, so after a crash the run goes on behind the last finished step.
func Example_chargeAndShip() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	orders := flow.Define(f, "order", func(r *flow.Run, item string) (string, error) {
		payment, err := flow.Do(r, "charge", func(_ context.Context, key string) (string, error) {
			return "payment 81", nil // a real provider gets key, so that a retry charges once
		})
		if err != nil {
			return "", err
		}
		if err := flow.Sleep(r, "time to withdraw", time.Millisecond); err != nil {
			return "", err
		}
		return flow.Do(r, "ship", func(context.Context, string) (string, error) {
			return item + " shipped after " + payment, nil
		})
	}, flow.WithVersion(1))
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	fmt.Println(orders.Call(ctx, "order/17", "teapot").Await(ctx))
	// Output: teapot shipped after payment 81 <nil>
}

// The car cannot be booked, so all parts of the trip are cancelled, the last one first.
func ExampleRun_Undo_cancelBookings() {
	errNoCars := errors.New("no cars")
	var cancelled []string

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	trips := flow.Define(f, "trip", func(r *flow.Run, city string) (string, error) {
		for _, part := range []string{"flight", "hotel", "car"} {
			// Before the step, because a call that fails may have booked all the same.
			r.Undo(part, func(context.Context, string) error {
				cancelled = append(cancelled, part)
				return nil
			})
			_, err := flow.Do(r, part, func(context.Context, string) (string, error) {
				if part == "car" {
					return "", fleet.Permanent(errNoCars) // any other error is retried
				}
				return part + " in " + city, nil
			})
			if err != nil {
				return "", err
			}
		}
		return "booked", nil
	}, flow.WithVersion(1))
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	_, err = trips.Call(ctx, "trip/1", "Venice").Await(ctx)
	fmt.Println(errors.Is(err, errNoCars), cancelled)
	// Output: true [car hotel flight]
}

// The run waits for up to two days until a webhook tells it of the payment.
func ExampleReceive_waitForPayment() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	const paid = flow.Message[int]("paid")
	invoices := flow.Define(f, "invoice", func(r *flow.Run, customer string) (string, error) {
		cents, err := flow.Receive(r, paid, 48*time.Hour)
		if errors.Is(err, flow.ErrTimeout) {
			return "overdue", nil
		}
		if err != nil {
			return "", err
		}
		return fmt.Sprint(customer, " has paid ", cents), nil
	}, flow.WithVersion(1))
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	if _, err := invoices.Send(ctx, "invoice/7", "ann").Await(ctx); err != nil {
		log.Fatal(err)
	}
	_, err = flow.Send(ctx, invoices, "invoice/7", paid, 4200, fleet.Once("payment 81")).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(flow.Result(ctx, invoices, "invoice/7"))
	// Output: ann has paid 4200 <nil>
}

// Steps run concurrently, and their results come in the order of the futures.
func ExampleAll_askSuppliersInParallel() {
	prices := map[string]int{"acme": 120, "globex": 95}

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	quotes := flow.Define(f, "quotes", func(r *flow.Run, suppliers []string) ([]int, error) {
		var asked []*flow.Future[int]
		for _, supplier := range suppliers {
			asked = append(asked, flow.Go(r, "ask "+supplier, func(context.Context, string) (int, error) {
				return prices[supplier], nil
			}))
		}
		return flow.All(asked...)
	}, flow.WithVersion(1))
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	fmt.Println(quotes.Call(ctx, "quotes/1", []string{"acme", "globex"}).Await(ctx))
	// Output: [120 95] <nil>
}

// A message races against a timer. Nobody replies here, so the timer wins.
func ExampleFirst_escalateWithoutReply() {
	const replied = flow.Message[string]("replied")

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	tickets := flow.Define(f, "ticket", func(r *flow.Run, subject string) (string, error) {
		reply := flow.Expect(r, replied)
		winner, err := flow.First(r, "reply or deadline", reply, flow.After(r, "deadline", time.Millisecond))
		if err != nil {
			return "", err
		}
		if winner == 0 {
			return reply.Await()
		}
		return "escalated: " + subject, nil
	}, flow.WithVersion(1))
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	fmt.Println(tickets.Call(ctx, "ticket/1", "broken teapot").Await(ctx))
	// Output: escalated: broken teapot <nil>
}

// A child can run in any process that defines it, and under limits of its own.
func ExampleSpawn_runJobAsChild() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	encode := fleet.Job(f, "encode", func(_ context.Context, name string) (string, error) { return name + ".mp4", nil })
	uploads := flow.Define(f, "upload", func(r *flow.Run, names []string) ([]string, error) {
		var children []*flow.Future[string]
		for _, name := range names {
			children = append(children, flow.Spawn(r, "encode", encode, name))
		}
		return flow.All(children...)
	}, flow.WithVersion(1))
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	fmt.Println(uploads.Call(ctx, "upload/1", []string{"beach", "hike"}).Await(ctx))
	// Output: [beach.mp4 hike.mp4] <nil>
}

// The count is stored as each child ends, so flow.Load can feed a progress bar.
func ExampleAsTheyEnd_showProgress() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	encode := fleet.Job(f, "encode", func(_ context.Context, name string) (string, error) { return name + ".mp4", nil })
	albums := flow.Define(f, "album", func(r *flow.Run, names []string) (int, error) {
		var children []*flow.Future[string]
		for _, name := range names {
			children = append(children, flow.Spawn(r, "encode", encode, name))
		}
		done := 0
		r.Show(&done)
		for i, child := range flow.AsTheyEnd(r, "next", children...) {
			if _, err := child.Await(); err != nil {
				return done, fmt.Errorf("%s: %w", names[i], err)
			}
			done++
		}
		return done, nil
	}, flow.WithVersion(1))
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	fmt.Println(albums.Call(ctx, "album/1", []string{"beach", "hike", "party"}).Await(ctx))
	// Output: 3 <nil>
}

// New runs get an invoice. Runs that the old code has already charged by card stay on the old branch.
func ExampleRun_Changed_replaceStep() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	orders := flow.Define(f, "order", func(r *flow.Run, cents int) (string, error) {
		if r.Changed("invoices") {
			return flow.Do(r, "invoice", func(context.Context, string) (string, error) { return "invoiced", nil })
		}
		return flow.Do(r, "card", func(context.Context, string) (string, error) { return "charged", nil })
	}, flow.WithVersion(1))
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	fmt.Println(orders.Call(ctx, "order/17", 1900).Await(ctx))
	// Output: invoiced <nil>
}
