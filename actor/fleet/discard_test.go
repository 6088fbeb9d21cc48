package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// A message that was discarded while it waited behind another one is not delivered.
func TestDiscardedMessage(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var mended atomic.Bool
		var got notes
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			s.Publish("mail", item{1})
			s.Publish("mail", item{2})
			return nil
		})(f)
		f.Publisher("mail", func(_ context.Context, messages []fleet.Message) error {
			if !mended.Load() {
				return errors.New("no")
			}
			for _, m := range messages {
				got.add(m.Data.Raw())
			}
			return nil
		})
		run(t, f)
		send(t, f, "a", "go", nil)
		time.Sleep(time.Minute)
		left := inbox(t, f)
		if len(left) != 2 {
			t.Fatal(left)
		}
		must(t, f.Discard(t.Context(), left[1].Seq))
		time.Sleep(time.Minute)
		mended.Store(true)
		time.Sleep(6 * time.Minute)
		if all := got.read(); len(all) != 1 {
			t.Errorf("published are %q, though the second was discarded long before", all)
		}
	})
}

// An event that was discarded while it waited behind another one is not handled.
func TestDiscardedEvent(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var mended atomic.Bool
		var charged atomic.Int64
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "go", func(context.Context, *fleet.Step[order], struct{}) error {
			if !mended.Load() {
				return fleet.Again(time.Minute)
			}
			return nil
		})
		fleet.On(orders, "charge", func(context.Context, *fleet.Step[order], struct{}) error { charged.Add(1); return nil })
		run(t, f)
		send(t, f, "a", "go", nil)
		send(t, f, "a", "charge", nil)
		time.Sleep(5 * time.Second)
		left := inbox(t, f)
		must(t, f.Discard(t.Context(), left[1].Seq))
		time.Sleep(5 * time.Second)
		mended.Store(true)
		time.Sleep(2 * time.Minute)
		if charged.Load() != 0 {
			t.Errorf("the handler of a discarded event ran %d times", charged.Load())
		}
	})
}

// What waits behind a message that is discarded during its delivery does not wait for its next attempt.
func TestDiscardDuringDelivery(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var got notes
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			s.Publish("mail", item{1})
			s.Publish("mail", item{2})
			return nil
		})(f)
		f.Publisher("mail", func(_ context.Context, messages []fleet.Message) error {
			if messages[0].Data.Raw() == `{"N":1}` {
				time.Sleep(10 * time.Second)
				return fleet.Again(24 * time.Hour)
			}
			for _, m := range messages {
				got.add(m.Data.Raw())
			}
			return nil
		})
		run(t, f)
		send(t, f, "a", "go", nil)
		time.Sleep(5 * time.Second)
		left := inbox(t, f)
		must(t, f.Discard(t.Context(), left[0].Seq))
		time.Sleep(time.Minute)
		if all := got.read(); len(all) != 1 {
			t.Errorf("a minute after the first message was discarded, %q are published", all)
		}
	})
}

// An event that would have created an execution is discarded. A request to cancel after that does nothing.
func TestCancelAfterDiscard(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var mended atomic.Bool
		var handled atomic.Int64
		handling(func(context.Context, *fleet.Step[order]) error {
			if !mended.Load() {
				return fleet.Again(time.Hour)
			}
			handled.Add(1)
			return nil
		})(f)
		run(t, f)
		const n = 20
		for i := range n {
			send(t, f, fmt.Sprint(i), "go", nil)
		}
		time.Sleep(5 * time.Second)
		left := inbox(t, f)
		mended.Store(true)
		for _, e := range left {
			must(t, f.Discard(t.Context(), e.Seq))
			cancel(t, f, e.ExecutionID)
		}
		time.Sleep(time.Minute)
		for i := range n {
			send(t, f, fmt.Sprint(i), "go", nil)
		}
		time.Sleep(time.Minute)
		if handled.Load() != n {
			t.Errorf("%d of %d are handled", handled.Load(), n)
		}
	})
}

