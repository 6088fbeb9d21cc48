package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// What is paused is kept as an execution, which nobody can end or suspend by its id.
func TestSettingsAreNoExecution(t *testing.T) {
	f := open(t, sqlite.File(":memory:"))
	must(t, f.Pause(t.Context(), "order"))
	const id = "quorate/fleet"
	_, cancel := f.Cancel(t.Context(), id, id).Await(t.Context())
	for _, err := range []error{cancel, f.Terminate(t.Context(), id), f.Suspend(t.Context(), id), f.Resume(t.Context(), id)} {
		if !errors.Is(err, store.ErrInvalid) {
			t.Errorf("the error is %v", err)
		}
	}
	if paused, err := f.Paused(t.Context()); err != nil || len(paused) != 1 {
		t.Errorf("paused are %v, %v", paused, err)
	}
}

// A suspended execution does nothing, also for what waits for it already, until it is resumed.
func TestSuspendAndResume(t *testing.T) {
	live(t, func(t *testing.T, at string) {
		f := open(t, database(at))
		fleet.On(fleet.Define[order](f, "order"), "item", add)
		run(t, f)
		send(t, f, "a", "item", item{1})
		until(t, "the execution is there", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 1 })
		must(t, f.Suspend(t.Context(), "a"))
		send(t, f, "a", "item", item{2})
		send(t, f, "b", "item", item{1})
		until(t, "another execution goes on", func() bool { _, o := load(t, f, "b"); return len(o.Items) == 1 })
		if e, o := load(t, f, "a"); e.Status != store.StatusSuspended || len(o.Items) != 1 {
			t.Errorf("%s, %v", e.Status, o.Items)
		}
		must(t, f.Resume(t.Context(), "a"))
		until(t, "it goes on", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 2 })
	})
}

// Terminating an execution whose handler hangs ends it at once, and leaves nobody behind who
// takes it for running.
func TestTerminateWhileAHandlerRuns(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "item", add)
		called, end := make(chan struct{}), make(chan struct{})
		fleet.On(orders, "hang", func(context.Context, *fleet.Step[order], struct{}) error { close(called); <-end; return nil })
		run(t, f)
		send(t, f, "a", "item", item{1})
		send(t, f, "a", "hang", nil)
		send(t, f, "a", "item", item{2})
		<-called
		must(t, f.Terminate(t.Context(), "a"))
		if e, _ := load(t, f, "a"); e.Status != store.StatusCancelled || e.Outcome != "terminated" {
			t.Errorf("%s, %q", e.Status, e.Outcome)
		}
		close(end)
		until(t, "what waited for it is dropped", func() bool {
			left, err := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
			return err == nil && len(left) == 0
		})
		if e, o := load(t, f, "a"); e.Status != store.StatusCancelled || len(o.Items) != 1 {
			t.Errorf("%s, %v", e.Status, o.Items)
		}
	})
}

// A definition that handles being cancelled ends in its own way. The request goes before all
// that waits, and before an event that waits for its next attempt.
func TestCancelIsHandledFirst(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source, fleet.WithRetryPause(time.Hour))
		orders := fleet.Define[order](f, "order")
		failed := make(chan struct{})
		var tries atomic.Int64
		fleet.On(orders, "fail", func(context.Context, *fleet.Step[order], struct{}) error {
			if tries.Add(1) == 1 {
				close(failed)
			}
			return errors.New("not now")
		})
		fleet.OnCancel(orders, func(_ context.Context, s *fleet.Step[order]) error { s.Finish("refunded"); return nil })
		run(t, f)
		send(t, f, "a", "fail", nil)
		<-failed
		if _, err := f.Cancel(t.Context(), "order", "a").Await(t.Context()); err != nil {
			t.Fatal(err)
		}
		until(t, "it has ended", func() bool { e, _ := load(t, f, "a"); return e.Outcome == "refunded" })
	})
}

