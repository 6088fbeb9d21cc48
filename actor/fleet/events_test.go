package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// Events that one goroutine sends without waiting for any of them arrive in order.
func TestOrderOfSendsThatWereNotAwaited(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		fleet.On(fleet.Define[order](f, "order"), "item", add)
		run(t, f)
		const executions, events = 50, 20
		var sent []*actor.DoneFuture
		for n := range events {
			for x := range executions {
				sent = append(sent, f.Send(t.Context(), "order", fmt.Sprint(x), "item", item{n}))
			}
		}
		if _, err := actor.AwaitAll(t.Context(), sent...); err != nil {
			t.Fatal(err)
		}
		for x := range executions {
			until(t, "all are handled", func() bool { _, o := load(t, f, fmt.Sprint(x)); return len(o.Items) == events })
			if _, o := load(t, f, fmt.Sprint(x)); !slices.IsSorted(o.Items) {
				t.Errorf("execution %d handled %v", x, o.Items)
			}
		}
	})
}

// An event with an id of the sender's own is accepted once, also if two send it at once.
func TestOnce(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		fleet.On(fleet.Define[order](f, "order"), "item", add)
		run(t, f)
		for range 3 {
			var sent []*actor.DoneFuture
			for range 5 {
				sent = append(sent, f.Send(t.Context(), "order", "a", "item", item{1}, fleet.Once("payment 17")))
			}
			sent = append(sent, f.Send(t.Context(), "order", "b", "item", item{1}, fleet.Once("payment 17")))
			if _, err := actor.AwaitAll(t.Context(), sent...); err != nil {
				t.Fatal(err)
			}
		}
		send(t, f, "a", "item", item{2})
		send(t, f, "b", "item", item{2})
		for _, id := range []string{"a", "b"} {
			until(t, "all are handled", func() bool { _, o := load(t, f, id); return slices.Contains(o.Items, 2) })
			if _, o := load(t, f, id); !slices.Equal(o.Items, []int{1, 2}) {
				t.Errorf("execution %s handled %v", id, o.Items)
			}
		}
	})
}

// Events for an execution that is not there, or has ended, are dropped or parked, as its
// definition says.
func TestStrays(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		for _, opts := range [][]fleet.Option{{fleet.WithCreatedBy("item")}, {fleet.WithCreatedBy("item"), fleet.WithStraysDropped()}} {
			d := fleet.Define[order](f, []string{"parked", "dropped"}[len(opts)-1], opts...)
			fleet.On(d, "item", add)
			fleet.On(d, "end", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Finish("end"); return nil })
		}
		run(t, f)
		for _, definition := range []string{"dropped", "parked"} {
			for _, kind := range []string{"end", "item", "end", "item"} {
				if _, err := f.Send(t.Context(), definition, definition, kind, nil).Await(t.Context()); err != nil {
					t.Fatal(err)
				}
			}
		}
		until(t, "nothing waits", func() bool {
			left, err := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
			return err == nil && len(left) == 0
		})
		parked, err := f.Parked(t.Context(), 0, 0)
		if err != nil || len(parked) != 2 || parked[0].DefinitionID != "parked" || parked[1].Event.Kind != "item" {
			t.Errorf("parked are %+v, %v", parked, err)
		}
		for _, id := range []string{"dropped", "parked"} {
			if e, o := load(t, f, id); e.Outcome != "end" || len(o.Items) != 1 {
				t.Errorf("%s: %q, %v", id, e.Outcome, o.Items)
			}
		}
	})
}

// What cannot be encoded this time cannot be the next time either: it is parked at once.
func TestWhatCannotBeEncoded(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		type bill struct{ Sum float64 }
		d := fleet.Define[bill](f.Fleet, "bill")
		fleet.On(d, "event", func(_ context.Context, s *fleet.Step[bill], _ struct{}) error {
			s.Publish("mail", "no object")
			return nil
		})
		fleet.On(d, "result", func(_ context.Context, s *fleet.Step[bill], _ struct{}) error { s.Result(17); return nil })
		fleet.On(d, "state", func(_ context.Context, s *fleet.Step[bill], _ struct{}) error { s.State.Sum = math.NaN(); return nil })
		for _, kind := range []string{"event", "result", "state"} {
			f.Send("bill", kind, kind, nil)
			if w := f.Waiting(kind); len(w) != 1 || !w[0].Parked {
				t.Errorf("%s: waiting are %+v", kind, w)
			}
		}
	})
}

