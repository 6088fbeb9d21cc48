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

// Fleet is a fleet with a fake clock: see [Run]. Add your definitions to the embedded [fleet.Fleet], and pass that to
// the code under test. The methods that Fleet adds must be called from the test's goroutine. They fail the test
// instead of returning errors.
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

// Run calls test with a new, empty fleet and a fake clock. The test function may call any method of its t except Run,
// Parallel and Deadline. The fleet starts at the first Send, Wait or Advance, so add all definitions and publishers
// before that. Starting takes one second of fake time.
//
// With -race, the test binary uses one processor while a test is inside Run, because Go's race detector can otherwise
// crash in a bubble (https://go.dev/issue/78156). It still finds races.
func Run(t *testing.T, test func(t *testing.T, f *Fleet), opts ...fleet.Option) {
	t.Helper()
	RunOn(t, sqlite.File(":memory:"), test, opts...)
}

// RunOn is like [Run], but uses an empty database of your choice.
//
// With postgres.Server or postgres.Like, requests run outside the bubble, and take no fake time. In your own SQL,
// now() still returns the server's real time.
//
// A source other than postgres.Server or postgres.Like is opened inside the bubble, and must not wait for real
// connections. For rqlite, package rqlitetest provides a simulated cluster with an in-memory network and injected
// failures. A SQLite file is polled for changes instead of watched, and the test may open it too.
//
// # The fake clock of quorate_send and the views
//
// Quorate's views use the fake clock, on SQLite as well as on PostgreSQL. On PostgreSQL, RunOn redefines the views
// and the function quorate_send for all connections until the test ends:
//
//   - To schedule a job with quorate_send, set its "at" argument either to a time from the fake clock, or to now()
//     plus a whole number of seconds. Those seconds count from the current fake time. Any other time near the real
//     date (from a year before to ten years after) is rejected, because it probably comes from the real clock. That
//     check ends once the fake clock reaches those years.
//   - If the test calls [time.Sleep] while the fleet is running, the database's fake clock may lag by up to a second.
//   - If more than a second passes while the fleet is stopped, quorate_send and the views fail until the next
//     [Fleet.Wait]. That can happen before the first Wait, or in another goroutine while [Fleet.Advance] skips idle
//     time.
//   - If the fleet's database role does not own quorate_send and the views, the function and the views keep using the
//     real clock. The test's log says so, and a call of quorate_send fails the test. The test's own pool may use any
//     role.
//   - If the test is killed, quorate_send and the views return to the real clock after ten minutes. The next test
//     removes the leftover objects, whose names start with quorate_test_.
//
// # The test's own pool
//
// Open and close your own connection pool inside the test function. Leave its MinConns at 0, or the pool reconnects
// once per fake hour. Turn off certificate verification, because the pool would check certificates against the fake
// clock.
func RunOn(t *testing.T, source engine.Source, test func(t *testing.T, f *Fleet), opts ...fleet.Option) {
	t.Helper()
	if _, bubble := here(); bubble != "" {
		t.Fatal("fleettest: Run is called inside of Run; one fleet can have many definitions")
	}
	out := realtime.NewRunner()
	defer out.Stop()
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
	// A context creates its Done channel on first use. If a send with the outer test's context did that inside the
	// bubble, the runtime would crash when the outer test ends.
	_ = t.Context().Done()
	faketime.Test(t, func(t *testing.T) {
		goroutine, bubble := here()
		w.bubble.Store(bubble)
		if err := checkHeader(labelledStack()); err != nil {
			t.Fatalf("fleettest: %v", err)
		}
		log := slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))
		quiet := []fleet.Option{fleet.WithLogger(log), fleet.WithLease(24 * time.Hour)} // renewing leases costs time
		quiet = append(quiet, turn.Option[fleet.Option](func(s *turn.Settings) { s.Verify = true }))
		clock := &serverClock{t: t, outside: out, opening: &w.opening}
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
	if !f.onlyEnqueues() {
		f.run()
	}
	if _, err := f.Fleet.Send(f.t.Context(), definition, id, kind, data, opts...).Await(f.t.Context()); err != nil {
		f.t.Fatalf("fleettest: send %q to %s/%s: %v", kind, definition, id, err)
	}
	f.Wait()
}

// patience is how long a handler may take, in fake time.
const patience = time.Minute

// settling is ample for all to start that no rate limit holds back.
const settling = 20 * time.Millisecond

// Wait waits until the fleet is idle. The fleet is idle when all due work has been handled, is waiting for its next
// attempt, or is held back by a rate limit. No fake time passes unless a handler takes time.
//
// Wait fails the test if a job or handler takes more than a minute of fake time. To test such long work, start it
// with Enqueue or the embedded fleet's Send, which do not wait, and then call [Fleet.Advance].
//
// As an exception, Wait also waits for rate-limited work while a run with over 100 journal entries is cached in
// memory: see [Fleet.Deploy].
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

// Advance moves the clock forward by d, runs all work that falls due, and waits until the fleet is idle. The fleet is
// stopped while nothing is due, so a month takes milliseconds. With [time.Sleep] it would take minutes.
//
// If a handler is still running when Advance has moved the clock by d, the handler gets up to another minute of fake
// time. If it needs longer, Advance logs that and returns, and the handler keeps running. [Fleet.AdvanceExactly]
// allows no extra time.
//
// Advance runs every tick of a schedule. It is much slower while a call is waiting, or while a rate limit holds work
// back.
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

// AdvanceExactly is like [Fleet.Advance], but stops the clock after d, even in the middle of a handler. If the fleet
// has not started yet, at least one second passes.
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
