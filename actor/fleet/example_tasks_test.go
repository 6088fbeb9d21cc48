package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ncruces/go-sqlite3/driver"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// The timer is stored with the state, so it would also fire after a restart.
func Example_expireUnpaidOrder() {
	type Order struct{ Item string }

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	orders := fleet.Define[Order](f, "order")
	fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[Order], placed Order) error {
		s.State = placed
		s.After("expire", time.Millisecond)
		return nil
	})
	fleet.OnTimer(orders, "expire", func(_ context.Context, s *fleet.Step[Order]) error {
		s.Finish("expired")
		return nil
	})
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	if _, err := f.Send(ctx, "order", "o-17", "placed", Order{"teapot"}).Await(ctx); err != nil {
		log.Fatal(err)
	}
	order, x, err := orders.Wait(ctx, "o-17", func(_ Order, x *store.Execution) bool { return x.Status.Finished() })
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(order.Item, x.Outcome)
	// Output: teapot expired
}

// Call waits for a job's result. Most programs use Enqueue instead, whose future resolves as soon as the job
// is stored.
func ExampleJob_resizeImage() {
	type Image struct{ Width, Height int }

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	resize := fleet.Job(f, "resize", func(_ context.Context, in Image) (Image, error) {
		return Image{in.Width / 10, in.Height / 10}, nil
	})
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	fmt.Println(resize.Call(ctx, fleet.NewID(), Image{4000, 3000}).Await(ctx))
	// Output: {400 300} <nil>
}

// Calls to one show are handled one at a time, so no seat is sold twice. A call that repeats a Once key gets
// the original reply.
func ExampleOnCall_reserveSeat() {
	type Show struct{ Taken []int }

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	shows := fleet.Define[Show](f, "show")
	reserve := fleet.OnCall(shows, "reserve", func(_ context.Context, s *fleet.Step[Show], seat int) (string, error) {
		if slices.Contains(s.State.Taken, seat) {
			return "", fleet.Reject("seat_taken", "somebody else has that seat")
		}
		s.State.Taken = append(s.State.Taken, seat)
		return fmt.Sprint("ticket ", len(s.State.Taken)), nil
	})
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	for _, cart := range []string{"ann", "ann", "bob"} {
		ticket, err := reserve.Call(ctx, "show/17", 4, fleet.Once(cart)).Await(ctx)
		if rejected, ok := errors.AsType[*fleet.RejectedError](err); ok {
			fmt.Println(cart, rejected.Code)
			continue
		}
		fmt.Println(cart, ticket, err)
	}
	// Output:
	// ann ticket 1 <nil>
	// ann ticket 1 <nil>
	// bob seat_taken
}

// The receipt is stored in the commit that finishes the order, and delivered after it.
func ExampleFleet_Publisher_mailReceipt() {
	type Payment struct{ Cents int }

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	orders := fleet.Define[struct{}](f, "order")
	fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[struct{}], p Payment) error {
		s.Publish("receipts", p)
		s.Finish("paid")
		return nil
	})
	mails := make(chan fleet.Message, 1)
	f.Publisher("receipts", func(ctx context.Context, messages []fleet.Message) error {
		for i, m := range messages { // a crash can repeat one, with the same m.ID
			select {
			case mails <- m:
			case <-ctx.Done():
				return fleet.Delivered(i, ctx.Err())
			}
		}
		return nil
	})
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	if _, err := f.Send(ctx, "order", "o-17", "paid", Payment{1900}).Await(ctx); err != nil {
		log.Fatal(err)
	}
	mail := <-mails
	fmt.Println(mail.Execution, mail.Data.Raw())
	// Output: o-17 {"Cents":1900}
}

// The job is enqueued only if the user's row is committed.
func ExampleMethod_EnqueueTx_welcomeNewUser() {
	dir, err := os.MkdirTemp("", "shop")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)
	file := filepath.Join(dir, "shop.db")

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(file))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	welcome := fleet.Job(f, "welcome", func(_ context.Context, name string) (string, error) { return "Hello, " + name, nil })
	db, err := driver.Open("file:" + url.PathEscape(file) + "?_pragma=synchronous(full)&_pragma=fullfsync(on)&_pragma=secure_delete(on)&vfs=quorate")
	if err != nil {
		log.Fatal(err)
	}
	defer db.Close()
	if _, err := db.ExecContext(ctx, "CREATE TABLE users(name TEXT PRIMARY KEY)"); err != nil {
		log.Fatal(err)
	}

	signUp := func(name string) error {
		tx, err := db.BeginTx(ctx, nil)
		if err != nil {
			return err
		}
		defer tx.Rollback()
		if _, err := tx.ExecContext(ctx, "INSERT INTO users VALUES(?)", name); err != nil {
			return err
		}
		if _, err := welcome.EnqueueTx(ctx, tx, name); err != nil {
			return err
		}
		return tx.Commit()
	}
	if err := signUp("ann"); err != nil {
		log.Fatal(err)
	}
	page, err := f.Jobs(ctx, fleet.JobQuery{Definition: "welcome"})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(len(page.Jobs), "job waits for a process that calls Run")
	// Output: 1 job waits for a process that calls Run
}

