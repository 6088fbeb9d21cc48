package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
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

// tries notes when handlers were tried, by a key.
type tries struct {
	mu sync.Mutex
	at map[string][]time.Time
}

func (t *tries) add(key string) (n int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.at == nil {
		t.at = make(map[string][]time.Time)
	}
	t.at[key] = append(t.at[key], time.Now())
	return len(t.at[key])
}

// paused checks that each key was tried n times, with pauses between.
func (t *tries) paused(test *testing.T, n int, pause time.Duration) {
	test.Helper()
	t.mu.Lock()
	defer t.mu.Unlock()
	for key, at := range t.at {
		ok := len(at) == n
		for i := 1; i < len(at); i++ {
			ok = ok && at[i].Sub(at[i-1]) >= pause
		}
		if !ok {
			test.Errorf("%s was tried at %v", key, at)
		}
	}
	if len(t.at) == 0 {
		test.Error("nothing was tried")
	}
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

// What goes before all others waits for its next attempt like them: a request to cancel, and an
// event that is replayed.
func TestUrgentEventsKeepTheirPauses(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var tried tries
		orders := fleet.Define[order](f.Fleet, "order", fleet.WithRetryPause(time.Minute))
		fleet.OnCancel(orders, func(_ context.Context, s *fleet.Step[order]) error {
			if n := tried.add(s.ID); n < 3 {
				return errors.New("the bank is closed")
			} else if n < 5 {
				return fleet.Again(time.Minute)
			}
			s.Finish("refunded")
			return nil
		})
		fleet.On(orders, "item", add)
		f.Send("order", "a", "item", item{1})
		f.Cancel(t.Context(), "order", "a")
		f.Advance(10 * time.Minute)
		tried.paused(t, 5, 30*time.Second)
	})
}

// A child that is cancelled before its first event was handled has ended, and its parent hears
// of that.
func TestChildThatIsCancelledBeforeItBegins(t *testing.T) {
	for name, opts := range map[string][]fleet.Option{"by any event": nil, "by its start": {fleet.WithCreatedBy(fleet.Start)}} {
		t.Run(name, func(t *testing.T) {
			fleets(t, func(t *testing.T, f *fleettest.Fleet) {
				var child string
				started := 0
				orders := fleet.Define[order](f.Fleet, "order")
				fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
					child = s.Spawn("shipment", nil)
					return nil
				})
				fleet.OnChild(orders, "shipment", func(_ context.Context, s *fleet.Step[order], c fleet.Child) error {
					s.Finish(fmt.Sprint(c.Outcome, s.Running()))
					return nil
				})
				fleet.On(fleet.Define[order](f.Fleet, "shipment", opts...), fleet.Start, func(context.Context, *fleet.Step[order], struct{}) error {
					started++
					return nil
				})
				must(t, f.Pause(t.Context(), "shipment"))
				f.Advance(time.Minute)
				f.Send("order", "a", "go", nil)
				f.Cancel(t.Context(), "shipment", child)
				must(t, f.Unpause(t.Context(), "shipment"))
				f.Advance(time.Minute)
				if x := f.Execution("a"); x.Outcome != "cancelled0" || started != 0 {
					t.Errorf("the parent is %q; the child has started %d times", x.Outcome, started)
				}
			})
		})
	}
}

// An execution that was removed is not brought back by a timer or a child of its own.
func TestRemovedParentStaysAway(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[order](f.Fleet, "order")
		fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.Spawn("shipment", nil)
			s.Finish("done")
			return nil
		})
		fleet.OnChild(orders, "shipment", func(context.Context, *fleet.Step[order], fleet.Child) error {
			t.Error("a parent that is not there hears of its child")
			return nil
		})
		shipments := fleet.Define[order](f.Fleet, "shipment")
		fleet.On(shipments, fleet.Start, func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.After("arrive", time.Hour)
			return nil
		})
		fleet.OnTimer(shipments, "arrive", func(_ context.Context, s *fleet.Step[order]) error { s.Finish("arrived"); return nil })
		f.Send("order", "a", "go", nil)
		remove(t, f, f.Execution("a"))
		f.Advance(2 * time.Hour)
		if x, err := f.Store().Load(t.Context(), "a").Await(t.Context()); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("it is there again: %+v, %v", x, err)
		}
	})
}

