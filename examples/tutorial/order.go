package main

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// Order is the state of an execution, and the data of the event "placed".
type Order struct {
	Item  string
	Cents int
}

// Payment is the data of the event "paid".
type Payment struct{ Cents int }

func define(f *fleet.Fleet, mail fleet.Publisher) {
	orders := fleet.Define[Order](f, "order", fleet.WithCreatedBy("placed"))
	fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[Order], placed Order) error {
		s.State = placed
		s.After("expire", 2*time.Hour)
		return nil
	})
	fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[Order], p Payment) error {
		if p.Cents != s.State.Cents {
			return fleet.Permanent(fmt.Errorf("paid %d of %d cents", p.Cents, s.State.Cents))
		}
		s.Stop("expire")
		s.Publish("receipts", s.State)
		s.Finish("paid")
		return nil
	})
	fleet.OnTimer(orders, "expire", func(_ context.Context, s *fleet.Step[Order]) error {
		s.Finish("expired")
		return nil
	})
	minutes := func(attempt int, _ error) time.Duration { return time.Duration(attempt) * time.Minute }
	f.Publisher("receipts", mail, fleet.WithBackoff(minutes), fleet.WithMaxAttempts(100))
}
