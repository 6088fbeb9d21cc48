package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// A handler may run for longer than its process's lease, which is renewed meanwhile, and runs once.
func TestHandlerThatOutlastsTheLease(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var tried tries
		var ended atomic.Int64
		define := handling(func(ctx context.Context, s *fleet.Step[order]) error {
			tried.add(s.ID)
			select {
			case <-time.After(10 * time.Second):
				ended.Add(1)
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		})
		first := storeOn(t, eng)
		defer process(t, first, define)()
		defer process(t, storeOn(t, eng), define)()
		time.Sleep(5 * time.Second)
		for n := range 10 {
			e, _ := store.NewEvent("go", nil)
			first.Send(t.Context(), store.Send{DefinitionID: "order", ExecutionID: fmt.Sprint(n), Event: e})
		}
		time.Sleep(15 * time.Second)
		tried.paused(t, 1, 0)
		if n := ended.Load(); n != 10 {
			t.Errorf("%d handlers have ended", n)
		}
	})
}

// A process that cannot renew its lease ends its handlers before another one begins them, so a
// handler that heeds its context never runs twice at once.
func TestMissedRenewals(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var running, most, done atomic.Int64
		define := handling(func(ctx context.Context, s *fleet.Step[order]) error {
			most.Store(max(most.Load(), running.Add(1)))
			defer running.Add(-1)
			select {
			case <-time.After(20 * time.Second):
				done.Add(1)
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		})
		first := &cut{Engine: eng}
		defer process(t, storeOn(t, first), define)()
		time.Sleep(5 * time.Second)
		second := storeOn(t, eng)
		e, _ := store.NewEvent("go", nil)
		second.Send(t.Context(), store.Send{DefinitionID: "order", ExecutionID: "a", Event: e})
		time.Sleep(5 * time.Second)
		defer process(t, second, define)()
		for _, away := range []time.Duration{time.Second, 8 * time.Second} {
			first.off.Store(true)
			time.Sleep(away)
			first.off.Store(false)
			time.Sleep(5 * time.Second)
		}
		time.Sleep(40 * time.Second)
		if most.Load() != 1 || done.Load() != 1 {
			t.Errorf("%d ran at once, %d ended", most.Load(), done.Load())
		}
	})
}

// A handler that goes on when its process has lost the execution, and even when the same process has
// it again, changes nothing that is not its to change.
func TestHandlerThatOutlivesItsOwnership(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var tried tries
		s := &cut{Engine: eng}
		sender := storeOn(t, eng)
		defer process(t, storeOn(t, s), func(f *fleet.Fleet) {
			handling(func(_ context.Context, s *fleet.Step[order]) error {
				n := tried.add(s.ID)
				if n == 1 {
					time.Sleep(20 * time.Second) // whatever its context says
				}
				s.State.Items = append(s.State.Items, n)
				s.Send("total", "all", "item", item{n})
				return nil
			})(f)
			fleet.On(fleet.Define[order](f, "total"), "item", add)
		})()
		time.Sleep(5 * time.Second)
		for range 2 {
			e, _ := store.NewEvent("go", nil)
			sender.Send(t.Context(), store.Send{DefinitionID: "order", ExecutionID: "a", Event: e})
			time.Sleep(time.Second)
		}
		s.off.Store(true)
		time.Sleep(10 * time.Second)
		s.off.Store(false)
		time.Sleep(30 * time.Second)
		for _, id := range []string{"a", "all"} {
			var o order
			x, err := sender.Load(t.Context(), id).Await(t.Context())
			if err == nil {
				err = x.Context.Decode(&o)
			}
			if err != nil || !slices.Equal(o.Items, []int{2, 3}) {
				t.Errorf("%s: %v, %v", id, o.Items, err)
			}
		}
	})
}

// Run returns soon after the grace, although a handler does not heed its context. Another process
// handles the event, and what the first one comes with later is lost.
func TestShutdownWithADeafHandler(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var tried tries
		define := handling(func(_ context.Context, s *fleet.Step[order]) error {
			n := tried.add(s.ID)
			if n == 1 {
				time.Sleep(30 * time.Second)
			}
			s.State.Items = append(s.State.Items, n)
			return nil
		})
		s := storeOn(t, eng)
		stop := process(t, s, define, fleet.WithGrace(3*time.Second))
		e, _ := store.NewEvent("go", nil)
		s.Send(t.Context(), store.Send{DefinitionID: "order", ExecutionID: "a", Event: e})
		time.Sleep(5 * time.Second)
		began := time.Now()
		stop()
		if took := time.Since(began); took > 5*time.Second {
			t.Errorf("Run has returned after %s", took)
		}
		defer process(t, storeOn(t, eng), define)()
		time.Sleep(30 * time.Second)
		var o order
		x, err := s.Load(t.Context(), "a").Await(t.Context())
		if err == nil {
			err = x.Context.Decode(&o)
		}
		if err != nil || !slices.Equal(o.Items, []int{2}) || x.Version != 1 {
			t.Errorf("%v at version %d, %v", o.Items, x.Version, err)
		}
	})
}

