package fleet_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// A timer that is due, stopped and set again at one moment runs as the order of these says, also
// if no process ran at that moment.
func TestTimerThatIsStoppedAtItsMoment(t *testing.T) {
	want := map[string]int{"x stop again": 2, "x again stop": 1, "stop x again": 1, "stop again x": 1, "again x stop": 0, "again stop x": 0}
	for _, down := range []bool{false, true} {
		t.Run(fmt.Sprint("down=", down), func(t *testing.T) {
			everywhere(t, func(t *testing.T, eng engine.Engine) {
				var ran tries
				at := time.Now().Add(8 * time.Second)
				s := storeOn(t, eng)
				define := func(f *fleet.Fleet) {
					orders := fleet.Define[order](f, "order")
					fleet.On(orders, "set", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.At("x", at); return nil })
					fleet.On(orders, "stop", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Stop("x"); return nil })
					fleet.On(orders, "again", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.After("x", 0); return nil })
					fleet.OnTimer(orders, "x", func(_ context.Context, s *fleet.Step[order]) error {
						if ran.add(s.ID); time.Now().Before(at) {
							t.Errorf("%s: it runs %s too early", s.ID, time.Until(at))
						}
						return nil
					})
				}
				stop := process(t, s, define)
				for n := range 3 {
					for order := range want {
						what := strings.Fields(order)[n]
						e := store.Send{DefinitionID: "order", ExecutionID: order, At: at}
						if what == "x" {
							what, e.At = "set", time.Time{}
						}
						e.Event, _ = store.NewEvent(what, nil)
						s.Send(t.Context(), e)
					}
					time.Sleep(time.Second)
				}
				if down {
					stop()
					time.Sleep(10 * time.Second)
					stop = process(t, s, define)
				}
				time.Sleep(10 * time.Second)
				stop()
				for order, runs := range want {
					if n := len(ran.at[order]); n != runs {
						t.Errorf("%s: it ran %d times, want %d", order, n, runs)
					}
				}
			})
		})
	}
}

// Timers that cannot run, since their executions are suspended, hold up none of those that can,
// however many there are.
func TestSuspendedTimersHoldUpNoOthers(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var ran tries
		s := storeOn(t, notifying(strict{eng}, eng))
		text := strings.Repeat("x", 10_000)
		for n := range 50 {
			x := store.NewExecution("order")
			x.ID, x.Status = fmt.Sprint(n), store.StatusSuspended
			if _, err := s.Save(t.Context(), x).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
			e := store.Send{DefinitionID: "order", ExecutionID: x.ID, At: time.Now()}
			e.Event, _ = store.NewEvent("go", map[string]string{"Text": text})
			s.Send(t.Context(), e)
		}
		defer process(t, s, handling(func(_ context.Context, s *fleet.Step[order]) error { ran.add(s.ID); return nil }))()
		time.Sleep(time.Second)
		e := store.Send{DefinitionID: "order", ExecutionID: "good", At: time.Now().Add(12 * time.Second)}
		e.Event, _ = store.NewEvent("go", nil)
		s.Send(t.Context(), e)
		time.Sleep(13 * time.Second)
		if ran.paused(t, 1, 0); len(ran.at) != 1 {
			t.Errorf("ran: %v", ran.at)
		}
	})
}

// Delayed events can be read page by page, also if many are due at the same moment.
func TestPagesOfDelayedEvents(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		at := time.Now().Add(time.Hour)
		for n := range 10 {
			e := store.Send{DefinitionID: "order", ExecutionID: "a", At: at.Add(time.Duration(-n/4) * time.Second)}
			e.Event, _ = store.NewEvent(fmt.Sprint(n), nil)
			if _, err := f.Store().Send(t.Context(), e).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		var kinds string
		q := store.InboxQuery{Delayed: true, Limit: 3}
		for {
			page, err := f.Store().Inbox(t.Context(), q).Await(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			for _, e := range page {
				kinds += e.Event.Kind
			}
			if len(page) == 0 {
				break
			}
			q.Behind = &page[len(page)-1]
		}
		if kinds != "8945670123" {
			t.Errorf("read in the order %s", kinds)
		}
	})
}

