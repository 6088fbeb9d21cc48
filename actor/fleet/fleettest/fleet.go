package fleettest

import (
	"context"
	"errors"
	"log/slog"
	"math"
	"os"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/realtime"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// An idle fleet still looks at its database each second, which makes an hour of fake time expensive. So while nothing
// is due the fleet is stopped, and the clock jumps to the next event. Each jump therefore also tests a restart.

// Fleet is a fleet in fake time: see [Run]. The embedded one is what definitions are added to,
// and what the tested program gets. Its methods are for the test's goroutine. They end the test
// if something is wrong.
type Fleet struct {
	*fleet.Fleet
	t      *testing.T
	home   string             // the test's goroutine
	bubble string             // that it runs in
	stop   context.CancelFunc // nil while the fleet does not run
	done   chan error         // what Run returned
	seen   map[int64]bool     // the failed events that the test knows of
	clock  *serverClock

	replaced []*fleet.Fleet // by Deploy; the first owns the store
}

// Run runs a test in fake time, with a fleet that is empty. The test's function may call all
// methods of its t but Run, Parallel and Deadline. The fleet starts with the first Send, Wait or
// Advance, which takes a second: define the definitions and publishers before.
//
// With -race, the test binary uses one processor while such a test runs, since Go's race detector can crash in a bubble
// otherwise (https://go.dev/issue/78156). It still finds races.
func Run(t *testing.T, test func(t *testing.T, f *Fleet), opts ...fleet.Option) {
	t.Helper()
	RunOn(t, sqlite.File(":memory:"), test, opts...)
}

// RunOn runs a test as [Run] does, on an empty database of your choice.
//
// PostgreSQL, by postgres.Server or postgres.Like, works in real time outside of the bubble, whose clock stands
// still during each request. Until the test ends, quorate_send and the views go by the fake time on all connections;
// for that, the source's role must own them. In your own SQL, now() remains the server's time. If the test uses a
// pool of its own, open and close that inside the test function.
//
// Any other source is opened inside the bubble, and must not wait for real connections. Package rqlitetest, whose
// cluster fails now and then, has a network in memory for that. A SQLite file, which the test may open too, is
// polled instead of watched.
//
// # The fake clock of quorate_send and the views
//
// The views go by the fake time on SQLite too. On PostgreSQL, RunOn changes the definitions of the function and the views
// until the test ends.
//
//   - The argument at of quorate_send is used as it is if it is a fake time. If it is now() plus whole seconds, it counts
//     from the fake present. Any other time from a year before the real present to ten years after it is an error, since it
//     may come from the real clock. That ends once the fake clock has reached those years.
//   - If time passes by [time.Sleep] while the fleet runs, their clock may be up to a second behind.
//   - If more than a second passes while the fleet does not run, they fail until the next [Fleet.Wait]. That can happen
//     before the first Wait, or to another goroutine while [Fleet.Advance] skips idle time.
//   - If the source's role does not own them, they keep the real clock. The test's log says so, and a call of quorate_send
//     fails the test. The test's own pool may have any role.
//   - If the test is killed, they return to the real clock after ten minutes. The next test removes the objects
//     quorate_test_….
//
// # The test's own pool
//
// Leave its MinConns at 0, or it reconnects for each fake hour. It checks certificates against the fake clock, so let it
// connect without verifying them.
func RunOn(t *testing.T, source engine.Source, test func(t *testing.T, f *Fleet), opts ...fleet.Option) {
	t.Helper()
	if _, bubble := here(); bubble != "" {
		t.Fatal("fleettest: Run is called inside of Run; one fleet can have many definitions")
	}
	out := newOutside()
	defer out.stop()
	w := newWatchdog(out)
	defer w.stop()
	defer func() {
		// The runtime panics if goroutines are left in the bubble.
		if v := recover(); v != nil {
			if !t.Failed() {
				t.Errorf("fleettest: %v\n\n%s", v, stacks(w.bubble.Load().(string), func(string, string) bool { return true }))
			}
			t.FailNow()
		}
	}()
	faketime.Test(t, func(t *testing.T) {
		goroutine, bubble := here()
		w.bubble.Store(bubble)
		log := slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))
		quiet := []fleet.Option{fleet.WithLogger(log), fleet.WithLease(24 * time.Hour)} // renewing leases costs time
		quiet = append(quiet, turn.Option[fleet.Option](func(s *turn.Settings) { s.Verify = true }))
		clock := &serverClock{t: t, outside: out}
		inner, err := fleet.Open(realtime.With(t.Context(), clock.open), unwatched(source), append(quiet, opts...)...)
		if err != nil {
			t.Fatalf("fleettest: %v", err)
		}
		f := &Fleet{Fleet: inner, t: t, home: goroutine, bubble: bubble, seen: make(map[int64]bool), clock: clock}
		t.Cleanup(f.close)
		if err := clock.start(); err != nil {
			t.Fatalf("fleettest: give the database the fake time: %v", err)
		}
		test(t, f)
		f.Wait()
	})
}