// A process that stops gives its executions back: another one goes on with them at once, whatever
// the lease.
func TestStoppedProcessGivesItsExecutionsBack(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var handled tries
		define := handling(func(_ context.Context, s *fleet.Step[order]) error { handled.add(s.ID); return nil })
		s := storeOn(t, eng)
		stop := process(t, s, define, fleet.WithLease(time.Hour))
		defer process(t, storeOn(t, eng), define, fleet.WithLease(time.Hour))()
		time.Sleep(5 * time.Second) // they share the executions now
		stop()
		for n := range 20 {
			e, _ := store.NewEvent("go", nil)
			s.Send(t.Context(), store.Send{DefinitionID: "order", ExecutionID: fmt.Sprint(n), Event: e})
		}
		time.Sleep(3 * time.Second)
		if handled.paused(t, 1, 0); len(handled.at) != 20 {
			t.Errorf("%d of 20 events are handled", len(handled.at))
		}
	})
}

// A handler that hangs holds up its own execution alone, also after its definition was paused, and takes
// no other one's place.
func TestUnpauseBesideDeafHandler(t *testing.T) {
	testkit.Slow(t)
	for name, opts := range map[string][]fleet.Option{
		"after its time":  {fleet.WithTimeout(5 * time.Second)},
		"before its time": {fleet.WithTimeout(5 * time.Minute), fleet.WithConcurrency(1)},
	} {
		t.Run(name, func(t *testing.T) {
			onSQLite(t, func(t *testing.T, eng engine.Engine) {
				f := fleetOn(t, eng)
				var handled atomic.Int64
				end := make(chan struct{})
				handling(func(_ context.Context, s *fleet.Step[order]) error {
					if s.ID == "deaf" {
						<-end
					}
					handled.Add(1)
					return nil
				}, opts...)(f)
				run(t, f)
				defer close(end)
				send(t, f, "deaf", "go", nil)
				time.Sleep(time.Minute)
				must(t, f.Pause(t.Context(), "order"))
				time.Sleep(time.Minute)
				must(t, f.Unpause(t.Context(), "order"))
				time.Sleep(time.Minute)
				for n := range 10 {
					send(t, f, fmt.Sprint(n), "go", nil)
				}
				time.Sleep(5 * time.Minute)
				if handled.Load() != 10 {
					t.Errorf("handled %d of 10", handled.Load())
				}
			})
		})
	}
}

// A handler that takes long does not hold up others for long when another process joins.
func TestLongHandlerWhenAnotherProcessJoins(t *testing.T) {
	testkit.SlowConcurrent(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var handled atomic.Int64
		define := handling(func(ctx context.Context, s *fleet.Step[order]) error {
			if s.ID[0] == 'l' {
				select {
				case <-time.After(time.Hour): // an agent at work
				case <-ctx.Done():
					return ctx.Err()
				}
				return nil
			}
			handled.Add(1)
			return nil
		}, fleet.WithTimeout(2*time.Hour))
		s := storeOn(t, eng)
		defer process(t, s, define)()
		time.Sleep(5 * time.Second)
		sendOn := func(id string) {
			e, _ := store.NewEvent("go", nil)
			_, err := s.Send(t.Context(), store.Send{DefinitionID: "order", ExecutionID: id, Event: e}).Await(t.Context())
			must(t, err)
		}
		for n := range 100 {
			sendOn(fmt.Sprint("long", n))
		}
		time.Sleep(5 * time.Second)
		defer process(t, storeOn(t, eng), define)()
		time.Sleep(30 * time.Second)
		for n := range 200 {
			sendOn(fmt.Sprint(n))
		}
		time.Sleep(20 * time.Second)
		if handled.Load() != 200 {
			t.Errorf("handled %d of 200 within 20 s", handled.Load())
		}
	})
}