// What waits behind an event that is discarded does not wait for that one's next attempt.
func TestDiscardLetsTheNextEventsGoOn(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[order](f.Fleet, "order", fleet.WithRetryPause(time.Hour))
		fleet.On(orders, "item", add)
		fleet.On(orders, "poison", func(context.Context, *fleet.Step[order], struct{}) error { return errors.New("poison") })
		f.Send("order", "a", "poison", nil)
		f.Send("order", "a", "item", item{1})
		in, err := f.Inspect(t.Context(), "a")
		must(t, err)
		must(t, f.Discard(t.Context(), in.Waiting[0].Seq))
		f.Advance(time.Second)
		if s := fleettest.State[order](f, "a"); len(s.Items) != 1 {
			t.Errorf("a second later the next event was not handled: %+v", s)
		}
	})
}

// What is discarded leaves nothing behind, also if no process runs its definition any more.
func TestDiscardOfARetiredDefinition(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		handling(func(context.Context, *fleet.Step[order]) error { return nil })(f)
		run(t, f)
		_, err := f.Send(t.Context(), "retired", "a", "go", nil).Await(t.Context())
		must(t, err)
		for range 3 {
			left := inbox(t, f)
			for _, e := range left {
				must(t, f.Discard(t.Context(), e.Seq))
			}
			time.Sleep(time.Minute)
		}
		left := inbox(t, f)
		if len(left) != 0 {
			t.Errorf("discarded three times, there is still %q", left[0].Event.Kind)
		}
	})
}

// Who discards events does not use up the attempts of the one before them.
func TestDiscardCostsNoAttempts(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		orders := fleet.Define[order](f, "order", fleet.WithMaxAttempts(5), fleet.WithRetryPause(5*time.Minute))
		fleet.On(orders, "go", func(context.Context, *fleet.Step[order], struct{}) error {
			return errors.New("the bank does not answer")
		})
		fleet.On(orders, "wrong", func(context.Context, *fleet.Step[order], struct{}) error { return nil })
		run(t, f)
		send(t, f, "a", "go", nil)
		for range 5 {
			send(t, f, "a", "wrong", nil)
		}
		time.Sleep(5 * time.Second)
		left := inbox(t, f)
		for _, e := range left[1:] {
			must(t, f.Discard(t.Context(), e.Seq))
			time.Sleep(time.Second)
		}
		parked, err := f.Parked(t.Context(), 0, 0)
		must(t, err)
		if len(parked) != 0 {
			t.Errorf("%q is parked within 10 seconds, after %d attempts that are to take 10 minutes or more", parked[0].Event.Kind, parked[0].Attempts)
		}
	})
}

// A message that somebody has discarded while it waited for another attempt is not delivered any
// more, and no longer holds up the later ones.
func TestDiscardedMessageIsNotDelivered(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[item]
		f.Publisher("mail", mails.Publish)
		fleet.On(fleet.Define[order](f.Fleet, "order"), "item", func(_ context.Context, s *fleet.Step[order], e item) error {
			s.Publish("mail", e)
			return nil
		})
		mails.Fail(errors.New("the mail server is down"))
		f.Send("order", "a", "item", item{1})
		f.Send("order", "a", "item", item{2})
		f.Advance(time.Minute)
		in, err := f.Inspect(t.Context(), "a")
		if err != nil {
			t.Fatal(err)
		}
		if err := f.Discard(t.Context(), in.Waiting[0].Seq); err != nil {
			t.Fatal(err)
		}
		mails.Fail(nil)
		f.Advance(10 * time.Minute)
		if got := mails.Messages(); !slices.Equal(got, []item{{2}}) {
			t.Errorf("delivered: %v", got)
		}
	})
}

// An event that was removed while it waited for its next attempt holds up no others.
func TestRemovedEventHoldsUpNoOthers(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source, fleet.WithMaxAttempts(1<<30))
		orders := fleet.Define[order](f, "order")
		tried := make(chan struct{})
		once := sync.OnceFunc(func() { close(tried) })
		fleet.On(orders, "poison", func(context.Context, *fleet.Step[order], struct{}) error { once(); return errors.New("poison") })
		fleet.On(orders, "item", add)
		send(t, f, "a", "poison", nil)
		send(t, f, "a", "item", item{1})
		run(t, f)
		<-tried
		left, err := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
		if err != nil || len(left) != 2 {
			t.Fatal(left, err)
		}
		if err := f.Discard(t.Context(), left[0].Seq); err != nil {
			t.Fatal(err)
		}
		until(t, "the next event is handled", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 1 })
	})
}
