package batcher

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/hidden"
)

func TestStaggeredBatchesGrowWithTheLoad(t *testing.T) {
	for _, c := range []struct{ callers, slots, largest int }{
		{callers: 1024, slots: 8, largest: 256},
		{callers: 2048, slots: 8, largest: 512},
		{callers: 1024, slots: 1, largest: 1024},
	} {
		faketime.Test(t, func(t *testing.T) {
			var mu sync.Mutex
			largest := 0
			b, err := New(Config[chan bool]{MaxItems: 1024, InFlight: c.slots, Flush: func(_ context.Context, batch []*Ticket[chan bool]) {
				time.Sleep(20 * time.Millisecond)
				mu.Lock()
				defer mu.Unlock()
				largest = max(largest, len(batch))
				for _, ticket := range batch {
					close(ticket.Item)
				}
			}})
			if err != nil {
				t.Fatal(err)
			}
			hidden.Of(b).Stagger()
			var callers sync.WaitGroup
			for range c.callers {
				callers.Go(func() {
					for range 10 {
						done := make(chan bool)
						if err := b.TrySubmit(&Ticket[chan bool]{Item: done}); err != nil {
							t.Error(err)
							return
						}
						<-done
						time.Sleep(time.Microsecond) // so that the item's flight has ended
					}
				})
			}
			callers.Wait()
			if err := b.Close(t.Context()); err != nil {
				t.Error(err)
			}
			if largest > c.largest || largest <= c.largest/2 {
				t.Errorf("%+v: the largest batch had %d items", c, largest)
			}
		})
	}
}
