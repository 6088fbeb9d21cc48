package fleet_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store/engine"
)

// busyFor is a handler's work, which heeds its context.
func busyFor(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// A handler that does not heed the end of its context holds up its own execution alone, also
// where only one may run at a time.
func TestDeafHandlerHoldsUpNoOthers(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		end := make(chan struct{})
		var handled tries
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			if s.ID == "deaf" {
				<-end
			}
			handled.add(s.ID)
			return nil
		}, fleet.WithConcurrency(1), fleet.WithTimeout(5*time.Second))(f.Fleet)
		f.Wait()
		for _, id := range []string{"deaf", "a", "b"} {
			f.Fleet.Send(t.Context(), "order", id, "go", nil)
			time.Sleep(time.Second)
		}
		time.Sleep(10 * time.Second)
		if handled.paused(t, 1, 0); len(handled.at) != 2 {
			t.Errorf("handled: %v", handled.at)
		}
		close(end)
		time.Sleep(time.Second)
	})
}

// The row of an event says that its handler runs, and for how long, while that is so.
func TestNoteOfALongHandler(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		define := handling(func(ctx context.Context, s *fleet.Step[order]) error { <-ctx.Done(); return ctx.Err() })
		f.Fleet.Send(t.Context(), "order", "a", "go", nil)
		for range 3 {
			stop := process(t, f.Store(), define)
			time.Sleep(5 * time.Second)
			if w := f.Waiting("a"); len(w) != 1 || strings.Count(w[0].Error, "running since") != 1 || strings.HasPrefix(w[0].Error, "\n") {
				t.Errorf("while it runs: %q", w)
			}
			stop()
			time.Sleep(time.Second)
			if w := f.Waiting("a"); len(w) != 1 || w[0].Error != "" {
				t.Errorf("after that: %q", w)
			}
		}
		handling(func(context.Context, *fleet.Step[order]) error { return nil })(f.Fleet)
	})
}

// What a slow handler has made does not wait for the next ones.
func TestSlowHandlersAreStoredOneByOne(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		fleet.On(fleet.Define[order](f, "order"), "item", func(ctx context.Context, s *fleet.Step[order], e item) error {
			if _, o := load(t, f, "a"); len(o.Items) != e.N {
				t.Errorf("event %d finds %v stored", e.N, o.Items)
			}
			<-time.After(150 * time.Millisecond)
			return add(ctx, s, e)
		})
		for n := range 3 {
			send(t, f, "a", "item", item{n})
		}
		run(t, f)
		until(t, "all events are handled", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 3 })
	})
}