// Messages outlive the execution that has published them.
func TestMessagesOutliveTheirExecution(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[item]
		mails.Fail(errors.New("no answer"))
		f.Publisher("mail", mails.Publish)
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			s.Publish("mail", item{1})
			s.Finish("done")
			return nil
		})(f.Fleet)
		f.Send("order", "a", "go", nil)
		remove(t, f, f.Execution("a"))
		mails.Fail(nil)
		f.Advance(time.Minute)
		if n := len(mails.Messages()); n != 1 {
			t.Errorf("%d messages", n)
		}
	})
}

// Halting is for executions that can go on: a stray that is parked changes neither one that has
// finished, nor one of another definition, nor brings one into being.
func TestStraysHaltNothing(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[order](f.Fleet, "order", fleet.WithHalt(), fleet.WithStraysParked(), fleet.WithCreatedBy("end"))
		for _, kind := range []string{"order:item", "end"} {
			fleet.On(orders, kind, func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Finish("end"); return nil })
		}
		fleet.On(fleet.Define[order](f.Fleet, "other"), "go", func(context.Context, *fleet.Step[order], struct{}) error { return nil })
		f.Send("other", "b", "go", nil)
		f.Send("order", "a", "end", nil)
		for _, id := range []string{"a", "b", "c"} {
			f.Send("order", id, "order:item", nil)
			if w := f.Waiting(id); len(w) != 1 || !w[0].Parked {
				t.Errorf("waiting for %s: %v", id, w)
			}
		}
		if a, b := f.Execution("a"), f.Execution("b"); a.Status != store.StatusDone || b.Status != store.StatusRunning {
			t.Errorf("%s, %s", a.Status, b.Status)
		}
		if x, err := f.Store().Load(t.Context(), "c").Await(t.Context()); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("there is %+v, %v", x, err)
		}
	})
}

// A step with something that cannot be sent fails, whatever it sends after that.
func TestWhatCannotBeSentIsNotForgotten(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			if s.ID == "a" {
				s.Send("order", "b", "go", make(chan int))
				s.SetTraceparent("00-1-3-01")
				s.Send("order", "b", "go", nil)
			}
			return nil
		}, fleet.WithMaxAttempts(1))(f.Fleet)
		f.Send("order", "a", "go", nil, fleet.Traceparent("00-1-2-01"))
		if w := f.Waiting("a"); len(w) != 1 || !w[0].Parked {
			t.Errorf("waiting: %v", w)
		}
	})
}

// A handler that does not heed the end of its context holds up its own execution alone, also
// where only one may run at a time.
func TestDeafHandlerHoldsUpNoOthers(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		end := make(chan struct{})
		var handled tries
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			if s.ID == "deaf" {
				<-end
			}
			handled.add(s.ID)
			return nil
		}, fleet.WithConcurrency(1), fleet.WithTimeout(5*time.Second))(f.Fleet)
		f.Wait()
		for _, id := range []string{"deaf", "a", "b"} {
			f.Fleet.Send(t.Context(), "order", id, "go", nil)
			time.Sleep(time.Second)
		}
		time.Sleep(10 * time.Second)
		if handled.paused(t, 1, 0); len(handled.at) != 2 {
			t.Errorf("handled: %v", handled.at)
		}
		close(end)
		time.Sleep(time.Second)
	})
}