// A handler may put its event off as often as it likes.
func TestAgain(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source, fleet.WithMaxAttempts(1))
		orders := fleet.Define[order](f, "order")
		var calls int
		fleet.On(orders, "item", func(ctx context.Context, s *fleet.Step[order], e item) error {
			if calls++; calls < 5 {
				return fmt.Errorf("the bank is closed: %w", fleet.Again(time.Millisecond))
			}
			if s.Attempt != 1 {
				t.Errorf("attempt %d", s.Attempt)
			}
			return add(ctx, s, e)
		})
		run(t, f)
		send(t, f, "a", "item", item{1})
		until(t, "it is handled", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 1 })
	})
}

// Between two attempts no other event is handled, also one that was created before a timer was due
// and comes after that has failed: its sender was slow, or its clock is behind. Nor does a restart
// change that.
func TestNothingBetweenAttempts(t *testing.T) {
	for _, pause := range []time.Duration{2 * time.Second, time.Minute} { // in the second one the fleet stops
		t.Run(pause.String(), func(t *testing.T) {
			fleets(t, func(t *testing.T, f *fleettest.Fleet) {
				var handled notes
				charged(&handled, 1, fleet.WithRetryPause(pause))(f.Fleet)
				f.Send("order", "a", "placed", nil)
				f.Advance(time.Minute)
				e := store.Event{ID: fleet.NewID(), Kind: "discount", CreatedTime: time.Now().Add(-10 * time.Second)}
				if _, err := f.Store().Send(t.Context(), store.Send{DefinitionID: "order", ExecutionID: "a", Event: e}).Await(t.Context()); err != nil {
					t.Fatal(err)
				}
				f.Advance(5 * time.Minute)
				all := handled.read()
				first := slices.Index(all, "discount")
				if first < 0 || slices.Index(all[:first], "charge 2") < 0 { // each may run again
					t.Error(all)
				}
			})
		})
	}
}

// What was due while no process ran comes in the order in which it could have been handled.
func TestOrderAfterAnOutage(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		s := storeOn(t, eng)
		send := func(n int, at time.Time) {
			t.Helper()
			e, err := store.NewEvent("go", order{Items: []int{n}})
			must(t, err)
			surely(t, func() error {
				_, err := s.Send(t.Context(), store.Send{DefinitionID: "order", ExecutionID: "a", Event: e, At: at}).Await(t.Context())
				return err
			})
		}
		send(2, time.Now().Add(time.Minute))
		send(1, time.Time{})
		send(4, time.Now().Add(3*time.Minute))
		time.Sleep(2 * time.Minute)
		send(3, time.Time{})
		time.Sleep(2 * time.Minute)
		send(5, time.Time{})
		var handled notes
		defer process(t, s, func(f *fleet.Fleet) {
			fleet.On(fleet.Define[order](f, "order"), "go", func(_ context.Context, _ *fleet.Step[order], o order) error {
				handled.add(fmt.Sprint(o.Items[0]))
				return nil
			})
		})()
		time.Sleep(time.Minute)
		var got []string
		for _, n := range handled.read() {
			if !slices.Contains(got, n) { // each may run again
				got = append(got, n)
			}
		}
		if !slices.Equal(got, []string{"1", "2", "3", "4", "5"}) {
			t.Error(got)
		}
	})
}

// A handler that runs for too long is told to stop. It holds up only its own execution.
func TestTimeout(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source, fleet.WithMaxAttempts(1))
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "hang", func(ctx context.Context, _ *fleet.Step[order], _ struct{}) error {
			<-ctx.Done()
			return context.Cause(ctx)
		}, fleet.WithTimeout(time.Millisecond))
		fleet.On(orders, "item", add)
		run(t, f)
		send(t, f, "a", "hang", nil)
		send(t, f, "b", "item", item{1})
		until(t, "the other execution goes on", func() bool { _, o := load(t, f, "b"); return len(o.Items) == 1 })
		until(t, "the event is parked", func() bool {
			parked, err := f.Parked(t.Context(), 0, 0)
			return err == nil && len(parked) == 1 && parked[0].Error == fleet.ErrTimeout.Error()
		})
	})
}

