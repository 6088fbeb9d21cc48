package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// charged defines orders that are charged a minute after they were placed, and may get a discount.
// What is handled is noted. As many attempts to charge fail as it says.
func charged(handled *notes, failures int, opts ...fleet.Option) func(*fleet.Fleet) {
	return func(f *fleet.Fleet) {
		d := fleet.Define[order](f, "order", opts...)
		fleet.On(d, "placed", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.After("charge", time.Minute)
			return nil
		})
		fleet.On(d, "discount", func(context.Context, *fleet.Step[order], struct{}) error { handled.add("discount"); return nil })
		fleet.OnTimer(d, "charge", func(_ context.Context, s *fleet.Step[order]) error {
			handled.add(fmt.Sprint("charge ", s.Attempt))
			if s.Attempt <= failures {
				return errors.New("no answer")
			}
			return nil
		})
		fleet.On(d, "slow", func(context.Context, *fleet.Step[order], struct{}) error { time.Sleep(time.Minute); return nil })
		fleet.On(d, "friend", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.Send("order", "a", "discount", nil)
			return nil
		})
	}
}

// outage runs a process that gets the order "a", and stops it after some time. What it returns sends
// events, and changes executions, while none runs.
func outage(t *testing.T, eng engine.Engine, after time.Duration, define func(*fleet.Fleet)) (send func(id, kind string, data any), f *fleet.Fleet) {
	t.Helper()
	s := storeOn(t, eng)
	f, err := fleet.New(s)
	must(t, err)
	send = func(id, kind string, data any) {
		t.Helper()
		_, err := f.Send(t.Context(), "order", id, kind, data).Await(t.Context())
		must(t, err)
	}
	stop := process(t, s, define)
	send("a", "placed", nil)
	time.Sleep(after)
	stop()
	return send, f
}

// are checks what was noted.
func (n *notes) are(t *testing.T, want ...string) {
	t.Helper()
	if got := n.read(); !slices.Equal(got, want) {
		t.Errorf("handled: %q, not %q", got, want)
	}
}

// A new owner begins with the timer that was due long ago, not with what is sent now; also if its
// first look at the timers fails.
func TestOverdueTimerFirst(t *testing.T) {
	for _, failures := range []int64{0, 1} {
		onSQLite(t, func(t *testing.T, eng engine.Engine) {
			var handled notes
			define := charged(&handled, 0)
			send, _ := outage(t, eng, 10*time.Second, define)
			time.Sleep(time.Hour)
			var fail atomic.Int64
			fail.Store(failures)
			link := &wire.Wire{Engine: eng}
			link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
				for _, s := range stmts {
					if s.Name == "inbox" && strings.Contains(s.SQL, "AND due>0") && fail.Add(-1) >= 0 {
						return nil, wire.ErrNotTaken
					}
				}
				return send()
			})
			defer process(t, storeOn(t, link), define)()
			time.Sleep(3 * time.Second)
			send("a", "discount", nil)
			time.Sleep(time.Minute)
			handled.are(t, "charge 1", "discount")
		})
	}
}

// Nor does it begin with what its own handlers send meanwhile.
func TestOverdueTimerBeforeWhatIsSentNow(t *testing.T) {
	testkit.Slow(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var handled notes
		define := func(f *fleet.Fleet) {
			charged(&handled, 0)(f)
			for n := range 5 {
				fleet.On(fleet.Define[order](f, fmt.Sprint("other", n)), "go", func(context.Context, *fleet.Step[order], struct{}) error { return nil })
			}
		}
		send, _ := outage(t, eng, 10*time.Second, define)
		time.Sleep(time.Hour)
		send("b", "friend", nil)
		defer process(t, storeOn(t, slowReads{eng}), define)()
		time.Sleep(time.Minute)
		handled.are(t, "charge 1", "discount")
	})
}

// A timer is due while a handler runs; an event that was sent after that comes after it.
func TestTimerThatIsDueDuringAHandler(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var handled notes
		charged(&handled, 0)(f.Fleet)
		f.Send("order", "a", "placed", nil)
		time.Sleep(30 * time.Second)
		f.Fleet.Send(t.Context(), "order", "a", "slow", nil)
		time.Sleep(45 * time.Second)
		f.Fleet.Send(t.Context(), "order", "a", "discount", nil)
		time.Sleep(time.Minute)
		handled.are(t, "charge 1", "discount")
	})
}

// Somebody resumes an execution while no process runs. Its order stays.
func TestResumeDuringAnOutage(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var handled notes
		define := charged(&handled, 1, fleet.WithRetryPause(10*time.Second))
		send, f := outage(t, eng, 61*time.Second, define)
		time.Sleep(time.Minute)
		send("a", "discount", nil)
		must(t, f.Resume(t.Context(), "a"))
		defer process(t, storeOn(t, eng), define)()
		time.Sleep(time.Minute)
		handled.are(t, "charge 1", "charge 2", "discount")
	})
}

// Nothing comes between two attempts, also behind a backlog that does not fit into memory.
func TestNothingBetweenAttemptsWhenMemoryIsFull(t *testing.T) {
	testkit.Slow(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var handled notes
		define := charged(&handled, 1, fleet.WithRetryPause(time.Minute))
		send, _ := outage(t, eng, 61*time.Second, define)
		for range 80 {
			send("big", "slow", map[string]string{"text": strings.Repeat("x", 900_000)})
		}
		send("a", "discount", nil)
		defer process(t, storeOn(t, eng), define)()
		time.Sleep(5 * time.Minute)
		handled.are(t, "charge 1", "charge 2", "discount")
	})
}

