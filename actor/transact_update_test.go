package actor

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// count adds one to a number in the state.
func count(c *store.Commit) error {
	var n int
	if _, err := c.Execution.Context.Get("n", &n); err != nil {
		return err
	}
	return c.Execution.Context.Set("n", n+1)
}

func wantCount(t testing.TB, s *Store, id string, n int) {
	t.Helper()
	if e := await(t, s.Load(context.Background(), id)); e == nil || e.Context.Raw() != fmt.Sprintf(`{"n":%d}`, n) {
		t.Errorf("%s: %+v, want %d", id, e, n)
	}
}

// newCluster returns a store on a test cluster of three nodes, and what opens
// another one on it.
func newCluster(t *testing.T, opts ...rqlitetest.Option) (*rqlitetest.Cluster, func(...Option) *Store) {
	t.Helper()
	c := rqlitetest.Start(t, append(opts, rqlitetest.InMemoryNetwork(), rqlitetest.LogLimit(0))...)
	return c, func(opts ...Option) *Store { return newStore(t, connectTo(t, c), opts...) }
}

func connectTo(t *testing.T, c *rqlitetest.Cluster) engine.Engine {
	t.Helper()
	eng, err := client.Open(t.Context(), c.URLs(), client.WithDialContext(c.DialContext), client.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = eng.Close() })
	return eng
}

// Updates that wait together land together, in order, each with its own version.
func TestUpdatesLandTogether(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f)
		create(t, s, "a")
		g := newGate()
		f.setScript(g.hold)
		loads, commits := f.count("load"), f.count("commit")
		var updates []*UpdateFuture
		var order []int
		for i := range 400 {
			updates = append(updates, s.Update(t.Context(), "a", func(c *store.Commit) error {
				order = append(order, i) // one at a time
				return count(c)
			}))
		}
		synctest.Wait()
		g.open()
		for i, u := range updates {
			if done := await(t, u); done.Version != int64(2+i) || order[i] != i {
				t.Fatalf("update %d: version %d, ran as number %d", i, done.Version, order[i])
			}
		}
		wantCount(t, s, "a", 400)
		if l, c := f.count("load")-loads, f.count("commit")-commits; l != 2 || c != 1 {
			t.Errorf("%d loads and %d commits", l, c)
		}
		mustClose(t, s)
	})
}

func TestUpdatesThatWaitTogetherKeepEachEarlierJob(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f)
		create(t, s, "a")
		g := newGate()
		f.setScript(g.hold)
		var updates []*UpdateFuture
		for range 2 {
			updates = append(updates, s.Update(t.Context(), "a", func(c *store.Commit) error {
				hidden.Of(c).EarlierJob = &plan.EarlierJob{Ending: plan.EndedFailed, Finished: 1, Data: "{}"}
				return nil
			}))
		}
		synctest.Wait()
		g.open()
		for _, u := range updates {
			await(t, u)
		}
		rows, err := query.Rows(t.Context(), s.Sync(), "", "SELECT place AS place FROM quorate_history")
		if len(rows) != 2 {
			t.Errorf("%d earlier jobs are kept, and the error is %v", len(rows), err)
		}
		mustClose(t, s)
	})
}

