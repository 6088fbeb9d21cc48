package fleet_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// A process that defines nothing sees what waits, who works, and why an execution stands still.
func TestStatusAndInspect(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source, fleet.WithRetryPause(time.Hour))
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "item", add)
		fleet.On(orders, "retry", func(context.Context, *fleet.Step[order], struct{}) error { return errors.New("bank 7 is closed") })
		fleet.On(orders, "park", func(context.Context, *fleet.Step[order], struct{}) error {
			return fleet.Permanent(errors.New("bank 8 is closed"))
		})
		fleet.On(orders, "spawn", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.Spawn("order", nil)
			s.After("expire", 300*time.Hour)
			return nil
		})
		fleet.On(orders, fleet.Start, func(context.Context, *fleet.Step[order], struct{}) error { return nil })
		fleet.On(orders, "poll", func(context.Context, *fleet.Step[order], struct{}) error { return fleet.Again(time.Hour) })

		other := open(t, source)
		why := func(id, want string) {
			t.Helper()
			var got string
			until(t, "it stands still: "+want, func() bool {
				in, err := other.Inspect(t.Context(), id)
				if err != nil {
					t.Fatal(err)
				}
				got = in.Why
				return strings.Contains(got, want)
			})
		}
		of := func() fleet.Status {
			t.Helper()
			all, err := other.Status(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			for _, s := range all {
				if s.DefinitionID == "order" {
					return s
				}
			}
			return fleet.Status{}
		}

		send(t, f, "late", "item", item{1})
		why("late", "No process runs order.")
		if s := of(); s.Due.N != 1 || s.DueSince.IsZero() || s.Late() > time.Minute || s.Processes != 0 {
			t.Errorf("%+v, late %v", s, s.Late())
		}
		stop := run(t, f)
		send(t, f, "retry", "retry", nil)
		send(t, f, "park", "park", nil)
		send(t, f, "poll", "poll", nil)
		send(t, f, "spawn", "spawn", nil)
		why("late", "It waits for an event, and none is on its way.")
		why("retry", `The event "retry" has failed once, and is tried again at`)
		why("poll", `Its handler has put the event "poll" off until`)
		why("park", `The event "park" was parked after it had failed once: bank 8 is closed.`)
		why("spawn", `It waits for its timer "expire" at`)
		until(t, "the child has begun", func() bool {
			in, err := other.Inspect(t.Context(), "spawn")
			return err == nil && len(in.Children) == 1 && in.Children[0].ParentID == "spawn" && len(in.Waiting) == 1 && in.Waiting[0].Name == "expire"
		})
		until(t, "all is counted", func() bool {
			s := of()
			return s.Due.N == 0 && s.Late() == 0 && s.Retrying.N == 1 && s.Parked.N == 1 && s.Delayed.N == 2 && s.Running.N == 3 && s.Processes == 1 && s.Slots == store.Slots
		})
		groups, more, err := tables.Inbox{Store: other.Store().Sync()}.FailedEvents(t.Context(), tables.FailedQuery{Error: "bank # is closed"})
		if err != nil || more || len(groups) != 1 || groups[0].Error != "bank 8 is closed" || len(groups[0].Seqs) != 1 {
			t.Errorf("%v, %v, %v", groups, more, err)
		}
		groups, _, err = tables.Inbox{Store: other.Store().Sync()}.FailedEvents(t.Context(), tables.FailedQuery{Retrying: true, DefinitionID: "order"})
		if err != nil || len(groups) != 1 || groups[0].Error != "bank 7 is closed" {
			t.Errorf("%v, %v", groups, err)
		}

		must(t, other.Suspend(t.Context(), "spawn"))
		why("spawn", "It is suspended.")
		send(t, f, "spawn", "item", item{1})
		until(t, "an event that waits for it is not late", func() bool { s := of(); return s.Due.N == 1 && s.Late() == 0 })
		must(t, other.Terminate(t.Context(), "spawn"))
		why("spawn", "It was cancelled: terminated.")
		must(t, other.Pause(t.Context(), "order"))
		why("late", "Its definition is paused.")
		until(t, "nobody runs it", func() bool { s := of(); return s.Paused && s.Processes == 0 && s.Slots == 0 })
		must(t, other.Unpause(t.Context(), "order"))
		stop()
		if _, err := other.Inspect(t.Context(), "nobody"); !errors.Is(err, store.ErrNotFound) {
			t.Error(err)
		}
	})
}

// Who waits for a child hears why it fails, even if it has never begun.
func TestInspectTellsWhichChildFails(t *testing.T) {
	f := open(t, sqlite.File(":memory:"), fleet.WithRetryPause(time.Hour))
	orders := fleet.Define[order](f, "order")
	fleet.On(orders, "ship", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
		s.Spawn("parcel", nil)
		return nil
	})
	parcels := fleet.Define[order](f, "parcel", fleet.WithMaxAttempts(2))
	fleet.On(parcels, fleet.Start, func(context.Context, *fleet.Step[order], struct{}) error { return errors.New("no ink") })
	send(t, f, "a", "ship", nil)
	run(t, f)

	var in *fleet.Inspection
	why := func(want string) {
		t.Helper()
		until(t, want, func() (ok bool) {
			var err error
			if in, err = f.Inspect(t.Context(), "a"); err != nil {
				t.Fatal(err)
			}
			return strings.HasPrefix(in.Why, "Children of it that have not finished: 1. ") && strings.HasSuffix(in.Why, want)
		})
	}
	why(" has failed once: no ink.")
	if len(in.Children) != 1 || in.Children[0].DefinitionID != "parcel" || in.Children[0].Status != store.StatusPending {
		t.Fatalf("children: %+v", in.Children)
	}
	must(t, f.Resume(t.Context(), in.Children[0].ID))
	why(" was parked after it had failed 2 times: no ink.")
}

// Inspect lists events as they will run, and a slow attempt leaves the last error as it is.
func TestInspectDuringASlowAttempt(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		const text = "export is running since Monday"
		var handled notes
		f := fleetOn(t, eng)
		define := program(func(ctx context.Context, s *fleet.Step[order]) error {
			if s.Kind != "slow" {
				handled.add(s.Kind)
				return nil
			}
			if s.Attempt == 1 {
				return errors.New(text)
			}
			return busyFor(ctx, time.Minute)
		}, "slow", "delayed", "plain")
		process(t, storeOn(t, eng), define)
		send(t, f, "a", "slow", nil)
		f.Send(t.Context(), "order", "a", "delayed", nil, fleet.At(time.Now().Add(time.Second)))
		time.Sleep(45 * time.Second)
		send(t, f, "a", "plain", nil)
		cancel(t, f, "a")
		in, err := f.Inspect(t.Context(), "a")
		must(t, err)
		var listed []string
		for _, e := range in.Waiting {
			if e.Event.Kind != "slow" {
				listed = append(listed, e.Event.Kind)
			} else if !strings.HasPrefix(e.Error, text+"\n") {
				t.Errorf("the error is %q", e.Error)
			}
		}
		if time.Sleep(time.Minute); len(listed) != 3 || !strings.Contains(in.Why, "in process") {
			t.Errorf("listed are %q: %s", listed, in.Why)
		}
		handled.are(t, listed...)
	})
}
