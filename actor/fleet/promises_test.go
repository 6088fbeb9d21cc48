package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// process runs another process of a fleet in fake time, until the returned function is called.
func process(t *testing.T, s *actor.Store, define func(*fleet.Fleet), opts ...fleet.Option) (stop func()) {
	t.Helper()
	f, err := fleet.New(s, append([]fleet.Option{fleet.WithLogger(slog.New(slog.DiscardHandler)), fleet.WithLease(3 * time.Second)}, opts...)...)
	if err != nil {
		t.Fatal(err)
	}
	define(f)
	return run(t, f)
}

// fleetOn returns a fleet on an engine, which does not run yet.
func fleetOn(t *testing.T, eng engine.Engine) *fleet.Fleet {
	t.Helper()
	f, err := fleet.New(storeOn(t, eng))
	must(t, err)
	return f
}

// cancel asks an order to end.
func cancel(t *testing.T, f *fleet.Fleet, id string) {
	t.Helper()
	_, err := f.Cancel(t.Context(), "order", id).Await(t.Context())
	must(t, err)
}

// inbox returns what waits, but for parked events.
func inbox(t *testing.T, f *fleet.Fleet) []store.InboxEntry {
	t.Helper()
	entries, err := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
	must(t, err)
	return entries
}

// handling returns what defines orders with one handler, for the event "go".
func handling(handle func(ctx context.Context, s *fleet.Step[order]) error, opts ...fleet.Option) func(*fleet.Fleet) {
	return func(f *fleet.Fleet) {
		fleet.On(fleet.Define[order](f, "order", opts...), "go", func(ctx context.Context, s *fleet.Step[order], _ struct{}) error {
			return handle(ctx, s)
		})
	}
}

// A handler that is cut short by a shutdown runs again elsewhere, with the same key, and that
// was no attempt.
func TestShutdownCostsNoAttempt(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var tries []string
		define := handling(func(ctx context.Context, s *fleet.Step[order]) error {
			if tries = append(tries, fmt.Sprint(s.Key(), s.Attempt)); len(tries) < 3 {
				<-ctx.Done()
				return ctx.Err()
			}
			return nil
		})
		define(f.Fleet)
		f.Fleet.Send(t.Context(), "order", "a", "go", nil)
		for range 2 {
			stop := process(t, f.Store(), define)
			time.Sleep(5 * time.Second)
			stop()
		}
		f.Wait()
		if len(tries) != 3 || tries[0] != tries[1] || tries[1] != tries[2] {
			t.Errorf("tried as %v", tries)
		}
	})
}

// The pauses between attempts, and their number, are those of the event, not of a process.
func TestRetriesGoOnThroughRestarts(t *testing.T) {
	testkit.Slow(t)
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		began := time.Now()
		var tries []time.Duration
		define := handling(func(context.Context, *fleet.Step[order]) error {
			tries = append(tries, time.Since(began))
			return errors.New("no")
		}, fleet.WithRetryPause(8*time.Second), fleet.WithMaxAttempts(3))
		define(f.Fleet)
		f.Fleet.Send(t.Context(), "order", "a", "go", nil)
		for range 15 {
			stop := process(t, f.Store(), define)
			time.Sleep(3 * time.Second)
			stop()
		}
		if len(tries) != 3 || tries[1]-tries[0] < 4*time.Second || tries[2]-tries[1] < 8*time.Second {
			t.Errorf("tried at %v", tries)
		}
		if w := f.Waiting("a"); len(w) != 1 || !w[0].Parked || w[0].Attempts != 3 {
			t.Errorf("waiting: %v", w)
		}
	})
}

// A timer that was due while no process ran runs as soon as one does, once.
func TestOverdueTimerRunsAtTheStart(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var ran []time.Time
		define := func(f *fleet.Fleet) {
			orders := fleet.Define[order](f, "order")
			fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.After("x", time.Hour); return nil })
			fleet.OnTimer(orders, "x", func(context.Context, *fleet.Step[order]) error { ran = append(ran, time.Now()); return nil })
		}
		define(f.Fleet)
		f.Fleet.Send(t.Context(), "order", "a", "go", nil)
		var began time.Time
		for range 3 {
			began = time.Now()
			stop := process(t, f.Store(), define)
			time.Sleep(time.Second)
			stop()
			if len(ran) > 0 {
				break
			}
			time.Sleep(3 * time.Hour)
		}
		f.Wait()
		if len(ran) != 1 || ran[0].Sub(began) > time.Second/2 {
			t.Errorf("ran at %v, the process began at %v", ran, began)
		}
	})
}