// Each update gets the numbers of its own side writes. One that adds a trace step is
// the last of its commit.
func TestUpdatesMergeTheirSideWrites(t *testing.T) {
	s := newSQLite(t)
	create(t, s, "a")
	step, err := store.NewObject(map[string]int{"step": 1})
	if err != nil {
		t.Fatal(err)
	}
	blocked, unblock := make(chan struct{}), make(chan struct{})
	first := s.Update(t.Context(), "a", func(c *store.Commit) error {
		close(blocked)
		<-unblock
		return count(c)
	})
	<-blocked
	var updates []*UpdateFuture
	for i := range 12 {
		updates = append(updates, s.Update(t.Context(), "a", func(c *store.Commit) error {
			for j := range i % 3 {
				event, err := store.NewEvent(fmt.Sprintf("e%d-%d", i, j), nil)
				if err != nil {
					return err
				}
				c.Emits = append(c.Emits, store.Emit{Target: fmt.Sprint(i), Event: event})
				c.Spawns = append(c.Spawns, store.Spawn{ChildID: fmt.Sprintf("c%d-%d", i, j)})
			}
			switch i {
			case 4, 5:
				c.ProcessedEvent = fmt.Sprint("event-", i)
			case 8:
				c.Trace = &step
			}
			c.Timers = append(c.Timers, store.Schedule(fmt.Sprint(i), time.Unix(1, 0)))
			return count(c)
		}))
	}
	close(unblock)
	await(t, first)
	beginsCommit := []int{9}
	outbox := make(map[int64]string)
	for _, e := range await(t, s.PendingOutbox(t.Context(), store.OutboxQuery{Limit: 100})) {
		outbox[e.Seq] = e.Event.Kind
	}
	_ = outbox
	for i, u := range updates {
		done := await(t, u)
		sharesCommit := i == 0 || done.Token == await(t, updates[i-1]).Token
		if sharesCommit == slices.Contains(beginsCommit, i) || done.Version != int64(3+i) || done.Outbox.Len != i%3 || done.Spawns.Len != i%3 {
			t.Errorf("update %d: %+v", i, done)
		}
	}
	for _, e := range await(t, s.PendingOutbox(t.Context(), store.OutboxQuery{Limit: 100})) {
		outbox[e.Seq] = e.Event.Kind
	}
	for i, u := range updates {
		for j := range i % 3 {
			if got, want := outbox[await(t, u).Outbox.At(j)], fmt.Sprintf("e%d-%d", i, j); got != want {
				t.Errorf("update %d got the number of %q, want %q", i, got, want)
			}
		}
	}
	wantCount(t, s, "a", 13)
	for _, event := range []string{"event-4", "event-5"} {
		if !await(t, s.IsProcessed(t.Context(), "a", event)) {
			t.Errorf("%s is not marked", event)
		}
	}
	if n, m := len(await(t, s.DueTimers(t.Context(), store.TimerQuery{Due: time.Unix(2, 0), Limit: 100}))), len(await(t, s.ReadTrace(t.Context(), "a"))); n != 12 || m != 1 {
		t.Errorf("%d timers, %d steps", n, m)
	}
}

// An update that fires a timer which is gone, because it was postponed or another one
// fired it, fails at once; those around it land.
func TestUpdateFiresTimers(t *testing.T) {
	s := newSQLite(t)
	done := await(t, s.Commit(t.Context(), &store.Commit{
		Execution: execution("a"),
		Timers:    []store.TimerOp{store.Schedule("kept", time.Unix(1, 0)), store.Schedule("postponed", time.Unix(1, 0))},
	}))
	due := await(t, s.DueTimers(t.Context(), store.TimerQuery{Due: time.Unix(2, 0), Limit: 10}))
	await(t, s.Commit(t.Context(), &store.Commit{Execution: done.Execution(), Timers: []store.TimerOp{store.Schedule("postponed", time.Unix(9, 0))}}))
	var updates []*UpdateFuture
	for i := range 9 {
		updates = append(updates, s.Update(t.Context(), "a", func(c *store.Commit) error {
			if i%4 == 2 {
				c.Fires = due[i/4 : i/4+1]
			}
			return count(c)
		}))
	}
	start := time.Now()
	for i, u := range updates {
		if i%4 == 2 && due[i/4].Path == "postponed" {
			wantErr(t, u, store.ErrGone)
		} else {
			await(t, u)
		}
	}
	if d := time.Since(start); d > 10*time.Second {
		t.Errorf("it took %v", d)
	}
	wantCount(t, s, "a", 8)
	left := await(t, s.DueTimers(t.Context(), store.TimerQuery{Due: time.Unix(10, 0), Limit: 10}))
	if len(left) != 1 || left[0].Path != "postponed" {
		t.Fatalf("left %+v", left)
	}

	fire := func(c *store.Commit) error { c.Fires = left; return count(c) }
	blocked, unblock := make(chan struct{}), make(chan struct{})
	first := s.Update(t.Context(), "a", func(*store.Commit) error { close(blocked); <-unblock; return store.ErrSkip })
	<-blocked
	winner, loser := s.Update(t.Context(), "a", fire), s.Update(t.Context(), "a", fire)
	close(unblock)
	await(t, first)
	await(t, winner)
	wantErr(t, loser, store.ErrGone)
}

