package coordination

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"
)

func FuzzParsePart(f *testing.F) {
	for _, seed := range []string{"7", "7.01", "7.", "07", "7.2", "-1", "7.1/3", "7.1111111111111111111111111111111111"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if p, ok := parsePart(text); ok && (p.index>>p.depth != 0 || !p.overlaps(part{slot: p.slot})) {
			t.Errorf("%q is %#v", text, p)
		}
	})
}

func TestPartsAreAStoredFormat(t *testing.T) {
	var names []string
	for _, p := range partsOf(2, 5) {
		names = append(names, p.String())
	}
	if want := []string{"0.1", "1.0", "1.1", "0.00", "0.01"}; !slices.Equal(names, want) {
		t.Errorf("%q, want %q", names, want)
	}
	if s := (Slot{part: part{depth: 16, index: 0x258a}}); !s.Has("order/1") {
		t.Error("the hash has changed")
	}
}

func TestSplitSlotsGiveEachProcessKeysOfItsOwn(t *testing.T) {
	inBubble(t, func(f *fixture) {
		const slots, keys = 2, 200
		var mu sync.Mutex
		var owners [keys]int
		abandoned := 0
		change := func(s *Slot, from, to int) {
			mu.Lock()
			defer mu.Unlock()
			for key := s.Number; key < keys; key += slots {
				if !s.Has(strconv.Itoa(key)) {
					continue
				}
				if owners[key] != from {
					f.Errorf("%d takes key %d from %d", to, key, owners[key])
				}
				owners[key] = to
			}
			if s.Abandoned {
				abandoned++
			}
		}
		var stops []context.CancelFunc
		var all sync.WaitGroup
		same := func(o *options) { o.noSharedClock = f.p.noSharedClock }
		start := func(p *Provider) {
			s, err := p.Slots("orders", slots, SlotsOptions{Split: true})
			f.ok(err)
			ctx, stop := context.WithCancel(f.ctx)
			stops = append(stops, stop)
			who := len(stops)
			all.Go(func() {
				_ = s.Run(ctx, func(ctx context.Context, slot *Slot) { // until it is stopped
					change(slot, 0, who)
					if <-ctx.Done(); !errors.Is(context.Cause(ctx), ErrLost) {
						time.Sleep(1500 * time.Millisecond)
					}
					change(slot, who, 0)
				})
			})
		}
		settled := func(within time.Duration, processes int, died bool) {
			f.Helper()
			after(within)
			shares, err := LookAtSlots(f.ctx, f.tap.Engine, "")
			f.ok(err)
			mu.Lock()
			defer mu.Unlock()
			got := slices.Compact(slices.Sorted(slices.Values(owners[:])))
			if len(got) != processes || got[0] == 0 || shares["orders"].Taken != slots || died != (abandoned > 0) {
				f.Errorf("want %d owners, have %v, %+v, %d abandoned", processes, got, shares, abandoned)
			}
		}
		for _, n := range []int{2, 3, 9} {
			for len(stops) < n {
				start(f.provider(same))
			}
			settled(6*time.Second, n, false)
		}
		for _, stop := range stops[2:] {
			stop()
		}
		settled(6*time.Second, 2, false)
		cut := &tap{Engine: f.tap.Engine}
		start(f.providerOn(cut, same))
		settled(6*time.Second, 3, false)
		cut.spoil(down)
		cut.blind(errDown)
		settled(40*time.Second, 2, true)
		cut.spoil(nil)
		cut.blind(nil)
		for _, stop := range stops {
			stop()
		}
		all.Wait()
	})
}
