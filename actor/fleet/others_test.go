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

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// counted counts what an engine is asked.
type counted struct {
	engine.Engine
	reads, writes *atomic.Int64
}

func (c counted) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	c.writes.Add(1)
	return c.Engine.Exec(ctx, stmts)
}

func (c counted) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	c.reads.Add(1)
	return c.Engine.Query(ctx, level, stmts)
}

// A process with nothing to do hardly asks the database, however much it defines, and writes nothing
// but its lease.
func TestIdleFleetAsksLittle(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var reads, writes atomic.Int64
		defer process(t, storeOn(t, notifying(counted{eng, &reads, &writes}, eng)), func(f *fleet.Fleet) {
			for n := range 7 {
				fleet.On(fleet.Define[order](f, fmt.Sprint("order", n)), "item", add)
			}
		}, fleet.WithLease(0))()
		time.Sleep(20 * time.Second)
		// It reads twice a second, and looks for expired rows every ten. One of the two reads has a random interval, which
		// can be as short as 7/8 s.
		const jitter = 60*8/7 - 60 + 2
		most := int64(2*60 + 6 + jitter)
		if _, ok := eng.(engine.Notifier); !ok {
			most *= 2 // it looks for what others have sent
		}
		if eng.Traits().Name == "rqlite" {
			most += int64(time.Minute/feed.GlanceInterval) - 90 // a glance is cheap, and spares three polls of four
		}
		if eng.Traits().Dialect == engine.PostgreSQL {
			most += 60 / 15 // it looks whether anybody has called quorate_send
		}
		reads.Store(0)
		writes.Store(0)
		time.Sleep(time.Minute)
		if r, w := reads.Load(), writes.Load(); r > most || w > 60/3 {
			t.Errorf("%d reads and %d writes in a minute", r, w)
		}
	})
}

// A burst that another process has sent is handled in one go, not a page at each look.
func TestBurst(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var handled atomic.Int64
		defer process(t, storeOn(t, eng), handling(func(context.Context, *fleet.Step[order]) error { handled.Add(1); return nil }))()
		time.Sleep(5 * time.Second)
		const events = 1200
		sends := make([]store.Send, events)
		for i := range sends {
			sends[i] = store.Send{DefinitionID: "order", ExecutionID: fmt.Sprint(i)}
			sends[i].Event, _ = store.NewEvent("go", nil)
		}
		other := storeOn(t, eng)
		for some := range slices.Chunk(sends, 500) {
			if _, err := other.Send(t.Context(), some...).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		time.Sleep(time.Second)
		if n := handled.Load(); n != events {
			t.Errorf("%d of %d events are handled after a second", n, events)
		}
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

// After an execution was removed, another one of its id knows nothing of it: no state, no timer,
// and no child. A parked event stays until somebody decides about it.
func TestIDOfARemovedExecution(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[order](f.Fleet, "order", fleet.WithRetention(time.Hour, time.Hour))
		fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.State.Items = append(s.State.Items, 1)
			s.After("x", 3*time.Hour)
			return nil
		})
		fleet.On(orders, "poison", func(context.Context, *fleet.Step[order], struct{}) error {
			return fleet.Permanent(errors.New("poison"))
		})
		fleet.On(orders, "end", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Finish("end"); return nil })
		fleet.OnTimer(orders, "x", func(_ context.Context, s *fleet.Step[order]) error { s.State.Paid = true; return nil })
		for _, kind := range []string{"go", "poison", "end"} {
			f.Send("order", "a", kind, nil)
		}
		f.Waiting("a")
		f.Advance(time.Hour)
		time.Sleep(2 * time.Minute)
		if w := f.Waiting("a"); len(w) != 1 || !w[0].Parked {
			t.Errorf("waiting: %v", w)
		}
		f.Send("order", "a", "go", nil)
		f.Advance(150 * time.Minute)
		if x, o := f.Execution("a"), fleettest.State[order](f, "a"); x.Status != store.StatusRunning || x.Outcome != "" || len(o.Items) != 1 || o.Paid {
			t.Errorf("%s, %q, %+v", x.Status, x.Outcome, o)
		}
	})
}