// An update that fails, is skipped, is invalid, panics or ends its goroutine leaves
// no trace, and those around it land.
func TestUpdatesFailAlone(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		own := errors.New("not today")
		f := newFake(t)
		s := newStore(t, f)
		create(t, s, "a")
		ways := []func(c *store.Commit) error{
			func(c *store.Commit) error { _ = count(c); return own },
			func(c *store.Commit) error { _ = count(c); return fmt.Errorf("no: %w", store.ErrSkip) },
			func(c *store.Commit) error { _ = count(c); c.Execution.Status = "nonsense"; return nil },
			func(c *store.Commit) error { _ = count(c); c.Execution.ID = "b"; return nil },
			func(c *store.Commit) error { c.Execution = nil; return nil },
			func(c *store.Commit) error { _ = count(c); panic("boom") },
			func(c *store.Commit) error { _ = count(c); runtime.Goexit(); return nil },
		}
		var updates []*UpdateFuture
		for i := range 10 * len(ways) {
			updates = append(updates, s.Update(t.Context(), "a", ways[i%len(ways)]), s.Update(t.Context(), "a", count))
		}
		var p *PanicError
		for i, u := range updates {
			done, err := u.Await(t.Context())
			ok := err == nil && done.Version > 1
			if i%2 == 0 {
				switch i / 2 % len(ways) {
				case 0:
					ok = err == own
				case 1:
					ok = err == nil && done.Execution() == nil
				case 2, 3, 4:
					ok = errors.Is(err, store.ErrInvalid)
				case 5:
					ok = errors.As(err, &p) && p.Value == "boom" && len(p.Stack) > 0 && errors.Is(err, engine.ErrNotApplied)
				case 6:
					ok = errors.As(err, &p) && p.Value == nil
				}
			}
			if !ok {
				t.Errorf("update %d: %+v, %v", i, done, err)
			}
		}
		wantCount(t, s, "a", len(updates)/2)
		wantErr(t, s.Update(t.Context(), "none", count), store.ErrNotFound)
		wantErr(t, s.Update(t.Context(), "", count), store.ErrInvalid)
		wantErr(t, s.Update(t.Context(), "a", nil), store.ErrInvalid)
		mustClose(t, s)
	})
}

// A commit that the database refuses for one of its updates fails that one alone.
func TestRefusedUpdateFailsAlone(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f)
		create(t, s, "a")
		f.setScript(func(_ context.Context, r *request) error {
			pass(time.Millisecond)
			if r.kinds["emit"] > 0 {
				return &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: &engine.StatementError{Message: "too bad"}}
			}
			return nil
		})
		var updates []*UpdateFuture
		for i := range 20 {
			updates = append(updates, s.Update(t.Context(), "a", func(c *store.Commit) error {
				if i == 7 {
					c.Emits = []store.Emit{{Event: store.Event{ID: "e", Kind: "k"}}}
				}
				return count(c)
			}))
		}
		for i, u := range updates {
			if i == 7 {
				wantErr(t, u, engine.ErrNotApplied)
			} else {
				await(t, u)
			}
		}
		wantCount(t, s, "a", 19)
		mustClose(t, s)
	})
}

