package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// These tests are about handlers that are slow, hang or crash, and about what they do to others.

// busyFor is a handler's work, which heeds its context.
func busyFor(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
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

// A handler that kills each process is parked, and a long one beside it finishes.
func TestCrashLoop(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		send(t, f, "healthy", "go", nil)
		send(t, f, "killer", "go", nil)
		crashes := 0
		for ; crashes < 10; crashes++ {
			link, died := &cut{Engine: eng}, make(chan struct{}, 1)
			stop := process(t, storeOn(t, link), handling(func(ctx context.Context, s *fleet.Step[order]) error {
				if s.State.Paid = true; s.ID == "killer" {
					time.Sleep(500 * time.Millisecond)
					link.off.Store(true) // to the database that is a crash
					died <- struct{}{}
				}
				return busyFor(ctx, 10*time.Second)
			}), fleet.WithGrace(time.Millisecond))
			select {
			case <-died:
				stop()
				continue
			case <-time.After(25 * time.Second):
			}
			break
		}
		parked, err := f.Parked(t.Context(), 0, 0)
		must(t, err)
		if len(parked) != 1 || parked[0].ExecutionID != "killer" || !strings.Contains(parked[0].Error, "crashed") || crashes > 6 {
			t.Errorf("after %d crashes, parked are %+v", crashes, parked)
		}
		if _, o := load(t, f, "healthy"); !o.Paid {
			t.Error("the healthy job has not finished")
		}
	})
}

type apiError struct{ cause error }

func (e *apiError) Error() string { return e.cause.Error() }
func (e *apiError) Unwrap() error { return e.cause }

type panicky struct{ fleet.NoObserver }

func (panicky) Begin(context.Context, fleet.Handling) context.Context { panic("begin") }
func (panicky) End(context.Context, fleet.Handling)                   { panic("end") }
func (panicky) Failed(fleet.Handling, bool)                           { panic("failed") }
func (panicky) Traceparent(context.Context) string                    { panic("span") }

// However the application's code goes wrong, it is a failed attempt.
func TestApplicationCodeIsGuarded(t *testing.T) {
	testkit.Slow(t)
	var nothing *apiError
	for name, fail := range map[string]func() error{
		"nil pointer":         func() error { return nothing },
		"wrapped nil pointer": func() error { return fmt.Errorf("call: %w", nothing) },
		"panic with it":       func() error { panic(nothing) },
		"Goexit":              func() error { runtime.Goexit(); return nil },
	} {
		t.Run(name, func(t *testing.T) {
			onSQLite(t, func(t *testing.T, eng engine.Engine) {
				process(t, storeOn(t, eng), func(f *fleet.Fleet) {
					handling(func(_ context.Context, s *fleet.Step[order]) error {
						if s.Publish("mail", nil); s.ID == "0" {
							return fail()
						}
						return nil
					})(f)
					f.Publisher("mail", func(context.Context, []fleet.Message) error { return fail() }, fleet.WithMaxAttempts(2))
				}, fleet.WithMaxAttempts(2), fleet.WithObserver(panicky{}))
				sendAll(t, eng, 2, "go")
				time.Sleep(5 * time.Second)
				if parked, err := fleetOn(t, eng).Parked(t.Context(), 0, 0); len(parked) != 2 || parked[0].Attempts != 2 || parked[1].Attempts != 2 {
					t.Errorf("parked are %+v, %v", parked, err)
				}
			})
		})
	}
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

func TestLongBackoff(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var tried tries
		handling(func(context.Context, *fleet.Step[order]) error {
			if tried.add("a") < 3 {
				return errors.New("not now")
			}
			return nil
		}, fleet.WithRetryPause(time.Hour))(f.Fleet)
		f.Send("order", "a", "go", nil)
		f.Advance(2*time.Hour + time.Minute)
		tried.paused(t, 3, 57*time.Minute)
	})
}

func TestReplayedEventsKeepTheirOrder(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var fixed atomic.Bool
		fleet.On(fleet.Define[order](f.Fleet, "order"), "item", func(ctx context.Context, s *fleet.Step[order], e item) error {
			if !fixed.Load() {
				return fleet.Permanent(errors.New("broken"))
			}
			if e.N == 1 && s.Attempt == 1 {
				return errors.New("not now")
			}
			return add(ctx, s, e)
		})
		f.Send("order", "a", "item", item{1})
		f.Send("order", "a", "item", item{2})
		fixed.Store(true)
		surely(t, func() error { return f.Replay(t.Context(), parkedNow(t, f)...) })
		f.Advance(10 * time.Second)
		if got := fleettest.State[order](f, "a").Items; fmt.Sprint(got) != "[1 2]" {
			t.Errorf("handled %v", got)
		}
	})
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

// After a restore, sequence numbers come again.
func TestSequenceNumbersGoBack(t *testing.T) {
	for _, again := range []int{3, 15} { // fewer and more than were lost
		t.Run(fmt.Sprint(again), func(t *testing.T) {
			everywhere(t, func(t *testing.T, eng engine.Engine) {
				var handled atomic.Int64
				process(t, storeOn(t, eng), handling(func(context.Context, *fleet.Step[order]) error { handled.Add(1); return nil }))
				sendAll(t, eng, 10, "go")
				time.Sleep(20 * time.Second)
				sql := `UPDATE sqlite_sequence SET seq=1 WHERE name='quorate_inbox'`
				if eng.Traits().Dialect == engine.PostgreSQL {
					sql = `SELECT setval(pg_get_serial_sequence('quorate_inbox','seq'),1)`
				}
				execute(t, fleetOn(t, eng), engine.Statement{SQL: sql})
				sendAll(t, eng, again, "go")
				if time.Sleep(6 * time.Second); handled.Load() < int64(10+again) || len(inbox(t, fleetOn(t, eng))) > 0 {
					t.Errorf("%d of %d events are handled", handled.Load(), 10+again)
				}
			})
		})
	}
}
