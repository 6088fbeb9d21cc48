package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
)

// Order is what a customer buys. Each item is shipped by itself.
type Order struct {
	Customer string
	Items    []string
}

// Status is what the customer sees.
type Status struct {
	Stage            string
	Cents, Delivered int
}

const delivered = flow.Message[string]("delivered") // by the carrier, with who has signed

// defineShop defines orders, and returns the routes for customers and for the carrier's webhook.
func defineShop(f *fleet.Fleet, s services) []fleethttp.Route {
	ship := flow.Define(f, "shipment", func(r *flow.Run, item string) (string, error) {
		r.Publish("pick up", "carrier", map[string]string{"shipment": r.ID(), "item": item})
		return flow.Receive(r, delivered, 14*24*time.Hour)
	}, flow.WithVersion(1))
	amend := flow.Question[[]string, int](f, "order", "amend")
	orders := flow.Define(f, "order", func(r *flow.Run, o Order) (Status, error) {
		status := Status{Stage: "open"}
		r.Show(&status)
		r.Label("customer", o.Customer)

		// For half an hour the customer may choose other items, and gets their price or a rejection.
		if items, err := flow.Answer(r, amend, 30*time.Minute, price); err == nil {
			o.Items = items
		} else if !errors.Is(err, flow.ErrTimeout) {
			return status, err
		}
		cents, err := price(o.Items)
		if err != nil {
			return status, err
		}

		status.Stage, status.Cents = "billing", cents
		charge := r.NextKey("charge")
		r.Undo("charge", func(ctx context.Context, _ string) error { return s.refund(ctx, charge) })
		if _, err := flow.Do(r, "charge", func(ctx context.Context, key string) (string, error) { return s.charge(ctx, key, cents) }); err != nil {
			return status, err
		}

		status.Stage = "shipping"
		var shipments []*flow.Future[string]
		for i, item := range o.Items {
			shipments = append(shipments, flow.SpawnAs(r, "ship", ship, fmt.Sprint(r.ID(), "/", i+1), item))
		}
		for _, shipment := range shipments {
			if _, err := shipment.Await(); err != nil {
				return status, err // which cancels the other shipments, and refunds
			}
			status.Delivered++
		}
		status.Stage = "delivered"
		return status, nil
	}, flow.WithVersion(1))
	return []fleethttp.Route{
		fleethttp.Send("/orders/{n}", "order/{n}", orders),
		fleethttp.Call("/orders/{n}/items", "order/{n}", amend),
		fleethttp.Read("/orders/{n}", "order/{n}", func(ctx context.Context, id string) (Status, *store.Execution, error) {
			return flow.Load[Status](ctx, orders, id)
		}),
		fleethttp.Send("/carrier/{n}/{i}", "order/{n}/{i}", fleet.NewMethod[string, struct{}](f, "shipment", string(delivered))),
	}
}
