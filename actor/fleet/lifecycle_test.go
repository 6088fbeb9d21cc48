package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// journal is a state that lists the kinds of the events that were handled.
type journal struct{ Kinds []string }

func addKind(_ context.Context, s *fleet.Step[journal], _ struct{}) error {
	s.State.Kinds = append(s.State.Kinds, s.Kind)
	return nil
}

func eventsFor(t *testing.T, f *fleet.Fleet, id string) (events []store.InboxEntry, seqs []int64) {
	t.Helper()
	events, err := f.Store().Sync().Waiting(t.Context(), id, "order")
	must(t, err)
	for _, e := range events {
		seqs = append(seqs, e.Seq)
	}
	return events, seqs
}

// standing describes an order: its outcome or status, the events that it has handled, those that
// wait (+) and those that are parked (!).
func standing(t *testing.T, f *fleet.Fleet, id string) string {
	t.Helper()
	x, _ := load(t, f, id)
	var j journal
	must(t, x.Context.Decode(&j))
	words := append([]string{strings.ToLower(string(x.Status))}, j.Kinds...)
	if x.Version == 0 {
		words[0] = "none"
	} else if x.Outcome != "" {
		words[0] = x.Outcome
	}
	events, _ := eventsFor(t, f, id)
	for _, e := range events {
		words = append(words, map[bool]string{false: "+", true: "!"}[e.Parked]+e.Event.Kind)
	}
	return strings.Join(words, " ")
}

func wantStanding(t *testing.T, f *fleet.Fleet, id, want string) {
	t.Helper()
	got := standing(t, f, id)
	for began := time.Now(); got != want && time.Since(began) < 20*time.Second; got = standing(t, f, id) {
		time.Sleep(100*time.Millisecond + time.Since(began))
	}
	if got != want {
		t.Errorf("%s is %q, want %q", id, got, want)
	}
}