// When another commit comes in between, the functions run again on its state, until
// the time limit has passed.
func TestUpdateMeetsRivals(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f)
		create(t, s, "a")
		calls, rivals := 0, 40
		interfere := func(c *store.Commit) error {
			if calls++; calls <= rivals {
				rival := c.Execution.Clone()
				if err := rival.Context.Set("rival", calls); err != nil {
					return err
				}
				if _, err := s.Sync().Save(context.Background(), rival); err != nil {
					return err
				}
			}
			return count(c)
		}
		await(t, s.Update(t.Context(), "a", interfere))
		if e := await(t, s.Load(t.Context(), "a")); calls != rivals+1 || e.Context.Raw() != `{"rival":40,"n":1}` {
			t.Errorf("%d calls, %s", calls, e.Context.Raw())
		}
		rivals = 1 << 30
		start := time.Now()
		wantErr(t, s.Update(t.Context(), "a", interfere), store.ErrConflict, context.DeadlineExceeded, engine.ErrNotApplied)
		if d := time.Since(start); d < 29*time.Second || d > 31*time.Second {
			t.Errorf("gave up after %v", d)
		}
		mustClose(t, s)
	})
}

// An update that changes nothing decides on a state that is no older than its call.
func TestSkippedUpdateSeesAcknowledgedCommits(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f)
		other := newStore(t, f)
		create(t, s, "a")
		blocked, unblock := make(chan struct{}), make(chan struct{})
		first := s.Update(t.Context(), "a", func(*store.Commit) error {
			close(blocked)
			<-unblock
			return store.ErrSkip
		})
		<-blocked
		await(t, other.Update(t.Context(), "a", count))
		var seen string
		second := s.Update(t.Context(), "a", func(c *store.Commit) error {
			seen = c.Execution.Context.Raw()
			return store.ErrSkip
		})
		close(unblock)
		await(t, first)
		await(t, second)
		if seen != `{"n":1}` {
			t.Errorf("decided on %s", seen)
		}
		mustClose(t, s)
		mustClose(t, other)
	})
}

func TestUpdateIsCancelled(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f, WithMaxPending(2, 0))
		create(t, s, "a")
		f.setScript(func(context.Context, *request) error { pass(time.Second); return nil })
		blocked := make(chan struct{})
		first := s.Update(t.Context(), "a", func(c *store.Commit) error { close(blocked); return count(c) })
		<-blocked
		synctest.Wait() // Until its commit is in flight, the next update could still join it.
		second := s.Update(t.Context(), "a", count)
		wantErr(t, s.Try().Update(t.Context(), "a", count), store.ErrOverloaded, engine.ErrNotApplied)
		ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
		defer cancel()
		wantErr(t, s.Update(ctx, "a", count), context.DeadlineExceeded, engine.ErrNotApplied)
		wantPending(t, first, ctx, store.ErrOutcomeUnknown)
		if first.Cancel() || !second.Cancel() {
			t.Error("cancelled what is in flight, or not what is queued")
		}
		wantErr(t, second, ErrCancelled, engine.ErrNotApplied)
		await(t, first)
		wantCount(t, s, "a", 1)
		if n := s.Stats().Updates; n != 0 {
			t.Errorf("%d updates on the books", n)
		}
		mustClose(t, s)
	})
}

// Close waits for updates that were accepted, also for those that have yet to load.
func TestCloseWaitsForUpdates(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f)
		create(t, s, "a", "b")
		f.setScript(func(context.Context, *request) error { pass(time.Second); return nil })
		u := []*UpdateFuture{s.Update(t.Context(), "a", count), s.Update(t.Context(), "a", count), s.Update(t.Context(), "b", count)}
		mustClose(t, s)
		for _, u := range u {
			if _, done, err := u.Poll(); !done || err != nil {
				t.Errorf("after Close: %v, %v", done, err)
			}
		}
		f.setScript(nil)
		again := newStore(t, f)
		wantCount(t, again, "a", 2)

		f.setScript(func(ctx context.Context, r *request) error { <-ctx.Done(); return interrupted(ctx, r) })
		u = []*UpdateFuture{again.Update(t.Context(), "a", count), again.Update(t.Context(), "a", count)}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		var left *CloseError
		if err := again.Close(ctx); !errors.As(err, &left) || left.Unsent != 2 {
			t.Errorf("Close: %v", err)
		}
		for _, u := range u {
			wantErr(t, u, store.ErrClosed, engine.ErrNotApplied)
		}
	})
}