// An execution whose definition says so halts when an event of it is parked. When that is replayed,
// it goes first, and the execution goes on; unless somebody has suspended it as well.
func TestHalt(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		orders := fleet.Define[order](f, "order", fleet.WithHalt(), fleet.WithMaxAttempts(2))
		var mended atomic.Bool
		fleet.On(orders, "poison", func(ctx context.Context, s *fleet.Step[order], e item) error {
			if !mended.Load() {
				return errors.New("poison")
			}
			return add(ctx, s, e)
		})
		fleet.On(orders, "item", add)
		run(t, f)
		send(t, f, "a", "poison", item{1})
		send(t, f, "a", "item", item{2})
		var parked []store.InboxEntry
		until(t, "the event is parked", func() bool {
			var err error
			parked, err = f.Parked(t.Context(), 0, 0)
			return err == nil && len(parked) == 1
		})
		if e, o := load(t, f, "a"); e.Status != store.StatusSuspended || len(o.Items) != 0 || parked[0].Attempts != 2 {
			t.Errorf("%s, %v, %+v", e.Status, o.Items, parked[0])
		}
		mended.Store(true)
		surely(t, func() error { return f.Replay(t.Context(), parked[0].Seq) })
		until(t, "both are handled", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 2 })
		if e, o := load(t, f, "a"); o.Items[0] != 1 || e.Status != store.StatusRunning || e.Error != "" {
			t.Errorf("handled in the order %v; %s, %q", o.Items, e.Status, e.Error)
		}

		mended.Store(false)
		send(t, f, "a", "poison", item{3})
		until(t, "it halts", func() bool { e, _ := load(t, f, "a"); return e.Status == store.StatusSuspended })
		must(t, f.Suspend(t.Context(), "a"))
		mended.Store(true)
		until(t, "the event is parked", func() bool {
			var err error
			parked, err = f.Parked(t.Context(), 0, 0)
			return err == nil && len(parked) == 1
		})
		surely(t, func() error { return f.Replay(t.Context(), parked[0].Seq) })
		until(t, "the event is handled", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 3 })
		if e, _ := load(t, f, "a"); e.Status != store.StatusSuspended {
			t.Errorf("it is %s, though somebody holds it", e.Status)
		}
	})
}

// A paused definition waits in all processes, also in one that starts later.
func TestPauseHoldsThroughARestart(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		fleet.On(fleet.Define[order](f, "order"), "item", add)
		fleet.On(fleet.Define[order](f, "other"), "item", add)
		must(t, f.Pause(t.Context(), "order"))
		stop := run(t, f)
		send(t, f, "a", "item", item{1})
		if _, err := f.Send(t.Context(), "other", "b", "item", nil).Await(t.Context()); err != nil {
			t.Fatal(err)
		}
		until(t, "the other definition goes on", func() bool { _, o := load(t, f, "b"); return len(o.Items) == 1 })
		stop()
		if e, _ := load(t, f, "a"); e.Version != 0 {
			t.Error("a paused definition has handled an event")
		}
		must(t, f.Unpause(t.Context(), "order"))
		run(t, f)
		until(t, "it goes on", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 1 })
	})
}

// Somebody asks to cancel an order that nobody has made. Its id can still be used, unless an event that
// makes it waits: that was sent before, and the order shall not begin.
func TestCancelOfWhatIsNotThere(t *testing.T) {
	for name, opts := range map[string][]fleet.Option{"by any event": nil, "by its first": {fleet.WithCreatedBy("item")}} {
		t.Run(name, func(t *testing.T) {
			fleets(t, func(t *testing.T, f *fleettest.Fleet) {
				orders := fleet.Define[order](f.Fleet, "order", opts...)
				fleet.On(orders, "item", add)
				cancel := func(id string) {
					_, err := f.Cancel(t.Context(), "order", id).Await(t.Context())
					must(t, err)
				}
				cancel("a")
				f.Wait()
				f.Send("order", "a", "item", item{1})
				if s := fleettest.State[order](f, "a"); len(s.Items) != 1 {
					t.Errorf("after a request to cancel that came before it, the order is %+v", s)
				}

				must(t, f.Pause(t.Context(), "order"))
				f.Advance(time.Minute)
				f.Send("order", "b", "item", item{1})
				f.Send("order", "c", "item", item{1}, fleet.At(time.Now().Add(time.Hour)))
				cancel("b")
				cancel("c")
				must(t, f.Unpause(t.Context(), "order"))
				f.Advance(2 * time.Hour)
				for _, id := range []string{"b", "c"} {
					if x := f.Execution(id); x.Status != store.StatusCancelled {
						t.Errorf("%s was cancelled before its first event was handled, and is %s", id, x.Status)
					}
					if left := f.Waiting(id); len(left) != 1 || !left[0].Parked {
						t.Errorf("the event of %s is not parked: %+v", id, left)
					}
				}
			})
		})
	}
}