// Replay lets an event that has failed be tried at once, also a message.
func TestReplayEndsAPause(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var tried tries
		fail := func(what string) error {
			if tried.add(what) == 1 {
				return errors.New("the bank is closed")
			}
			return nil
		}
		handling(func(_ context.Context, s *fleet.Step[order]) error { s.Publish("mail", nil); return fail("a") }, fleet.WithRetryPause(4*time.Minute))(f.Fleet)
		f.Publisher("mail", func(context.Context, []fleet.Message) error { return fail("mail") }, fleet.WithRetryPause(4*time.Minute))
		f.Send("order", "a", "go", nil)
		for _, what := range []string{"order", "publisher:mail", ""} {
			left, err := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
			if what == "" && len(left) == 0 && err == nil {
				break
			}
			if err != nil || len(left) != 1 || left[0].DefinitionID != what {
				t.Fatalf("waiting are %+v, %v, want one of %q", left, err, what)
			}
			must(t, f.Replay(t.Context(), left[0].Seq))
			time.Sleep(time.Second)
		}
	})
}

// Resume lets an event that has failed be tried at once.
func TestResumeEndsAPause(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var tried tries
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			if tried.add("a") == 2 {
				return errors.New("the bank is closed")
			}
			return nil
		}, fleet.WithRetryPause(time.Minute))(f.Fleet)
		f.Send("order", "a", "go", nil)
		f.Send("order", "a", "go", nil)
		if w := f.Waiting("a"); len(w) != 1 {
			t.Fatalf("waiting: %v", w)
		}
		must(t, f.Resume(t.Context(), "a"))
		time.Sleep(time.Second)
		if w := f.Waiting("a"); len(w) != 0 {
			t.Errorf("waiting: %v", w)
		}
	})
}

func storeOn(t *testing.T, eng engine.Engine) *actor.Store {
	t.Helper()
	st, err := store.New(t.Context(), eng)
	if err != nil {
		t.Fatal(err)
	}
	s, err := actor.New(st)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close(context.Background()) })
	return s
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

// Run ends when the database is closed beneath it.
func TestRunOnAClosedStore(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		handling(func(context.Context, *fleet.Step[order]) error { return nil })(f)
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		ended := make(chan error, 1)
		go func() { ended <- f.Run(ctx) }()
		time.Sleep(5 * time.Second)
		must(t, f.Close(t.Context()))
		select {
		case err := <-ended:
			if !errors.Is(err, store.ErrClosed) {
				t.Errorf("Run: %v", err)
			}
		case <-time.After(time.Hour):
			t.Error("Run goes on")
		}
	})
}

// The row of an event says that its handler runs, and for how long, while that is so.
func TestNoteOfALongHandler(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		define := handling(func(ctx context.Context, s *fleet.Step[order]) error { <-ctx.Done(); return ctx.Err() })
		f.Fleet.Send(t.Context(), "order", "a", "go", nil)
		for range 3 {
			stop := process(t, f.Store(), define)
			time.Sleep(5 * time.Second)
			if w := f.Waiting("a"); len(w) != 1 || strings.Count(w[0].Error, "running since") != 1 || strings.HasPrefix(w[0].Error, "\n") {
				t.Errorf("while it runs: %q", w)
			}
			stop()
			time.Sleep(time.Second)
			if w := f.Waiting("a"); len(w) != 1 || w[0].Error != "" {
				t.Errorf("after that: %q", w)
			}
		}
		handling(func(context.Context, *fleet.Step[order]) error { return nil })(f.Fleet)
	})
}

// Options that are about the state of executions are refused for publishers, which have none.
func TestPublisherCannotHalt(t *testing.T) {
	f := open(t, sqlite.File(":memory:"))
	defer func() {
		if v := recover(); !strings.Contains(fmt.Sprint(v), "WithHalt") {
			t.Errorf("got %v", v)
		}
	}()
	f.Publisher("mail", func(context.Context, []fleet.Message) error { return nil }, fleet.WithHalt())
}

