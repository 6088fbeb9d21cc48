package fleet_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// alone counts the calls of handlers, and finds those of one execution that overlap.
type alone struct {
	mu      sync.Mutex
	running map[string]bool
	calls   int
	overlap []string
}

// during calls nothing else for the execution while f runs.
func (a *alone) during(id string, f func() error) error {
	a.mu.Lock()
	if a.running == nil {
		a.running = make(map[string]bool)
	}
	if a.running[id] {
		a.overlap = append(a.overlap, id)
	}
	a.running[id] = true
	a.calls++
	a.mu.Unlock()
	defer func() {
		a.mu.Lock()
		defer a.mu.Unlock()
		delete(a.running, id)
	}()
	return f()
}

func (a *alone) check(t *testing.T, calls int) {
	t.Helper()
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.calls != calls || len(a.overlap) > 0 {
		t.Errorf("%d calls, not %d, of which these ran beside others: %q", a.calls, calls, a.overlap)
	}
}

// drain waits until the inbox has been empty for longer than a lease, or for a time at most. Processes
// that idle in fake time cost real time.
func drain(t *testing.T, eng engine.Engine, most time.Duration) {
	t.Helper()
	const step = 5 * time.Second
	f := fleetOn(t, eng)
	for empty, end := false, time.Now().Add(most); !empty && time.Now().Before(end); time.Sleep(step) {
		empty = len(inbox(t, f)) == 0
	}
}

func fine(context.Context, *fleet.Step[order], struct{}) error { return nil }

// program defines orders whose handlers of all these kinds are one function.
func program(handle func(ctx context.Context, s *fleet.Step[order]) error, kinds ...string) func(*fleet.Fleet) {
	return func(f *fleet.Fleet) {
		orders := fleet.Define[order](f, "order", fleet.WithRetryPause(40*time.Second), fleet.WithMaxAttempts(3))
		fleet.OnCancel(orders, handle)
		for _, kind := range kinds {
			fleet.On(orders, kind, func(ctx context.Context, s *fleet.Step[order], _ struct{}) error { return handle(ctx, s) })
		}
	}
}

// Of several processes that know an event's kind, while its owner does not, one calls the handler. What
// the owner knows waits for that.
func TestGuestsTakeTurns(t *testing.T) {
	testkit.SlowConcurrent(t)
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var calls alone
		handle := func(_ context.Context, s *fleet.Step[order]) error {
			return calls.during(s.ID, func() error { time.Sleep(10 * time.Second); return nil }) // longer than a lease
		}
		deployed(t, eng, program(handle, "old"), program(handle, "old", "new"))
		for range 2 {
			defer process(t, storeOn(t, eng), program(handle, "old", "new"))()
		}
		time.Sleep(5 * time.Second)
		sendAll(t, eng, 20, "new", "old", "new", "old")
		drain(t, eng, 3*time.Minute)
		calls.check(t, 80)
	})
}

func sendAll(t *testing.T, eng engine.Engine, executions int, kinds ...string) {
	t.Helper()
	f := fleetOn(t, eng)
	for _, kind := range kinds {
		for n := range executions {
			send(t, f, fmt.Sprint(n), kind, nil)
		}
	}
}

// A handler that fails in the owner's place has its pauses and attempts, however many processes know
// its kind.
func TestGuestsShareAttempts(t *testing.T) {
	testkit.Slow(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var tried tries
		handle := func(_ context.Context, s *fleet.Step[order]) error { tried.add(s.ID); return errors.New("not now") }
		deployed(t, eng, program(handle, "old"), program(handle, "old", "new"))
		defer process(t, storeOn(t, eng), program(handle, "old", "new"))()
		sendAll(t, eng, 20, "new")
		time.Sleep(4 * time.Minute)
		tried.paused(t, 3, 20*time.Second)
	})
}

// deployed starts an old program, and then a new one. Each owns about half of the executions.
func deployed(t *testing.T, eng engine.Engine, old, next func(*fleet.Fleet)) (stopOld func()) {
	t.Helper()
	stopOld = sync.OnceFunc(process(t, storeOn(t, eng), old))
	t.Cleanup(stopOld)
	time.Sleep(5 * time.Second)
	t.Cleanup(process(t, storeOn(t, eng), next))
	time.Sleep(5 * time.Second)
	return stopOld
}