// A request to cancel goes before an event that waits for its next attempt, also when it comes while
// that runs.
func TestCancelDuringAReplay(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		slow := false
		d := fleet.Define[order](f.Fleet, "order", fleet.WithMaxAttempts(2), fleet.WithRetryPause(5*time.Minute))
		fleet.On(d, "item", add)
		fleet.On(d, "poison", func(context.Context, *fleet.Step[order], struct{}) error {
			if slow {
				time.Sleep(5 * time.Second)
				return fleet.Again(24 * time.Hour)
			}
			return fleet.Permanent(errors.New("poison"))
		})
		f.Send("order", "a", "item", nil)
		f.Send("order", "a", "poison", nil)
		seqs := parkedNow(t, f)
		slow = true
		must(t, f.Replay(t.Context(), seqs...))
		time.Sleep(2 * time.Second) // it runs
		_, err := f.Cancel(t.Context(), "order", "a").Await(t.Context())
		must(t, err)
		time.Sleep(10 * time.Minute)
		if x := f.Execution("a"); x.Status != store.StatusCancelled {
			t.Errorf("10 minutes later it is %s; waiting: %v", x.Status, f.Waiting("a"))
		}
	})
}

// Somebody suspends an execution. An event of it is replayed, fails, is replayed again and succeeds.
// The execution stays suspended.
func TestSuspensionOutlivesAReplay(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		mended := false
		d := fleet.Define[order](f.Fleet, "order", fleet.WithHalt(), fleet.WithMaxAttempts(1))
		fleet.On(d, "poison", func(ctx context.Context, s *fleet.Step[order], e item) error {
			if !mended {
				return errors.New("poison")
			}
			return add(ctx, s, e)
		})
		f.Send("order", "a", "poison", item{1})
		must(t, f.Suspend(t.Context(), "a"))
		f.Wait()
		must(t, f.Replay(t.Context(), parkedNow(t, f)...))
		f.Advance(time.Minute)
		mended = true
		must(t, f.Replay(t.Context(), parkedNow(t, f)...))
		f.Advance(time.Minute)
		if x := f.Execution("a"); x.Status != store.StatusSuspended {
			t.Errorf("it is %s, though somebody holds it", x.Status)
		}
	})
}

// Two events are parked. One of them is replayed and succeeds: the other one still waits for somebody.
func TestOnlyTheEventThatHaltsEndsThat(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		mended := false
		d := fleet.Define[order](f.Fleet, "order", fleet.WithHalt(), fleet.WithMaxAttempts(1))
		fleet.On(d, "poison", func(ctx context.Context, s *fleet.Step[order], e item) error {
			if !mended {
				return errors.New("poison")
			}
			return add(ctx, s, e)
		})
		fleet.On(d, "item", add)
		fleet.OnCancel(d, func(context.Context, *fleet.Step[order]) error {
			if !mended {
				return errors.New("cannot cancel")
			}
			return nil
		})
		f.Send("order", "a", "poison", item{1})
		f.Send("order", "a", "item", item{2})
		_, err := f.Cancel(t.Context(), "order", "a").Await(t.Context())
		must(t, err)
		f.Advance(time.Minute)
		all := parkedNow(t, f)
		if len(all) != 2 {
			t.Fatal(all)
		}
		mended = true
		must(t, f.Replay(t.Context(), all[1])) // the request to cancel
		f.Advance(time.Minute)
		if s := fleettest.State[order](f, "a"); len(s.Items) > 0 {
			t.Errorf("%v was handled before the event that halts the execution, which is still parked: %v", s.Items, parkedNow(t, f))
		}
	})
}

// parkedNow returns the numbers of the parked events.
func parkedNow(t *testing.T, f *fleettest.Fleet) []int64 {
	t.Helper()
	all, err := f.Parked(t.Context(), 0, 0)
	must(t, err)
	var seqs []int64
	for _, e := range all {
		seqs = append(seqs, e.Seq)
	}
	f.Waiting("a")
	return seqs
}

// slowReads is an engine whose inbox takes a while to read.
type slowReads struct{ engine.Engine }

func (l slowReads) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	for _, s := range stmts {
		if s.Name == "inbox" {
			time.Sleep(20 * time.Millisecond)
		}
	}
	return l.Engine.Query(ctx, level, stmts)
}

// notes are what handlers have written down.
type notes struct {
	mu  sync.Mutex
	all []string
}

func (n *notes) add(s string) { n.mu.Lock(); defer n.mu.Unlock(); n.all = append(n.all, s) }

func (n *notes) read() []string { n.mu.Lock(); defer n.mu.Unlock(); return slices.Clone(n.all) }

// An execution with more events than are read at once gets them all, in order.
func TestLongLine(t *testing.T) {
	const events, page = 3000, 500
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		fleet.On(fleet.Define[order](f, "order"), "item", func(_ context.Context, s *fleet.Step[order], e item) error {
			if last := append([]int{-1}, s.State.Items...); last[len(last)-1] != e.N-1 {
				t.Errorf("%d comes after %v", e.N, s.State.Items)
			}
			s.State.Items = []int{e.N}
			return nil
		})
		for first := 0; first < events; first += page {
			sends := make([]store.Send, page)
			for i := range sends {
				sends[i] = store.Send{DefinitionID: "order", ExecutionID: "a"}
				sends[i].Event, _ = store.NewEvent("item", item{first + i})
			}
			if _, err := f.Store().Send(t.Context(), sends...).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		run(t, f)
		until(t, "all events are handled", func() bool { _, o := load(t, f, "a"); return slices.Equal(o.Items, []int{events - 1}) })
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
