// Shop runs an order as a workflow, on SQLite in memory: the customer amends it and sees its status, and a carrier's
// webhook reaches each shipment by its id. The requests go straight to the HTTP handler, so no port is opened.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/store/sqlite"
)

func main() {
	if err := run(context.Background()); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context) (err error) {
	f, err := fleet.Open(ctx, sqlite.File(":memory:"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close(context.Background())) }()
	shop := open(f, services{
		charge:  func(context.Context, string, int) (string, error) { return "receipt", nil },
		refund:  func(context.Context, string) error { fmt.Println("refunded"); return nil },
		carrier: func(context.Context, []fleet.Message) error { return nil },
	})
	ctx, stop := context.WithCancelCause(ctx)
	go func() { stop(f.Run(ctx)) }()

	await := func(path, text string) {
		for ; ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
			if status := shop.get(path); strings.Contains(status, text) {
				fmt.Println(status)
				return
			}
		}
	}
	for _, order := range []string{"/orders/1", "/orders/2"} {
		shop.post(order, `{"Customer":"ann","Items":["lamp"]}`)
	}
	fmt.Println(shop.post("/orders/1/items", `["piano"]`))
	fmt.Println(shop.post("/orders/1/items", `["lamp","desk"]`))
	await("/orders/1", "shipping")
	shop.post("/carrier/1/1", `"Ann"`)
	shop.post("/carrier/1/2", `"a neighbour"`)
	await("/orders/1", "DONE")

	shop.post("/orders/2/items", `["desk"]`)
	await("/orders/2", "shipping")
	if _, err := f.Cancel(ctx, "order", "order/2").Await(ctx); err != nil {
		return err
	}
	await("/orders/2", "CANCELLED")
	return context.Cause(ctx)
}

// services stand in for a bank and a carrier.
type services struct {
	charge  func(ctx context.Context, key string, cents int) (receipt string, err error)
	refund  func(ctx context.Context, keyOfCharge string) error
	carrier fleet.Publisher
}

var prices = map[string]int{"lamp": 2500, "desk": 14000}

func price(items []string) (cents int, err error) {
	for _, item := range items {
		if prices[item] == 0 {
			return 0, fleet.Reject("not_sold", "we have no "+item)
		}
		cents += prices[item]
	}
	return cents, nil
}

// client plays the customers and the carrier.
type client struct{ http.Handler }

func open(f *fleet.Fleet, s services) client {
	f.Publisher("carrier", s.carrier)
	return client{fleethttp.New(fleethttp.Config{Authorize: func(*http.Request, string) bool { return true }}, defineShop(f, s)...)}
}

func (c client) get(path string) string        { return c.do(http.MethodGet, path, "") }
func (c client) post(path, body string) string { return c.do(http.MethodPost, path, body) }

func (c client) do(method, path, body string) string {
	w, r := httptest.NewRecorder(), httptest.NewRequest(method, path, strings.NewReader(body))
	r.Header.Set("Content-Type", "application/json")
	c.ServeHTTP(w, r)
	return fmt.Sprint(w.Code, " ", strings.TrimSpace(w.Body.String()))
}
