package coordination

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
)

func TestBundleIsGivenBackWhenAnotherMemberJoins(t *testing.T) {
	bubble(t, func(f *fixture) {
		ctx, cancel := context.WithCancel(f.ctx)
		ended := make(chan error)
		join := func(wantsBundle bool) (leases *atomic.Int32) {
			s, err := f.p.Slots("orders", 8, SlotsOptions{Interval: time.Second})
			f.ok(err)
			hidden.Of(s).WantsBundle = wantsBundle
			leases = new(atomic.Int32)
			go func() {
				ended <- s.Run(ctx, func(ctx context.Context, _ *Slot) {
					leases.Add(1)
					defer leases.Add(-1)
					<-ctx.Done()
				})
			}()
			after(10 * time.Second)
			return leases
		}
		first := join(true)
		if first.Load() != 1 {
			t.Errorf("the only member holds %d leases, want 1", first.Load())
		}
		second := join(false)
		if first.Load() != 4 || second.Load() != 4 {
			t.Errorf("two members hold %d and %d leases, want 4 each", first.Load(), second.Load())
		}
		cancel()
		f.is(<-ended, context.Canceled)
		f.is(<-ended, context.Canceled)
	})
}