// 400 updates of one execution at once, from three processes, on a cluster: all are
// counted, and they take less time than one after the other.
func TestContendedUpdatesOnACluster(t *testing.T) {
	testkit.SlowConcurrent(t)
	faketime.Test(t, func(t *testing.T) {
		const updates, processes = 400, 3
		c, open := newCluster(t)
		var stores []*Store
		for range processes {
			stores = append(stores, open())
		}
		create(t, stores[0], "a", "b")
		c.Inject(rqlitetest.Match{}, rqlitetest.Slow(2*time.Millisecond, 0))

		start := time.Now()
		for range updates {
			await(t, stores[0].Update(t.Context(), "a", count))
		}
		oneByOne := time.Since(start)

		start = time.Now()
		var wg sync.WaitGroup
		for i := range updates {
			wg.Go(func() { await(t, stores[i%processes].Update(t.Context(), "b", count)) })
		}
		wg.Wait()
		together := time.Since(start)
		t.Logf("one by one %v, at once %v", oneByOne, together)
		if together > oneByOne*3/2 {
			t.Errorf("at once they took %v, one after the other %v", together, oneByOne)
		}
		wantCount(t, stores[0], "a", updates)
		wantCount(t, stores[1], "b", updates)
		for _, s := range stores {
			mustClose(t, s)
		}
	})
}

// A thousand children report to one parent, each by an event of its own. They share their commits.
func TestChildrenReportToOneParent(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		const children = 1000
		f := newFake(t)
		s := newStore(t, f)
		create(t, s, "parent")
		f.setScript(func(context.Context, *request) error { pass(time.Millisecond); return nil })
		start, calls := time.Now(), 0
		var reports []*UpdateFuture
		for i := range children {
			reports = append(reports, s.Update(t.Context(), "parent", func(c *store.Commit) error {
				calls++
				c.ProcessedEvent = fmt.Sprint("child-", i)
				return count(c)
			}))
		}
		if _, err := AwaitAll(t.Context(), reports...); err != nil {
			t.Error(err)
		}
		if d := time.Since(start); d > 10*time.Millisecond || calls != children {
			t.Errorf("%v, %d calls", d, calls)
		}
		wantCount(t, s, "parent", children)
		mustClose(t, s)
	})
}

// Ten thousand goroutines on one execution all end, and hold up nobody else.
func TestCrowdOnOneExecution(t *testing.T) {
	testkit.SlowConcurrent(t)
	crowd := 10_000
	if raceEnabled {
		crowd = 1000
	}
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		f.traits.Writers = 2
		s := newStore(t, f)
		create(t, s, "hot", "calm")
		f.setScript(func(context.Context, *request) error { pass(time.Millisecond); return nil })
		speed := func() int { // of others, while time passes
			n := 0
			e := await(t, s.Load(t.Context(), "calm"))
			for start := time.Now(); time.Since(start) < 100*time.Millisecond; n++ {
				e = await(t, s.Save(t.Context(), e)).Execution()
			}
			return n
		}
		alone := speed()
		var wg sync.WaitGroup
		var ended atomic.Int64
		for range crowd {
			wg.Go(func() {
				for range 3 {
					await(t, s.Update(t.Context(), "hot", count))
				}
				ended.Add(1)
			})
		}
		beside := speed()
		wg.Wait()
		if beside < alone*8/10 || ended.Load() != int64(crowd) {
			t.Errorf("others made %d commits beside the crowd, %d without it; %d have ended", beside, alone, ended.Load())
		}
		wantCount(t, s, "hot", 3*crowd)
		mustClose(t, s)
	})
}

