// Conflict shows what happens when two workers change the same execution, and
// how Update makes it no problem.
//
//	go run ./examples/conflict [-db URL]
//
// A commit wins only if the execution is still at the version it was loaded
// with. The loser gets a *store.ConflictError and has changed nothing.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/examples/internal/database"
	"github.com/quorate/quorate/store"
)

func main() {
	ctx := context.Background()
	s := must(actor.Open(ctx, database.FromFlags(":memory:")))
	defer s.Close(ctx)

	counter := store.NewExecution("counter")
	done := must(s.Save(ctx, counter).Await(ctx))
	// Two workers have the same version. The first to commit wins.
	first, second := s.Save(ctx, done.Execution()), s.Save(ctx, done.Execution())
	must(first.Await(ctx))
	_, err := second.Await(ctx)
	if lost, ok := errors.AsType[*store.ConflictError](err); ok {
		fmt.Printf("lost: the counter was expected at version %d and is at %d\n", lost.Expected, lost.Found)
	}
	// Updates take turns, and begin again when another process comes in between.
	var visits []*actor.UpdateFuture
	for range 40 {
		visits = append(visits, s.Update(ctx, counter.ID, increment))
	}
	must(actor.AwaitAll(ctx, visits...))
	e := must(s.Load(ctx, counter.ID).Await(ctx))
	fmt.Printf("40 workers counted a visit each: %s\n", e.Context.Raw())
}

func increment(c *store.Commit) error {
	var n int
	if _, err := c.Execution.Context.Get("n", &n); err != nil {
		return err
	}
	return c.Execution.Context.Set("n", n+1)
}

// must ends the program on an error.
func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}
