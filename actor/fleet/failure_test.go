package fleet_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Where one of many events fails that share a commit, what came before it is stored, and it leaves
// no trace, whatever it has done with its state before.
func TestFailureWithinAFold(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var log fleettest.Target[item]
		f.Publisher("log", log.Publish)
		keys := make(map[string]int)
		fleet.On(fleet.Define[order](f.Fleet, "order"), "item", func(_ context.Context, s *fleet.Step[order], e item) error {
			if s.State.Items = append(s.State.Items, e.N); len(s.State.Items) > 1 {
				s.State.Items[0]--
			}
			s.Publish("log", e)
			if e.N == 50 {
				keys[s.Key()]++
				s.State.Paid = !s.State.Paid
				switch s.Attempt {
				case 1:
					return errors.New("not now")
				case 2:
					panic("boom")
				}
			}
			return nil
		})
		for n := range 100 {
			f.Fleet.Send(t.Context(), "order", "a", "item", item{n})
		}
		f.Advance(time.Minute)
		want := make([]int, 100)
		for n := range want {
			want[n] = n
		}
		want[0] = -99
		if o := fleettest.State[order](f, "a"); !slices.Equal(o.Items, want) || !o.Paid {
			t.Errorf("%+v", o)
		}
		want[0] = 0
		if got := log.Messages(); !slices.EqualFunc(got, want, func(i item, n int) bool { return i.N == n }) {
			t.Errorf("published: %v", got)
		}
		if len(keys) != 1 {
			t.Errorf("tried with the keys %v", keys)
		}
	})
}

// Steps that the store refuses are failures of their events, and steps that are too much for
// one commit are stored in several.
func TestRefusedCommits(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source, fleet.WithMaxAttempts(2), fleet.WithStore(actor.WithStore(store.WithLimits(store.Limits{MaxRows: 10}))))
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "nobody", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.Send("order", "", "item", nil)
			return nil
		})
		fleet.On(orders, "item", func(ctx context.Context, s *fleet.Step[order], e item) error {
			for range 5 {
				s.Publish("log", e)
			}
			return add(ctx, s, e)
		})
		send(t, f, "a", "item", item{0})
		send(t, f, "a", "nobody", nil)
		for n := 1; n < 10; n++ {
			send(t, f, "a", "item", item{n})
		}
		run(t, f)
		until(t, "all events are handled", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 10 })
		if parked, err := f.Parked(t.Context(), 0, 0); err != nil || len(parked) != 1 || parked[0].Event.Kind != "nobody" {
			t.Errorf("parked are %+v, %v", parked, err)
		}
	})
}

// A failure on a state that somebody else has changed meanwhile does not count.
func TestFailureOnOldState(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "item", add)
		fleet.On(orders, "ship", func(ctx context.Context, s *fleet.Step[order], _ struct{}) error {
			if !s.State.Paid {
				return fleet.Permanent(errors.New("not paid"))
			}
			return add(ctx, s, item{2})
		})
		run(t, f)
		send(t, f, "a", "item", item{1})
		until(t, "the order is there", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 1 })
		if _, err := f.Store().Update(t.Context(), "a", func(c *store.Commit) error { return c.Execution.Context.Set("paid", true) }).Await(t.Context()); err != nil {
			t.Fatal(err)
		}
		send(t, f, "a", "ship", nil)
		until(t, "the event is handled or parked", func() bool {
			left, err := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
			return err == nil && len(left) == 0
		})
		if _, o := load(t, f, "a"); len(o.Items) != 2 {
			t.Errorf("%+v", o)
		}
	})
}

// An error whose text no database can hold parks its event like any other.
func TestErrorWithStrangeText(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		fleet.On(fleet.Define[order](f, "order"), "item", func(context.Context, *fleet.Step[order], item) error {
			return fleet.Permanent(errors.New("a\x00b\xff"))
		})
		send(t, f, "a", "item", item{})
		run(t, f)
		until(t, "the event is parked", func() bool {
			parked, err := f.Parked(t.Context(), 0, 0)
			return err == nil && len(parked) == 1 && strings.HasPrefix(parked[0].Error, "a")
		})
	})
}

// A handler that kills each process is parked, and a long one beside it finishes.
func TestCrashLoop(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		send(t, f, "healthy", "go", nil)
		send(t, f, "killer", "go", nil)
		crashes := 0
		for ; crashes < 10; crashes++ {
			link, died := &cut{Engine: eng}, make(chan struct{}, 1)
			stop := process(t, storeOn(t, link), handling(func(ctx context.Context, s *fleet.Step[order]) error {
				if s.State.Paid = true; s.ID == "killer" {
					time.Sleep(500 * time.Millisecond)
					link.off.Store(true) // to the database that is a crash
					died <- struct{}{}
				}
				return busyFor(ctx, 10*time.Second)
			}), fleet.WithGrace(time.Millisecond))
			select {
			case <-died:
				stop()
				continue
			case <-time.After(25 * time.Second):
			}
			break
		}
		parked, err := f.Parked(t.Context(), 0, 0)
		must(t, err)
		if len(parked) != 1 || parked[0].ExecutionID != "killer" || !strings.Contains(parked[0].Error, "crashed") || crashes > 6 {
			t.Errorf("after %d crashes, parked are %+v", crashes, parked)
		}
		if _, o := load(t, f, "healthy"); !o.Paid {
			t.Error("the healthy job has not finished")
		}
	})
}