// The first attempt fails after the flight is booked. The second gets that booking from its checkpoint.
func ExampleMemo_skipFinishedWork() {
	flights, hotelIsDown := 0, true
	bookFlight := func(context.Context, string) (string, error) {
		flights++
		return fmt.Sprint("flight ", flights), nil
	}
	bookHotel := func(context.Context, string) (string, error) {
		if hotelIsDown {
			hotelIsDown = false
			return "", errors.New("the hotel does not answer")
		}
		return "a hotel", nil
	}

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"), fleet.WithRetryPause(time.Millisecond))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	book := fleet.Job(f, "book", func(ctx context.Context, city string) (string, error) {
		flight, err := fleet.Memo(ctx, "flight", bookFlight)
		if err != nil {
			return "", err
		}
		hotel, err := fleet.Memo(ctx, "hotel", bookHotel)
		if err != nil {
			return "", err
		}
		return flight + " and " + hotel + " in " + city, nil
	})
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	fmt.Println(book.Call(ctx, "trip/1", "Rome").Await(ctx))
	// Output: flight 1 and a hotel in Rome <nil>
}

// When the payment fails permanently, the failure handler ends the order. Without that handler, the event
// would be parked.
func ExampleOnFailure_giveUpOrder() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	orders := fleet.Define[struct{}](f, "order")
	fleet.On(orders, "charge", func(context.Context, *fleet.Step[struct{}], struct{}) error {
		return fleet.Permanent(errors.New("card declined"))
	})
	fleet.OnFailure(orders, func(_ context.Context, s *fleet.Step[struct{}], failure fleet.Failure) error {
		s.Fail(failure)
		return nil
	})
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	if _, err := f.Send(ctx, "order", "o-17", "charge", nil).Await(ctx); err != nil {
		log.Fatal(err)
	}
	_, x, err := orders.Wait(ctx, "o-17", func(_ struct{}, x *store.Execution) bool { return x.Status.Finished() })
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(x.Status, x.Error)
	// Output: FAILED card declined
}

// One process of the fleet runs each tick. A real schedule would be "0 3 * * *".
func ExamplePeriodic_cleanUp() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	ctx, stop := context.WithCancel(ctx)
	fleet.Periodic(f, "cleanup", "@every 5ms", func(context.Context, time.Time) error {
		stop() // one tick is enough here
		return nil
	})
	fmt.Println(f.Run(ctx))
	// Output: context canceled
}

// Three edits in quick succession lead to one run, with the last text.
func ExampleDebounce_indexAfterEdits() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	indexed := make(chan string, 3)
	edited := fleet.Debounce(f, "draft", 5*time.Millisecond, func(_ context.Context, text string) error {
		indexed <- text
		return nil
	})
	for _, text := range []string{"H", "Hel", "Hello"} {
		if _, err := edited.Send(ctx, "draft/1", text).Await(ctx); err != nil {
			log.Fatal(err)
		}
	}
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	fmt.Println(<-indexed)
	// Output: Hello
}

// Each tenant runs one report at a time, across all processes. Under puts the tenant at the start of the
// job's id.
func ExampleWithLimit_oneReportPerTenant() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	tenantOf := func(id string) string {
		tenant, _, _ := strings.Cut(id, "/")
		return tenant
	}
	rendered := make(chan string, 3)
	report := fleet.Job(f, "report", func(ctx context.Context, month string) (struct{}, error) {
		rendered <- tenantOf(fleet.Current(ctx).ID) + " " + month
		return struct{}{}, nil
	}, fleet.WithLimit(fleet.Limit{Running: 1, By: tenantOf}))
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	receipts, err := actor.AwaitAll(ctx,
		report.Enqueue(ctx, "May", fleet.Under("acme/")),
		report.Enqueue(ctx, "June", fleet.Under("acme/")),   // never runs at the same time as May
		report.Enqueue(ctx, "July", fleet.Under("globex/")), // does not wait for either
	)
	if err != nil {
		log.Fatal(err)
	}
	for range receipts {
		fmt.Println(<-rendered)
	}
	// Unordered output:
	// acme May
	// acme June
	// globex July
}
