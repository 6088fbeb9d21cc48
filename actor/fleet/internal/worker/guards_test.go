package worker

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/handlers"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// A process that stood still goes on with events that others may have handled meanwhile. These tests end
// its leases without a word to the scheduler, as if nothing else had noticed yet.

type silent struct{ process.Observer }

func (silent) Span(context.Context) record.Span { return record.Span{} }

// rig is a worker with one slot, whose lease nobody renews.
type rig struct {
	*worker
	t    *testing.T
	slot *coordination.Slot
}

func newRig(t *testing.T, handle func(ctx context.Context) error) *rig {
	s, err := actor.Open(t.Context(), sqlite.File(":memory:"))
	must(t, err)
	t.Cleanup(func() { must(t, s.Close(context.Background())) })
	d := &Definition{Name: "order", Kinds: map[string][]Limit{"go": nil}}
	h := &handlers.Handler{Policy: attempt.Policy{Timeout: time.Hour}, Call: func(ctx context.Context, _ *effects.Step) error { return handle(ctx) }}
	d.NewExecutor = (&handlers.Definition{Rules: lifecycle.Rules{Name: d.Name, Knows: d.HasHandler}, Handlers: map[string]*handlers.Handler{"go": h}}).NewExecutor
	p := &process.Process{Store: s, Log: slog.New(slog.DiscardHandler), Observer: silent{}}
	r := &rig{worker: newWorker(t.Context(), p, nil, Config{Grace: time.Hour}, map[string]*Definition{d.Name: d}), t: t}
	var end func()
	r.slot, end = leased(t, s.Sync().Engine())
	t.Cleanup(end)
	r.startDriver(t.Context())
	owned, _ := r.gainSlots(d, r.slot, []int{0})
	t.Cleanup(func() {
		r.withCore(func(c *sched.Core) { c.DrainSlot(owned[0]) })
		r.stopDriver()
		r.background.Wait()
	})
	return r
}

// send sends an event to a new execution of the slot, and leaves time to handle it.
func (r *rig) send() {
	id := store.NewID()
	for store.Slot("order", id) != slotID("order", r.slot.Number) {
		id = store.NewID()
	}
	_, err := r.process.Send(r.t.Context(), time.Time{}, "", "order", id, "go", nil).Await(r.t.Context())
	must(r.t, err)
	time.Sleep(3 * time.Second)
	synctest.Wait()
}

func TestNoHandlerRunsAfterTheLease(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		handled := 0
		r := newRig(t, func(context.Context) error { handled++; return nil })
		if r.send(); handled != 1 {
			t.Fatalf("with the lease, %d events were handled", handled)
		}
		<-r.slot.Lease().Done()
		if r.send(); handled != 1 {
			t.Error("an event was handled after the lease")
		}
	})
}

func TestNoHandlerRunsAfterTheLeaseOfItsPermits(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		handled := 0
		r := newRig(t, func(context.Context) error { handled++; return nil })
		p, err := coordination.New(t.Context(), r.process.Store.Sync().Engine())
		must(t, err)
		defer p.Close(context.Background())
		permits, err := permitdb.New(r.process.Store.Sync(), p, 0, nil).Join(t.Context())
		must(t, err)
		r.withCore(func(*sched.Core) { r.permitLease = permits })
		if r.send(); handled != 1 {
			t.Fatalf("with the lease, %d events were handled", handled)
		}
		must(t, permits.Release(t.Context()))
		if r.send(); handled != 1 || !r.slot.Valid() {
			t.Errorf("%d events were handled, and the slot is valid: %v; want 1 in a valid slot", handled, r.slot.Valid())
		}
	})
}

// The next owner may have stored the checkpoint since this handler has read them.
func TestNoCheckpointIsMadeAfterTheLease(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		var r *rig
		claims := make(chan error, 2)
		r = newRig(t, func(ctx context.Context) error {
			for _, name := range []string{"before", "after"} {
				j, err := invoke.CheckpointsOf(ctx, name)
				if err == nil {
					_, _, err = j.Claim(ctx, name)
				}
				claims <- err
				<-r.slot.Lease().Done()
			}
			return nil
		})
		r.send()
		must(t, <-claims)
		if err := <-claims; !errors.Is(err, fault.ErrStopped) {
			t.Errorf("after the lease, the function of a checkpoint may run: %v", err)
		}
	})
}

// leased returns a slot whose lease nobody renews.
func leased(t *testing.T, eng engine.Engine) (slot *coordination.Slot, end func()) {
	t.Helper()
	p, err := coordination.New(t.Context(), eng, coordination.WithLogger(slog.New(slog.DiscardHandler)))
	must(t, err)
	slots, err := p.Slots("order", 1, coordination.SlotsOptions{})
	must(t, err)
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

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
