package batcher

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/hidden"
)

func TestAThriftyBatcherSendsSmallBatchesToANearOrSaturatedServerInTurn(t *testing.T) {
	const ms = time.Millisecond
	near, far, saturated := []time.Duration{8 * ms}, []time.Duration{20 * ms}, []time.Duration{20 * ms, 150 * ms, 150 * ms}
	for name, c := range map[string]struct {
		earlier      []time.Duration // flights
		ahead        time.Duration   // the flight that the items find under way
		items, least int
		want         time.Duration // how long the first of them waits
	}{
		"near":                {near, 8 * ms, 1, 0, 7 * ms},
		"near, too few items": {near, 8 * ms, 1, 3, 1 * ms},
		"near, many items":    {near, 8 * ms, worthARequest, 0, 1 * ms},
		"near, a hung write":  {near, time.Second, 1, 0, 31 * ms},
		"far":                 {far, 20 * ms, 1, 0, 4 * ms},
		"saturated":           {saturated, 100 * ms, 1, 0, 99 * ms},
	} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				sent := make(chan time.Time, 2+c.items)
				b, err := New(Config[time.Duration]{InFlight: 4, Flush: func(_ context.Context, batch []*Ticket[time.Duration]) {
					sent <- time.Now()
					time.Sleep(batch[0].Item)
				}})
				if err != nil {
					t.Fatal(err)
				}
				hidden.Of(b).BeThrifty(c.least)
				submit := func(flight time.Duration) {
					if err := b.TrySubmit(&Ticket[time.Duration]{Item: flight}); err != nil {
						t.Fatal(err)
					}
				}
				for _, flight := range c.earlier {
					submit(flight)
					<-sent
					time.Sleep(time.Second)
				}
				submit(c.ahead)
				<-sent
				time.Sleep(ms)
				queued := time.Now()
				for range c.items {
					submit(ms)
				}
				if waited := (<-sent).Sub(queued); waited != c.want {
					t.Errorf("the batch has waited %v, want %v", waited, c.want)
				}
				if err := b.Close(t.Context()); err != nil {
					t.Error(err)
				}
			})
		})
	}
}

func TestAThriftyBatcherSendsABusyServerTwoBatchesOfAGroup(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		shared, ahead time.Duration // concurrent flights before, and the two that the third finds under way
		want          time.Duration // how long the third waits
	}{
		"spare capacity":     {10 * ms, 30 * ms, 0},
		"busy":               {100 * ms, 30 * ms, 30 * ms},
		"busy, hung flights": {100 * ms, time.Minute, lateMax},
	} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				sent := make(chan time.Time, 32)
				b, err := New(Config[time.Duration]{InFlight: 8, MaxItems: 1, Flush: func(_ context.Context, batch []*Ticket[time.Duration]) {
					sent <- time.Now()
					time.Sleep(batch[0].Item)
				}})
				if err != nil {
					t.Fatal(err)
				}
				hidden.Of(b).BeThrifty(0)
				hidden.Of(b).SetGroups(1, func(time.Duration) (int, bool) { return 0, true }, 1)
				// run submits flights at once, and returns how long the last has waited.
				run := func(flights ...time.Duration) (waited time.Duration) {
					began := time.Now()
					for _, flight := range flights {
						if err := b.TrySubmit(&Ticket[time.Duration]{Item: flight}); err != nil {
							t.Fatal(err)
						}
					}
					for range flights {
						waited = (<-sent).Sub(began)
					}
					time.Sleep(time.Hour)
					return waited
				}
				run(10 * ms)
				run(10*ms, c.shared, c.shared, c.shared, c.shared, c.shared, c.shared, c.shared)
				if waited := run(c.ahead, c.ahead, ms); waited != c.want {
					t.Errorf("the third batch has waited %v, want %v", waited, c.want)
				}
				if err := b.Close(t.Context()); err != nil {
					t.Error(err)
				}
			})
		})
	}
}