// The messages of one execution come in order, also if one of them fails for a while, and one
// that never gets through is parked and lets the next ones pass.
func TestMessagesKeepTheirOrder(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		fleet.On(fleet.Define[order](f, "order"), "item", func(_ context.Context, s *fleet.Step[order], e item) error { s.Publish("log", e); return nil })
		var mu sync.Mutex
		got := make(map[string][]int)
		tries := 0
		f.Publisher("log", func(_ context.Context, messages []fleet.Message) error {
			mu.Lock()
			defer mu.Unlock()
			numbers := make([]item, len(messages))
			for i, m := range messages {
				if err := m.Data.Decode(&numbers[i]); err != nil {
					return err
				}
				switch {
				case numbers[i].N == 5:
					return errors.New("never")
				case numbers[i].N == 3 && m.Execution == "a":
					if tries++; tries < 4 {
						return errors.New("not now")
					}
				}
			}
			for i, m := range messages {
				got[m.Execution] = append(got[m.Execution], numbers[i].N)
			}
			return nil
		}, fleet.WithMaxAttempts(5))
		for n := range 8 {
			send(t, f, "a", "item", item{n})
			send(t, f, "b", "item", item{n})
		}
		run(t, f)
		until(t, "all but two are delivered", func() bool {
			parked, err := f.Parked(t.Context(), 0, 0)
			left, leftErr := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
			return errors.Join(err, leftErr) == nil && len(parked) == 2 && len(left) == 0
		})
		mu.Lock()
		defer mu.Unlock()
		for id, numbers := range got {
			if !slices.Equal(numbers, []int{0, 1, 2, 3, 4, 6, 7}) {
				t.Errorf("%s: %v", id, numbers)
			}
		}
	})
}

// A publisher that says how far it came gets no message twice.
func TestPartOfTheMessagesDelivered(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			for n := range 3 {
				s.Publish("mail", item{n})
			}
			return nil
		})(f.Fleet)
		var got notes
		var calls atomic.Int64
		f.Publisher("mail", func(_ context.Context, messages []fleet.Message) error {
			for i, m := range messages {
				if calls.Add(1)%4 == 0 {
					return fleet.Delivered(i, errors.New("mailbox busy"))
				}
				got.add(m.ID)
			}
			return nil
		})
		for n := range 20 {
			f.Fleet.Send(t.Context(), "order", fmt.Sprint(n), "go", nil)
		}
		f.Advance(time.Hour)
		all := got.read()
		slices.Sort(all)
		if n := len(slices.Compact(slices.Clone(all))); n != 60 || len(all) != 60 {
			t.Errorf("%d messages of 60 were delivered, %d times", n, len(all))
		}
	})
}

// A trace tells which events an execution has handled, each once, and how it stood then.
func TestTrace(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[order](f.Fleet, "order", fleet.WithTrace())
		fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.After("ship", time.Hour)
			return nil
		})
		fleet.OnTimer(orders, "ship", func(_ context.Context, s *fleet.Step[order]) error {
			s.Finish("shipped")
			return onceMore(s.Attempt)
		})
		f.Send("order", "a", "placed", nil)
		f.Advance(2 * time.Hour)
		var steps []store.TraceStep
		surely(t, func() (err error) { steps, err = f.Store().ReadTrace(t.Context(), "a").Await(t.Context()); return err })
		var got []string
		for _, s := range steps {
			var step struct {
				Handled []struct {
					Kind   string
					Failed int
				}
				Status store.Status
			}
			must(t, s.Entry.Decode(&step))
			got = append(got, fmt.Sprint(step.Handled, step.Status))
		}
		if want := []string{"[{placed 0}]RUNNING", "[{timer:ship 1}]DONE"}; !slices.Equal(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
	})
}

// watcher notes what it is told.
type watcher struct {
	fleet.NoObserver
	ended chan fleet.Handling
}

func (w watcher) Begin(ctx context.Context, h fleet.Handling) context.Context {
	return context.WithValue(ctx, watcher{}, h.Kind)
}
func (w watcher) End(_ context.Context, h fleet.Handling) { w.ended <- h }

