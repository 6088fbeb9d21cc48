package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// createdBy defines orders that only events of these kinds create.
func createdBy(f *fleet.Fleet, kinds ...string) *fleet.Definition[order] {
	orders := fleet.Define[order](f, "order", fleet.WithCreatedBy(kinds...))
	fleet.On(orders, "old", fine)
	return orders
}

// A new program may create executions with a new kind of event, and wait for children of a new
// definition.
func TestNewProgramIsNotIgnored(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		deployed(t, eng, func(f *fleet.Fleet) { createdBy(f, "old") }, func(f *fleet.Fleet) {
			orders := createdBy(f, "old", "imported")
			fleet.On(orders, "imported", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Spawn("shipment", nil); return nil })
			fleet.OnChild(orders, "shipment", func(_ context.Context, s *fleet.Step[order], c fleet.Child) error { s.Finish(c.Outcome); return nil })
			shipments := fleet.Define[order](f, "shipment")
			fleet.On(shipments, fleet.Start, func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Finish("shipped"); return nil })
		})
		sendAll(t, eng, 20, "imported")
		time.Sleep(time.Minute)
		for n := range 20 {
			if x, _ := load(t, fleetOn(t, eng), fmt.Sprint(n)); x.Outcome != "shipped" {
				t.Errorf("%s is %s, %q", x.ID, x.Status, x.Outcome)
			}
		}
	})
}

// A request to cancel what an event of a new kind is about to create is not dropped.
func TestCancelOfWhatANewKindCreates(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		deployed(t, eng, func(f *fleet.Fleet) { createdBy(f, "old") }, func(f *fleet.Fleet) {
			fleet.On(createdBy(f, "old", "imported"), "imported", fine)
		})
		f := fleetOn(t, eng)
		sendAll(t, eng, 20, "imported")
		for n := range 20 {
			cancel(t, f, fmt.Sprint(n))
		}
		time.Sleep(time.Minute)
		for n := range 20 {
			if x, _ := load(t, f, fmt.Sprint(n)); x.Status != store.StatusCancelled {
				t.Errorf("%s is %s, though it was cancelled after it was sent", x.ID, x.Status)
			}
		}
	})
}

// What is handled in the owner's place does not wait for the messages of the execution.
func TestGuestBesideAPausedPublisher(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var tried tries
		define := func(kinds ...string) func(*fleet.Fleet) {
			return func(f *fleet.Fleet) {
				orders := fleet.Define[order](f, "order")
				fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Publish("mail", nil); return nil })
				for _, kind := range kinds {
					fleet.On(orders, kind, func(_ context.Context, s *fleet.Step[order], _ struct{}) error { tried.add(s.ID); return nil })
				}
				f.Publisher("mail", func(context.Context, []fleet.Message) error {
					return fleet.Permanent(errors.New("the mail server is down"))
				})
			}
		}
		deployed(t, eng, define(), define("new"))
		sendAll(t, eng, 20, "placed")
		time.Sleep(5 * time.Second)
		f := fleetOn(t, eng)
		must(t, f.Pause(t.Context(), "publisher:mail")) // until the mail server is back
		time.Sleep(10 * time.Second)
		parked, err := f.Parked(t.Context(), 0, 0)
		must(t, err)
		for _, e := range parked {
			must(t, f.Replay(t.Context(), e.Seq))
		}
		sendAll(t, eng, 20, "new")
		time.Sleep(time.Minute)
		if tried.paused(t, 1, 0); len(tried.at) != 20 {
			t.Errorf("%d parked messages were replayed; %d of 20 events are handled after a minute", len(parked), len(tried.at))
		}
	})
}

// A program that no longer handles the ends of children, which an earlier one has spawned, goes on.
func TestOnChildWasRemoved(t *testing.T) {
	testkit.Slow(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var handled tries
		define := func(cares bool) func(*fleet.Fleet) {
			return func(f *fleet.Fleet) {
				orders := fleet.Define[order](f, "order")
				fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Spawn("shipment", nil); return nil })
				fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { handled.add(s.ID); return nil })
				if cares {
					fleet.OnChild(orders, "shipment", func(context.Context, *fleet.Step[order], fleet.Child) error { return nil })
				}
				shipments := fleet.Define[order](f, "shipment")
				fleet.On(shipments, fleet.Start, func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
					s.After("arrive", time.Minute)
					return nil
				})
				fleet.OnTimer(shipments, "arrive", func(_ context.Context, s *fleet.Step[order]) error { s.Finish("shipped"); return nil })
			}
		}
		stop := process(t, storeOn(t, eng), define(true))
		time.Sleep(5 * time.Second)
		sendAll(t, eng, 20, "placed")
		time.Sleep(5 * time.Second)
		t.Cleanup(process(t, storeOn(t, eng), define(false)))
		time.Sleep(5 * time.Second)
		stop()
		time.Sleep(2 * time.Minute)
		sendAll(t, eng, 20, "paid")
		drain(t, eng, 6*time.Minute)
		if handled.paused(t, 1, 0); len(handled.at) != 20 {
			t.Errorf("%d of 20 were handled", len(handled.at))
		}
	})
}

// What waits for a new program is as old as it is.
func TestAgeOfWhatWaitsForANewProgram(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		defer process(t, storeOn(t, eng), program(func(context.Context, *fleet.Step[order]) error { return nil }, "old"))()
		time.Sleep(5 * time.Second)
		sendAll(t, eng, 5, "new")
		time.Sleep(10 * time.Second)
		all, err := fleetOn(t, eng).Status(t.Context())
		must(t, err)
		for _, s := range all {
			if s.Late() > time.Minute {
				t.Errorf("%s: the oldest event has waited for %s (%s)", s.DefinitionID, s.Late(), s.DueSince)
			}
		}
	})
}

// An event whose kind nobody knows does not outlast its execution.
func TestUnknownEventOfAFinishedExecution(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		defer process(t, storeOn(t, eng), program(func(context.Context, *fleet.Step[order]) error { return nil }, "old"))()
		time.Sleep(5 * time.Second)
		sendAll(t, eng, 5, "old", "typo", "old")
		time.Sleep(5 * time.Second)
		f := fleetOn(t, eng)
		for n := range 5 {
			must(t, f.Terminate(t.Context(), fmt.Sprint(n)))
		}
		time.Sleep(time.Minute)
		if left := inbox(t, f); len(left) > 0 {
			t.Errorf("%d events wait for executions that have ended", len(left))
		}
	})
}
