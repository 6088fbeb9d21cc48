// Rqlite takes one order through the store: it saves and loads it, meets a conflict, and handles a timer.
//
//	go run ./examples/rqlite URL
//
// "make cluster" starts a cluster, and prints its URL.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store"
)

func main() {
	ctx := context.Background()
	s := must(actor.Open(ctx, client.Cluster(os.Args[1:]))) // creates the tables
	defer s.Close(ctx)                                      // waits for all that was accepted

	// One commit stores the order and its timer, or neither.
	order := store.NewExecution("order")
	timer := store.Schedule("payment", time.Now())
	must(s.Commit(ctx, &store.Commit{Execution: order, Timers: []store.TimerOp{timer}}).Await(ctx))

	// Of two commits on the same version, one wins.
	loaded := must(s.Load(ctx, order.ID).Await(ctx))
	first, second := s.Save(ctx, loaded), s.Save(ctx, loaded)
	must(first.Await(ctx))
	_, err := second.Await(ctx)
	fmt.Println("conflict:", errors.Is(err, store.ErrConflict))

	// Update loads, changes and commits, and begins again after a conflict.
	for _, due := range must(s.DueTimers(ctx, store.TimerQuery{}).Await(ctx)) {
		if due.ExecutionID != order.ID {
			continue
		}
		must(s.Update(ctx, order.ID, func(c *store.Commit) error {
			c.Fires = []store.Timer{due} // removes the timer
			c.Execution.Status = store.StatusCancelled
			return nil
		}).Await(ctx))
	}
	loaded = must(s.Load(ctx, order.ID).Await(ctx))
	fmt.Println(loaded.Status, "at version", loaded.Version)
}

func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}