// Where one of many events fails that share a commit, what came before it is stored, and it leaves
// no trace, whatever it has done with its state before.
func TestFailureWithinAFold(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var log fleettest.Target[item]
		f.Publisher("log", log.Publish)
		keys := make(map[string]int)
		fleet.On(fleet.Define[order](f.Fleet, "order"), "item", func(_ context.Context, s *fleet.Step[order], e item) error {
			if s.State.Items = append(s.State.Items, e.N); len(s.State.Items) > 1 {
				s.State.Items[0]--
			}
			s.Publish("log", e)
			if e.N == 50 {
				keys[s.Key()]++
				s.State.Paid = !s.State.Paid
				switch s.Attempt {
				case 1:
					return errors.New("not now")
				case 2:
					panic("boom")
				}
			}
			return nil
		})
		for n := range 100 {
			f.Fleet.Send(t.Context(), "order", "a", "item", item{n})
		}
		f.Advance(time.Minute)
		want := make([]int, 100)
		for n := range want {
			want[n] = n
		}
		want[0] = -99
		if o := fleettest.State[order](f, "a"); !slices.Equal(o.Items, want) || !o.Paid {
			t.Errorf("%+v", o)
		}
		want[0] = 0
		if got := log.Messages(); !slices.EqualFunc(got, want, func(i item, n int) bool { return i.N == n }) {
			t.Errorf("published: %v", got)
		}
		if len(keys) != 1 {
			t.Errorf("tried with the keys %v", keys)
		}
	})
}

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

// Of many children that end at once, one is the last.
func TestManyChildrenEndAtOnce(t *testing.T) {
	testkit.Slow(t)
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		const children = 300
		last := 0
		orders := fleet.Define[item](f.Fleet, "order")
		fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[item], _ struct{}) error {
			for range children {
				s.Spawn("shipment", nil)
			}
			return nil
		})
		fleet.OnChild(orders, "shipment", func(_ context.Context, s *fleet.Step[item], _ fleet.Child) error {
			if s.State.N++; s.Running() == 0 {
				last++
			}
			return nil
		})
		mended := false
		fleet.On(fleet.Define[order](f.Fleet, "shipment"), fleet.Start, func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			if !mended && s.ID < "1" { // one of 16
				return fleet.Permanent(errors.New("no truck"))
			}
			s.Finish("arrived")
			return nil
		})
		f.Send("order", "a", "go", nil)
		parked, err := f.Parked(t.Context(), 0, children)
		if err != nil || len(parked) == 0 || last != 0 {
			t.Fatalf("%d are parked, %v; joined %d times", len(parked), err, last)
		}
		mended = true
		seqs := make([]int64, len(parked))
		for i := range parked {
			seqs[i] = parked[i].Seq
		}
		surely(t, func() error { return f.Replay(t.Context(), seqs...) })
		f.Wait()
		if s := fleettest.State[item](f, "a"); s.N != children || last != 1 {
			t.Errorf("heard of %d children, joined %d times", s.N, last)
		}
	})
}

// strict is an engine that refuses answers above a size.
type strict struct{ engine.Engine }

func (s strict) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := s.Engine.Query(ctx, level, stmts)
	size := 0
	for i := range results {
		for n := range results[i].Len() {
			for _, v := range results[i].Row(n) {
				text, _ := v.Bytes()
				size += len(text)
			}
		}
	}
	if size > 1<<18 {
		return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrTooLarge, Err: errors.New("the answer is too large")}
	}
	return results, err
}

// A step takes effect once, whatever becomes of the answers to its commit.
func TestLostAnswers(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		remote(t, source)
		const executions, events = 10, 10
		f := open(t, func(ctx context.Context) (engine.Engine, error) {
			e, err := source(ctx)
			return &forgetful{Engine: e}, err
		})
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "item", func(_ context.Context, s *fleet.Step[order], e item) error {
			s.State.Items = append(s.State.Items, e.N)
			s.Send("total", "sent", "item", e)
			s.Spawn("child", e)
			s.After(fmt.Sprint(e.N), time.Millisecond)
			s.Publish("log", e)
			return nil
		})
		fleet.On(orders, fleet.AnyKind, func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.Send("total", strings.Split(s.Kind, ":")[0], "item", item{})
			return nil
		})
		fleet.On(fleet.Define[order](f, "total"), "item", add)
		fleet.On(fleet.Define[order](f, "child"), fleet.Start, func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Finish("end"); return nil })
		var mu sync.Mutex
		published := make(map[string]bool)
		f.Publisher("log", func(_ context.Context, messages []fleet.Message) error {
			mu.Lock()
			defer mu.Unlock()
			for _, m := range messages {
				published[m.ID] = true
			}
			return nil
		})
		var sent []*actor.DoneFuture
		for n := range events {
			for x := range executions {
				sent = append(sent, f.Send(t.Context(), "order", fmt.Sprint(x), "item", item{n}))
			}
		}
		if _, err := actor.AwaitAll(t.Context(), sent...); err != nil {
			t.Fatal(err)
		}
		run(t, f)
		until(t, "nothing waits", func() bool {
			left, err := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
			return err == nil && len(left) == 0
		})
		for _, id := range []string{"sent", "timer", "child"} {
			if _, o := load(t, f, id); len(o.Items) != executions*events {
				t.Errorf("%s: %d", id, len(o.Items))
			}
		}
		for x := range executions {
			if _, o := load(t, f, fmt.Sprint(x)); !slices.Equal(o.Items, []int{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}) {
				t.Errorf("%d: %v", x, o.Items)
			}
		}
		if len(published) != executions*events {
			t.Errorf("%d messages", len(published))
		}
	})
}