// An observer hears of each try, and what a handler sends belongs to the same trace.
func TestObserver(t *testing.T) {
	w := watcher{ended: make(chan fleet.Handling, 10)}
	f := open(t, sqlite.File(":memory:"), fleet.WithObserver(w))
	orders := fleet.Define[order](f, "order")
	var calls atomic.Int64
	fleet.On(orders, "item", func(ctx context.Context, s *fleet.Step[order], _ item) error {
		if ctx.Value(watcher{}) != "item" {
			t.Error("the handler's context is not the observer's")
		}
		if calls.Add(1) == 1 {
			return errors.New("not now")
		}
		s.Send("order", "b", "end", nil)
		return nil
	})
	fleet.On(orders, "end", func(context.Context, *fleet.Step[order], struct{}) error { return nil })
	run(t, f)
	if _, err := f.Send(t.Context(), "order", "a", "item", nil, fleet.Traceparent("00-1-2-01")).Await(t.Context()); err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{"item 1 not now", "item 2 ", "end 1 "} {
		h := <-w.ended
		got := fmt.Sprint(h.Kind, " ", h.Attempt, " ")
		if h.Err != nil {
			got += h.Err.Error()
		}
		if got != want || h.Traceparent != "00-1-2-01" || h.Definition != "order" {
			t.Errorf("%d: %+v, want %q", i, h, want)
		}
	}
}

// An untyped machine gets all kinds of events, and its state, as they are stored.
func TestGenericMachine(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		machines := fleet.Define[store.Object](f, "machine")
		fleet.On(machines, fleet.AnyKind, func(_ context.Context, s *fleet.Step[store.Object], e store.Object) error {
			return s.State.Set(s.Kind, e)
		})
		run(t, f)
		for _, kind := range []string{"first", "second"} {
			if _, err := f.Send(t.Context(), "machine", "m", kind, map[string]int64{"big": 1 << 60}).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		const want = `{"first":{"big":1152921504606846976},"second":{"big":1152921504606846976}}`
		until(t, "both are handled", func() bool {
			e, err := f.Store().Load(t.Context(), "m").Await(t.Context())
			return err == nil && e.Context.Raw() == want
		})
	})
}

// Services in other languages send events by plain SQL.
func TestEventFromPlainSQL(t *testing.T) {
	live(t, func(t *testing.T, at string) {
		f := open(t, database(at))
		fleet.On(fleet.Define[order](f, "order"), "item", add)
		run(t, f)
		_, err := f.Store().Sync().Engine().Exec(t.Context(), []engine.Statement{{
			SQL: `INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('order','a','{"id":"1","kind":"item","data":{"N":1}}')`,
		}})
		must(t, err)
		until(t, "it is handled", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 1 })
	})
}

// While a deployment goes on, an old program owns executions with events that only the new one
// knows. These are handled all the same, and what waits behind them too.
func TestRollingDeployment(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		const executions = 20
		var f *fleet.Fleet
		for _, knows := range [][]string{{"old"}, {"old", "new"}} {
			f = open(t, source)
			orders := fleet.Define[order](f, "order")
			for _, kind := range knows {
				fleet.On(orders, kind, add)
			}
			run(t, f)
		}
		for x := range executions {
			for n, kind := range []string{"old", "new", "old"} {
				if _, err := f.Send(t.Context(), "order", fmt.Sprint(x), kind, item{n}).Await(t.Context()); err != nil {
					t.Fatal(err)
				}
			}
		}
		for x := range executions {
			until(t, "all events are handled", func() bool { _, o := load(t, f, fmt.Sprint(x)); return len(o.Items) == 3 })
			if _, o := load(t, f, fmt.Sprint(x)); !slices.IsSorted(o.Items) {
				t.Errorf("execution %d handled %v", x, o.Items)
			}
		}
	})
}

// Messages that cannot be delivered, and take long to fail, hold up none of those that can.
func TestUndeliverableMessagesHoldUpNoOthers(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		fleet.On(fleet.Define[order](f, "order"), "item", func(_ context.Context, s *fleet.Step[order], e item) error { s.Publish("mail", e); return nil })
		delivered, end := make(chan struct{}), make(chan struct{})
		defer close(end)
		f.Publisher("mail", func(_ context.Context, messages []fleet.Message) error {
			for _, m := range messages {
				if m.Execution != "good" {
					if len(messages) == 1 {
						<-end // a server that does not answer
					}
					return errors.New("no answer")
				}
			}
			close(delivered)
			return nil
		})
		for n := range 100 {
			send(t, f, fmt.Sprint("bad", n), "item", item{n})
		}
		send(t, f, "good", "item", item{})
		run(t, f)
		<-delivered
	})
}

