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

// Each step's result is stored, so after a crash the run continues after the last finished step.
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

	receipt, err := orders.Enqueue(ctx, "teapot").Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(flow.Result(ctx, orders, receipt.ID))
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

	if _, err := invoices.Enqueue(ctx, "ann", fleet.For("7")).Await(ctx); err != nil {
		log.Fatal(err)
	}
	id := invoices.IDFor("", "7") // the webhook knows only the invoice's number
	_, err = flow.Send(ctx, invoices, id, paid, 4200, fleet.Once("payment 81")).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(flow.Result(ctx, invoices, id))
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

	receipt, err := quotes.Enqueue(ctx, []string{"acme", "globex"}).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(flow.Result(ctx, quotes, receipt.ID))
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

	receipt, err := tickets.Enqueue(ctx, "broken teapot").Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(flow.Result(ctx, tickets, receipt.ID))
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

	receipt, err := uploads.Enqueue(ctx, []string{"beach", "hike"}).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(flow.Result(ctx, uploads, receipt.ID))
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

	receipt, err := albums.Enqueue(ctx, []string{"beach", "hike", "party"}).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(flow.Result(ctx, albums, receipt.ID))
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

	receipt, err := orders.Enqueue(ctx, 1900).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(flow.Result(ctx, orders, receipt.ID))
	// Output: invoiced <nil>
}

// Under puts a run under a tenant's prefix, and For allows only one run per order.
func ExampleDefine_oneRunPerOrder() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	orders := flow.Define(f, "order", func(r *flow.Run, item string) (string, error) {
		return flow.Do(r, "ship", func(context.Context, string) (string, error) { return item + " shipped", nil })
	}, flow.WithVersion(1))
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	for range 2 {
		receipt, err := orders.Enqueue(ctx, "teapot", fleet.Under("acme/"), fleet.For("17")).Await(ctx)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(receipt.ID, "duplicate:", receipt.Duplicate)
	}
	fmt.Println(flow.Result(ctx, orders, orders.IDFor("acme/", "17")))
	// Output:
	// acme/order:17 duplicate: false
	// acme/order:17 duplicate: true
	// teapot shipped <nil>
}

// The run sleeps until a given time. It is replayed after the sleep, but logs its line only once.
func ExampleRun_Now_sleepUntil() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	reminders := flow.Define(f, "reminder", func(r *flow.Run, due time.Time) (string, error) {
		r.Logger().Info("reminder scheduled", "due", due)
		if err := flow.Sleep(r, "until due", due.Sub(r.Now())); err != nil {
			return "", err
		}
		return flow.Do(r, "remind", func(context.Context, string) (string, error) { return "reminded", nil })
	}, flow.WithVersion(1))
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	receipt, err := reminders.Enqueue(ctx, time.Now().Add(10*time.Millisecond)).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(flow.Result(ctx, reminders, receipt.ID))
	// Output: reminded <nil>
}
