package batcher

import (
	"context"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestSmallItemsDoNotWaitBehindMegabytesOfOthers(t *testing.T) {
	testkit.SlowConcurrent(t)
	for _, inFlight := range []int{1, 4} {
		bubble(t, func(t *testing.T) {
			// A database that takes a millisecond for a batch, and 20 for each MiB.
			b, err := New(Config[chan struct{}]{InFlight: inFlight, Flush: func(_ context.Context, got []*Ticket[chan struct{}]) {
				bytes := 0
				for _, t := range got {
					bytes += t.Size
				}
				pass(time.Millisecond + time.Duration(bytes)*20*time.Millisecond>>20)
				for _, t := range got {
					close(t.Item)
				}
			}})
			if err != nil {
				t.Fatal(err)
			}
			end := time.Now().Add(10 * time.Second)
			var wg sync.WaitGroup
			// callers submit items, each as soon as its last one is done, and return how
			// long these took.
			callers := func(n, size int) *[]time.Duration {
				var mu sync.Mutex
				took := new([]time.Duration)
				for range n {
					wg.Go(func() {
						for began := time.Now(); began.Before(end); began = time.Now() {
							item := &Ticket[chan struct{}]{Item: make(chan struct{}), Size: size}
							if err := b.Submit(t.Context(), item); err != nil {
								t.Error(err)
							}
							<-item.Item
							mu.Lock()
							*took = append(*took, time.Since(began))
							mu.Unlock()
						}
					})
				}
				return took
			}
			large := callers(100, 4<<20) // for which there is no room
			synctest.Wait()
			small := callers(10, 500)
			wg.Wait()
			if err := b.Close(t.Context()); err != nil {
				t.Error(err)
			}
			slices.Sort(*small)
			half, most := (*small)[len(*small)/2], (*small)[len(*small)-1]
			if half > 3*time.Millisecond || most > 100*time.Millisecond {
				t.Errorf("with %d in flight small items took %v, and up to %v", inFlight, half, most)
			}
			// Alone they would be 123 for each slot.
			if len(*large) < 50*inFlight {
				t.Errorf("with %d in flight %d large items were done", inFlight, len(*large))
			}
		})
	}
}