// TestLifecycle tests each cell of the table in internal/rules/lifecycle/table.md. "new" creates an order and "pay"
// does not. Each order that has started has a parked event "bad", to be replayed or discarded.
// Unlike a repeated "start", a late "new" is parked: a kind that creates may also carry work, as a deposit does.
func TestLifecycle(t *testing.T) {
	testkit.Slow(t)
	stages := [...]string{"absent", "first waits", "first runs", "first parked", "running", "suspended", "finished", "deleted"}
	before := [...]string{"none", "none +new", "none +new", "none !new", "running new !bad", "suspended new !bad", "done new !bad", "none"}
	const missing = "not found"
	table := map[string][len(stages)]string{
		"new":       {"running new", "running new +new", "running new new", "running new !new", "running new new !bad", "suspended new +new !bad", "done new !bad !new", "running new"},
		"start":     {"running start", "running start +new", "running new start", "running start !new", "running new start !bad", "suspended new +start !bad", "done new !bad", "running start"},
		"pay":       {"none !pay", "none +new !pay", "running new pay", "none !new !pay", "running new pay !bad", "suspended new +pay !bad", "done new !bad !pay", "none !pay"},
		"cancel":    {"none", "cancelled +new", "cancelled new", "cancelled !new", "cancelled new !bad", "cancelled new !bad", "done new !bad", "none"},
		"terminate": {missing, "terminated +new", "terminated !new", "terminated !new", "terminated new !bad", "terminated new !bad", "done new !bad", missing},
		"suspend":   {missing, "suspended +new", "suspended +new", "suspended !new", "suspended new !bad", "suspended new !bad", "done new !bad", missing},
		"resume":    {missing, "none +new", "running new", "none !new", "running new !bad", "running new !bad", "done new !bad", missing},
		"replay":    {"none", "none +new", "running new", "running new", "running new bad", "suspended new bad", "done new !bad", "none"},
		"discard":   {"none", "none", "none", "none", "running new", "suspended new", "done new", "none"},
		"delete":    {"none", "none +new", "running new", "none !new", "none", "none", "none", "none"},
		"inspect":   {missing, "none +new", "running new", "none !new", "running new !bad", "suspended new !bad", "done new !bad", missing},
	}
	on(t, func(t *testing.T, source engine.Source) {
		ctx, f, operator := t.Context(), open(t, source), open(t, source)
		var repaired atomic.Bool
		var blocked sync.Map
		gate := make(chan struct{})
		release := sync.OnceFunc(func() { close(gate) })
		defer release()
		orders := fleet.Define[journal](f, "order", fleet.WithCreatedBy("new"))
		fleet.On(orders, fleet.AnyKind, func(ctx context.Context, s *fleet.Step[journal], e struct{}) error {
			switch {
			case !repaired.Load() && (s.Kind == "bad" || strings.HasPrefix(s.ID, "first parked")):
				return fleet.Permanent(errors.New("broken"))
			case strings.HasPrefix(s.ID, "first runs"):
				blocked.Store(s.ID, ctx)
				<-gate
			case s.Kind == "end":
				s.Finish("done")
				return nil
			}
			return addKind(ctx, s, e)
		})
		run(t, f)
		seqs := make(map[string][]int64)
		do := func(op, id string) (err error) {
			switch op {
			case "new", "start", "pay", "bad", "end":
				_, err = operator.Send(ctx, "order", id, op, nil).Await(ctx)
			case "replay":
				err = operator.Replay(ctx, seqs[id]...)
				if id == "finished/replay" {
					if !errors.Is(err, store.ErrConflict) {
						t.Errorf("%s: got %v, want a refusal", id, err)
					}
					return nil
				}
			case "discard":
				err = operator.Discard(ctx, seqs[id]...)
			case "inspect":
				var in *fleet.Inspection
				if in, err = operator.Inspect(ctx, id); err == nil && (len(in.Waiting) != 1 || (in.Execution == nil) != strings.HasPrefix(id, "first")) {
					t.Errorf("%s: %+v", id, in)
				}
			default:
				x, _ := load(t, f, id)
				err = operator.Do(ctx, fleet.Action(op), store.Summary{ID: id, DefinitionID: "order", Version: max(1, x.Version)})
			}
			return err
		}
		cells := func(visit func(stage int, op, id string)) {
			for op := range table {
				for i, stage := range stages {
					visit(i, op, stage+"/"+op)
				}
			}
		}
		cells(func(i int, _, id string) {
			if stages[i] == "first waits" {
				_, err := f.Send(ctx, "order", id, "new", nil, fleet.At(time.Now().Add(time.Hour))).Await(ctx)
				must(t, err)
			}
			for _, kind := range []string{"new", "bad", "end"}[:i/2] {
				must(t, do(kind, id))
			}
		})
		cells(func(i int, _, id string) {
			switch stages[i] {
			case "first runs":
				until(t, "the handler runs", func() bool { _, ok := blocked.Load(id); return ok })
			case "suspended":
				wantStanding(t, f, id, "running new !bad")
				must(t, do("suspend", id))
			case "deleted":
				wantStanding(t, f, id, "done new !bad")
				_, seqs[id] = eventsFor(t, f, id)
				surely(t, func() error { return do("delete", id) })
			}
		})
		cells(func(i int, _, id string) {
			if wantStanding(t, f, id, before[i]); seqs[id] == nil {
				_, seqs[id] = eventsFor(t, f, id)
			}
		})
		repaired.Store(true)
		cells(func(i int, op, id string) {
			surely(t, func() error {
				err := do(op, id)
				if table[op][i] != missing {
					return err
				}
				if !errors.Is(err, store.ErrNotFound) {
					t.Errorf("%s: %v, want %s", id, err, missing)
				}
				return nil
			})
		})
		terminated, _ := blocked.Load("first runs/terminate")
		until(t, "the context of the terminated handler ends", func() bool { return terminated.(context.Context).Err() != nil })
		release()
		time.Sleep(5 * time.Second)
		cells(func(i int, op, id string) { wantStanding(t, f, id, strings.Replace(table[op][i], missing, "none", 1)) })
	})
}