// A timer needs a name, which is said when its handler is defined, not when it is set.
func TestTimerWithoutAName(t *testing.T) {
	f := open(t, sqlite.File(":memory:"))
	defer func() {
		if v := recover(); !strings.Contains(fmt.Sprint(v), "has no name") {
			t.Errorf("got %v", v)
		}
	}()
	fleet.OnTimer(fleet.Define[order](f, "order"), "", func(context.Context, *fleet.Step[order]) error { return nil })
}

// An event that is sent while a delayed one waits in memory does not wait for that one.
func TestDelayedEventsHoldUpNoOthers(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		fleet.On(fleet.Define[order](f, "order"), "item", add)
		now := time.Now()
		for n, at := range []time.Time{now, now.Add(1900 * time.Millisecond)} {
			if _, err := f.Send(t.Context(), "order", "a", "item", item{n}, fleet.At(at)).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		run(t, f)
		until(t, "the first event is handled", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 1 })
		send(t, f, "a", "item", item{2})
		until(t, "all events are handled", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 3 })
		if _, o := load(t, f, "a"); !slices.Equal(o.Items, []int{0, 2, 1}) {
			t.Errorf("handled in the order %v", o.Items)
		}
	})
}

// A timer that was due and in memory when it was stopped does not run, whether its execution
// stops it in the same commit or in an earlier one.
func TestStoppedTimerNeverRuns(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		orders := fleet.Define[order](f, "order")
		read := make(chan struct{})
		var fired atomic.Int64
		fleet.On(orders, "wait", func(context.Context, *fleet.Step[order], struct{}) error { <-read; return nil })
		fleet.On(orders, "stop", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { <-read; s.Stop("x"); return nil })
		fleet.On(orders, "read", func(context.Context, *fleet.Step[order], struct{}) error { close(read); return nil })
		fleet.On(orders, "end", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.State.Paid = true; return nil })
		fleet.OnTimer(orders, "x", func(context.Context, *fleet.Step[order]) error { fired.Add(1); return nil })
		send(t, f, "a", "stop", nil)
		send(t, f, "b", "wait", nil)
		send(t, f, "b", "stop", nil)
		for i, id := range []string{"a", "b", "c"} { // the last one says that the others were read
			e := store.Send{DefinitionID: "order", ExecutionID: id, At: time.Now().Add(time.Duration(i-10) * time.Second), Name: "x"}
			e.Event, _ = store.NewEvent([]string{"timer:x", "timer:x", "read"}[i], nil)
			if _, err := f.Store().Send(t.Context(), e).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		run(t, f)
		<-read
		for _, id := range []string{"a", "b"} {
			send(t, f, id, "end", nil)
			until(t, "the last event is handled", func() bool { _, o := load(t, f, id); return o.Paid })
		}
		if n := fired.Load(); n != 0 {
			t.Errorf("stopped timers ran %d times", n)
		}
	})
}

// Timers that are set one after the other, each for a moment, are on time.
func TestShortTimers(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		orders := fleet.Define[order](f, "order")
		tick := func(_ context.Context, s *fleet.Step[order]) error {
			s.State.Items = append(s.State.Items, 0)
			s.After("tick", time.Millisecond)
			return nil
		}
		fleet.On(orders, "start", func(ctx context.Context, s *fleet.Step[order], _ struct{}) error { return tick(ctx, s) })
		fleet.OnTimer(orders, "tick", tick)
		run(t, f)
		send(t, f, "a", "start", nil)
		began := time.Now()
		until(t, "20 ticks", func() bool { _, o := load(t, f, "a"); return len(o.Items) > 20 })
		if took := time.Since(began); took > 10*time.Second {
			t.Errorf("20 ticks of a millisecond took %v", took)
		}
	})
}
