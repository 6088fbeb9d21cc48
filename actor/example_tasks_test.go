package actor_test

import (
	"context"
	"fmt"
	"log"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// Commits that are submitted without waiting for each other share requests and disk syncs.
func Example_saveManyAtOnce() {
	ctx := context.Background()
	s, err := actor.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer s.Close(ctx)

	var futures []*actor.CommitFuture
	for range 20 {
		futures = append(futures, s.Save(ctx, store.NewExecution("order"))) // returns at once
	}
	saved, err := actor.AwaitAll(ctx, futures...)
	fmt.Println(len(saved), err)
	// Output: 20 <nil>
}

// Concurrent updates of one execution run one at a time, so no increment is lost.
func ExampleStore_Update_countVisits() {
	ctx := context.Background()
	s, err := actor.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer s.Close(ctx)
	page := store.NewExecution("page")
	if _, err := s.Save(ctx, page).Await(ctx); err != nil {
		log.Fatal(err)
	}

	visit := func(c *store.Commit) error { // runs again after a conflict
		var visits int
		if _, err := c.Execution.Context.Get("visits", &visits); err != nil {
			return err
		}
		return c.Execution.Context.Set("visits", visits+1)
	}
	if _, err := actor.AwaitAll(ctx, s.Update(ctx, page.ID, visit), s.Update(ctx, page.ID, visit)); err != nil {
		log.Fatal(err)
	}
	page, err = s.Load(ctx, page.ID).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(page.Context.Raw())
	// Output: {"visits":2}
}

// Each caller gets the value that its own function left, although the updates may share a commit.
func ExampleRecords_Upsert() {
	ctx := context.Background()
	s, err := actor.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer s.Close(ctx)

	type Counter struct{ Last int }
	counters := actor.RecordsOf[Counter](s, "counter")
	var draws []*actor.Future[Counter]
	for range 3 {
		draws = append(draws, counters.Upsert(ctx, "tickets", func(c *Counter, _ *store.Commit) error {
			c.Last++
			return nil
		}))
	}
	fmt.Println(actor.AwaitAll(ctx, draws...))
	// Output: [{1} {2} {3}] <nil>
}