// No more handlers run at once than a definition allows, and all get their turn.
func TestConcurrencyOfADefinition(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var running, most, done atomic.Int64
		handling(func(context.Context, *fleet.Step[order]) error {
			if n := running.Add(1); n > most.Load() {
				most.Store(n)
			}
			time.Sleep(200 * time.Millisecond)
			running.Add(-1)
			done.Add(1)
			return nil
		}, fleet.WithConcurrency(3))(f.Fleet)
		for n := range 30 {
			f.Fleet.Send(t.Context(), "order", fmt.Sprint(n), "go", nil)
		}
		f.Wait()
		if most.Load() != 3 || done.Load() != 30 {
			t.Errorf("%d at once, %d done", most.Load(), done.Load())
		}
	})
}

// Urgent work goes first, but what is not urgent does not starve.
func TestPrioritiesDoNotStarve(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var turns []string
		for name, priority := range map[string]int{"urgent": 4, "calm": 0} {
			fleet.On(fleet.Define[order](f.Fleet, name, fleet.WithPriority(priority)), "go", func(context.Context, *fleet.Step[order], struct{}) error {
				turns = append(turns, name)
				time.Sleep(200 * time.Millisecond)
				return nil
			})
		}
		for n := range 30 {
			f.Fleet.Send(t.Context(), "urgent", fmt.Sprint("u", n), "go", nil)
		}
		f.Fleet.Send(t.Context(), "calm", "c", "go", nil)
		f.Wait()
		if at := slices.Index(turns, "calm"); at < 0 || at > 16 {
			t.Errorf("turn %d of %d", at, len(turns))
		}
	}, fleet.WithConcurrency(1))
}

// cut is an engine that can be cut off from its database.
type cut struct {
	engine.Engine
	off atomic.Bool
}

func (c *cut) err() error {
	if c.off.Load() {
		return &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: errors.New("cut off")}
	}
	return nil
}

func (c *cut) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if err := c.err(); err != nil {
		return nil, err
	}
	return c.Engine.Exec(ctx, stmts)
}

func (c *cut) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if err := c.err(); err != nil {
		return nil, err
	}
	return c.Engine.Query(ctx, level, stmts)
}

// A process is cut off in the midst of a handler, for longer than its lease. Another one takes
// the event over; what the first has made, and comes with later, does no harm.
func TestProcessThatComesBackLate(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var mu sync.Mutex
		var tries []string
		start := func(name string, eng engine.Engine, work time.Duration) *actor.Store {
			st, err := store.New(t.Context(), eng)
			if err != nil {
				t.Fatal(err)
			}
			s, err := actor.New(st)
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { s.Close(context.Background()) })
			process(t, s, func(f *fleet.Fleet) {
				handling(func(_ context.Context, s *fleet.Step[order]) error {
					mu.Lock()
					tries = append(tries, name)
					mu.Unlock()
					time.Sleep(work)
					s.State.Items = append(s.State.Items, len(s.State.Items))
					s.Send("total", "all", "item", item{1})
					return nil
				})(f)
				fleet.On(fleet.Define[order](f, "total"), "item", add)
			})
			return s
		}
		first := &cut{Engine: eng}
		s := start("first", first, 12*time.Second)
		time.Sleep(time.Second)
		e, _ := store.NewEvent("go", nil)
		s.Send(t.Context(), store.Send{DefinitionID: "order", ExecutionID: "a", Event: e})
		time.Sleep(time.Second)
		first.off.Store(true)
		s = start("second", eng, 0)
		time.Sleep(8 * time.Second)
		first.off.Store(false)
		time.Sleep(20 * time.Second)
		for _, id := range []string{"a", "all"} {
			x, err := s.Load(t.Context(), id).Await(t.Context())
			var o order
			if err == nil {
				err = x.Context.Decode(&o)
			}
			if err != nil || len(o.Items) != 1 {
				t.Errorf("%s: %+v, %v", id, o, err)
			}
		}
		if !slices.Equal(tries, []string{"first", "second"}) {
			t.Errorf("tried by %v", tries)
		}
	})
}

// A child is started once, however often its parent's handler runs, and its parent hears why it
// has failed.
func TestChildOfAHandlerThatFails(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		tries, started := 0, 0
		orders := fleet.Define[order](f.Fleet, "order")
		fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.Spawn("shipment", nil)
			if tries++; tries < 3 {
				return errors.New("not now")
			}
			return nil
		})
		fleet.OnChild(orders, "shipment", func(_ context.Context, s *fleet.Step[order], c fleet.Child) error {
			s.Finish(c.Error)
			return nil
		})
		fleet.On(fleet.Define[order](f.Fleet, "shipment"), fleet.Start, func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			started++
			s.Fail(errors.New("no truck"))
			return nil
		})
		f.Send("order", "a", "go", nil)
		f.Advance(time.Minute)
		if x := f.Execution("a"); x.Outcome != "no truck" || started != 1 {
			t.Errorf("%q, %d children", x.Outcome, started)
		}
	})
}