// The start is what Terminate calls off. The payment behind it was accepted, and nobody has handled it.
func TestTerminateLeavesNoDeadLetterOfTheStart(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		var isRunning atomic.Bool
		fleet.On(fleet.Define[journal](f, "order"), fleet.AnyKind, func(ctx context.Context, _ *fleet.Step[journal], _ struct{}) error {
			isRunning.Store(true)
			<-ctx.Done()
			return ctx.Err()
		})
		send(t, f, "a", fleet.Start, nil)
		send(t, f, "a", "pay", nil)
		run(t, f)
		until(t, "the handler runs", isRunning.Load)
		surely(t, func() error { return f.Terminate(t.Context(), "a") })
		wantStanding(t, f, "a", "terminated !pay")
	})
}

func TestEventsBehindAParkedFirstEventAreKept(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var repaired atomic.Bool
		orders := fleet.Define[journal](f.Fleet, "order", fleet.WithCreatedBy("new"))
		fleet.On(orders, "pay", addKind)
		fleet.On(orders, "new", func(ctx context.Context, s *fleet.Step[journal], e struct{}) error {
			if !repaired.Load() {
				return fleet.Permanent(errors.New("broken"))
			}
			return addKind(ctx, s, e)
		})
		f.Send("order", "a", "new", nil)
		f.Send("order", "a", "pay", nil)
		must(t, f.Suspend(t.Context(), "a")) // which stores it, but does not start it
		must(t, f.Resume(t.Context(), "a"))
		f.Send("order", "a", "pay", nil)
		wantStanding(t, f.Fleet, "a", "running !new !pay !pay")
		repaired.Store(true)
		_, seqs := eventsFor(t, f.Fleet, "a")
		surely(t, func() error { return f.Replay(t.Context(), seqs...) })
		wantStanding(t, f.Fleet, "a", "running new pay pay")
	})
}

func TestFirstEventNeverRunsAfterTheCleanup(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		orders := fleet.Define[journal](f, "order")
		fleet.On(orders, "reserve", addKind)
		fleet.OnCancel(orders, func(_ context.Context, s *fleet.Step[journal]) error {
			if s.State.Kinds = append(s.State.Kinds, "release"); s.ID == "ends" {
				s.Cancel("released")
			}
			return nil
		})
		send(t, f, "ends", "reserve", nil)
		send(t, f, "goes on", "reserve", nil)
		_, err := f.Send(t.Context(), "order", "later", "reserve", nil, fleet.At(time.Now().Add(time.Hour))).Await(t.Context())
		must(t, err)
		want := map[string]string{"ends": "released release !reserve", "goes on": "running reserve release", "later": "cancelled release +reserve"}
		for id := range want {
			cancel(t, f, id)
		}
		run(t, f)
		for id := range want {
			wantStanding(t, f, id, want[id])
		}
	})
}

func TestKindsThatLookLikeTheFleets(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		kinds := []string{"child:added", "timer:started", "fleet:joined"}
		orders := fleet.Define[journal](f.Fleet, "order")
		for _, kind := range kinds {
			fleet.On(orders, kind, addKind)
		}
		fleet.OnChild(orders, "parcel", func(context.Context, *fleet.Step[journal], fleet.Child) error { return nil })
		fleet.On(orders, "send", func(_ context.Context, s *fleet.Step[journal], _ struct{}) error {
			s.Send("order", "b", "fleet:wake", nil)
			return nil
		})
		for _, kind := range kinds {
			f.Send("order", kind, kind, map[string]any{"ID": 7})
			f.Send("order", kind, kind, map[string]any{"ID": "x"})
			wantStanding(t, f.Fleet, kind, "running "+kind+" "+kind)
		}
		for _, kind := range []string{"child:parcel", "send"} {
			f.Send("order", kind, kind, nil)
			if w := f.Waiting(kind); len(w) != 1 || !w[0].Parked {
				t.Errorf("%s: %v", kind, w)
			}
		}
		if _, err := f.Fleet.Send(t.Context(), "order", "a", "fleet:wake", nil).Await(t.Context()); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("the reserved kind: %v", err)
		}
	})
}