// forgetful is an engine that loses the answer to each third write.
type forgetful struct {
	engine.Engine
	writes atomic.Int64
}

func (e *forgetful) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := e.Engine.Exec(ctx, stmts)
	if err == nil && e.writes.Add(1)%3 == 0 {
		return nil, &engine.Error{Op: "exec", Outcome: engine.Unknown, Reason: engine.ErrUnavailable, Err: errors.New("the answer is lost")}
	}
	return results, err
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

// An event with a key of the sender's is accepted once, also if its execution is purged, until the
// key was not sent for a day or more, or somebody deletes the execution.
func TestOnceWithinADay(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		handled := 0
		handling(func(_ context.Context, s *fleet.Step[order]) error { handled++; s.Finish("end"); return nil })(f.Fleet)
		for _, c := range []struct {
			after time.Duration
			want  int
		}{{0, 1}, {time.Hour, 1}, {22 * time.Hour, 1}, {61 * time.Hour, 2}} {
			f.Advance(c.after)
			f.Send("order", "a", "go", nil, fleet.Once("payment 17"))
			if handled != c.want {
				t.Errorf("after %s more: handled %d times, want %d", c.after, handled, c.want)
			}
			if c.want == 1 {
				surely(t, func() error {
					_, err := f.Store().Sync().Purge(t.Context(), store.ListQuery{FinishedBefore: time.Now().Add(time.Hour)}, 1)
					return err
				})
			}
		}
		remove(t, f, f.Execution("a"))
		f.Send("order", "a", "go", nil, fleet.Once("payment 17"))
		if handled != 3 {
			t.Errorf("after a deletion: handled %d times, want 3", handled)
		}
	})
}

// An execution hears only of children that it has spawned itself, not of those of an earlier one
// that had its id.
func TestChildOfAnEarlierExecution(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[order](f.Fleet, "order")
		fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[order], e item) error {
			if e.N > 0 {
				s.Spawn("shipment", nil)
			}
			return nil
		})
		fleet.OnChild(orders, "shipment", func(_ context.Context, s *fleet.Step[order], _ fleet.Child) error { s.Finish("all sent"); return nil })
		shipments := fleet.Define[order](f.Fleet, "shipment")
		fleet.On(shipments, fleet.Start, func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.After("arrive", time.Hour)
			return nil
		})
		fleet.OnTimer(shipments, "arrive", func(_ context.Context, s *fleet.Step[order]) error { s.Finish("arrived"); return nil })
		f.Send("order", "a", "go", item{1})
		remove(t, f, f.Execution("a"))
		f.Send("order", "a", "go", item{0})
		f.Advance(2 * time.Hour)
		if x := f.Execution("a"); x.Status != store.StatusRunning {
			t.Errorf("it is %s, %q", x.Status, x.Outcome)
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

// A message that somebody has discarded while it waited for another attempt is not delivered any
// more, and no longer holds up the later ones.
func TestDiscardedMessageIsNotDelivered(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[item]
		f.Publisher("mail", mails.Publish)
		fleet.On(fleet.Define[order](f.Fleet, "order"), "item", func(_ context.Context, s *fleet.Step[order], e item) error {
			s.Publish("mail", e)
			return nil
		})
		mails.Fail(errors.New("the mail server is down"))
		f.Send("order", "a", "item", item{1})
		f.Send("order", "a", "item", item{2})
		f.Advance(time.Minute)
		in, err := f.Inspect(t.Context(), "a")
		if err != nil {
			t.Fatal(err)
		}
		if err := f.Discard(t.Context(), in.Waiting[0].Seq); err != nil {
			t.Fatal(err)
		}
		mails.Fail(nil)
		f.Advance(10 * time.Minute)
		if got := mails.Messages(); !slices.Equal(got, []item{{2}}) {
			t.Errorf("delivered: %v", got)
		}
	})
}