// While a handler runs in the owner's place, no other one does, whatever becomes of the execution.
func TestOwnerWaitsForAGuest(t *testing.T) {
	testkit.SlowConcurrent(t)
	for what, then := range map[string]func(t *testing.T, f *fleet.Fleet, stopOld func()) (calls int){
		"replaced": func(_ *testing.T, _ *fleet.Fleet, stopOld func()) int {
			stopOld()
			return 40
		},
		"cancelled": func(t *testing.T, f *fleet.Fleet, _ func()) int {
			for n := range 20 {
				cancel(t, f, fmt.Sprint(n))
			}
			return 60
		},
		"cancelled and replaced": func(t *testing.T, f *fleet.Fleet, stopOld func()) int {
			for n := range 20 {
				cancel(t, f, fmt.Sprint(n))
			}
			stopOld()
			return 60
		},
		"discarded": func(t *testing.T, f *fleet.Fleet, _ func()) int {
			for _, e := range inbox(t, f) {
				if e.Passed {
					must(t, f.Discard(t.Context(), e.Seq))
				}
			}
			return 40
		},
	} {
		t.Run(what, func(t *testing.T) {
			onSQLite(t, func(t *testing.T, eng engine.Engine) {
				var calls alone
				handle := func(_ context.Context, s *fleet.Step[order]) error {
					return calls.during(s.ID, func() error { time.Sleep(20 * time.Second); return nil })
				}
				stopOld := deployed(t, eng, program(handle, "old"), program(handle, "old", "new"))
				defer process(t, storeOn(t, eng), program(handle, "old", "new"))()
				time.Sleep(5 * time.Second)
				sendAll(t, eng, 20, "new", "old")
				time.Sleep(5 * time.Second)
				want := then(t, fleetOn(t, eng), stopOld)
				drain(t, eng, 2*time.Minute)
				calls.check(t, want)
			})
		})
	}
}

// What a handler makes in the owner's place counts, though the execution is to be cancelled meanwhile.
func TestCancelLetsAGuestFinish(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		define := func(kinds ...string) func(*fleet.Fleet) {
			return func(f *fleet.Fleet) {
				orders := fleet.Define[order](f, "order")
				for _, kind := range kinds {
					fleet.On(orders, kind, func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
						time.Sleep(10 * time.Second)
						s.State.Paid = kind == "new"
						return nil
					})
				}
			}
		}
		deployed(t, eng, define("old"), define("old", "new"))
		sendAll(t, eng, 20, "new")
		time.Sleep(5 * time.Second)
		f := fleetOn(t, eng)
		for n := range 20 {
			cancel(t, f, fmt.Sprint(n))
		}
		time.Sleep(time.Minute)
		for n := range 20 {
			if x, o := load(t, f, fmt.Sprint(n)); !o.Paid || x.Status != store.StatusCancelled {
				t.Errorf("%s is %s, paid: %t", x.ID, x.Status, o.Paid)
			}
		}
	})
}

// The owner goes on as soon as an event was handled in its place, or was parked. So do many of them.
func TestOwnerGoesOnAfterAGuest(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var tried tries
		handle := func(_ context.Context, s *fleet.Step[order]) error {
			if tried.add(s.ID); s.Kind == "bad" {
				return fleet.Permanent(errors.New("no"))
			}
			return nil
		}
		deployed(t, eng, program(handle, "old"), program(handle, "old", "new", "bad"))
		sendAll(t, eng, 20, "new", "old", "bad", "old", "new", "new", "new", "new")
		time.Sleep(30 * time.Second)
		tried.paused(t, 8, 0)
	})
}

