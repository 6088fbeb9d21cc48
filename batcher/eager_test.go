package batcher

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/hidden"
)

// Eager flights must shorten the wait for an idle server, and cost nothing where they cannot help.
func TestEagerOnlyWithSpareCapacity(t *testing.T) {
	for name, c := range map[string]struct {
		serverSlots, perMillisecond int
		maxLatency, maxRequests     float64 // relative to a batcher that is not eager
	}{
		"an idle server":        {serverSlots: 100, perMillisecond: 1, maxLatency: 0.9, maxRequests: 5},
		"one request at a time": {serverSlots: 1, perMillisecond: 1, maxLatency: 1.1, maxRequests: 1.1},
		"a heavy load":          {serverSlots: 100, perMillisecond: 20, maxLatency: 1.1, maxRequests: 1.1},
	} {
		t.Run(name, func(t *testing.T) {
			latency, requests := steadyArrivals(t, false, c.serverSlots, c.perMillisecond)
			eagerLatency, eagerRequests := steadyArrivals(t, true, c.serverSlots, c.perMillisecond)
			if eagerLatency > c.maxLatency*latency || eagerRequests > c.maxRequests*requests {
				t.Errorf("%.2f times the latency, and %.2f times the requests", eagerLatency/latency, eagerRequests/requests)
			}
		})
	}
}

// steadyArrivals returns the total latency and the number of requests, for a server that takes 20 ms per request.
func steadyArrivals(t *testing.T, isEager bool, serverSlots, perMillisecond int) (latency, requests float64) {
	faketime.Test(t, func(t *testing.T) {
		var total atomic.Int64
		server := make(chan struct{}, serverSlots)
		b, err := New(Config[time.Time]{InFlight: 8, Flush: func(_ context.Context, batch []*Ticket[time.Time]) {
			server <- struct{}{}
			time.Sleep(20 * time.Millisecond)
			<-server
			for _, ticket := range batch {
				total.Add(int64(time.Since(ticket.Item)))
			}
		}})
		if err != nil {
			t.Fatal(err)
		}
		if isEager {
			hidden.Of(b).BeEager()
		}
		for range 3000 * perMillisecond {
			time.Sleep(time.Millisecond / time.Duration(perMillisecond))
			if err := b.TrySubmit(&Ticket[time.Time]{Item: time.Now()}); err != nil {
				t.Error(err)
			}
		}
		if err := b.Close(t.Context()); err != nil {
			t.Error(err)
		}
		latency, requests = float64(total.Load()), float64(b.Stats().Batches)
	})
	return latency, requests
}