// A call of a publisher has all the time that it may take, also for messages that waited for the call before.
func TestTimeoutOfAPublisher(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var longest atomic.Int64
		handling(func(_ context.Context, s *fleet.Step[order]) error { s.Publish("mail", nil); return nil })(f)
		f.Publisher("mail", func(ctx context.Context, _ []fleet.Message) error {
			began := time.Now()
			defer func() { longest.Store(max(longest.Load(), int64(time.Since(began)))) }()
			select {
			case <-time.After(300 * time.Millisecond):
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		}, fleet.WithTimeout(500*time.Millisecond), fleet.WithMaxAttempts(1))
		run(t, f)
		time.Sleep(5 * time.Second)
		for n := range 50 {
			send(t, f, fmt.Sprint(n), "go", nil)
			time.Sleep(20 * time.Millisecond)
		}
		time.Sleep(time.Minute)
		parked, err := f.Parked(t.Context(), 0, 0)
		must(t, err)
		if len(parked) != 0 {
			t.Errorf("%d of 50 messages are parked (%s), though no call took longer than %s", len(parked), parked[0].Error, time.Duration(longest.Load()))
		}
	})
}

// A publisher gets what was published, and nothing that the fleet sends itself.
func TestPublisherGetsOnlyMessages(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		s := storeOn(t, eng)
		var mended atomic.Bool
		var got notes
		define := func(f *fleet.Fleet) {
			handling(func(_ context.Context, s *fleet.Step[order]) error {
				s.Publish("mail", item{1})
				s.Publish("mail", item{2})
				return nil
			})(f)
			f.Publisher("mail", func(_ context.Context, messages []fleet.Message) error {
				if !mended.Load() {
					if messages[0].Data.Raw() == `{"N":2}` {
						return fleet.Again(time.Hour)
					}
					return errors.New("no")
				}
				for _, m := range messages {
					got.add(m.Data.Raw())
				}
				return nil
			}, fleet.WithMaxAttempts(1))
		}
		stop := process(t, s, define)
		f, err := fleet.New(s)
		must(t, err)
		send(t, f, "a", "go", nil)
		time.Sleep(time.Minute)
		stop()
		parked, err := f.Parked(t.Context(), 0, 0)
		must(t, err)
		waiting, err := s.Sync().Inbox(t.Context(), store.InboxQuery{})
		must(t, err)
		if len(parked) != 1 || len(waiting) != 1 {
			t.Fatal(parked, waiting)
		}
		mended.Store(true)
		must(t, f.Replay(t.Context(), parked[0].Seq))
		must(t, f.Discard(t.Context(), waiting[0].Seq))
		defer process(t, s, define)()
		time.Sleep(time.Minute)
		if all := got.read(); len(all) != 1 {
			t.Errorf("published are %q, want only the first message", all)
		}
	})
}

// One message is bad among good ones: those are delivered, in calls that take less than they may.
func TestBadMessageAmongSlowOnes(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var longest atomic.Int64
		handling(func(_ context.Context, s *fleet.Step[order]) error { s.Publish("mail", item{len(s.ID)}); return nil })(f)
		f.Publisher("mail", func(ctx context.Context, messages []fleet.Message) error {
			began := time.Now()
			defer func() { longest.Store(max(longest.Load(), int64(time.Since(began)))) }()
			select {
			case <-time.After(20 * time.Second):
			case <-ctx.Done():
				return ctx.Err()
			}
			for _, m := range messages {
				if m.Execution == "bad" {
					return errors.New("no such address")
				}
			}
			return nil
		}, fleet.WithTimeout(30*time.Second), fleet.WithMaxAttempts(1))
		run(t, f)
		time.Sleep(5 * time.Second)
		send(t, f, "first", "go", nil)
		time.Sleep(100 * time.Millisecond)
		for _, id := range []string{"good", "bad", "fine"} {
			send(t, f, id, "go", nil)
		}
		time.Sleep(10 * time.Minute)
		parked, err := f.Parked(t.Context(), 0, 0)
		must(t, err)
		if len(parked) != 1 {
			t.Errorf("%d messages are parked, though only one is bad, and no call took longer than %s", len(parked), time.Duration(longest.Load()))
		}
	})
}