// What its owner handles has its pauses, however many guests there are.
func TestPausesOfTheOwnerBesideGuests(t *testing.T) {
	testkit.Slow(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var tried tries
		handle := func(_ context.Context, s *fleet.Step[order]) error {
			if s.Kind == "old" {
				tried.add(s.ID)
				return errors.New("not now")
			}
			time.Sleep(time.Second)
			return nil
		}
		deployed(t, eng, program(handle, "old"), program(handle, "old", "new"))
		for range 2 {
			defer process(t, storeOn(t, eng), program(handle, "old", "new"))()
		}
		time.Sleep(5 * time.Second)
		sendAll(t, eng, 20, "new", "old")
		time.Sleep(3 * time.Minute)
		tried.paused(t, 3, 20*time.Second)
	})
}

// An event is discarded while it is handled in the owner's place, and then another one is sent.
func TestNextEventAfterADiscardedOne(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var calls alone
		handle := func(_ context.Context, s *fleet.Step[order]) error {
			return calls.during(s.ID, func() error { time.Sleep(20 * time.Second); return nil })
		}
		deployed(t, eng, program(handle, "old"), program(handle, "old", "new"))
		sendAll(t, eng, 20, "new")
		time.Sleep(7 * time.Second)
		f := fleetOn(t, eng)
		for _, e := range inbox(t, f) {
			if e.Passed {
				must(t, f.Discard(t.Context(), e.Seq))
			}
		}
		time.Sleep(time.Second)
		sendAll(t, eng, 20, "old")
		time.Sleep(time.Minute)
		calls.check(t, 40)
	})
}

// A request to cancel is heard, though a handler in the owner's place asks for the next call at once.
func TestCancelBesideAGuestThatPolls(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		define := func(kinds ...string) func(*fleet.Fleet) {
			return program(func(context.Context, *fleet.Step[order]) error {
				time.Sleep(7 * time.Second)
				return fleet.Again(10 * time.Millisecond)
			}, kinds...)
		}
		old := func(f *fleet.Fleet) { fleet.On(fleet.Define[order](f, "order"), "old", fine) }
		deployed(t, eng, old, define("new"))
		sendAll(t, eng, 20, "new")
		time.Sleep(10 * time.Second)
		f := fleetOn(t, eng)
		for _, e := range inbox(t, f) {
			if e.Passed {
				cancel(t, f, e.ExecutionID)
			}
		}
		time.Sleep(time.Minute)
		for _, e := range inbox(t, f) {
			if e.Passed {
				t.Errorf("%s is not cancelled after a minute", e.ExecutionID)
			}
		}
	})
}

// A timer that was stopped in the owner's place does not fire.
func TestGuestStopsATimer(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var charged notes
		define := func(knows bool) func(*fleet.Fleet) {
			return func(f *fleet.Fleet) {
				orders := fleet.Define[order](f, "order")
				fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
					s.After("charge", 20*time.Second)
					return nil
				})
				fleet.OnTimer(orders, "charge", func(_ context.Context, s *fleet.Step[order]) error { charged.add(s.ID); return nil })
				if knows {
					fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Stop("charge"); return nil })
				}
			}
		}
		deployed(t, eng, define(false), define(true))
		sendAll(t, eng, 20, "placed")
		time.Sleep(12 * time.Second)
		sendAll(t, eng, 20, "paid")
		time.Sleep(time.Minute)
		if all := charged.read(); len(all) > 0 {
			t.Errorf("charged, though they were paid: %q", all)
		}
	})
}

// ahead is an engine of a process whose clock is an hour ahead, when it puts events off.
type ahead struct{ engine.Engine }

func (a ahead) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	stmts = slices.Clone(stmts)
	for i, s := range stmts {
		if s.Name == "defer" {
			stmts[i].Args = slices.Clone(s.Args)
			at, _ := s.Args[5].Int()
			stmts[i].Args[5] = engine.Int(at + time.Hour.Milliseconds())
		}
	}
	return a.Engine.Exec(ctx, stmts)
}

// What is passed does not wait for its owner's clock.
func TestOwnersClockIsAhead(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var tried tries
		handle := func(_ context.Context, s *fleet.Step[order]) error { tried.add(s.ID); return nil }
		defer process(t, storeOn(t, ahead{eng}), program(handle, "old"))()
		time.Sleep(5 * time.Second)
		defer process(t, storeOn(t, eng), program(handle, "old", "new"))()
		time.Sleep(5 * time.Second)
		sendAll(t, eng, 20, "new")
		time.Sleep(time.Minute)
		if tried.paused(t, 1, 0); len(tried.at) != 20 {
			t.Errorf("%d of 20 were handled", len(tried.at))
		}
	})
}