// A handler that cancels its execution cancels the children too.
func TestOnCancelWithChildren(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var child string
		orders := fleet.Define[order](f.Fleet, "order")
		fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			child = s.Spawn("shipment", nil)
			return nil
		})
		fleet.OnCancel(orders, func(_ context.Context, s *fleet.Step[order]) error { s.Cancel("refunded"); return nil })
		fleet.On(fleet.Define[order](f.Fleet, "shipment"), fleet.Start, func(context.Context, *fleet.Step[order], struct{}) error { return nil })
		f.Send("order", "a", "go", nil)
		f.Wait()
		_, err := f.Cancel(t.Context(), "order", "a").Await(t.Context())
		must(t, err)
		f.Wait()
		if x := f.Execution("a"); x.Status != store.StatusCancelled || x.Outcome != "refunded" {
			t.Errorf("it is %s, %q", x.Status, x.Outcome)
		}
		if x := f.Execution(child); x.Status != store.StatusCancelled {
			t.Errorf("its child is %s", x.Status)
		}
	})
}

// Run would not see what is defined while it is under way, so that panics.
func TestDefineWhileRunIsUnderWay(t *testing.T) {
	f := open(t, sqlite.File(":memory:"))
	orders := fleet.Define[order](f, "order")
	fleet.On(orders, "item", add)
	run(t, f)
	until(t, "it runs", func() bool { return f.Ready(t.Context()) == nil })
	for what, define := range map[string]func(){
		"a definition": func() { fleet.Define[order](f, "late") },
		"a handler":    func() { fleet.On(orders, "late", add) },
		"a publisher":  func() { f.Publisher("late", func(context.Context, []fleet.Message) error { return nil }) },
	} {
		func() {
			defer func() {
				if recover() == nil {
					t.Errorf("%s was taken, though nothing would use it", what)
				}
			}()
			define()
		}()
	}
}

// A handler for all kinds of events does not keep an execution from being cancelled.
func TestCancelWithAnyKind(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		fleet.On(fleet.Define[order](f, "order"), fleet.AnyKind, func(context.Context, *fleet.Step[order], struct{}) error { return nil })
		run(t, f)
		send(t, f, "a", "go", nil)
		time.Sleep(5 * time.Second)
		cancel(t, f, "a")
		time.Sleep(time.Minute)
		if x, _ := load(t, f, "a"); x.Status != store.StatusCancelled {
			t.Errorf("it is %s", x.Status)
		}
	})
}

// A request to cancel what is not there does nothing, also while a process reads a backlog, and does not
// know yet what is there.
func TestCancelOfWhatIsNotThereInABacklog(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var handled atomic.Int64
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			if s.ID == "ghost" {
				handled.Add(1)
			}
			return nil
		})(f)
		cancel(t, f, "ghost")
		for n := range 1500 {
			f.Send(t.Context(), "order", fmt.Sprint(n), "go", nil)
		}
		time.Sleep(time.Second)
		run(t, f)
		time.Sleep(time.Minute)
		send(t, f, "ghost", "go", nil)
		time.Sleep(time.Minute)
		if x, _ := load(t, f, "ghost"); handled.Load() != 1 {
			t.Errorf("handled %d times; the execution is %s", handled.Load(), x.Status)
		}
	})
}

// A request to cancel what is not there does nothing, also if a message waits that an earlier execution
// with that id has published.
func TestCancelOfWhatIsNotThereBesideAMessage(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var handled atomic.Int64
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			if handled.Add(1) == 1 {
				s.Publish("mail", nil)
				s.Finish("end")
			}
			return nil
		})(f)
		f.Publisher("mail", func(context.Context, []fleet.Message) error { return errors.New("no") }, fleet.WithMaxAttempts(1))
		run(t, f)
		send(t, f, "a", "go", nil)
		time.Sleep(time.Minute)
		x, _ := load(t, f, "a")
		must(t, f.Do(t.Context(), fleet.ActionDelete, store.Summary{ID: "a", Version: x.Version}))
		cancel(t, f, "a")
		time.Sleep(time.Minute)
		send(t, f, "a", "go", nil)
		time.Sleep(time.Minute)
		if x, _ := load(t, f, "a"); handled.Load() != 2 {
			t.Errorf("handled %d times; the execution is %s", handled.Load(), x.Status)
		}
	})
}

