// First handles an order that nobody pays.
//
//	go run ./examples/first
//
// README.md shows this program. For a cluster or a server, give fleet.Open a client.Cluster or
// a postgres.Server; nothing else changes.
package main

import (
	"context"
	"fmt"
	"log"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/sqlite"
)

// Order is the state of an order.
type Order struct{ Item string }

func main() {
	ctx, stop := context.WithCancel(context.Background())
	f, err := fleet.Open(ctx, sqlite.File("fleet.db"))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(context.Background())
	orders := fleet.Define[Order](f, "order")
	fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[Order], placed Order) error {
		s.State = placed
		s.After("expire", time.Second)
		return nil
	})
	fleet.OnTimer(orders, "expire", func(_ context.Context, s *fleet.Step[Order]) error {
		fmt.Println("nobody has paid for the", s.State.Item)
		s.Finish("expired")
		stop()
		return nil
	})
	if _, err := f.Send(ctx, "order", fleet.NewID(), "placed", Order{"teapot"}).Await(ctx); err != nil {
		log.Fatal(err)
	}
	if err := f.Run(ctx); ctx.Err() == nil { // runs until stop is called
		log.Fatal(err)
	}
}