// Updates that landed together share an unknown outcome. Whoever settles it must not take
// the numbers of all for those of its own events, and acknowledge what others have emitted.
func TestASettledUpdateIsNotToldTheNumbersOfOthers(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f)
		create(t, s, "a")
		both := make(chan struct{})
		f.setScript(func(_ context.Context, r *request) error {
			<-both
			if r.exec {
				return &engine.Error{Op: "exec", Outcome: engine.Unknown}
			}
			return nil
		})
		var updates []*UpdateFuture
		for i := range 2 {
			updates = append(updates, s.Update(t.Context(), "a", func(c *store.Commit) error {
				c.Emits = []store.Emit{{Event: store.Event{ID: fmt.Sprint(i)}}}
				return count(c)
			}))
		}
		synctest.Wait()
		close(both)
		for _, u := range updates {
			if _, err := u.Await(t.Context()); !errors.Is(err, store.ErrOutcomeUnknown) {
				t.Fatalf("got %v, want the outcome unknown", err)
			}
		}
		f.setScript(nil)
		for i, u := range updates {
			unknown, _ := errors.AsType[*store.UnknownError](errOf(u.Await(t.Context())))
			done := await(t, s.Settle(t.Context(), unknown))
			if done.Version != int64(2+i) || done.Execution().Context.Raw() != fmt.Sprintf(`{"n":%d}`, 1+i) || done.Outbox.Len != 0 {
				t.Errorf("update %d was settled as %+v", i, done)
			}
		}
		wantCount(t, s, "a", 2)
		mustClose(t, s)
	})
}

// Updates that land together do all that each of them asked for, in their order.
func TestUpdatesThatLandTogetherKeepEverything(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f)
		create(t, s, "a")
		both := make(chan struct{})
		f.setScript(func(context.Context, *request) error { <-both; return nil })
		timer := func(name string) store.Send {
			return store.Send{DefinitionID: "order", ExecutionID: "a", Name: name, Event: store.Event{ID: name, Kind: "timer"}, At: time.Now().Add(time.Hour)}
		}
		var updates []*UpdateFuture
		for _, beside := range []store.Commit{
			{Sends: []store.Send{timer("stopped"), timer("first")}, Timers: []store.TimerOp{store.Schedule("t", time.Now())}},
			{Stops: []string{"stopped"}, Sends: []store.Send{timer("second")}, Spawns: []store.Spawn{{ChildID: "c", RootPath: "r"}}},
		} {
			updates = append(updates, s.Update(t.Context(), "a", func(c *store.Commit) error {
				beside.Execution = c.Execution
				*c = beside
				return nil
			}))
		}
		synctest.Wait()
		close(both)
		if done, err := AwaitAll(t.Context(), updates...); err != nil || done[0].Token != done[1].Token {
			t.Fatalf("%+v, %v: they did not land together", done, err)
		}
		sent := await(t, s.Inbox(t.Context(), store.InboxQuery{Until: time.Now().Add(2 * time.Hour)}))
		if len(sent) != 2 || sent[0].Name != "first" || sent[1].Name != "second" {
			t.Errorf("sent are %+v", sent)
		}
		if spawns := await(t, s.PendingSpawns(t.Context(), store.SpawnQuery{})); len(spawns) != 1 {
			t.Errorf("spawns are %+v", spawns)
		}
		mustClose(t, s)
	})
}

func TestAcceptedUpdateDoesNotUseItsContext(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f, WithMaxBatch(1))
		defer mustClose(t, s)
		create(t, s, "a")
		other := storeAt(t, f, 0)
		defer mustClose(t, other)
		f.setScript(func(context.Context, *request) error {
			pass(time.Second)
			return nil
		})

		ctx := new(pooledContext)
		u := s.Update(ctx, "a", count)
		ctx.uses.Store(0)
		pass(1500 * time.Millisecond)
		await(t, other.Update(t.Context(), "a", count))
		await(t, u)
		if uses, conflicts := ctx.uses.Load(), s.Stats().Outcomes.Conflicts; uses > 0 || conflicts != 1 {
			t.Errorf("the context was used %d times after the call had returned, with %d conflicts", uses, conflicts)
		}
	})
}