// A request to cancel what is not there does nothing, also if the database does not answer for a moment.
func TestCancelOfWhatIsNotThereWhileAReadFails(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var fail atomic.Int64
		f := fleetOn(t, failingReads(eng, "find event", &fail))
		var handled atomic.Int64
		handling(func(_ context.Context, s *fleet.Step[order]) error { handled.Add(1); return nil })(f)
		run(t, f)
		time.Sleep(5 * time.Second)
		fail.Store(1)
		cancel(t, f, "a")
		time.Sleep(time.Minute)
		send(t, f, "a", "go", nil)
		time.Sleep(time.Minute)
		if x, _ := load(t, f, "a"); handled.Load() != 1 {
			t.Errorf("handled %d times; the execution is %s", handled.Load(), x.Status)
		}
	})
}

// An event that is put off for an hour is not tried before, whatever else comes, and also if there was no
// room for it in memory.
func TestCancelDoesNotHurryWhatWaits(t *testing.T) {
	testkit.Slow(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var tried atomic.Int64
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			if s.ID == "a" {
				tried.Add(1)
			}
			return fleet.Again(time.Hour)
		})
		fleet.On(orders, "start", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { return nil })
		fleet.OnCancel(orders, func(context.Context, *fleet.Step[order]) error { return nil }) // it goes on
		run(t, f)
		send(t, f, "a", "start", nil)
		time.Sleep(5 * time.Second)
		big := map[string]string{"text": strings.Repeat("x", 900_000)}
		for range 90 { // more than there is room for
			send(t, f, "full", "go", big)
		}
		time.Sleep(5 * time.Second)
		send(t, f, "a", "go", nil)
		time.Sleep(5 * time.Second)
		for range 5 {
			cancel(t, f, "a")
			time.Sleep(5 * time.Second)
		}
		if tried.Load() != 1 {
			t.Errorf("tried %d times within a minute, though it is to wait for an hour", tried.Load())
		}
	})
}

// A request to cancel ends what was sent before it, also if there was an earlier one that came too early.
func TestSecondCancel(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var handled atomic.Int64
		handling(func(context.Context, *fleet.Step[order]) error { handled.Add(1); return nil })(f)
		cancel(t, f, "a")
		send(t, f, "a", "go", nil)
		cancel(t, f, "a")
		run(t, f)
		time.Sleep(time.Minute)
		if x, _ := load(t, f, "a"); handled.Load() != 0 || x.Status != store.StatusCancelled {
			t.Errorf("handled %d times though it was cancelled before; the execution is %s", handled.Load(), x.Status)
		}
	})
}

// An execution that is resumed while its owner still reads that it is suspended goes on at once.
func TestResumeWhileItsOwnerLooks(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		delay := make(chan time.Duration, 1) // The next answer about an execution comes so much later.
		slow := &wire.Wire{Engine: eng}
		slow.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			if stmts[0].Name == "load" {
				select {
				case d := <-delay:
					time.Sleep(d)
				default:
				}
			}
			return results, err
		})
		owner, other := storeOn(t, slow), storeOn(t, eng)
		var tried tries
		stop := process(t, owner, handling(func(context.Context, *fleet.Step[order]) error { tried.add("a"); return nil }))
		defer stop()
		control, err := fleet.New(other)
		if err != nil {
			t.Fatal(err)
		}
		x := store.NewExecution("order")
		x.ID, x.Status = "a", store.StatusSuspended
		if _, err := other.Save(t.Context(), x).Await(t.Context()); err != nil {
			t.Fatal(err)
		}
		time.Sleep(5 * time.Second)
		delay <- 5 * time.Second
		control.Send(t.Context(), "order", "a", "go", nil)
		time.Sleep(2 * time.Second)
		must(t, control.Resume(t.Context(), "a"))
		time.Sleep(10 * time.Second)
		if len(delay) > 0 {
			t.Error("the test delays nothing")
		}
		tried.paused(t, 1, 0)
	})
}

// Terminate cancels a handler's context within two seconds, also after a handover.
func TestTerminateCancelsTheHandler(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var ended atomic.Int64
		define := handling(func(ctx context.Context, _ *fleet.Step[order]) error {
			defer ended.Add(1)
			return busyFor(ctx, time.Hour)
		})
		process(t, storeOn(t, eng), define)
		sendAll(t, eng, 20, "go")
		time.Sleep(3 * time.Second)
		process(t, storeOn(t, eng), define)
		time.Sleep(5 * time.Second)
		f := fleetOn(t, eng)
		for n := range 20 {
			must(t, f.Terminate(t.Context(), fmt.Sprint(n)))
		}
		if time.Sleep(2 * time.Second); ended.Load() != 20 {
			t.Errorf("%d of 20 handlers have ended", ended.Load())
		}
	})
}