// Cancelling does not wait behind a backlog, whichever process has the execution.
func TestCancelPassesABacklog(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		define := handling(func(context.Context, *fleet.Step[order]) error { time.Sleep(time.Second); return nil }, fleet.WithStraysDropped())
		define(f.Fleet)
		f.Wait()
		defer process(t, f.Store(), define)()
		time.Sleep(5 * time.Second) // they share the executions now
		for n := range 10 {
			for range 100 {
				f.Fleet.Send(t.Context(), "order", fmt.Sprint(n), "go", nil)
			}
		}
		time.Sleep(5 * time.Second)
		for n := range 10 {
			f.Cancel(t.Context(), "order", fmt.Sprint(n))
		}
		time.Sleep(3 * time.Second)
		for n := range 10 {
			if x := f.Execution(fmt.Sprint(n)); x.Status != store.StatusCancelled {
				t.Errorf("execution %d is %s", n, x.Status)
			}
		}
	})
}

// Executions are removed when their retention is over, and found by their labels before.
func TestRetention(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[order](f.Fleet, "order", fleet.WithRetention(24*time.Hour, 0))
		fleet.On(orders, "end", func(_ context.Context, s *fleet.Step[order], e item) error {
			s.Label("customer", "ann")
			if s.Finish("paid"); e.N == 0 {
				s.Fail(errors.New("broken"))
			}
			return nil
		})
		count := func() int {
			page, err := f.Store().List(t.Context(), store.ListQuery{Labels: []store.Label{{Name: "customer", Value: "ann"}}}).Await(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			return len(page.Items)
		}
		for n := range 25 {
			f.Send("order", fmt.Sprint(n), "end", item{n})
		}
		f.Advance(23 * time.Hour)
		if n := count(); n != 25 {
			t.Errorf("%d are left after 23 hours", n)
		}
		f.Advance(time.Hour)
		time.Sleep(time.Minute)
		if n := count(); n != 1 {
			t.Errorf("%d are left after a day, want the one that failed", n)
		}
	})
}

// What was sent before a timer was due goes before it, also if both were due while nobody ran.
func TestRestartKeepsTheOrderOfTimers(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Finish("paid"); return nil })
		fleet.OnTimer(orders, "expire", func(_ context.Context, s *fleet.Step[order]) error { s.Finish("expired"); return nil })
		for _, id := range []string{"a", "b"} {
			x := store.NewExecution("order")
			x.ID, x.Status = id, store.StatusRunning
			must(t, x.Context.Set("items", []int{7}))
			_, err := f.Store().Save(t.Context(), x).Await(t.Context())
			must(t, err)
		}
		due := time.Now().Add(100 * time.Millisecond)
		timer, err := store.NewEvent("timer:expire", nil)
		must(t, err)
		paid, err := store.NewEvent("paid", nil)
		must(t, err)
		_, err = f.Store().Send(t.Context(),
			store.Send{DefinitionID: "order", ExecutionID: "a", Event: timer, At: due, Name: "expire"},
			store.Send{DefinitionID: "order", ExecutionID: "a", Event: paid},
			store.Send{DefinitionID: "order", ExecutionID: "b", Event: timer, At: due, Name: "expire"},
		).Await(t.Context())
		must(t, err)
		<-time.After(time.Until(due) + time.Millisecond)
		run(t, f)
		for id, want := range map[string]string{"a": "paid", "b": "expired"} {
			until(t, "the order ends", func() bool { e, _ := load(t, f, id); return e.Outcome != "" })
			if state, e, err := orders.Load(t.Context(), id); err != nil || e.Outcome != want || !slices.Equal(state.Items, []int{7}) {
				t.Errorf("order %s is %q with %v, want %q with item 7; %v", id, e.Outcome, state, want, err)
			}
		}
	})
}

// Who waits for a state gets it once it is stored, and is told when the time for that is over.
func TestWait(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "item", add)
		run(t, f)
		two := func(o order, _ *store.Execution) bool { return len(o.Items) == 2 }
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if _, _, err := orders.Wait(ctx, "a", two); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("after a minute without events: %v", err)
		}
		began := time.Now()
		f.Send(t.Context(), "order", "a", "item", item{1}, fleet.At(began.Add(time.Minute)))
		f.Send(t.Context(), "order", "a", "item", item{2}, fleet.At(began.Add(2*time.Minute)))
		state, x, err := orders.Wait(t.Context(), "a", two)
		if err != nil || len(state.Items) != 2 || x.Version == 0 || time.Since(began) > 2*time.Minute+time.Second {
			t.Errorf("after %v: %v, %v", time.Since(began), state, err)
		}
	})
}