// unwatched takes notifications away from a SQLite file, since waiting for the system's would stop the clock.
func unwatched(source engine.Source) engine.Source {
	if source == nil {
		return nil
	}
	return func(ctx context.Context) (engine.Engine, error) {
		eng, err := source(ctx)
		if e, ok := eng.(*sqlite.Engine); ok && err == nil && hasFile(ctx, e) {
			return struct{ engine.Transactor }{e}, nil
		}
		return eng, err
	}
}

func hasFile(ctx context.Context, e *sqlite.Engine) bool {
	results, err := e.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT file FROM pragma_database_list WHERE name='main'"}})
	if err != nil {
		return true // which does no harm
	}
	path, _ := results[0].Row(0)[0].Text()
	_, err = os.Stat(path)
	return err == nil
}

// close ends the fleet. It reports the failures that the test has not seen.
func (f *Fleet) close() {
	ctx := context.Background() // that of the test has ended
	for _, e := range f.inbox(ctx) {
		if e.Attempts > 0 && !f.seen[e.Seq] {
			f.t.Errorf("fleettest: %s has failed, the last time with: %s", describe(&e), e.Error)
		} else if waitsForVersion(&e) && !f.seen[e.Seq] {
			f.t.Errorf("fleettest: nothing handles %s: %s", describe(&e), e.Error)
		}
	}
	f.pause()
	for _, deployed := range slices.Backward(append(f.replaced, f.Fleet)) {
		if err := deployed.Close(ctx); err != nil {
			f.t.Errorf("fleettest: %v", err)
		}
	}
}

// Send sends an event to an execution, as the embedded fleet does, and waits until the fleet is
// idle: see [Fleet.Wait].
func (f *Fleet) Send(definition, id, kind string, data any, opts ...fleet.SendOption) {
	f.t.Helper()
	f.run()
	if _, err := f.Fleet.Send(f.t.Context(), definition, id, kind, data, opts...).Await(f.t.Context()); err != nil {
		f.t.Fatalf("fleettest: send %q to %s/%s: %v", kind, definition, id, err)
	}
	f.Wait()
}

// patience is how long a handler may take, in fake time.
const patience = time.Minute

// settling is ample for all to start that no rate limit holds back.
const settling = 20 * time.Millisecond

// Wait waits until the fleet is idle: everything that was due has been handled, or has failed
// and waits for its next attempt, or waits for a rate limit. No time passes unless a handler takes time. One that takes
// more than a minute ends the test: let it run during [Fleet.Advance], after a Send of the
// embedded fleet, which does not wait.
func (f *Fleet) Wait() {
	f.t.Helper()
	// A backlog may take any time, as long as it shrinks and each of its handlers returns.
	for before := math.MaxInt; ; {
		busy := f.waitPatiently()
		if busy == nil {
			return
		}
		running := f.handling(busy)
		backlog := f.backlog()
		for _, e := range backlog {
			if took := runningFor(&e); took > patience {
				f.t.Fatalf("fleettest: a handler or publisher does not return: it began with %s %s ago\n\n%s", describe(&e), took.Round(time.Second), running)
			}
		}
		if len(backlog) >= before {
			f.neverIdle(busy)
		}
		before = len(backlog)
	}
}

// waitPatiently waits until the fleet is idle, or else returns the event that is still due after its patience.
func (f *Fleet) waitPatiently() (busy *store.InboxEntry) {
	f.t.Helper()
	if f.onlyEnqueues() {
		f.clock.tell()
		return nil
	}
	began := time.Now()
	for {
		f.run()
		next := f.next()
		nothingDue := next == nil || due(next).After(time.Now())
		if nothingDue || time.Since(began) >= settling && f.throttled(next) {
			return nil
		}
		if time.Since(began) > patience {
			return next
		}
		time.Sleep(max(time.Millisecond, time.Since(began)/20))
	}
}

// onlyEnqueues reports whether the tested program defines nothing. Its work is for another process, and stays queued.
func (f *Fleet) onlyEnqueues() bool { return !hidden.Of(f.Fleet).HasDefinitions() }