// No more handlers run than may, also while the store refuses what several events made together.
func TestLimitWhenRefused(t *testing.T) {
	testkit.Slow(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var running, most, slow atomic.Int64
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			most.Store(max(most.Load(), running.Add(1)))
			defer running.Add(-1)
			if slow.Load() > 0 {
				time.Sleep(time.Millisecond)
			}
			if s.ID == "big" {
				for range 3 {
					s.Send("nobody", "x", "big", map[string]string{"text": strings.Repeat("x", 900_000)})
				}
			}
			return nil
		}, fleet.WithConcurrency(1))(f)
		run(t, f)
		send(t, f, "b", "go", nil)
		time.Sleep(5 * time.Second)
		slow.Store(1)
		for range 5 {
			f.Send(t.Context(), "order", "big", "go", nil)
			f.Send(t.Context(), "order", "b", "go", nil)
			f.Send(t.Context(), "order", "c", "go", nil)
		}
		for range 100 {
			f.Send(t.Context(), "order", "c", "go", nil)
			time.Sleep(time.Millisecond)
		}
		time.Sleep(time.Minute)
		if most.Load() > 1 {
			t.Errorf("%d handlers at once", most.Load())
		}
	})
}

// When a process joins or stops, no long handler restarts, its later events keep their order, and
// other executions do not wait.
func TestHandoverByExecution(t *testing.T) {
	for _, stops := range []bool{false, true} {
		t.Run(fmt.Sprint("stops=", stops), func(t *testing.T) {
			everywhere(t, func(t *testing.T, eng engine.Engine) {
				const executions = 12
				var calls alone
				var short atomic.Int64
				define := program(func(ctx context.Context, s *fleet.Step[order]) error {
					if s.Kind == "short" {
						short.Add(1)
						return nil
					}
					s.State.Items = append(s.State.Items, len(s.Kind))
					return calls.during(s.ID, func() error { return busyFor(ctx, map[string]time.Duration{"long": 25 * time.Second}[s.Kind]) })
				}, "long", "after", "short")
				grace := map[bool]time.Duration{false: 5 * time.Second, true: time.Minute}[stops]
				stop := process(t, storeOn(t, eng), define, fleet.WithGrace(grace), fleet.WithLease(0))
				sendAll(t, eng, executions, "long", "after")
				time.Sleep(3 * time.Second)
				process(t, storeOn(t, eng), define, fleet.WithLease(0))
				if stops {
					go stop()
				}
				time.Sleep(2 * time.Second)
				f := fleetOn(t, eng)
				for n := range executions { // each in the slot of a long one
					id := fleet.NewID()
					for store.Slot("order", id) != store.Slot("order", fmt.Sprint(n)) {
						id = fleet.NewID()
					}
					send(t, f, id, "short", nil)
				}
				time.Sleep(6 * time.Second)
				if n := short.Load(); n != executions {
					t.Errorf("%d of %d short events are handled", n, executions)
				}
				calls.check(t, executions)
				time.Sleep(25 * time.Second)
				calls.check(t, 2*executions)
				for n := range executions {
					if _, o := load(t, f, fmt.Sprint(n)); fmt.Sprint(o.Items) != "[4 5]" {
						t.Errorf("%d has handled %v", n, o.Items)
					}
				}
			})
		})
	}
}

func TestHandoverOfAPublisher(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var tried tries
		define := func(f *fleet.Fleet) {
			handling(func(_ context.Context, s *fleet.Step[order]) error { s.Publish("mail", nil); return nil })(f)
			f.Publisher("mail", func(ctx context.Context, messages []fleet.Message) error {
				for _, m := range messages {
					tried.add(m.ID)
				}
				return busyFor(ctx, 40*time.Second)
			})
		}
		process(t, storeOn(t, eng), define)
		sendAll(t, eng, 20, "go")
		time.Sleep(5 * time.Second)
		process(t, storeOn(t, eng), define)
		time.Sleep(45 * time.Second)
		if tried.paused(t, 1, 0); len(tried.at) != 20 || len(inbox(t, fleetOn(t, eng))) > 0 {
			t.Errorf("%d of 20 messages were delivered, or some still wait", len(tried.at))
		}
	})
}

func TestTimeoutDuringShutdown(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var why error
		stop := process(t, storeOn(t, eng), handling(func(ctx context.Context, _ *fleet.Step[order]) error {
			why = busyFor(ctx, time.Hour)
			return why
		}, fleet.WithTimeout(30*time.Second)), fleet.WithGrace(10*time.Minute))
		began := time.Now()
		sendAll(t, eng, 1, "go")
		time.Sleep(3 * time.Second)
		if stop(); !errors.Is(why, fleet.ErrTimeout) || time.Since(began) > 32*time.Second {
			t.Errorf("%v after %s", why, time.Since(began))
		}
	})
}
