// Timeout cancels orders that are not paid in time.
//
//	go run ./examples/timeout [-db URL]
//
// An order is created with a timer. Paying removes it. A sweeper, of which every process
// may run one, looks for timers that are due and handles each in one commit.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/examples/internal/database"
	"github.com/quorate/quorate/store"
)

func main() {
	ctx := context.Background()
	s, err := actor.Open(ctx, database.FromFlags(":memory:"))
	if err != nil {
		log.Fatal(err)
	}
	defer s.Close(ctx)
	if err := run(ctx, s); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, s *actor.Store) error {
	paid, late := store.NewExecution("order"), store.NewExecution("order")
	for _, order := range []*store.Execution{paid, late} {
		_, err := s.Commit(ctx, &store.Commit{
			Execution: order,
			Timers:    []store.TimerOp{store.Schedule("payment", time.Now().Add(200*time.Millisecond))},
		}).Await(ctx)
		if err != nil {
			return err
		}
	}
	_, err := s.Update(ctx, paid.ID, func(c *store.Commit) error {
		c.Execution.Status = store.StatusDone
		c.Timers = []store.TimerOp{store.CancelTimer("payment")}
		return nil
	}).Await(ctx)
	if err != nil {
		return err
	}
	for cancelled := 0; cancelled == 0; time.Sleep(10 * time.Millisecond) { // a service goes on, with longer pauses
		if cancelled, err = sweep(ctx, s); err != nil {
			return err
		}
	}
	for _, order := range []*store.Execution{paid, late} {
		e, err := s.Load(ctx, order.ID).Await(ctx)
		if err != nil {
			return err
		}
		fmt.Println(e.Status)
	}
	return nil
}

// sweep cancels the orders whose timers are due, and returns how many it cancelled.
func sweep(ctx context.Context, s *actor.Store) (cancelled int, err error) {
	due, err := s.DueTimers(ctx, store.TimerQuery{}).Await(ctx)
	if err != nil {
		return 0, err
	}
	for _, timer := range due {
		_, err := s.Update(ctx, timer.ExecutionID, func(c *store.Commit) error {
			c.Fires = []store.Timer{timer} // removes it, or fails if it is gone
			c.Execution.Status = store.StatusCancelled
			return nil
		}).Await(ctx)
		switch {
		case errors.Is(err, store.ErrGone): // paid meanwhile, or handled by another process
		case err != nil:
			return cancelled, err
		default:
			cancelled++
		}
	}
	return cancelled, nil
}