// neverIdle ends the test because the fleet keeps making work for itself.
func (f *Fleet) neverIdle(next *store.InboxEntry) {
	f.t.Helper()
	f.t.Fatalf("fleettest: there is always something to do, so the fleet is never idle; now it is %s", describe(next))
}

// handling returns the stacks of the handlers that run. If there are none, it ends the test,
// since nobody handles an event that has long been due.
func (f *Fleet) handling(e *store.InboxEntry) string {
	f.t.Helper()
	running := stacks(f.bubble, handles)
	if running == "" {
		f.nobody(e)
	}
	return running
}

// stride is for how long the fleet is worth stopping: an hour in which it runs takes seconds.
const stride = 10 * time.Second

// lead is how long the fleet runs before something is due, so that it has settled by then.
const lead = time.Second

// Advance lets time pass, with all that happens meanwhile, and waits until the fleet is idle.
// The fleet is stopped while nothing is due, so a month takes milliseconds; with [time.Sleep] it
// would take minutes.
//
// A handler that is at work after d gets up to a minute more. If that is not enough, Advance logs it and
// returns, and the handler goes on. [Fleet.AdvanceExactly] gives it no more time.
//
// Advance runs every tick of a schedule, and is much slower while a call or an event at a rate limit waits.
func (f *Fleet) Advance(d time.Duration) {
	f.t.Helper()
	f.AdvanceExactly(d)
	if busy := f.waitPatiently(); busy != nil {
		if time.Since(due(busy)) < patience {
			f.neverIdle(busy)
		}
		f.handling(busy)
		f.t.Logf("fleettest: Advance has waited a minute more for %s, which is still being handled; AdvanceExactly does not wait", describe(busy))
	}
}

// AdvanceExactly is [Fleet.Advance] without the wait: time stops after d, also in the middle of a handler.
// If the fleet has yet to start, at least a second passes.
func (f *Fleet) AdvanceExactly(d time.Duration) {
	f.t.Helper()
	if f.onlyEnqueues() {
		time.Sleep(d)
		f.clock.tell()
		return
	}
	end := time.Now().Add(d)
	busy := time.Now() // since when something is due
	for f.run(); time.Now().Before(end); f.run() {
		now := time.Now()
		until := end
		next := f.next()
		if next != nil && due(next).Before(end) {
			until = due(next)
		}
		if until.After(now) {
			busy = until
		} else if now.Sub(busy) > patience {
			if !f.throttled(next) {
				f.handling(next)
			}
			busy = now
		}
		if until.Sub(now) > stride {
			until = until.Add(-lead)
			f.pause()
			// Restarts are frequent, so they take one lease per definition. The first start takes all 64 as in production,
			// because that is when tests add a second fleet, which would otherwise have to wait for a handover.
			hidden.Of(f.Fleet).Process().BundlesSlots.Store(true)
		} else if soon := now.Add(time.Second); until.Before(soon) {
			until = soon // a handler is at work, or will be
		}
		time.Sleep(min(time.Until(until), time.Until(end)))
	}
}

// run starts the fleet, unless it runs, and waits until all goroutines do.
func (f *Fleet) run() {
	f.t.Helper()
	if goroutine, _ := here(); goroutine != f.home {
		panic("fleettest: Send, Wait and Advance are for the test's own goroutine; handlers use Step.Send, and jobs fleet.SendTo")
	}
	if f.stop == nil {
		var ctx context.Context
		ctx, f.stop = context.WithCancel(context.Background())
		f.done = make(chan error, 1)
		f.clock.fleetRuns.Store(true)
		go func() {
			err := f.Run(ctx)
			f.clock.fleetRuns.Store(false)
			f.done <- err
		}()
		time.Sleep(lead)
	}
	synctest.Wait()
	select {
	case err := <-f.done:
		f.stop()
		f.stop = nil
		f.t.Fatalf("fleettest: the fleet has stopped: %v", err)
	default:
	}
}

// pause stops the fleet, if it runs.
func (f *Fleet) pause() {
	f.t.Helper()
	if f.stop == nil {
		return
	}
	f.stop()
	f.stop = nil
	select {
	case err := <-f.done:
		if !errors.Is(err, context.Canceled) {
			f.t.Errorf("fleettest: the fleet stopped with: %v", err)
		}
	case <-time.After(patience):
		f.t.Fatalf("fleettest: the fleet does not stop\n\n%s", stacks(f.bubble, handles))
	}
}