// noteWriter keeps the lines of a log.
type noteWriter struct{ notes }

func (w *noteWriter) Write(p []byte) (int, error) { w.add(string(p)); return len(p), nil }

// counted adds up the counts of the lines with a text.
func (w *noteWriter) counted(text string) (lines, sum int) {
	for _, match := range regexp.MustCompile(text+`.* count=(\d+)`).FindAllStringSubmatch(strings.Join(w.read(), ""), -1) {
		n, _ := strconv.Atoi(match[1])
		lines, sum = lines+1, sum+n
	}
	return lines, sum
}

func TestLostEventsAreCounted(t *testing.T) {
	var log noteWriter
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		handling(func(_ context.Context, s *fleet.Step[order]) error { s.Finish("done"); return nil }, fleet.WithStraysDropped())(f.Fleet)
		f.Fleet.Send(t.Context(), "order", "a", "go", "no object")
		f.Fleet.Send(t.Context(), "order", "quorate/fleet", "go", nil)
		for range 11 {
			f.Send("order", "a", "go", nil)
		}
		time.Sleep(61 * time.Second)
		if lines, n := log.counted("events are dropped"); lines != 2 || n != 10 {
			t.Errorf("%d lines count %d dropped events", lines, n)
		}
		for range 5 {
			f.Send("order", "a", "go", nil)
		}
	}, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
	if _, n := log.counted("events are dropped"); n != 15 {
		t.Errorf("after the end of Run, %d dropped events are counted", n)
	}
	if _, n := log.counted("no caller looked"); n != 2 {
		t.Errorf("%d failed sends are counted", n)
	}
}

func TestNoTimeHasASecondMeaning(t *testing.T) {
	past := []time.Time{{}, time.Unix(0, 0), time.UnixMilli(1), time.UnixMilli(2), time.Unix(-1, 0), time.Unix(-1<<60, 0), time.Unix(math.MinInt64, 0)}
	never := []time.Time{time.Date(10000, 1, 1, 0, 0, 0, 0, time.UTC), time.UnixMilli(math.MaxInt64), time.Unix(1<<62, 0), time.Unix(math.MaxInt64, 0)}
	times := slices.Concat(past, never)
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[journal](f.Fleet, "order")
		fleet.On(orders, fleet.AnyKind, addKind)
		fleet.On(orders, "set", func(_ context.Context, s *fleet.Step[journal], _ struct{}) error {
			s.Send("order", s.ID, "first", nil)
			for i, at := range times {
				s.SendAt(at, "order", "held", "timed", nil)
				s.At(fmt.Sprint(i), at)
			}
			s.After("least", math.MinInt64)
			s.After("most", math.MaxInt64)
			return nil
		})
		f.Fleet.Send(t.Context(), "order", "held", "first", nil)
		send(t, f.Fleet, "held", "second", nil)
		must(t, f.Suspend(t.Context(), "held"))
		f.Send("order", "timers", "set", nil)
		for _, at := range times {
			f.Send("order", "held", "timed", nil, fleet.At(at))
		}
		if kinds := fleettest.State[journal](f, "held").Kinds; len(kinds) != 0 {
			t.Errorf("handled while suspended: %v", kinds)
		}
		must(t, f.Resume(t.Context(), "held"))
		f.Advance(time.Second)
		wantStanding(t, f.Fleet, "held", "running first second"+strings.Repeat(" timed", 2*len(past))+strings.Repeat(" +timed", 2*len(never)))
		if kinds, w := fleettest.State[journal](f, "timers").Kinds, f.Waiting("timers"); len(kinds) != len(past)+2 || kinds[0] != "first" || len(w) != len(never)+1 {
			t.Errorf("handled %v, waiting %v", kinds, w)
		}
	})
}