// Where all processes know all kinds, nothing needs a lock, also if it has failed, was resumed or is
// to be cancelled.
func TestNoTurnsWithoutGuests(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var tried tries
		defer process(t, storeOn(t, eng), program(func(_ context.Context, s *fleet.Step[order]) error {
			if tried.add(s.ID) == 1 {
				return errors.New("not now")
			}
			return nil
		}, "go"))()
		time.Sleep(5 * time.Second)
		sendAll(t, eng, 20, "go", "go")
		time.Sleep(5 * time.Second)
		f := fleetOn(t, eng)
		for n := range 20 {
			cancel(t, f, fmt.Sprint(n)) // first, or it would race with the retry
			must(t, f.Resume(t.Context(), fmt.Sprint(n)))
		}
		time.Sleep(2 * time.Minute)
		tried.paused(t, 5, 0) // the request to cancel comes again after the first event
		taken, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: `SELECT name FROM quorate_locks WHERE name LIKE 'fleet/turn/%'`}})
		must(t, err)
		if n := taken[0].Len(); n > 0 {
			t.Errorf("%d locks were taken", n)
		}
	})
}

// An execution that was suspended goes on when it is resumed, also if its event waits in another
// process.
func TestResumeOfWhatAGuestHandles(t *testing.T) {
	testkit.Slow(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var tried tries
		handle := func(_ context.Context, s *fleet.Step[order]) error {
			if s.Kind == "new" && tried.add(s.ID) == 1 {
				return errors.New("not now")
			}
			return nil
		}
		deployed(t, eng, program(handle, "old"), program(handle, "old", "new"))
		sendAll(t, eng, 20, "old", "new")
		time.Sleep(5 * time.Second)
		f := fleetOn(t, eng)
		for n := range 20 {
			must(t, f.Suspend(t.Context(), fmt.Sprint(n)))
		}
		time.Sleep(time.Minute)
		for n := range 20 {
			must(t, f.Resume(t.Context(), fmt.Sprint(n)))
		}
		time.Sleep(time.Minute)
		tried.paused(t, 2, 0)
	})
}

// A process that has tried an event in its owner's place, and becomes the owner, goes on with it.
func TestGuestBecomesOwner(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var calls alone
		handle := func(_ context.Context, s *fleet.Step[order]) error {
			return calls.during(s.ID, func() error {
				time.Sleep(time.Second)
				if s.Attempt == 1 {
					return errors.New("not now")
				}
				return nil
			})
		}
		stopOld := deployed(t, eng, program(handle, "old"), program(handle, "old", "new"))
		sendAll(t, eng, 20, "new")
		time.Sleep(10 * time.Second)
		stopOld()
		time.Sleep(3 * time.Minute)
		calls.check(t, 40)
	})
}

// What is for a definition that no process knows any more waits for one that does, and holds up
// nothing else: here the end of a child whose parent nobody runs.
func TestDefinitionThatNobodyRuns(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var arrived atomic.Int64
		shipments := func(f *fleet.Fleet) {
			d := fleet.Define[order](f, "shipment")
			fleet.On(d, fleet.Start, func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
				s.After("arrive", 10*time.Second)
				return nil
			})
			fleet.OnTimer(d, "arrive", func(_ context.Context, s *fleet.Step[order]) error { arrived.Add(1); s.Finish("arrived"); return nil })
		}
		orders := func(f *fleet.Fleet) {
			d := fleet.Define[order](f, "order")
			fleet.On(d, "go", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Spawn("shipment", nil); return nil })
			fleet.OnChild(d, "shipment", func(_ context.Context, s *fleet.Step[order], c fleet.Child) error { s.Finish(c.Outcome); return nil })
		}
		for n := range 10 {
			f.Fleet.Send(t.Context(), "order", fmt.Sprint(n), "go", nil)
		}
		for _, define := range []func(*fleet.Fleet){func(f *fleet.Fleet) { orders(f); shipments(f) }, shipments} {
			stop := process(t, f.Store(), define)
			time.Sleep(8 * time.Second)
			stop()
		}
		if w := f.Waiting("0"); arrived.Load() != 10 || len(w) != 1 || w[0].Kind != "child:shipment" {
			t.Errorf("%d have arrived; waiting: %v", arrived.Load(), w)
		}
		orders(f.Fleet)
		shipments(f.Fleet)
		f.Wait()
		for n := range 10 {
			if x := f.Execution(fmt.Sprint(n)); x.Outcome != "arrived" {
				t.Errorf("order %d: %q", n, x.Outcome)
			}
		}
	})
}

