package fleet

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/sqlite"
)

// A process that stood still goes on with events that others may have handled meanwhile. It lets no
// handler run once its lease is over, even if nothing else has noticed that yet.
func TestNoHandlerRunsAfterTheLease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, err := Open(t.Context(), sqlite.File(":memory:"))
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close(context.Background())
		handled := 0
		On(Define[struct{}](f, "order"), "go", func(context.Context, *Step[struct{}], struct{}) error { handled++; return nil })

		slot, end := leased(t, f)
		defer end()
		r := newRunner(f)
		r.ctx = t.Context()
		ctx, stop := context.WithCancel(t.Context())
		r.startDriver(ctx)
		owned, _ := r.gain(r.queues["order"], slot) // and nothing tells the scheduler when the lease ends
		defer func() {
			r.input(func(c *sched.Core) { c.Drain(owned) })
			stop()
			r.stopDriver()
			r.tasks.Wait()
		}()
		handle := func() {
			id := NewID()
			for store.Slot("order", id) != slotOf("order", slot.Number) {
				id = NewID()
			}
			if _, err := f.Send(t.Context(), "order", id, "go", nil).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
			time.Sleep(3 * time.Second)
			synctest.Wait()
		}
		if handle(); handled != 1 {
			t.Fatalf("with the lease, %d events were handled", handled)
		}
		<-slot.Lease().Done()
		if handle(); handled != 1 {
			t.Error("an event was handled after the lease")
		}
	})
}

// leased returns a slot whose lease nobody renews.
func leased(t *testing.T, f *Fleet) (slot *coordination.Slot, end func()) {
	t.Helper()
	p, err := coordination.New(t.Context(), f.store.Sync().Engine())
	if err != nil {
		t.Fatal(err)
	}
	slots, err := p.Slots("order", 1, coordination.SlotsOptions{})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	taken, ended := make(chan *coordination.Slot, 1), make(chan struct{})
	go func() {
		defer close(ended)
		_ = slots.Run(ctx, func(_ context.Context, s *coordination.Slot) {
			select {
			case taken <- s:
			default:
			}
			<-s.Lease().Done()
		})
	}()
	slot = <-taken
	if err := p.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	return slot, func() { stop(); <-ended }
}