func TestEndsWhateverTheTextAndTheSize(t *testing.T) {
	const limit = 32 << 10
	const odd = "caf\xe9\x00"
	type padded struct{ Pad string }
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		long := errors.New(odd + strings.Repeat("\x01", 8*limit))
		orders := fleet.Define[padded](f.Fleet, "order", fleet.WithHalt(), fleet.WithMaxAttempts(1))
		fleet.On(orders, fleet.AnyKind, func(_ context.Context, s *fleet.Step[padded], e item) error {
			switch s.Kind {
			case "pad":
				s.State.Pad = strings.Repeat("x", e.N)
			case "halt":
				return long
			case "fail":
				s.Fail(long)
			case "finish":
				s.Finish(odd)
			}
			return nil
		})
		for id, want := range map[string]store.Status{
			"halt": store.StatusSuspended, "fail": store.StatusFailed, "finish": store.StatusDone,
			"cancel": store.StatusCancelled, "terminate": store.StatusCancelled, "suspend": store.StatusSuspended,
		} {
			f.Send("order", id, "pad", nil)
			text, err := f.Execution(id).MarshalJSON()
			must(t, err)
			f.Send("order", id, "pad", item{limit - len(text)})
			if w := f.Waiting(id); len(w) != 0 {
				t.Fatalf("a state at the limit: %v", w)
			}
			if a := fleet.Action(id); a.Statuses() != nil {
				must(t, f.Do(t.Context(), a, store.Summary{ID: id, DefinitionID: "order"}))
			} else {
				f.Send("order", id, id, nil)
			}
			until(t, id, func() bool { return f.Execution(id).Status == want })
		}
		until(t, "the event is parked", func() bool { w := f.Waiting("halt"); return len(w) == 1 && w[0].Parked })
		must(t, f.Resume(t.Context(), "halt"))
		if text := f.Execution("fail").Error; !strings.HasPrefix(text, "caf\uFFFD") || !strings.HasSuffix(text, "...") {
			t.Errorf("the error is %.20q, of %d bytes", text, len(text))
		}
	}, fleet.WithLogger(slog.New(slog.DiscardHandler)), fleet.WithStore(actor.WithStore(store.WithLimits(store.Limits{MaxState: limit}))))
}

func TestControlOfAnotherServicesExecutionLeavesNoEvent(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		x := store.NewExecution("python")
		must(t, x.SetChild("c", store.Child{RootPath: "/ship"}))
		_, err := f.Store().Save(t.Context(), x).Await(t.Context())
		must(t, errors.Join(err, f.Suspend(t.Context(), x.ID), f.Resume(t.Context(), x.ID), f.Terminate(t.Context(), x.ID)))
		if x, _ = load(t, f, x.ID); x.Status != store.StatusCancelled || len(inbox(t, f)) != 0 {
			t.Errorf("it is %s; waiting are %v", x.Status, inbox(t, f))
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

// Halting is for executions that can go on: a stray that is parked changes neither one that has
// finished, nor one of another definition, nor brings one into being.
func TestStraysHaltNothing(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[order](f.Fleet, "order", fleet.WithHalt(), fleet.WithCreatedBy("end"))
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

// An event for an execution of another definition is parked, and changes nothing.
func TestOtherDefinition(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		fleet.On(fleet.Define[order](f, "order"), "item", add)
		fleet.On(fleet.Define[order](f, "total"), "item", add)
		run(t, f)
		send(t, f, "a", "item", item{1})
		until(t, "the order is there", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 1 })
		for range 2 {
			if _, err := f.Send(t.Context(), "total", "a", "item", item{2}).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		until(t, "the other events are parked", func() bool {
			parked, err := f.Parked(t.Context(), 0, 0)
			return err == nil && len(parked) == 2
		})
		send(t, f, "a", "item", item{3})
		until(t, "the order goes on", func() bool { _, o := load(t, f, "a"); return slices.Equal(o.Items, []int{1, 3}) })
	})
}