// A target that takes nothing, or does not answer, holds up no other target.
func TestBadTargetsHoldUpNoOthers(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var good fleettest.Target[item]
		f.Publisher("good", good.Publish)
		f.Publisher("bad", func(context.Context, []fleet.Message) error { return errors.New("no answer") }, fleet.WithMaxAttempts(2))
		f.Publisher("deaf", func(ctx context.Context, _ []fleet.Message) error { <-ctx.Done(); return ctx.Err() }, fleet.WithMaxAttempts(1), fleet.WithTimeout(3*time.Second))
		fleet.On(fleet.Define[order](f.Fleet, "order"), "item", func(_ context.Context, s *fleet.Step[order], e item) error {
			for _, target := range []string{"bad", "deaf", "good"} {
				s.Publish(target, e)
			}
			return nil
		})
		f.Wait()
		for n := range 4 {
			f.Fleet.Send(t.Context(), "order", fmt.Sprint(n%2), "item", item{n})
		}
		time.Sleep(2 * time.Second)
		if n := len(good.Messages()); n != 4 {
			t.Errorf("%d of 4 messages are delivered", n)
		}
		time.Sleep(10 * time.Second)
		parked, err := f.Parked(t.Context(), 0, 0)
		if err != nil || len(parked) != 8 {
			t.Errorf("%d messages are parked, %v", len(parked), err)
		}
		for _, id := range []string{"0", "1"} {
			f.Waiting(id)
		}
	})
}

// Try refuses an event at once where Send would wait for room, and the event is not there later.
func TestTry(t *testing.T) {
	link := new(wire.Wire)
	f := open(t, func(ctx context.Context) (engine.Engine, error) {
		e, err := sqlite.File(":memory:")(ctx)
		link.Engine = e
		return link, err
	}, fleet.WithStore(actor.WithMaxPending(1, 0)))
	shut := make(chan struct{})
	link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		<-shut
		return send()
	})
	first := f.Send(t.Context(), "order", "a", "first", nil, fleet.Try())
	if _, err := f.Send(t.Context(), "order", "a", "second", nil, fleet.Try()).Await(t.Context()); !errors.Is(err, store.ErrOverloaded) {
		t.Errorf("while the store is full: %v", err)
	}
	close(shut)
	if _, err := first.Await(t.Context()); err != nil {
		t.Error(err)
	}
	if left, err := f.Store().Sync().Inbox(t.Context(), store.InboxQuery{}); err != nil || len(left) != 1 || left[0].Event.Kind != "first" {
		t.Errorf("the inbox has %+v, %v", left, err)
	}
}

// What a step sends for later comes then.
func TestSendAt(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		orders := fleet.Define[order](f, "order")
		var sent, came atomic.Int64
		fleet.On(orders, "ask", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			sent.Store(time.Now().UnixMilli())
			s.SendAt(time.Now().Add(300*time.Millisecond), "order", "b", "answer", nil)
			return nil
		})
		fleet.On(orders, "answer", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			came.Store(time.Now().UnixMilli())
			s.State.Paid = true
			return nil
		})
		run(t, f)
		send(t, f, "a", "ask", nil)
		until(t, "the answer is there", func() bool { _, o := load(t, f, "b"); return o.Paid })
		if late := came.Load() - sent.Load(); late < 300 {
			t.Errorf("it came after %d ms", late)
		}
	})
}

// An event with a key of the sender's is accepted once, also if its execution is purged, until the
// key was not sent for a day or more, or somebody deletes the execution.
func TestOnceWithinADay(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		handled := 0
		handling(func(_ context.Context, s *fleet.Step[order]) error { handled++; s.Finish("end"); return nil })(f.Fleet)
		for _, c := range []struct {
			after time.Duration
			want  int
		}{{0, 1}, {time.Hour, 1}, {22 * time.Hour, 1}, {61 * time.Hour, 2}} {
			f.Advance(c.after)
			f.Send("order", "a", "go", nil, fleet.Once("payment 17"))
			if handled != c.want {
				t.Errorf("after %s more: handled %d times, want %d", c.after, handled, c.want)
			}
			if c.want == 1 {
				surely(t, func() error {
					_, err := f.Store().Sync().Purge(t.Context(), store.ListQuery{FinishedBefore: time.Now().Add(time.Hour)}, 1)
					return err
				})
			}
		}
		remove(t, f, f.Execution("a"))
		f.Send("order", "a", "go", nil, fleet.Once("payment 17"))
		if handled != 3 {
			t.Errorf("after a deletion: handled %d times, want 3", handled)
		}
	})
}
