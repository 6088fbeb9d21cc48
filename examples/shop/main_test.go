//go:build extra

package main

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
)

func Example() {
	main()
	// Output:
	// 422 {"title":"Unprocessable Entity","status":422,"detail":"we have no piano","code":"not_sold","outcome":"not_applied"}
	// 200 16500
	// 200 {"id":"order/1","status":"RUNNING","state":{"Stage":"shipping","Cents":16500,"Delivered":0}}
	// 200 {"id":"order/1","status":"DONE","outcome":"done","state":{"Stage":"delivered","Cents":16500,"Delivered":2}}
	// 200 {"id":"order/2","status":"RUNNING","state":{"Stage":"shipping","Cents":14000,"Delivered":0}}
	// refunded
	// 200 {"id":"order/2","status":"CANCELLED","outcome":"cancelled","state":{"Stage":"shipping","Cents":14000,"Delivered":0}}
}

// world records what the shop does to the bank and the carrier.
type world struct {
	client
	mu                sync.Mutex
	charged, refunded []string
	pickUps           int
}

// ordered runs a test with an order for two items.
func ordered(t *testing.T, test func(t *testing.T, f *fleettest.Fleet, w *world)) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		w := new(world)
		note := func(change func()) error { w.mu.Lock(); defer w.mu.Unlock(); change(); return nil }
		w.client = open(f.Fleet, services{
			charge: func(_ context.Context, key string, _ int) (string, error) {
				return "receipt", note(func() { w.charged = append(w.charged, key) })
			},
			refund: func(_ context.Context, key string) error {
				return note(func() { w.refunded = append(w.refunded, key) })
			},
			carrier: func(_ context.Context, m []fleet.Message) error { return note(func() { w.pickUps += len(m) }) },
		})
		want(t, w.post("/orders/1", `{"Customer":"ann","Items":["lamp","desk"]}`), "202")
		want(t, w.get("/orders/1"), "QUEUED")
		f.Wait()
		test(t, f, w)
	})
}

func want(t *testing.T, response string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(response, part) {
			t.Fatalf("no %s in %s", part, response)
		}
	}
}

func TestOrderIsAmendedAndDelivered(t *testing.T) {
	ordered(t, func(t *testing.T, f *fleettest.Fleet, w *world) {
		want(t, w.get("/orders/1"), `"Stage":"open"`)
		want(t, w.post("/orders/1/items", `["piano"]`), "422", "not_sold")
		want(t, w.post("/orders/1/items", `["lamp","lamp"]`), "200 5000")
		f.Wait()
		w.post("/carrier/1/1", `"Ann"`)
		f.Wait()
		want(t, w.get("/orders/1"), `{"Stage":"shipping","Cents":5000,"Delivered":1}`)
		w.post("/carrier/1/2", `"Ann"`)
		f.Wait()
		want(t, w.get("/orders/1"), "DONE", `{"Stage":"delivered","Cents":5000,"Delivered":2}`)
		page, err := f.List(t.Context(), store.ListQuery{Labels: []store.Label{{Name: "customer", Value: "ann"}}})
		if len(page.Items) != 1 || len(w.charged) != 1 || len(w.refunded) != 0 || w.pickUps != 2 {
			t.Errorf("found %v, %v; charged %v, refunded %v, %d pick-ups", page.Items, err, w.charged, w.refunded, w.pickUps)
		}
	})
}

func TestLateAmendmentIsToldSo(t *testing.T) {
	ordered(t, func(t *testing.T, f *fleettest.Fleet, w *world) {
		f.Advance(31 * time.Minute)
		want(t, w.post("/orders/1/items", `["lamp"]`), "422", "too_late")
		want(t, w.get("/orders/1"), `{"Stage":"shipping","Cents":16500,"Delivered":0}`)
	})
}

func TestOrderIsRefunded(t *testing.T) {
	for status, end := range map[string]func(*testing.T, *fleettest.Fleet){
		"CANCELLED": func(t *testing.T, f *fleettest.Fleet) { f.Cancel(t.Context(), "order", "order/1").Await(t.Context()) },
		"FAILED":    func(_ *testing.T, f *fleettest.Fleet) { f.Advance(15 * 24 * time.Hour) }, // the carrier has lost it
	} {
		ordered(t, func(t *testing.T, f *fleettest.Fleet, w *world) {
			f.Advance(time.Hour)
			end(t, f)
			f.Wait()
			if want(t, w.get("/orders/1"), status); len(w.charged) != 1 || !slices.Equal(w.refunded, w.charged) || !f.Execution("order/1/2").Status.Finished() {
				t.Errorf("%s: charged %v, refunded %v", status, w.charged, w.refunded)
			}
		})
	}
}
