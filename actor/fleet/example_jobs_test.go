package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// Three edits request a reindex before a worker starts it, so the job runs only once.
func ExampleUnique_reindexOnce() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	reindex := fleet.Job(f, "reindex", func(_ context.Context, edit int) (struct{}, error) {
		fmt.Println("run for edit", edit)
		return struct{}{}, nil
	})
	for edit := 1; edit <= 3; edit++ {
		if _, err := reindex.Enqueue(ctx, edit, fleet.For("shop"), fleet.Unique()).Await(ctx); err != nil {
			log.Fatal(err)
		}
	}
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	for queued := true; queued; time.Sleep(time.Millisecond) {
		_, x, err := reindex.Load(ctx, reindex.IDFor("", "shop"))
		if err != nil {
			log.Fatal(err)
		}
		queued = x.Status == fleet.StatusQueued
	}
	// Output: run for edit 1
}

// The sender's tenant travels with the job, and one middleware logs it for every attempt.
func ExampleWithMiddleware_logTenant() {
	logTenant := func(ctx context.Context, next func(context.Context) error) error {
		err := next(ctx)
		work := fleet.Current(ctx)
		fmt.Println(fleet.Carried(ctx, "tenant"), work.ID, "attempt", work.Attempt, err)
		return err
	}

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"), fleet.WithMiddleware(logTenant))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	report := fleet.Job(f, "report", func(_ context.Context, month string) (string, error) { return month + ".pdf", nil })
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()

	fmt.Println(report.Call(fleet.Carry(ctx, "tenant", "acme"), "report/1", "march").Await(ctx))
	// Output:
	// acme report/1 attempt 1 <nil>
	// march.pdf <nil>
}

// Each customer's jobs are enqueued with Under, so one call erases all jobs of one customer.
func ExampleFleet_ErasePrefix_forgetCustomer() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	invoice := fleet.Job(f, "invoice", func(_ context.Context, cents int) (int, error) { return cents, nil })
	for _, customer := range []string{"customer/7/", "customer/7/", "customer/70/"} {
		if _, err := invoice.Enqueue(ctx, 1900, fleet.Under(customer)).Await(ctx); err != nil {
			log.Fatal(err)
		}
	}

	erased, err := f.ErasePrefix(ctx, "customer/7/")
	fmt.Println(erased.Events, err) // jobs that have not finished count as events
	// Output: 2 <nil>
}

// A workflow run has failed, and the cause has since been fixed. ActionRestart starts it over with the same
// input. To continue from the failed step instead, use RetryJobs.
func ExampleFleet_Do_restartFailedRun() {
	var open atomic.Bool

	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(ctx)
	trips := flow.Define(f, "trip", func(r *flow.Run, city string) (string, error) {
		return flow.Do(r, "hotel", func(context.Context, string) (string, error) {
			if !open.Load() {
				return "", fleet.Permanent(errors.New("the hotel is closed"))
			}
			return "a room in " + city, nil
		})
	})
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()
	_, err = trips.Call(ctx, "trip/1", "Venice").Await(ctx)
	fmt.Println(errors.Is(err, fleet.ErrFailed))

	open.Store(true)
	failed, _, err := f.Find(ctx, store.ListQuery{Status: []store.Status{store.StatusFailed}}, 1)
	if err != nil {
		log.Fatal(err)
	}
	if err := f.Do(ctx, fleet.ActionRestart, failed[0]); err != nil {
		log.Fatal(err)
	}
	fmt.Println(flow.Result(ctx, trips, "trip/1"))
	// Output:
	// true
	// a room in Venice <nil>
}
