package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"sync/atomic"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// Define a job, start the workers with Run, and enqueue the job.
func Example() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)

	sent := make(chan string, 1)
	welcome := fleet.Job(f, "welcome", func(_ context.Context, name string) (struct{}, error) {
		sent <- "Hello, " + name
		return struct{}{}, nil
	})
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	// Await returns when the job is stored. It does not wait for the job to run.
	if _, err := welcome.Enqueue(ctx, "Ann").Await(ctx); err != nil {
		log.Fatal(err)
	}
	fmt.Println(<-sent)
	// Output: Hello, Ann
}

// A webhook is delivered twice, and Once turns the second request into a duplicate. This process only
// enqueues, so it needs neither the job's function nor Run.
func ExampleMethod_Enqueue() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)

	refund := fleet.NewMethod[int, struct{}](f, "refund", fleet.Start)
	for range 2 {
		receipt, err := refund.Enqueue(ctx, 1900, fleet.Once("webhook-17")).Await(ctx)
		if err != nil {
			log.Fatal(err)
		}
		info, err := refund.Info(ctx, receipt.ID)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(info.State, "duplicate:", receipt.Duplicate)
	}
	// Output:
	// queued duplicate: false
	// queued duplicate: true
}

// Jobs that are enqueued under a tenant's prefix can be selected by that prefix, here to cancel them.
func ExampleUnder() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)

	report := fleet.Job(f, "report", func(_ context.Context, month string) (string, error) { return month + ".pdf", nil })
	for _, tenant := range []string{"acme", "globex", "acme"} {
		if _, err := report.Enqueue(ctx, "march", fleet.Under(tenant+"/")).Await(ctx); err != nil {
			log.Fatal(err)
		}
	}

	cancelled, err := f.CancelJobs(ctx, fleet.JobQuery{Prefix: "acme/"})
	fmt.Println(cancelled.Count, err)
	// Output: 2 <nil>
}

// List one tenant's jobs, a page at a time.
func ExampleFleet_Jobs() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)

	ship := fleet.NewMethod[string, struct{}](f, "ship", fleet.Start)
	for _, order := range []string{"1", "2", "3"} {
		if _, err := ship.Enqueue(ctx, order, fleet.Under("acme/"), fleet.For(order)).Await(ctx); err != nil {
			log.Fatal(err)
		}
	}

	query := fleet.JobQuery{Prefix: "acme/", Limit: 2}
	for {
		page, err := f.Jobs(ctx, query)
		if err != nil {
			log.Fatal(err)
		}
		for _, job := range page.Jobs {
			fmt.Println(job.ID, job.State)
		}
		if page.Next == "" {
			break
		}
		query.Cursor = page.Next
	}
	// Output:
	// acme/ship:3 queued
	// acme/ship:2 queued
	// acme/ship:1 queued
}

// A job runs out of attempts during an outage. Afterwards, one call retries all such jobs.
func ExampleFleet_RetryJobs() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)

	var serverIsUp atomic.Bool
	sent := make(chan string, 1)
	mail := fleet.Job(f, "mail", func(_ context.Context, to string) (struct{}, error) {
		if !serverIsUp.Load() {
			return struct{}{}, errors.New("connection refused")
		}
		sent <- to
		return struct{}{}, nil
	}, fleet.WithMaxAttempts(1))
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	// Unlike Enqueue, Call waits for the job's outcome.
	_, err = mail.Call(ctx, fleet.NewID(), "ann@example.com").Await(ctx)
	fmt.Println("parked:", errors.Is(err, fleet.ErrParked))

	serverIsUp.Store(true)
	retried, err := f.RetryJobs(ctx, fleet.JobQuery{
		Definition: "mail",
		States:     []fleet.JobState{fleet.JobParked, fleet.JobFailed},
	})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("retried:", retried.Count)
	fmt.Println("sent to", <-sent)
	// Output:
	// parked: true
	// retried: 1
	// sent to ann@example.com
}