// What a suspended execution has passed to another process goes on there when it is resumed.
func TestResumeReachesTheProcessThatKnows(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var tried tries
		fine := func(context.Context, *fleet.Step[order], struct{}) error { return nil }
		fleet.On(fleet.Define[order](f.Fleet, "order"), "old", fine)
		f.Wait()
		defer process(t, f.Store(), func(f *fleet.Fleet) {
			orders := fleet.Define[order](f, "order")
			fleet.On(orders, "old", fine)
			fleet.On(orders, "new", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { tried.add(s.ID); return nil })
		})()
		time.Sleep(5 * time.Second)
		for n := range 10 {
			id := fmt.Sprint(n)
			f.Fleet.Send(t.Context(), "order", id, "old", nil)
			time.Sleep(time.Second)
			must(t, f.Suspend(t.Context(), id))
			f.Fleet.Send(t.Context(), "order", id, "new", nil)
		}
		time.Sleep(10 * time.Second)
		synctest.Wait()
		if len(tried.at) > 0 {
			t.Errorf("suspended executions ran: %v", tried.at)
		}
		for n := range 10 {
			must(t, f.Resume(t.Context(), fmt.Sprint(n)))
		}
		time.Sleep(20 * time.Second)
		if tried.paused(t, 1, 0); len(tried.at) != 10 {
			t.Errorf("%d of 10 went on", len(tried.at))
		}
	})
}

// The log says once what holds for many events.
func TestLogOfManyUnknownEvents(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var log bytes.Buffer
		f, err := fleet.New(storeOn(t, eng), fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
		if err != nil {
			t.Fatal(err)
		}
		handling(func(context.Context, *fleet.Step[order]) error { return nil })(f)
		stop := run(t, f)
		for n := range 50 {
			f.Send(t.Context(), "order", fmt.Sprint(n), "come", nil)
		}
		time.Sleep(70 * time.Second)
		stop()
		if n := strings.Count(log.String(), "knows their kind"); n < 1 || n > 2 {
			t.Errorf("%d lines in 70 seconds, such as %.300s", n, log.String())
		}
	})
}

// An event that its owner cannot handle keeps its pauses and attempts in the process that can.
func TestPassedEventsKeepTheirPauses(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var tried tries
		fine := func(context.Context, *fleet.Step[order], struct{}) error { return nil }
		fleet.On(fleet.Define[order](f.Fleet, "order"), "old", fine)
		f.Wait()
		defer process(t, f.Store(), func(f *fleet.Fleet) {
			orders := fleet.Define[order](f, "order", fleet.WithRetryPause(4*time.Second), fleet.WithMaxAttempts(3))
			fleet.On(orders, "old", fine)
			fleet.On(orders, "new", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
				tried.add(s.ID)
				return errors.New("not now")
			})
		})()
		time.Sleep(5 * time.Second)
		for n := range 20 {
			f.Fleet.Send(t.Context(), "order", fmt.Sprint(n), "new", nil)
		}
		time.Sleep(30 * time.Second)
		tried.paused(t, 3, 2*time.Second)
		if parked, err := f.Parked(t.Context(), 0, 0); err != nil || len(parked) != 20 {
			t.Errorf("%d events are parked, %v", len(parked), err)
		}
		for n := range 20 {
			f.Waiting(fmt.Sprint(n))
		}
	})
}
